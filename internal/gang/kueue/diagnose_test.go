package kueue

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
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
	deactivate := func(w *Workload) { w.Spec.Active = new(false) }
	backOff := func(w *Workload) {
		w.Status.RequeueState.RequeueAt = metav1.NewTime(created.Add(2 * time.Minute))
	}
	timeOut := func(w *Workload) {
		w.Status.SchedulingStats.Evictions = []Evictions{{Reason: kueuepod.ReasonPodsReadyTimeout, Count: 1}}
	}
	evicted := func(message string, changes ...func(*Workload)) *Workload {
		w := pending(message)
		w.Status.Conditions = append(w.Status.Conditions, metav1.Condition{Type: conditionEvicted, Status: metav1.ConditionTrue, Message: message})
		for _, change := range changes {
			change(w)
		}
		return w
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
			workload: with(pending(""), deactivate), reason: waiting, message: "spec.active", advice: "kubectl patch workload m-0",
		},
		"an admission check has rejected the Workload": {
			workload: evicted(`The workload is deactivated due to AdmissionCheck in Rejected state: "budget" (exhausted)`, deactivate),
			reason:   waiting, message: `"budget" (exhausted)`, advice: "fix the problem that the admission check reports, and then run kubectl delete workload m-0",
		},
		"an admission check has asked for a retry": {
			workload: evicted(`Evicted due to AdmissionCheck in Retry state: "nodes"`, backOff),
			reason:   waiting, message: "its backoff ends at 2026-01-01T00:02:00Z", advice: "kubectl describe admissionchecks",
		},
		"the Workload is in its backoff": {
			workload: evicted("Exceeded the PodsReady timeout default/m-0", timeOut, backOff),
			reason:   waiting, message: "its backoff ends at 2026-01-01T00:02:00Z", advice: "the new revision joins the queue at once",
		},
		"the Workload has used up its retries": {
			workload: evicted("The workload is deactivated due to exceeding the maximum number of re-queuing retries", timeOut, deactivate),
			reason:   waiting, advice: "recoveryTimeout in Kueue's configuration, and then run kubectl delete workload m-0",
		},
		"the Workload was reactivated in vain": {
			workload: evicted("The workload is deactivated due to exceeding the maximum number of re-queuing retries", func(w *Workload) {
				w.Status.Conditions = append(w.Status.Conditions, metav1.Condition{Type: conditionRequeued, Status: metav1.ConditionFalse, Reason: reasonBackoffLimit})
			}),
			reason: waiting, message: "has not requeued it", advice: "kubectl delete workload m-0",
		},
		"the flavor's topology has no nodes": {workload: pending("no topology domains at level: rack"), reason: waiting, advice: "add Ready nodes"},
		"the flavor has no topology":         {workload: pending(`Flavor "a" does not support TopologyAwareScheduling`), reason: waiting, advice: "topologyName"},
		"no flavor matches the Pods":         {workload: pending("flavor a doesn't match node affinity"), reason: waiting, advice: "match one of the queue's flavors"},
		"another Workload blocks admission": {
			workload: pending("waiting for all admitted workloads to be in PodsReady condition"), reason: waiting, advice: "blockAdmission",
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
			reason: waiting, message: `admission check "nodes" is Pending`, advice: "kubectl describe admissionchecks",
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

func TestWhyWaitingReturnsTheEarliestRecheck(t *testing.T) {
	created := metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	undecided := adopted("m-0", 1)
	undecided.CreationTimestamp = created
	withWorkload, withoutWorkload, incomplete := queuedPod("team", "m-0", 1), queuedPod("team", "m-1", 1), queuedPod("team", "m-2", 2)
	withoutWorkload.CreationTimestamp = created
	for _, pods := range [][]*corev1.Pod{{withoutWorkload, withWorkload, incomplete}, {incomplete, withWorkload, withoutWorkload}} {
		why, recheck := Scheduler{}.WhyWaiting([]gang.Object{undecided}, pods, created.Time)
		if want := created.Add(decisionTime); why != nil || !recheck.Equal(want) {
			t.Errorf("got %+v and the recheck time %v, want only the recheck time %v", why, recheck, want)
		}
	}
}

// Waiting is enough if one flavor could admit the Workload, so neither the other flavors nor past evictions may change the advice.
func TestUnusedQuotaHasNoSpecificAdvice(t *testing.T) {
	for _, other := range []string{
		"flavor a doesn't match node affinity",
		"insufficient quota for nvidia.com/gpu in flavor a, request > maximum capacity (2 > 1)",
		`Kueue evicted it: Evicted due to AdmissionCheck in Retry state: "nodes"`,
		"Kueue's waitForPodsReady has evicted the Pods 1 time because they were not Ready in time",
	} {
		if advice := Advice("insufficient unused quota for nvidia.com/gpu in flavor b, 1 more needed; " + other); advice != "" {
			t.Errorf("%s: got the advice %q", other, advice)
		}
	}
}
