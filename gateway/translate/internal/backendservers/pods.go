package backendservers

import (
	"cmp"
	"net"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	utilnet "k8s.io/utils/net"

	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// podEndpoints returns the servers of the given Pods. It applies the same rules as Kubernetes does for EndpointSlices:
// a Pod gets requests while it is ready, and a terminating Pod gets them only if no other Pod is left.
func podEndpoints(pods []*corev1.Pod, ports []int32) []ir.Endpoint {
	all := endpoints{}
	for _, pod := range pods {
		address := podAddress(pod)
		if address == "" || !podReady(pod) {
			continue
		}
		for _, port := range ports {
			if port != 0 {
				all.add(address, port, pod.DeletionTimestamp != nil)
			}
		}
	}
	return all.list()
}

// byPrecedence returns the Pods without duplicates, sorted so that the current owner of an address comes before other
// Pods with that address. With host networking, a terminating Pod can have the same address as its replacement.
func byPrecedence(pods []*corev1.Pod) []*corev1.Pod {
	pods = modelbackends.Newest(pods)
	slices.SortFunc(pods, func(a, b *corev1.Pod) int {
		return cmp.Or(cmp.Compare(modelbackends.Precedence(a), modelbackends.Precedence(b)), cmp.Compare(a.Name, b.Name))
	})
	return pods
}

func podReady(pod *corev1.Pod) bool {
	return pod.Status.Phase != corev1.PodFailed && pod.Status.Phase != corev1.PodSucceeded && podstate.IsReady(pod)
}

// podAddress returns a Pod's IP address, or "" if it has none. It prefers IPv4, as serviceEndpoints does.
func podAddress(pod *corev1.Pod) string {
	address := ""
	for _, ip := range pod.Status.PodIPs {
		if address == "" || utilnet.IsIPv4String(ip.IP) {
			address = ip.IP
		}
	}
	return address
}

func addressOf(pod *corev1.Pod, port int32) string {
	return net.JoinHostPort(podAddress(pod), strconv.Itoa(int(port)))
}
