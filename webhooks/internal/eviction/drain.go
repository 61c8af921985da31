package eviction

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/plan"
)

// kubectl drain lists a node's Pods once, and retries the eviction of each name until it succeeds. Meanwhile, Gangway
// may recreate a Pod on another node, because its role replica lost another Pod. The next attempt would evict that
// replacement, and the model would have to load again. The request contains neither a UID nor a node, so the
// ModelServing's status records which Pod names were on the drained node.
//
// An admitted eviction can also hit a replacement, because the API server deletes by name and may first wait several
// seconds for a PodDisruptionBudget. The status therefore also records the admitted evictions, and the controller waits
// for them before it reuses their Pod names. Adding a UID to the eviction would not work, because kubectl drain fails
// on the resulting conflict.

// isDraining reports whether a node is cordoned. It bypasses the cache, because a drain cordons its node just before
// the first eviction.
func (h *handler) isDraining(ctx context.Context, name string) (bool, error) {
	if name == "" {
		return false, nil
	}
	node := &corev1.Node{}
	if err := h.live.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
		return false, client.IgnoreNotFound(fmt.Errorf("get Node %q: %w", name, err))
	}
	return nodestate.IsCordoned(node), nil
}

// recordDrain records in ms.Status that the Pod's node is being drained. It lists all of the model's Pods on that node,
// because any of them may be replaced before its first eviction request arrives.
func (h *handler) recordDrain(ctx context.Context, ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) error {
	node, pods := pod.Spec.NodeName, sets.New(pod.Name)
	var others []v1alpha1.DrainStatus
	var earlier v1alpha1.DrainStatus
	for _, d := range ms.Status.Drains {
		switch age := now.Sub(d.Time.Time); {
		case age >= plan.EvictionTimeout:
		case d.Node != node:
			others = append(others, d)
		case age < renewAfter && slices.Contains(d.Pods, pod.Name):
			return nil
		default:
			pods, earlier = pods.Insert(d.Pods...), d
		}
	}
	var list corev1.PodList
	if err := listOf(ctx, h.live, ms, &list, client.MatchingFields{"spec.nodeName": node}); err != nil {
		return err
	}
	for _, p := range controlledBy(ms, list.Items) {
		pods.Insert(p.Name)
	}
	renewed := v1alpha1.DrainStatus{Node: node, Pods: sets.List(pods), Refused: earlier.Refused, Admitted: earlier.Admitted, Time: metav1.NewTime(now)}
	ms.Status.Drains = slices.Concat(others, []v1alpha1.DrainStatus{renewed})
	return nil
}

// recordRefusal records in ms.Status that the drain of the Pod's node is blocked by the model's minimum availability,
// so that the controller can surge.
func recordRefusal(ms *v1alpha1.ModelServing, pod *corev1.Pod) {
	for i := range ms.Status.Drains {
		if d := &ms.Status.Drains[i]; d.Node == pod.Spec.NodeName {
			d.Refused = sets.List(sets.New(d.Refused...).Insert(pod.Name))
		}
	}
}

// recordAdmission records in ms.Status that the Pod's eviction was admitted. This tells the controller that the API
// server may be about to delete a Pod with this name.
func recordAdmission(ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) {
	for i := range ms.Status.Drains {
		if d := &ms.Status.Drains[i]; d.Node == pod.Spec.NodeName {
			d.Admitted = slices.DeleteFunc(d.Admitted, func(e v1alpha1.AdmittedEviction) bool { return e.Pod == pod.Name })
			d.Admitted = append(d.Admitted, v1alpha1.AdmittedEviction{Pod: pod.Name, Time: metav1.NewTime(now)})
		}
	}
}

// respondWithoutPod handles the eviction of a Pod that does not exist. If the Pod has left a drained node, it responds
// with NotFound. The API server would normally respond the same way, but would evict a replacement that is created just
// before its own lookup.
func (h *handler) respondWithoutPod(ctx context.Context, r request) (evictionResponse, error) {
	if r.uid != "" {
		return evictionResponse{result: resultIgnored}, nil
	}
	var models v1alpha1.ModelServingList
	if err := h.live.List(ctx, &models, client.InNamespace(r.pod.Namespace)); err != nil {
		return evictionResponse{}, fmt.Errorf("list the ModelServings: %w", err)
	}
	missing, now := &corev1.Pod{Name: r.pod.Name}, time.Now()
	for i := range models.Items {
		node, err := h.drainedFrom(ctx, &models.Items[i], missing, now)
		if node != "" || err != nil {
			return evictionResponse{result: resultReplaced, message: fmt.Sprintf("Pod %q has already left the drained node %q", r.pod.Name, node)}, err
		}
	}
	return evictionResponse{result: resultIgnored}, nil
}

// drainedFrom returns another node whose ongoing drain may still try to evict an earlier Pod with the same name as pod.
// It returns "" if there is none.
func (h *handler) drainedFrom(ctx context.Context, ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) (string, error) {
	for _, d := range ms.Status.Drains {
		if d.Node == pod.Spec.NodeName || now.Sub(d.Time.Time) >= plan.EvictionTimeout || !slices.Contains(d.Pods, pod.Name) {
			continue
		}
		if draining, err := h.isDraining(ctx, d.Node); draining || err != nil {
			return d.Node, err
		}
	}
	return "", nil
}

func replaced(pod *corev1.Pod, node string) evictionResponse {
	return evictionResponse{result: resultReplaced, message: fmt.Sprintf(
		"Pod %q has already left the drained node %q; to evict its replacement, cordon the new node or set deleteOptions.preconditions.uid to %s",
		pod.Name, node, pod.UID)}
}
