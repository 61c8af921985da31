package engine

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/podmeta"
)

// This file says what a server needs in its place. The plugin of its engine adds what the user has not written.

// joinSeconds is how long the Pods of a role replica wait for each other. One node can pull the image much later than another.
const joinSeconds = "1800"

// Setting is a flag that a server should have.
type Setting struct {
	// Names are all under which the user may have written it. The first is the usual one.
	Names  []string
	Values []string
	Need   Need
}

// Need says what happens to a Setting where the user's flags cannot all be seen, or cannot be added to.
type Need int

const (
	// Optional settings are left out.
	Optional Need = iota
	// Required settings are left out with a warning.
	Required
	// PerReplica settings are required, and are added beside --config, because a file that all Pods share cannot have them.
	PerReplica
)

// NewSetting returns a Setting that has only one name.
func NewSetting(need Need, name string, values ...string) Setting {
	return Setting{Names: []string{name}, Values: values, Need: need}
}

// Words returns the arguments for a setting.
func (s Setting) Words() []string {
	if len(s.Values) == 1 {
		return []string{s.Names[0] + "=" + s.Values[0]}
	}
	return append([]string{s.Names[0]}, s.Values...)
}

// Reference returns the text that the kubelet replaces with the value of a variable.
func Reference(variable string) string { return "$(" + variable + ")" }

// Settings returns those of a server with a plugin, apart from its names and port, whether or not the user has written them.
func (s *Server) Settings() (settings []Setting) {
	if s.JoinsPods() {
		settings = []Setting{
			{s.Engine.NodesFlag, []string{Reference(podmeta.EnvGroupSize)}, PerReplica},
			{s.Engine.RankFlag, []string{Reference(podmeta.EnvWorkerIndex)}, PerReplica},
		}
	}
	return append(settings, s.Engine.settings(s)...)
}

// HasSetting reports whether the user has written a setting, or its opposite.
func (s *Server) HasSetting(setting Setting) bool {
	return s.Has(setting.Names...) || s.Arguments().Has(oppositeOf(setting.Names[0]))
}

// AddVariables appends the variables that the engine needs to a copy of the server's container, whose probes are complete.
func (s *Server) AddVariables(c *corev1.Container) {
	if s.Engine.variables == nil {
		return
	}
	for _, v := range s.Engine.variables(s, c) {
		if !MaySet(c, v.Name) {
			c.Env = append(c.Env, v)
		}
	}
}

// MaySet reports whether the user might have set a variable, in which case a new env entry would override it. Gangway cannot read
// envFrom. A ConfigMap there has settings, whereas a Secret is taken to have only credentials.
func MaySet(c *corev1.Container, name string) bool {
	mayHaveIt := func(from corev1.EnvFromSource) bool {
		return from.ConfigMapRef != nil && strings.HasPrefix(name, from.Prefix)
	}
	return hasEnv(c, name) || mentions(c, []string{name}) || slices.ContainsFunc(c.EnvFrom, mayHaveIt)
}

// Complete adds what only this engine needs to a copy of the server's container, whose command line is complete.
func (s *Server) Complete(c *corev1.Container) {
	if s.Engine.complete != nil {
		s.Engine.complete(s, c)
	}
}

// JoinsPods reports whether it is the plugin's job to connect the entry and its workers.
func (s *Server) JoinsPods() bool { return s.Pods > 1 && !s.HasOwnCluster }

// ShutdownSeconds returns how long the engine is to wait for its open requests after SIGTERM.
func (s *Server) ShutdownSeconds() int64 {
	if s.Engine.shutdownSeconds != nil {
		return s.Engine.shutdownSeconds(s)
	}
	return s.defaultShutdownSeconds()
}

// defaultShutdownSeconds is short for a server with workers. An entry that has lost a worker waits all of this time, even
// without open requests, and the recovery of its replica waits for it.
func (s *Server) defaultShutdownSeconds() int64 {
	if s.Pods > 1 {
		return corev1.DefaultTerminationGracePeriodSeconds - ExitSeconds
	}
	return ShutdownSeconds
}
