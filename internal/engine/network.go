package engine

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// This file says over which network the cache can get from prefill to decode.

const (
	// efaResource is that of AWS's Elastic Fabric Adapter. It lacks the queue pairs of other RDMA devices, so Mooncake crashes on
	// it, and NIXL needs libfabricBackend.
	efaResource      = "vpc.amazonaws.com/efa"
	libfabricBackend = "LIBFABRIC"
	// hostDeviceResource is an RDMA device of NVIDIA's network operator.
	hostDeviceResource = "nvidia.com/hostdev"
)

// rdmaResource matches the usual names of the other resources of RDMA device plugins.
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

// bothPhases reports whether the entry Pods of prefill and of decode each have a container that passes a test. One role alone
// can have a device for its own workers, and then must still reach the other role without it.
func (s *Server) bothPhases(has func(*corev1.Container) bool) bool {
	passes := func(c corev1.Container) bool { return has(&c) }
	return s.partner != nil && slices.ContainsFunc(s.entry.Spec.Containers, passes) && slices.ContainsFunc(s.partner.Spec.Containers, passes)
}

func (s *Server) usesEFA() bool {
	return s.bothPhases(func(c *corev1.Container) bool { return requests(c, efaResource) })
}

// usesRDMA is about other devices than EFA.
func (s *Server) usesRDMA() bool {
	hasDevice := func(c *corev1.Container) bool { return requests(c, hostDeviceResource) || namesRDMA(c) }
	return namesRDMA(s.Container()) || s.bothPhases(hasDevice)
}

// hasDevicesOfNode is true for a privileged Pod on the host's network. Nothing shows whether its node has RDMA.
func (s *Server) hasDevicesOfNode() bool {
	security := s.Container().SecurityContext
	return s.template.Spec.HostNetwork && security != nil && ptr.Deref(security.Privileged, false)
}

// UnusedRDMA says why a prefill or decode server with a plugin may have RDMA that its cache does not take, and what the user can
// write. It returns "" if there is none, or if the user has chosen the network.
func (s *Server) UnusedRDMA() string {
	if s.Phase == "" || s.Engine.unusedRDMA == nil {
		return ""
	}
	return s.Engine.unusedRDMA(s)
}

// Transport names how a complete server moves the cache between prefill and decode, or returns "" if that is unknown. Servers
// with different ones cannot share a request.
func (s *Server) Transport() string {
	if s.Engine == nil || s.Engine.transport == nil {
		return ""
	}
	return s.Engine.transport(s)
}
