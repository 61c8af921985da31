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

// These flags set the listen address in all engines.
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

// LocalFlag returns the flag that makes the engine accept connections only from its own Pod, such as --host=localhost,
// or "" if there is none.
func (s *Server) LocalFlag() string {
	if host, _ := s.Value(HostFlag); host == "127.0.0.1" || host == "::1" || host == "localhost" {
		return HostFlag + "=" + host
	}
	if s.Has("--uds") {
		return "--uds"
	}
	return ""
}

// ListensLocally reports whether the engine is known to accept connections only from its own Pod, either because of a
// flag or by default.
func (s *Server) ListensLocally() bool {
	return s.LocalFlag() != "" || s.ShowsAllFlags() && s.Engine.listensLocally && !s.Has(HostFlag)
}

// RequestPort returns the port on which this server's Pod accepts requests. The ofRoute argument is the port of the
// current spec's route. The newest argument is the current spec's server for the same role, or nil. A revision does not
// record which of its ports the route used, so an older Pod receives requests on the port that corresponds to the
// newest server's port.
func (s *Server) RequestPort(ofRoute int32, newest *Server) int32 {
	if newest == nil || newest == s {
		return s.portFor(ofRoute)
	}
	own, ofNewest := s.ports(), newest.ports()
	wanted, listens := newest.portFor(ofRoute), s.ListenPort()
	// If the Pod declares ports and the port from its flags is not among them, trust the declared ports.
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
		return own[i].ContainerPort // The newest spec changed only the port numbers.
	}
	if len(own) == 0 && newest.hasExplicitPort && s.isStartedLike(newest) {
		return wanted // The newest spec only added a declaration of the port that the route already used.
	}
	return cmp.Or(s.firstPort(), podmeta.DefaultPort)
}

// isStartedLike reports whether two servers have the same command, args and environment variables.
func (s *Server) isStartedLike(other *Server) bool {
	a, b := s.Container(), other.Container()
	return slices.Equal(a.Command, b.Command) && slices.Equal(a.Args, b.Args) && reflect.DeepEqual(a.Env, b.Env)
}

// portFor returns the route's port if the Pod declares that port, or if its regular containers do not declare any port.
// Otherwise, it returns the Pod's first port.
func (s *Server) portFor(ofRoute int32) int32 {
	if s.DeclaresPort(hasNumber(ofRoute)) {
		return ofRoute
	}
	return cmp.Or(s.firstPort(), ofRoute)
}

// firstPort returns the first port that a regular container declares, or 0 if there is none. The ports of native
// sidecars are never used as the default.
func (s *Server) firstPort() int32 {
	for i := range s.template.Spec.Containers {
		if ports := s.template.Spec.Containers[i].Ports; len(ports) > 0 {
			return ports[0].ContainerPort
		}
	}
	return 0
}

// ports returns the ports that the Pod's containers and init containers declare.
func (s *Server) ports() (all []corev1.ContainerPort) {
	for _, containers := range [...][]corev1.Container{s.template.Spec.Containers, s.template.Spec.InitContainers} {
		for i := range containers {
			all = append(all, containers[i].Ports...)
		}
	}
	return all
}

// DeclaresPort reports whether any container or init container of the Pod declares a port for which matches returns
// true.
func (s *Server) DeclaresPort(matches func(corev1.ContainerPort) bool) bool {
	declares := func(c corev1.Container) bool { return slices.ContainsFunc(c.Ports, matches) }
	return slices.ContainsFunc(s.template.Spec.Containers, declares) || slices.ContainsFunc(s.template.Spec.InitContainers, declares)
}

// IsPortOfSidecar reports whether a port is declared by another container of the Pod, and not by the engine's
// container.
func (s *Server) IsPortOfSidecar(number int32) bool {
	return !slices.ContainsFunc(s.Container().Ports, hasNumber(number)) && s.DeclaresPort(hasNumber(number))
}

func hasNumber(number int32) func(corev1.ContainerPort) bool {
	return func(p corev1.ContainerPort) bool { return p.ContainerPort == number }
}
