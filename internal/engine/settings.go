package engine

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/podmeta"
)

// This file determines the flags and environment variables that a server needs for its role. The engine's Pod plugin
// adds the ones that the user has not set.

// joinSeconds is how long the Pods of a role replica wait for each other at startup. It is long because one node can
// take much longer than another to pull the image.
const joinSeconds = "1800"

// Setting is a command-line flag that a Pod plugin adds to a server unless the user has already set it.
type Setting struct {
	// Names lists all spellings that the user may have used for the flag. The first is the usual spelling.
	Names  []string
	Values []string
	Need   Need
}

// Need determines what a Pod plugin does with a Setting if the plugin cannot see all of the user's flags, or cannot
// append to them.
type Need int

const (
	// Optional means that the plugin silently omits the setting if it cannot safely add it.
	Optional Need = iota
	// Required means that the plugin warns if it has to omit the setting because it cannot safely add it.
	Required
	// PerReplica is like Required, but the plugin adds the setting even if --config is used, because a file that all
	// Pods share cannot contain the value.
	PerReplica
)

// NewSetting returns a Setting for a flag that has only one spelling.
func NewSetting(need Need, name string, values ...string) Setting {
	return Setting{Names: []string{name}, Values: values, Need: need}
}

// Words returns the command-line arguments that apply the setting.
func (s Setting) Words() []string {
	if len(s.Values) == 1 {
		return []string{s.Names[0] + "=" + s.Values[0]}
	}
	return append([]string{s.Names[0]}, s.Values...)
}

// Reference returns the $(NAME) expression that the kubelet replaces with the value of an environment variable.
func Reference(variable string) string { return "$(" + variable + ")" }

// Settings returns the flags that a server with a Pod plugin should have, whether or not the user has already set them.
// The served model names and the port are not included.
func (s *Server) Settings() (settings []Setting) {
	if s.JoinsPods() {
		settings = []Setting{
			{s.Engine.NodesFlag, []string{Reference(podmeta.EnvGroupSize)}, PerReplica},
			{s.Engine.RankFlag, []string{Reference(podmeta.EnvWorkerIndex)}, PerReplica},
		}
	}
	return append(settings, s.Engine.settings(s)...)
}

// HasSetting reports whether the user has already set a flag, or its --no- form.
func (s *Server) HasSetting(setting Setting) bool {
	return s.Has(setting.Names...) || s.Arguments().Has(oppositeOf(setting.Names[0]))
}

// AddVariables appends the environment variables that the engine needs to c, unless the user may have set them. c must
// be a copy of the server's container whose probes are already final.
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

// MaySet reports whether the user might have set an environment variable, in which case a new env entry would override
// it. Gangway cannot read the contents of envFrom. It assumes that a ConfigMap there may set the variable, whereas a
// Secret holds only credentials.
func MaySet(c *corev1.Container, name string) bool {
	mayHaveIt := func(from corev1.EnvFromSource) bool {
		return from.ConfigMapRef != nil && strings.HasPrefix(name, from.Prefix)
	}
	return hasEnv(c, name) || mentions(c, []string{name}) || slices.ContainsFunc(c.EnvFrom, mayHaveIt)
}

// Complete makes the remaining engine-specific changes to c. c must be a copy of the server's container whose command
// line is already final.
func (s *Server) Complete(c *corev1.Container) {
	if s.Engine.complete != nil {
		s.Engine.complete(s, c)
	}
}

// JoinsPods reports whether the Pod plugin is responsible for connecting the entry Pod and its workers into one
// multi-node engine.
func (s *Server) JoinsPods() bool { return s.Pods > 1 && !s.HasOwnCluster }

// ShutdownSeconds returns how long the engine should wait for its in-flight requests after SIGTERM.
func (s *Server) ShutdownSeconds() int64 {
	if s.Engine.shutdownSeconds != nil {
		return s.Engine.shutdownSeconds(s)
	}
	return s.defaultShutdownSeconds()
}

// defaultShutdownSeconds returns the default time to wait for in-flight requests after SIGTERM. It is short for a
// server with workers, because an entry Pod that has lost a worker waits for the whole time even without requests,
// which delays the replica's recovery.
func (s *Server) defaultShutdownSeconds() int64 {
	if s.Pods > 1 {
		return corev1.DefaultTerminationGracePeriodSeconds - ExitSeconds
	}
	return ShutdownSeconds
}
