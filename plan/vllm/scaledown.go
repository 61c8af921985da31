package vllm

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/hungengines"
	"github.com/gangway-serving/gangway/plan/internal/loadquery"
)

// When a ReplicaSet scales down, it deletes the Pods that are not Ready, and then those with the lowest deletion cost.
// Gangway therefore chooses which Pods to remove by giving them the lowest costs, just before it lowers the
// Deployment's replicas. A chosen Pod that survives gets its previous cost back.

// scaleDown holds what is needed to choose the Pods that a scale-down removes.
type scaleDown struct {
	// excess is the number of replicas that the Deployment loses. It is 0 if there is no choice to make, or no Gateway
	// to ask for the Pods' load.
	excess int
	// ready are the Ready Pods to choose from.
	ready     []*corev1.Pod
	hung      []*corev1.Pod
	loadQuery loadquery.Query
}

func findScaleDown(s Snapshot, now time.Time) scaleDown {
	report := podreport.Read(s.Route.HTTPRoute, s.VLLMService.UID)
	if report == nil || !s.ownsDeployment() || s.replicas() == 0 {
		return scaleDown{}
	}
	excess := int(ptr.Deref(s.Deployment.Spec.Replicas, 1) - s.replicas())
	ready := slices.DeleteFunc(activePods(s), func(pod *corev1.Pod) bool { return !podstate.IsReady(pod) })
	if excess <= 0 || len(ready) < 2 {
		return scaleDown{}
	}
	return scaleDown{
		excess: excess, ready: ready, hung: hungengines.Pods(report, ready, now),
		loadQuery: loadquery.Read(s.VLLMService.Status.Conditions, report, now),
	}
}

// activePods returns the Deployment's Pods that count as replicas, because they are neither finished nor terminating.
func activePods(s Snapshot) []*corev1.Pod {
	return slices.DeleteFunc(currentPods(s), func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil || !s.ownsPod(pod) })
}

// costActions returns the updates to Pod deletion costs that must happen before the Deployment is updated.
func (d *scaleDown) costActions(s Snapshot) (actions []action.Action) {
	if d.excess == 0 && !hasShrunk(s) {
		return nil
	}
	costs := d.choose()
	for _, pod := range activePods(s) {
		updated := &corev1.Pod{ObjectMeta: *pod.ObjectMeta.DeepCopy()}
		deletioncost.Restore(updated)
		if cost, isChosen := costs[pod]; isChosen {
			deletioncost.Override(updated, cost)
		}
		if !maps.Equal(updated.Annotations, pod.Annotations) {
			// The write is optional, because an admission policy that rejects Pod updates must not keep the model from
			// scaling down.
			actions = append(actions, action.Action{Verb: action.Update, Object: updated, Reason: deletioncost.Reason, Optional: true})
		}
	}
	return actions
}

// hasShrunk reports whether a scale-down is complete, so that the Deployment has no more active Pods than desired
// replicas.
func hasShrunk(s Snapshot) bool { return len(activePods(s)) <= int(s.replicas()) }

// choose returns the deletion costs for the Pods that should be removed first. During a rollout, the Deployment decides
// how many Pods each of its ReplicaSets loses, so enough Pods are chosen in each. If nothing distinguishes the servers,
// it returns nil and leaves the choice to the ReplicaSet, which spreads the remaining Pods over the nodes.
func (d *scaleDown) choose() map[*corev1.Pod]int32 {
	if d.loadQuery.IsEmpty() && len(d.hung) == 0 {
		return nil
	}
	costs, chosen := map[*corev1.Pod]int32{}, map[string]int{}
	for _, pod := range slices.SortedFunc(slices.Values(d.ready), d.compareRemoval) {
		if replicaSet := pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]; chosen[replicaSet] < d.excess {
			chosen[replicaSet]++
			costs[pod] = math.MinInt32 + int32(chosen[replicaSet])
		}
	}
	return costs
}

// compareRemoval orders Pods so that the Pod to remove first sorts first, by the same priorities as for a ModelServing.
func (d *scaleDown) compareRemoval(a, b *corev1.Pod) int {
	worth := func(pod *corev1.Pod) int64 {
		if d.loadQuery.Of(pod).Unresponsive || slices.Contains(d.hung, pod) {
			return math.MinInt64
		}
		return deletioncost.OfUser(pod)
	}
	return cmp.Or(
		cmp.Compare(worth(a), worth(b)),
		cmp.Compare(d.loadQuery.Of(a).Work, d.loadQuery.Of(b).Work),
		b.CreationTimestamp.Compare(a.CreationTimestamp.Time),
		cmp.Compare(a.Name, b.Name),
	)
}
