package observe

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/state"
)

// assumeKueue infers the chart value kueue.enabled from what the manager has done, because users cannot read the manager's flags.
// If the Workloads could not be read, the model's status provides Kueue's reason.
func (o *Observer) assumeKueue(s *state.Snapshot) {
	if kueue.QueueOf(s.ModelServing) == "" {
		return
	}
	observed := &s.Schedulers.Kueue
	hasSubmittedPods := slices.ContainsFunc(s.Pods, func(pod *corev1.Pod) bool { return kueue.IsSubmitted(pod) })
	observed.Enabled = hasSubmittedPods || observed.Served && len(s.Pods) == 0 || kueue.InferSetting(s.ModelServing) == kueue.SettingOn

	if c := meta.FindStatusCondition(s.ModelServing.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady); c != nil {
		isWaiting := c.Reason == workloadv1alpha1.ReasonWaitingForQuota || c.Reason == workloadv1alpha1.ReasonKueueUnavailable
		hasWorkloads := slices.ContainsFunc(s.Gangs, func(o gang.Object) bool { return kueue.API.IsGang(o) })
		if isWaiting && !hasWorkloads && (o.isFiles || len(o.missing.messages) > 0) {
			observed.Recalled = &gang.Refusal{Queue: kueue.QueueOf(s.ModelServing), Reason: c.Reason, Message: c.Message}
		}
	}
}
