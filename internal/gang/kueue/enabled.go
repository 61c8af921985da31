package kueue

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Setting is the chart value kueue.enabled, as inferred from a model's status.
type Setting int

// These are the values of Setting. The setting is unknown for a new model, which has no status yet. It is also unknown
// for an admitted ModelServing, whose status is the same with every gang scheduler.
const (
	SettingUnknown Setting = iota
	SettingOn
	SettingOff
)

// InferSetting infers kueue.enabled for programs that cannot read the manager's flags. model is a ModelServing or a VLLMService with a
// queue label.
func InferSetting(model metav1.Object) Setting {
	switch model := model.(type) {
	case *aiinfrav1alpha1.VLLMService:
		// A VLLMService has the GangSchedulingReady condition only if kueue.enabled is set.
		if meta.FindStatusCondition(model.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady) != nil {
			return SettingOn
		}
		if len(model.Status.Conditions) > 0 {
			return SettingOff
		}
	case *workloadv1alpha1.ModelServing:
		if c := meta.FindStatusCondition(model.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady); c != nil {
			return settingByReason[c.Reason]
		}
	}
	return SettingUnknown
}

var settingByReason = map[string]Setting{
	workloadv1alpha1.ReasonWaitingForQuota:     SettingOn,
	workloadv1alpha1.ReasonKueueUnavailable:    SettingOn,
	workloadv1alpha1.ReasonOutsideQueue:        SettingOn,
	workloadv1alpha1.ReasonSchedulerHasNoGangs: SettingOff,
	workloadv1alpha1.ReasonPodGroupsNotServed:  SettingOff,
}
