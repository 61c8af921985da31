package fleet

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// Proxy Pods know servers by address, whereas the manager knows Pods. The IP address maps a server to its Pod, unless
// Pods share their node's network, in which case their ports tell them apart. A server on a worker Pod is attributed to
// its entry Pod, because the manager drains and replaces a role replica as a whole.

func (m *model) addRanks(ranks *balancing.Ranks) {
	if m.rankPorts == nil {
		m.rankPorts = map[demand.Server]string{}
	}
	for address, port := range ranks.Ports {
		m.rankPorts[demand.ParseServer(address)] = port.Replica
	}
}

// podAt returns the podreport.Key of the Pod that runs a reported server, among the Pods that have loaded the model. It
// returns "" if no Pod or several Pods could be meant, because the wrong Pod must not be replaced.
func (m *model) podAt(reported string) string {
	server := demand.ParseServer(reported)
	entry := m.rankPorts[demand.Server{IP: server.IP, Port: server.Port, Rank: demand.NoRank}]
	var atAddress, atPort []string
	for _, pod := range m.pods {
		hasLoaded := isReady(pod) || podstate.HasLostReadiness(pod)
		mayHaveIt := pod.Name == entry || entry == "" && slices.Contains(ipsOf(pod), server.IP)
		if !hasLoaded || !mayHaveIt || slices.Contains(atAddress, podreport.Key(pod)) {
			continue
		}
		atAddress = append(atAddress, podreport.Key(pod))
		if slices.Contains(portsOf(pod), server.Port) {
			atPort = append(atPort, podreport.Key(pod))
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

// addDrain asks the proxy Pods to report the open requests of a draining entry Pod, and of its workers that receive
// requests. It also records the ports at those addresses that belong only to other Pods.
func (m *model) addDrain(drained *corev1.Pod) {
	ips, own := ipsOf(drained), portsOf(drained)
	for server, entry := range m.rankPorts {
		if entry == drained.Name {
			ips, own = append(ips, server.IP), append(own, server.Port)
		}
	}
	slices.Sort(ips)
	ips = slices.Compact(ips)
	m.draining[podreport.DrainKey(drained)] = ips

	var foreign []int32
	for _, pod := range m.pods {
		if pod != drained && len(pod.Status.PodIPs) > 0 && slices.Contains(ips, pod.Status.PodIPs[0].IP) {
			foreign = append(foreign, portsOf(pod)...)
		}
	}
	for server := range m.rankPorts {
		if slices.Contains(ips, server.IP) {
			foreign = append(foreign, server.Port)
		}
	}
	foreign = slices.DeleteFunc(foreign, func(port int32) bool { return slices.Contains(own, port) })
	// A Pod that declares no ports could be listening on any port, so none can be excluded.
	if len(foreign) == 0 || len(own) == 0 {
		return
	}
	if m.foreignPorts == nil {
		m.foreignPorts = map[string][]int32{}
	}
	slices.Sort(foreign)
	m.foreignPorts[podreport.DrainKey(drained)] = slices.Compact(foreign)
}

func portsOf(pod *corev1.Pod) (ports []int32) {
	for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		for _, p := range c.Ports {
			ports = append(ports, p.ContainerPort)
		}
	}
	return ports
}
