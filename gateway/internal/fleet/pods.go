package fleet

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/readiness"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/servers"
)

// Data planes know servers, and the manager knows Pods. An IP address leads from one to the other, unless Pods share the network
// of a node. Then their ports tell them apart.

// podAt returns the servers.Key of the Pod that has loaded a server of a report. It is empty if that can be one of several Pods,
// because the wrong one must not be replaced.
func (m *model) podAt(reported string) string {
	server := demand.ParseServer(reported)
	var atAddress, atPort []string
	for _, pod := range m.pods {
		hasLoaded := isReady(pod) || readiness.IsLost(pod)
		if !hasLoaded || !slices.Contains(ipsOf(pod), server.IP) || slices.Contains(atAddress, servers.Key(pod)) {
			continue
		}
		atAddress = append(atAddress, servers.Key(pod))
		if slices.Contains(portsOf(pod), server.Port) {
			atPort = append(atPort, servers.Key(pod))
		}
	}
	switch {
	case len(atAddress) == 1:
		return atAddress[0]
	case len(atPort) == 1:
		return atPort[0]
	}
	return ""
}

// addForeignPorts notes the ports that only other Pods declare at the address of a Pod that is being drained.
func (m *model) addForeignPorts(drained *corev1.Pod) {
	var foreign []int32
	for _, pod := range m.pods {
		if pod != drained && len(pod.Status.PodIPs) > 0 && slices.Equal(pod.Status.PodIPs, drained.Status.PodIPs) {
			foreign = append(foreign, portsOf(pod)...)
		}
	}
	own := portsOf(drained)
	foreign = slices.DeleteFunc(foreign, func(port int32) bool { return slices.Contains(own, port) })
	// A Pod that declares no port can listen on any.
	if len(foreign) == 0 || len(own) == 0 {
		return
	}
	if m.foreignPorts == nil {
		m.foreignPorts = map[string][]int32{}
	}
	slices.Sort(foreign)
	m.foreignPorts[servers.DrainKey(drained)] = slices.Compact(foreign)
}

func portsOf(pod *corev1.Pod) (ports []int32) {
	for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		for _, p := range c.Ports {
			ports = append(ports, p.ContainerPort)
		}
	}
	return ports
}
