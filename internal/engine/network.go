package engine

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// This file determines which network can carry the KV cache from prefill to decode servers.

const (
	// efaResource is the extended resource for AWS's Elastic Fabric Adapter (EFA). EFA lacks the queue pairs of other
	// RDMA devices, so Mooncake crashes on it, and NIXL needs libfabricBackend.
	efaResource      = "vpc.amazonaws.com/efa"
	libfabricBackend = "LIBFABRIC"
	// hostDeviceResource is the extended resource for an RDMA device from NVIDIA's network operator.
	hostDeviceResource = "nvidia.com/hostdev"
)

// rdmaResource matches the resource names that other RDMA device plugins commonly use.
var rdmaResource = regexp.MustCompile(`rdma|roce|infiniband|mlnx|/ib\b`)

func namesRDMA(c *corev1.Container) bool {
	for name := range c.Resources.Limits {
		if rdmaResource.MatchString(string(name)) {
			return true
		}
	}
	return slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.MountPath, "/dev/infiniband") })
}

func requests(c *corev1.Container, resource corev1.ResourceName) bool {
	amount := c.Resources.Limits[resource]
	return !amount.IsZero()
}

// bothPhases reports whether the prefill and decode entry Pods each have a container for which has returns true. Both
// are checked because one role can have a network device only for its own workers, and must then still reach the other
// role without that device.
func (s *Server) bothPhases(has func(*corev1.Container) bool) bool {
	passes := func(c corev1.Container) bool { return has(&c) }
	return s.partner != nil && slices.ContainsFunc(s.entry.Spec.Containers, passes) && slices.ContainsFunc(s.partner.Spec.Containers, passes)
}

func (s *Server) usesEFA() bool {
	return s.bothPhases(func(c *corev1.Container) bool { return requests(c, efaResource) })
}

// usesRDMA reports whether the server can transfer its KV cache over an RDMA device other than EFA.
func (s *Server) usesRDMA() bool {
	hasDevice := func(c *corev1.Container) bool { return requests(c, hostDeviceResource) || namesRDMA(c) }
	return namesRDMA(s.Container()) || s.bothPhases(hasDevice)
}

// isPrivilegedOnHostNetwork reports whether the server runs privileged on the host network. It can then use its node's
// devices, but the Pod does not show whether the node has RDMA.
func (s *Server) isPrivilegedOnHostNetwork() bool {
	security := s.Container().SecurityContext
	return s.template.Spec.HostNetwork && security != nil && ptr.Deref(security.Privileged, false)
}

// UnusedRDMA returns a warning, with a fix, if a prefill or decode server with a Pod plugin may have RDMA that its KV
// cache transfer does not use. It returns "" if there is no unused RDMA, or if the user has explicitly chosen the
// transport.
func (s *Server) UnusedRDMA() string {
	if s.Phase == "" || s.Engine.unusedRDMA == nil {
		return ""
	}
	return s.Engine.unusedRDMA(s)
}

// Transport names the mechanism that transfers the KV cache between prefill and decode, or returns "" if it is unknown.
// The server's template must already include the plugin's settings. Servers with different transports cannot work on
// the same request.
func (s *Server) Transport() string {
	if s.Engine == nil || s.Engine.transport == nil {
		return ""
	}
	return s.Engine.transport(s)
}
