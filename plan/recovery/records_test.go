package recovery

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

func TestFindDeleted(t *testing.T) {
	hasPods, deletionObserved, missing, empty := Incomplete{HasPods: true}, Incomplete{HasPods: true, DeletionObserved: true}, Incomplete{}, Incomplete{GroupEmpty: true}
	for name, tc := range map[string]struct {
		had, has int
		units    []Incomplete
		want     []int
	}{
		"none was complete before":                                    {0, 0, []Incomplete{hasPods, missing}, nil},
		"all that were complete still are":                            {2, 2, []Incomplete{hasPods}, nil},
		"more are complete than before":                               {1, 3, []Incomplete{hasPods}, nil},
		"the only incomplete one":                                     {3, 2, []Incomplete{hasPods}, []int{0}},
		"an observed deletion explains the difference":                {3, 2, []Incomplete{deletionObserved, hasPods}, nil},
		"one with Pods before one without":                            {3, 2, []Incomplete{missing, hasPods}, []int{1}},
		"one with a Pod that has been Ready before one with new Pods": {3, 2, []Incomplete{hasPods, {HasPods: true, WasReady: true}}, []int{1}},
		"one without Pods before one whose group has none":            {3, 2, []Incomplete{empty, missing}, []int{1}},
		"one that is new last":                                        {3, 2, []Incomplete{{New: true}, empty}, []int{1}},
		"two of three":                                                {3, 1, []Incomplete{missing, hasPods, empty}, []int{0, 1}},
		"more deleted than wanted now":                                {5, 1, []Incomplete{hasPods}, []int{0}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, FindDeleted(tc.had, tc.has, tc.units)); diff != "" {
				t.Errorf("FindDeleted (-want +got):\n%s", diff)
			}
		})
	}
}

func TestStuck(t *testing.T) {
	node := func(ready corev1.ConditionStatus, taint *corev1.Taint) map[string]*corev1.Node {
		n := &corev1.Node{}
		n.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: ready, LastTransitionTime: metav1.NewTime(ago(time.Hour))}}
		if taint != nil {
			n.Spec.Taints = []corev1.Taint{*taint}
		}
		return map[string]*corev1.Node{"node-0": n}
	}
	unreachable := func(since time.Time) *corev1.Taint {
		return &corev1.Taint{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute, TimeAdded: new(metav1.NewTime(since))}
	}
	terminating := readyPod("a").Scheduled(t0, "node-0").Terminating(ago(time.Minute)).Obj()
	over := terminating.DeletionTimestamp.Time
	forced := terminating.DeepCopy()
	forced.DeletionGracePeriodSeconds = ptr.To[int64](0)
	type answer struct {
		At    time.Time
		Stuck bool
	}
	for name, tc := range map[string]struct {
		pod   *corev1.Pod
		nodes map[string]*corev1.Node
		want  answer
	}{
		"a Pod that is not terminating":                                            {readyPod("a").Obj(), nil, answer{}},
		"a Pod without a node":                                                     {newPod("a").Terminating(ago(time.Minute)).Obj(), nil, answer{}},
		"the node does not exist: after the grace period":                          {terminating, nil, answer{over, true}},
		"already force deleted, with a finalizer":                                  {forced, nil, answer{}},
		"the node is Ready":                                                        {terminating, node(corev1.ConditionTrue, nil), answer{}},
		"the node is Ready again but still has the taint":                          {terminating, node(corev1.ConditionTrue, unreachable(ago(time.Hour))), answer{}},
		"the node is not Ready but reachable":                                      {terminating, node(corev1.ConditionFalse, nil), answer{}},
		"the node has been unreachable for an hour":                                {terminating, node(corev1.ConditionUnknown, unreachable(ago(time.Hour))), answer{over, true}},
		"the node has been unreachable for a minute: in four minutes":              {terminating, node(corev1.ConditionUnknown, unreachable(ago(time.Minute))), answer{now.Add(4 * time.Minute), true}},
		"the taint has no time: since the last transition of the node's condition": {terminating, node(corev1.ConditionUnknown, &corev1.Taint{Key: corev1.TaintNodeUnreachable}), answer{over, true}},
	} {
		t.Run(name, func(t *testing.T) {
			var got answer
			got.At, got.Stuck = Stuck(tc.pod, tc.nodes)
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("Stuck (-want +got):\n%s", diff)
			}
		})
	}
}
