package kueue

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestInferSetting(t *testing.T) {
	gangs := func(reason string) []metav1.Condition {
		return []metav1.Condition{{Type: workloadv1alpha1.ConditionGangSchedulingReady, Reason: reason}}
	}
	for _, tc := range []struct {
		conditions                    []metav1.Condition
		ofModelServing, ofVLLMService Setting
	}{
		{nil, SettingUnknown, SettingUnknown},
		{[]metav1.Condition{{Type: "Ready"}}, SettingUnknown, SettingOff},
		{gangs("AnotherReason"), SettingUnknown, SettingOn},
		{gangs(workloadv1alpha1.ReasonWaitingForQuota), SettingOn, SettingOn},
		{gangs(workloadv1alpha1.ReasonKueueUnavailable), SettingOn, SettingOn},
		{gangs(workloadv1alpha1.ReasonOutsideQueue), SettingOn, SettingOn},
		{gangs(workloadv1alpha1.ReasonSchedulerHasNoGangs), SettingOff, SettingOn},
		{gangs(workloadv1alpha1.ReasonPodGroupsNotServed), SettingOff, SettingOn},
	} {
		ms, v := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}
		ms.Status.Conditions, v.Status.Conditions = tc.conditions, tc.conditions
		if got, want := [2]Setting{InferSetting(ms), InferSetting(v)}, [2]Setting{tc.ofModelServing, tc.ofVLLMService}; got != want {
			t.Errorf("%+v: got %v for a ModelServing and a VLLMService, want %v", tc.conditions, got, want)
		}
	}
}
