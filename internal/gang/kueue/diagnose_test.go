package kueue

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
)

func TestExplain(t *testing.T) {
	const waiting, unavailable = workloadv1alpha1.ReasonWaitingForQuota, workloadv1alpha1.ReasonKueueUnavailable
	created := metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	with := func(w *Workload, change func(*Workload)) *Workload {
		change(w)
		return w
	}
	pending := func(message string) *Workload {
		return with(adopted("m-0", 1), func(w *Workload) {
			w.Status.Conditions = []metav1.Condition{{Type: conditionQuotaReserved, Status: metav1.ConditionFalse, Message: message}}
		})
	}
	for name, tc := range map[string]struct {
		workload *Workload
		// total is the number of Pods in the group. Only one of them exists, and age is how old it is.
		total                   int
		age                     time.Duration
		reason, message, advice string
		rechecks                bool
	}{
		"Pods are missing":            {total: 2, age: time.Hour},
		"Kueue is about to act":       {total: 1, age: time.Second, rechecks: true},
		"Kueue creates no Workload":   {total: 1, age: time.Minute, reason: unavailable, message: "has not created a Workload"},
		"Kueue does not remove gates": {workload: adopted("m-0", 1, conditionAdmitted), age: time.Minute, reason: unavailable, message: "scheduling gate"},
		"the quota is in use":         {workload: pending("insufficient unused quota"), reason: waiting, message: `queue "team": insufficient unused quota`},
		"the queue is missing":        {workload: pending("LocalQueue team doesn't exist"), reason: waiting, advice: "create the LocalQueue"},
		"the quota is too small":      {workload: pending("request > maximum capacity (2 > 1)"), reason: waiting, advice: "raise the ClusterQueue's quota"},
		"a DeviceClass has no quota":  {workload: pending("DeviceClass gpu.nvidia.com is not mapped in DRA configuration"), reason: waiting, advice: "deviceClassMappings"},
		"a claim has alternatives":    {workload: pending("FirstAvailable device selection is not supported"), reason: waiting, advice: "exact count"},
		"a claim takes all devices":   {workload: pending("AllocationMode 'All' is not supported"), reason: waiting, advice: "exact count"},
		"a claim is shared":           {workload: pending("KueueDRAIntegration feature does not support use of resource claims"), reason: waiting, advice: "exact count"},
		"an eviction is in progress":  {workload: adopted("m-0", 1, conditionAdmitted, conditionEvicted), reason: waiting, message: "Kueue evicted it"},
		"the Workload is deactivated": {
			workload: with(pending(""), func(w *Workload) { w.Spec.Active = new(false) }), reason: waiting, message: "spec.active", advice: "spec.active",
		},
		"the LocalQueue is stopped":   {workload: pending("LocalQueue team is inactive"), reason: waiting, advice: "LocalQueue's stopPolicy"},
		"the ClusterQueue is missing": {workload: pending("ClusterQueue gpus doesn't exist"), reason: waiting, advice: "create the ClusterQueue"},
		"the namespace is excluded":   {workload: pending("workload namespace doesn't match ClusterQueue selector"), reason: waiting, advice: "namespaceSelector"},
		"a resource is not covered":   {workload: pending("resource cpu unavailable in ClusterQueue"), reason: waiting, advice: "coveredResources"},
		"no nodes fit":                {workload: pending(`topology "zones" doesn't allow to fit any of 1 pod(s)`), reason: waiting, advice: "add nodes"},
		"the ClusterQueue is stopped after an earlier timeout": {
			workload: with(pending("ClusterQueue gpus is inactive"), func(w *Workload) {
				w.Status.SchedulingStats.Evictions = []Evictions{{kueuepod.ReasonPodsReadyTimeout, 1}}
			}),
			reason: waiting, advice: "stopPolicy",
		},
		"Kueue has not decided on a new Workload": {
			workload: with(adopted("m-0", 1), func(w *Workload) {
				w.CreationTimestamp, w.Status.Conditions = created, []metav1.Condition{{Type: "PodsReady", Status: metav1.ConditionFalse}}
			}),
			age: time.Second, rechecks: true,
		},
		"an admission check is pending": {
			workload: with(adopted("m-0", 1, conditionQuotaReserved), func(w *Workload) {
				w.Status.AdmissionChecks = []AdmissionCheck{{Name: "nodes", State: "Pending"}}
			}),
			reason: waiting, message: `admission check "nodes" is Pending`,
		},
		"the model loads too slowly": {
			workload: with(pending(""), func(w *Workload) {
				w.Status.SchedulingStats.Evictions = []Evictions{{kueuepod.ReasonPodsReadyTimeout, 2}}
			}),
			reason: waiting, message: "2 times", advice: "waitForPodsReady.timeout",
		},
	} {
		t.Run(name, func(t *testing.T) {
			pod := queuedPod("team", "m-0", tc.total)
			pod.CreationTimestamp = created
			why, recheck := Explain(tc.workload, []*corev1.Pod{pod}, created.Add(tc.age))
			if (why == nil) != (tc.reason == "") || recheck.IsZero() == tc.rechecks {
				t.Fatalf("got %+v and the recheck time %v, want the reason %q and a recheck: %t", why, recheck, tc.reason, tc.rechecks)
			}
			if why != nil && (why.Reason != tc.reason || !strings.Contains(why.Message, tc.message) || !strings.Contains(Advice(why.Message), tc.advice)) {
				t.Errorf("got %+v with the advice %q, want %s with %q and %q", why, Advice(why.Message), tc.reason, tc.message, tc.advice)
			}
		})
	}
}
