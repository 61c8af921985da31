package admin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// +kubebuilder:rbac:groups="",resources=pods,verbs=list
// +kubebuilder:rbac:groups=coordination.k8s.io,resources=leases,verbs=list

// readNodes returns the state of each Gateway's proxy Pods, sorted by Pod name. It iterates over Pods rather than
// Leases, because a Pod that has never connected has no Lease.
func (s *Server) readNodes(ctx context.Context, of []*gateway) (map[*gateway][]adminapi.Node, error) {
	pods, leases := &corev1.PodList{}, &coordinationv1.LeaseList{}
	for _, list := range []client.ObjectList{pods, leases} {
		// With resourceVersion 0, even older API servers respond from their cache instead of reading all Pods from
		// etcd.
		options := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}}
		if len(of) == 1 {
			options.Namespace = of[0].key.Namespace
		}
		if err := s.options.Live.List(ctx, list, options, client.HasLabels{gatewayv1.GatewayNameLabelKey}); err != nil {
			return nil, fmt.Errorf("read the proxy Pods: %w", err)
		}
	}
	leaseOf := map[types.NamespacedName]*coordinationv1.Lease{}
	for i := range leases.Items {
		leaseOf[client.ObjectKeyFromObject(&leases.Items[i])] = &leases.Items[i]
	}
	gateways := map[types.NamespacedName]*gateway{}
	for _, g := range of {
		gateways[g.key] = g
	}
	result := map[*gateway][]adminapi.Node{}
	for i := range pods.Items {
		pod := &pods.Items[i]
		g := gateways[types.NamespacedName{Namespace: pod.Namespace, Name: pod.Labels[gatewayv1.GatewayNameLabelKey]}]
		// Skip finished Pods, because evicted Pods remain for a long time after they were replaced.
		if g != nil && pod.Status.Phase != corev1.PodFailed && pod.Status.Phase != corev1.PodSucceeded {
			result[g] = append(result[g], g.node(pod, leaseOf[client.ObjectKeyFromObject(pod)]))
		}
	}
	for _, list := range result {
		slices.SortFunc(list, func(a, b adminapi.Node) int { return cmp.Compare(a.Pod, b.Pod) })
	}
	return result, nil
}

// trusted returns the proxy Pods that the control plane may query, which are the Pods that have an address and have
// connected at some time. Any Pod can carry a Gateway's label, but a Pod that has connected has presented the Gateway's
// certificate.
func trusted(all []adminapi.Node) []adminapi.Node {
	return slices.DeleteFunc(slices.Clone(all), func(n adminapi.Node) bool { return n.Changed.IsZero() || n.Address == "" })
}

func (s *Server) adminAddress(n adminapi.Node) string {
	return net.JoinHostPort(n.Address, strconv.Itoa(s.dataPlanePort))
}

// node returns a proxy Pod's state for the admin API. lease is nil if the Pod has never connected.
func (g *gateway) node(pod *corev1.Pod, lease *coordinationv1.Lease) adminapi.Node {
	n := adminapi.Node{Gateway: g.name, Pod: pod.Name, Address: pod.Status.PodIP, State: adminapi.Disconnected}
	if lease == nil {
		n.Problems = []string{"it has never connected: " + whyDisconnected(pod)}
		return n
	}
	n.Replica, n.Changed = ptr.Deref(lease.Spec.HolderIdentity, ""), ptr.Deref(lease.Spec.RenewTime, metav1.MicroTime{}).Time
	report, _, err := nodes.Read(lease)
	if err != nil {
		n.State, n.Problems = adminapi.Failing, []string{err.Error()}
		return n
	}
	n.Version = report.Version
	for _, kind := range slices.Sorted(maps.Keys(report.Errors)) {
		n.Problems = append(n.Problems, kind+": "+report.Errors[kind])
	}
	switch {
	case n.Replica == "":
		n.Problems = append(n.Problems, "it is not connected: "+whyDisconnected(pod))
	case report.IsOutdated:
		n.State, n.Problems = adminapi.Failing, []string{"it " + conditions.OutdatedProxyNote}
	case len(n.Problems) > 0:
		n.State = adminapi.Failing
	case !ptr.Deref(report.Healthy, true):
		n.State, n.Problems = adminapi.Failing, []string{"it reports that it cannot serve requests"}
	case n.Version != g.version:
		n.State, n.Problems = adminapi.Behind, []string{"it has not acknowledged version " + g.version + " yet"}
	default:
		n.State = adminapi.Synced
	}
	return n
}

func whyDisconnected(pod *corev1.Pod) string {
	if pod.DeletionTimestamp != nil {
		return "its Pod is terminating"
	}
	for _, c := range pod.Status.ContainerStatuses {
		if c.State.Waiting != nil {
			return "its container is in " + c.State.Waiting.Reason
		}
	}
	if pod.Status.Phase == corev1.PodPending {
		return "its Pod is Pending"
	}
	return "check its log for the reason"
}
