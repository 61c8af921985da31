package engine

import (
	"cmp"
	"math"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// The flags with which all engines are told where to listen.
const (
	HostFlag = "--host"
	PortFlag = "--port"
)

// ListenPort returns the port on which the engine listens, or 0 if that is unknown.
func (s *Server) ListenPort() int32 {
	if s.call.form == hidden || s.call.hasBranches() {
		return 0
	}
	text, isWritten := s.Value(PortFlag)
	switch written := commandline.Number(text); {
	case isWritten && written <= math.MaxUint16:
		return int32(written)
	case !isWritten && s.ShowsAllFlags():
		return s.Engine.DefaultPort
	default:
		return 0
	}
}

// LocalFlag returns the flag with which the engine takes connections only from its own Pod, or "".
func (s *Server) LocalFlag() string {
	if host, _ := s.Value(HostFlag); host == "127.0.0.1" || host == "::1" || host == "localhost" {
		return HostFlag + "=" + host
	}
	if s.Has("--uds") {
		return "--uds"
	}
	return ""
}

// ListensLocally reports whether the engine is known to take connections only from its own Pod, with a flag or by default.
func (s *Server) ListensLocally() bool {
	return s.LocalFlag() != "" || s.ShowsAllFlags() && s.Engine.listensLocally && !s.Has(HostFlag)
}

// RequestPort returns the port on which the Pod takes requests. ofRoute is the port of the spec's route, and newest is the spec's
// server of the same role, or nil. A revision does not say which of its ports the route had, so an older Pod gets its requests on
// the counterpart of the newest one's port.
func (s *Server) RequestPort(ofRoute int32, newest *Server) int32 {
	if newest == nil || newest == s {
		return s.portFor(ofRoute)
	}
	own, ofNewest := s.ports(), newest.ports()
	wanted, listens := newest.portFor(ofRoute), s.ListenPort()
	// A Pod that declares other ports than the one that was read from its flags knows better.
	isListenPortUsable := listens > 0 && !s.ListensLocally() && (len(own) == 0 || slices.ContainsFunc(own, hasNumber(listens)))
	switch {
	case isListenPortUsable && newest.ListenPort() == wanted && !newest.IsPortOfSidecar(wanted):
		return listens
	case slices.Equal(own, ofNewest), slices.ContainsFunc(own, hasNumber(wanted)):
		return wanted
	}
	if i := slices.IndexFunc(ofNewest, hasNumber(wanted)); i >= 0 && ofNewest[i].Name != "" {
		if j := slices.IndexFunc(own, func(p corev1.ContainerPort) bool { return p.Name == ofNewest[i].Name }); j >= 0 {
			return own[j].ContainerPort
		}
	}
	if isListenPortUsable && !newest.IsPortOfSidecar(wanted) {
		return listens
	}
	if i := slices.IndexFunc(ofNewest, hasNumber(wanted)); i >= 0 && len(own) == len(ofNewest) {
		return own[i].ContainerPort // The edit has only changed numbers.
	}
	if len(own) == 0 && newest.hasNamedPort && s.isStartedLike(newest) {
		return wanted // The edit has only declared the port that the route already had.
	}
	return cmp.Or(s.firstPort(), podmeta.DefaultPort)
}

// isStartedLike reports whether two servers have the same command line and variables.
func (s *Server) isStartedLike(other *Server) bool {
	a, b := s.Container(), other.Container()
	return slices.Equal(a.Command, b.Command) && slices.Equal(a.Args, b.Args) && reflect.DeepEqual(a.Env, b.Env)
}

// portFor returns the port of the route if the Pod declares it or none, and otherwise its first one.
func (s *Server) portFor(ofRoute int32) int32 {
	if s.DeclaresPort(hasNumber(ofRoute)) {
		return ofRoute
	}
	return cmp.Or(s.firstPort(), ofRoute)
}

// firstPort returns 0 if no container declares a port. Those of native sidecars are never the default.
func (s *Server) firstPort() int32 {
	for i := range s.template.Spec.Containers {
		if ports := s.template.Spec.Containers[i].Ports; len(ports) > 0 {
			return ports[0].ContainerPort
		}
	}
	return 0
}

// ports returns all that the Pod declares.
func (s *Server) ports() (all []corev1.ContainerPort) {
	for _, containers := range [...][]corev1.Container{s.template.Spec.Containers, s.template.Spec.InitContainers} {
		for i := range containers {
			all = append(all, containers[i].Ports...)
		}
	}
	return all
}

// DeclaresPort reports whether any container of the Pod has a port that matches.
func (s *Server) DeclaresPort(matches func(corev1.ContainerPort) bool) bool {
	declares := func(c corev1.Container) bool { return slices.ContainsFunc(c.Ports, matches) }
	return slices.ContainsFunc(s.template.Spec.Containers, declares) || slices.ContainsFunc(s.template.Spec.InitContainers, declares)
}

// IsPortOfSidecar reports whether another container of the Pod declares a port, and the engine's does not.
func (s *Server) IsPortOfSidecar(number int32) bool {
	return !slices.ContainsFunc(s.Container().Ports, hasNumber(number)) && s.DeclaresPort(hasNumber(number))
}

func hasNumber(number int32) func(corev1.ContainerPort) bool {
	return func(p corev1.ContainerPort) bool { return p.ContainerPort == number }
}
