package vllm

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/internal/facts"
)

// While another model is being swapped in, a VLLMService withholds its additional replicas by lowering its Deployment's
// replica count. A ReplicaSet that scales down deletes unscheduled Pods first. The control plane does not read
// Deployments, so status.turn tells it how many Pods stay.

// withSwapStatus counts the urgent replicas of a running model that uses model swapping (yieldSeconds). Urgent replicas
// are the ones that the model requests even while another model is swapped in. The function withholds the other
// replicas if the route's status asks for that.
func withSwapStatus(s Snapshot) Snapshot {
	if !modelinfo.UsesSwapping(s.Route.ScaleToZero) || s.replicas() == 0 {
		return s
	}
	last, active := s.lastSwapStatus(), activePods(s)
	// A Pod does not show whether it replaces another Pod. So every replica that has ever been scheduled stays urgent,
	// which means that it is not withheld for another model.
	placed := min(max(last.PlacedReplicas, int32(facts.Count(active, podstate.HasNode))), s.replicas())
	urgent, floor := max(1, placed), int32(0)
	switch {
	case len(active) == 0:
	case isRollingOut(s):
		// Withhold no replicas during a rollout. maxUnavailable is subtracted from the replica count, so with fewer
		// replicas the rollout would stop more serving Pods.
		urgent = s.replicas() + surgeOf(s)
	case isStatusStale(s.Deployment):
		// A rollout may have begun that the Deployment does not show yet.
		urgent, floor = max(urgent, last.UrgentReplicas), ptr.Deref(s.Deployment.Spec.Replicas, 1)
	}
	s.swap = &workloadv1alpha1.TurnStatus{PlacedReplicas: placed, UrgentReplicas: urgent}
	if facts.MustWithhold(&s.Route) {
		s.withheld = max(0, s.replicas()-max(urgent, floor))
	}
	return s
}

func (s Snapshot) lastSwapStatus() workloadv1alpha1.TurnStatus {
	return ptr.Deref(s.VLLMService.Status.Turn, workloadv1alpha1.TurnStatus{})
}

func isStatusStale(d *appsv1.Deployment) bool {
	return d.Status.ObservedGeneration < d.Generation && !isMigratedAt(d, d.Generation)
}

// isRollingOut reports whether the Deployment, which must exist, has Pods from an earlier template or gets a new
// template in this plan.
func isRollingOut(s Snapshot) bool {
	d, active := s.Deployment, activePods(s)
	differsFromFirst := func(pod *corev1.Pod) bool {
		return pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey] != active[0].Labels[appsv1.DefaultDeploymentUniqueLabelKey]
	}
	if d.Status.UpdatedReplicas < d.Status.Replicas || slices.ContainsFunc(active, differsFromFirst) {
		return true
	}
	updated, changed := deploymentUpdate(s)
	return changed && !equality.Semantic.DeepEqual(s.storedDeployment().Spec.Template, updated.Spec.Template)
}

// surgeOf returns how many Pods a rollout requests beyond the replica count. A rollout adds at most one Pod for each
// old Pod.
func surgeOf(s Snapshot) int32 {
	d := s.Deployment
	if d.Spec.Strategy.RollingUpdate == nil || d.Spec.Paused {
		return 0
	}
	return max(0, min(maxSurge(d, s.replicas()), d.Status.Replicas-d.Status.UpdatedReplicas))
}
