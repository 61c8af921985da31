package engineplugin

import (
	"cmp"
	"math"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// portName is the conventional name of the container port that serves requests.
const portName = "http"

// Port returns the port on which the kubelet and the Gateway reach the engine. It returns 0 if they do not connect to
// the engine directly, or if the port is unknown.
func (s *Server) Port() int32 {
	text, isWritten := s.Value(engine.PortFlag)
	switch written := commandline.Number(text); {
	case s.IsHeadless, s.LocalFlag() != "", written > math.MaxUint16:
		return 0
	case isWritten:
		return cmp.Or(int32(written), s.expectedPort(), s.portOfEntry)
	case s.IsInScript() && s.ShowsAllFlags():
		return s.Engine.DefaultPort
	default:
		return cmp.Or(s.expectedPort(), s.portOfEntry, s.Engine.DefaultPort)
	}
}

// otherPurpose matches the names that users commonly give to engine ports that do not serve inference requests.
var otherPurpose = regexp.MustCompile(`bootstrap|dist|grpc|kv|master|metrics|nccl|nixl|ray|side|supervisor|zmq`)

// expectedPort infers the engine's port from the route, the container's ports and its probes. It returns 0 if none of
// them indicates a port.
func (s *Server) expectedPort() int32 {
	c, route, supervisor := s.Container(), s.source.Route, s.SupervisorPort()
	if route.Port > 0 && s.TakesRequests && !s.IsPortOfSidecar(route.Port) {
		return route.Port
	}
	if port := firstPort(c, isNamedHTTP); port > 0 {
		return port
	}
	for _, probe := range []*corev1.Probe{c.ReadinessProbe, c.StartupProbe, c.LivenessProbe} {
		if port := probedPort(c, probe); port > 0 && port != supervisor && !s.IsPortOfSidecar(port) {
			return port
		}
	}
	mayBeForRequests := func(p corev1.ContainerPort) bool {
		return p.ContainerPort != supervisor && !otherPurpose.MatchString(p.Name)
	}
	if port := firstPort(c, mayBeForRequests); port > 0 {
		return port
	}
	// If a prefill Pod does not declare the route's port, the Gateway uses the Pod's first port, which could belong to
	// a sidecar.
	if s.Phase == engine.Prefill && !s.IsPortOfSidecar(route.Port) {
		return route.Port
	}
	return 0
}

// probedPort returns the port that an HTTP or TCP probe of a container checks, or 0.
func probedPort(c *corev1.Container, probe *corev1.Probe) int32 {
	var port intstr.IntOrString
	switch {
	case probe == nil:
		return 0
	case probe.HTTPGet != nil:
		port = probe.HTTPGet.Port
	case probe.TCPSocket != nil:
		port = probe.TCPSocket.Port
	}
	if port.Type == intstr.Int {
		return port.IntVal
	}
	return firstPort(c, func(p corev1.ContainerPort) bool { return p.Name == port.StrVal })
}

// firstPort returns the number of the first container port that matches, or 0 if none does.
func firstPort(c *corev1.Container, matches func(corev1.ContainerPort) bool) int32 {
	if i := slices.IndexFunc(c.Ports, matches); i >= 0 {
		return c.Ports[i].ContainerPort
	}
	return 0
}

// withPort returns ports with the engine's port number added, along with the ports of the engine's additional ranks. If
// the engine's port is not yet declared, it is inserted first, which makes it the route's default port.
func (s *Server) withPort(ports []corev1.ContainerPort, number int32) []corev1.ContainerPort {
	if number == 0 {
		return ports
	}
	lacks := func(number int32) bool {
		return !slices.ContainsFunc(ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == number })
	}
	if lacks(number) {
		port := corev1.ContainerPort{ContainerPort: number}
		if !s.DeclaresPort(isNamedHTTP) {
			port.Name = portName
		}
		ports = append([]corev1.ContainerPort{port}, ports...)
	}
	// With hostNetwork, the scheduler uses the declared ports to keep conflicting Pods on different nodes.
	last := min(number+int32(s.Ranks().PortCount())-1, math.MaxUint16)
	for next := number + 1; next <= last; next++ {
		if lacks(next) {
			ports = append(slices.Clip(ports), corev1.ContainerPort{ContainerPort: next})
		}
	}
	return ports
}

func isNamedHTTP(p corev1.ContainerPort) bool { return p.Name == portName }
