package preview

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/names"
)

// isKueueEnabled infers the chart value kueue.enabled, because users cannot read the manager's flags. Unless the stored
// model shows otherwise, it assumes that the setting is on if Kueue is installed. It returns false if neither the
// stored model nor the changed model has a queue.
func isKueueEnabled(a applied, source memoryclient.Source) (bool, error) {
	if a.before != nil && isModel(a.before) && kueue.QueueOf(a.before) != "" {
		old, err := decodeModel(a.before)
		if err != nil {
			return false, err
		}
		if setting := kueue.InferSetting(old); setting != kueue.SettingUnknown {
			return setting == kueue.SettingOn, nil
		}
	} else if kueue.QueueOf(a.after) == "" {
		return false, nil // The model has no queue, so the setting does not matter.
	}
	return source.HasKind(kueue.API.GangKind())
}

// markOutsideQueue adds the OutsideQueue condition, which the controller reports when a running model gets a Kueue
// queue label. Without it, the observer would conclude from the older conditions that the manager ignores the label.
func (p *planner) markOutsideQueue(a applied, conditions *[]metav1.Condition) error {
	if a.before == nil || kueue.QueueOf(a.before) != "" {
		return nil
	}
	joinsQueue, err := isKueueEnabled(a, p.applier.reader)
	if joinsQueue {
		meta.SetStatusCondition(conditions, metav1.Condition{
			Type: workloadv1alpha1.ConditionGangSchedulingReady, Status: metav1.ConditionFalse, Reason: workloadv1alpha1.ReasonOutsideQueue,
			LastTransitionTime: metav1.NewTime(p.now),
		})
	}
	return err
}

// admittedWorkloads returns the Workloads that Kueue would have created for a ModelServing's running Pods. A forecast
// does not include Workloads, but the webhooks read them to find out which replicas share their quota.
func admittedWorkloads(pods []*corev1.Pod) (all []*kueue.Workload) {
	byName := map[string]*kueue.Workload{}
	for _, pod := range pods {
		name := kueue.API.GangOf(pod)
		if name == "" || kueue.API.AwaitsQuota(pod) {
			continue
		}
		if byName[name] == nil {
			labels := map[string]string{names.LabelModelServing: pod.Labels[names.LabelModelServing]}
			byName[name] = &kueue.Workload{
				Namespace: pod.Namespace, Name: name, Labels: labels,
				Status: kueue.WorkloadStatus{Conditions: []metav1.Condition{{Type: "Admitted", Status: metav1.ConditionTrue}}},
			}
			all = append(all, byName[name])
		}
		// The webhooks add up the PodSets that have the same name.
		w := byName[name]
		w.Spec.PodSets = append(w.Spec.PodSets, kueue.PodSet{Name: pod.Annotations[kueuepod.AnnotationPodSet], Count: 1})
	}
	return all
}
