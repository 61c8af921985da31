package vllm

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

func TestHungPodsAreDeletedOneAtATime(t *testing.T) {
	ready := func(name string) *gangwaytesting.PodWrapper {
		return ownPod(name, time.Hour).Ready(now.Add(-time.Minute))
	}
	unschedulable := func(age time.Duration) *gangwaytesting.PodWrapper {
		p := ownPod("other", age)
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse}}
		return p
	}
	deletedEarlier := func(graceSeconds int64) *gangwaytesting.PodWrapper {
		p := ready("other").Terminating(now)
		p.DeletionGracePeriodSeconds, p.DeletionTimestamp.Time = &graceSeconds, now.Add(time.Duration(graceSeconds)*time.Second-2*time.Minute)
		return p
	}
	for name, c := range map[string]struct {
		other            *gangwaytesting.PodWrapper
		age              time.Duration
		deleted, message string
	}{
		"the others are Ready":     {ready("other"), 0, "a", "this also affects b"},
		"one stops":                {ready("other").Terminating(now), 0, "", `is waiting for Pod "other"`},
		"one drains for long":      {deletedEarlier(730), 0, "a", "this also affects b"},
		"a hung one is not gone":   {deletedEarlier(1), 0, "", `is waiting for Pod "other"`},
		"one starts":               {ownPod("other", time.Minute), 0, "", `is waiting for Pod "other"`},
		"one has missed its start": {ownPod("other", 24*time.Hour), 0, "a", "this also affects b"},
		"one waits for a node":     {unschedulable(time.Second), 0, "", `is waiting for Pod "other"`},
		"one finds no node":        {unschedulable(time.Minute), 0, "a", "this also affects b"},
		"one fails its probe":      {ownPod("other", 2*time.Minute).Ready(now.Add(-time.Minute)).NotReady(now), 0, "a", "this also affects b"},
		"one was rejected":         {rejectedPod("other", time.Second), 0, "a", "this also affects b"},
		"the report is old":        {ready("other"), time.Minute, "", ""},
	} {
		s := readySnapshot()
		s.Deployment.Status.AvailableReplicas = 1
		s.Pods = []*corev1.Pod{ready("b").Obj(), ownPod("a", 2*time.Minute).Ready(now.Add(-90 * time.Second)).NotReady(now.Add(-time.Minute)).Obj(), c.other.Obj(), ready("0-of-another-owner").Obj()}
		s.Pods[3].OwnerReferences[0].Name = "qwen-other-abc"
		report := &podreport.Report{Time: now.Add(-c.age), Hung: []string{podreport.Key(s.Pods[0]), podreport.Key(s.Pods[1]), podreport.Key(s.Pods[3])}}
		parent := &s.Route.HTTPRoute.Status.Parents[0]
		parent.Conditions = append(parent.Conditions, report.Condition())
		p, deleted, message := Compute(s, now), "", ""
		for _, sequence := range p.Sequences {
			for _, a := range sequence.Stages[0] {
				deleted += a.Object.GetName()
				if a.Event == nil || a.GracePeriodSeconds != 1 {
					t.Errorf("%s: the write is %+v", name, a)
				}
			}
		}
		if condition := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionEnginesHung); condition != nil {
			message = condition.Message
		}
		if deleted != c.deleted || !strings.Contains(message, c.message) || (message == "") != (c.message == "") {
			t.Errorf("%s: deleted %q with the message %q, want %q with %q", name, deleted, message, c.deleted, c.message)
		}
	}
}
