package modelbackends

import (
	"cmp"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Targets returns the names of the entry Pods that should receive requests, using the same rule as the planner. It does
// not read the serving label that the planner sets on them, because models without a gatewayRef do not have the label,
// and it is outdated while the manager is down.
func Targets(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision, pods []*corev1.Pod) (sets.Set[string], error) {
	decoded, err := decode(ms, revisions)
	if err != nil {
		return nil, err
	}
	targets := sets.New[string]()
	for _, replica := range state.NewView(state.Snapshot{ModelServing: ms, Revisions: revisions, Pods: Newest(pods)}, decoded).RequestTargets(nil) {
		targets.Insert(replica.Entry().Name)
	}
	return targets, nil
}

// IsStandby reports whether the manager has taken a working Pod out of service because its node is being terminated.
func IsStandby(pod *corev1.Pod) bool {
	return pod.Annotations[podreport.AnnotationStandby] != ""
}

// ServingValue returns the value of a Pod's serving label, or the value that the Pod would have if it were not on standby.
func ServingValue(pod *corev1.Pod) string {
	return cmp.Or(pod.Labels[names.LabelServing], pod.Annotations[podreport.AnnotationStandby])
}

// Newest removes duplicate Pods, and keeps the copy with the highest resourceVersion. A Pod that is also in an
// InferencePool is delivered by several watches.
func Newest(pods []*corev1.Pod) []*corev1.Pod {
	byName := make(map[string]*corev1.Pod, len(pods))
	for _, pod := range pods {
		other := byName[pod.Name]
		if other == nil || cmp.Or(len(pod.ResourceVersion)-len(other.ResourceVersion), cmp.Compare(pod.ResourceVersion, other.ResourceVersion)) > 0 {
			byName[pod.Name] = pod
		}
	}
	return slices.Collect(maps.Values(byName))
}
