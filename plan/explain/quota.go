package explain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// This file explains Pods that a ResourceQuota rejects. These Pods are never created, so no scheduler reports anything
// about them.

// addQuotaOfGroups extends a finding about a ModelServing's rejected Pods with the workloads that are using the quota,
// and with advice.
func (x *explanation) addQuotaOfGroups(f *Finding) {
	var rejected []*corev1.Pod
	for _, sequence := range x.plan.Sequences {
		for _, write := range slices.Concat(sequence.Stages...) {
			if pod, isPod := write.Object.(*corev1.Pod); isPod && write.Verb == action.Create {
				rejected = append(rejected, pod)
			}
		}
	}
	account := x.quotaAccount(rejected)
	isHeldBack := func(g plan.GroupState) bool {
		return slices.ContainsFunc(g.Waits, func(w action.Wait) bool { return w.Reason == action.WaitQuota })
	}
	if slices.ContainsFunc(x.plan.Groups, isHeldBack) {
		account.Ways = []string{capacity.RaiseQuota} // Any other remedy might free only enough quota for the next few Pods.
	}
	f.Why, f.Advice = append(f.Why, account.Why...), capacity.Advice(slices.Concat(account.Ways, x.fewerGroups()))
}

// addQuotaOfPods extends a finding about a VLLMService's rejected Pods with the workloads that are using the quota, and
// with advice.
func (x *explanation) addQuotaOfPods(f *Finding, s vllm.Snapshot) {
	var rejected []*corev1.Pod
	if d := s.Deployment; d != nil {
		pod := &corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
		pod.Namespace = d.Namespace
		missing := int(ptr.Deref(d.Spec.Replicas, 1)) - len(activePods(s))
		rejected = slices.Repeat([]*corev1.Pod{pod}, min(max(1, missing), names.MaxPods))
	}
	account := x.quotaAccount(rejected)
	f.Why, f.Advice = append(f.Why, account.Why...), capacity.Advice(slices.Concat(account.Ways, x.fewerPods(s)))
}

// quotaAccount explains which quota the rejected Pods exceed. It advises raising the quota even if the user may not
// read the quota, or if the rejected object is not a Pod.
func (x *explanation) quotaAccount(rejected []*corev1.Pod) capacity.Account {
	account := ptr.Deref(x.Capacity, capacity.View{}).ExplainLimits(rejected)
	if len(account.Exceeded) == 0 || account.Exceeded[0].Kind != capacity.KindQuota {
		return capacity.Account{Ways: []string{capacity.RaiseQuota}}
	}
	return account
}
