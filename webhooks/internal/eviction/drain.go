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
	"github.com/gangway-serving/gangway/internal/spec/drain"
	"github.com/gangway-serving/gangway/plan"
)

// kubectl drain lists the Pods of a node once, and repeats the eviction of each name until it succeeds. Meanwhile
// Gangway may recreate a Pod on another node, because its role replica lost another Pod. The next attempt would
// evict that replacement, and the model would load again. The request names neither a UID nor a node, so the
// status remembers which names the drained node had.

// isDraining reads from the API server, because a drain cordons its node just before the first eviction.
func (h *handler) isDraining(ctx context.Context, name string) (bool, error) {
	if name == "" {
		return false, nil
	}
	node := &corev1.Node{}
	if err := h.live.Get(ctx, client.ObjectKey{Name: name}, node); err != nil {
		return false, client.IgnoreNotFound(fmt.Errorf("get Node %q: %w", name, err))
	}
	return drain.IsCordoned(node), nil
}

// recordDrain adds all Pods of ms on the node of pod to ms.Status: another one may be replaced before its first
// eviction arrives.
func (h *handler) recordDrain(ctx context.Context, ms *v1alpha1.ModelServing, pod *corev1.Pod, now time.Time) error {
	node, pods := pod.Spec.NodeName, sets.New(pod.Name)
	var others []v1alpha1.DrainStatus
	var refused []string
	for _, d := range ms.Status.Drains {
		switch age := now.Sub(d.Time.Time); {
		case age >= plan.EvictionTimeout:
		case d.Node != node:
			others = append(others, d)
		case age < renewAfter && slices.Contains(d.Pods, pod.Name):
			return nil
		default:
			pods, refused = pods.Insert(d.Pods...), d.Refused
		}
	}
	var list corev1.PodList
	if err := listOf(ctx, h.live, ms, &list, client.MatchingFields{"spec.nodeName": node}); err != nil {
		return err
	}
	for _, p := range controlledBy(ms, list.Items) {
		pods.Insert(p.Name)
	}
	ms.Status.Drains = slices.Concat(others, []v1alpha1.DrainStatus{{Node: node, Pods: sets.List(pods), Refused: refused, Time: metav1.NewTime(now)}})
	return nil
}

// recordRefusal tells the controller that the drain of the node of pod waits for the minimum, so that it may surge.
func recordRefusal(ms *v1alpha1.ModelServing, pod *corev1.Pod) {
	for i := range ms.Status.Drains {
		if d := &ms.Status.Drains[i]; d.Node == pod.Spec.NodeName {
			d.Refused = sets.List(sets.New(d.Refused...).Insert(pod.Name))
		}
	}
}

// drainedFrom returns the node whose drain may still evict an earlier Pod with the name of pod; "" for none.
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

func replaced(pod *corev1.Pod, node string) answer {
	return answer{result: resultReplaced, message: fmt.Sprintf(
		"Pod %q has already left the drained node %q; to evict its replacement, cordon the new node or set deleteOptions.preconditions.uid to %s",
		pod.Name, node, pod.UID)}
}
