package facts

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/state"
)

func TestADeletionAfterANoticeCountsAsAnEviction(t *testing.T) {
	tainted := &corev1.Node{Spec: corev1.NodeSpec{Taints: []corev1.Taint{{Key: "karpenter.sh/disrupted", Effect: corev1.TaintEffectNoSchedule}}}}
	shuttingDown := &corev1.Node{Status: corev1.NodeStatus{
		Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionFalse, Message: "node is shutting down"}},
	}}
	evict := func(p *state.Pod) {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Reason: reasonEvicted}}
	}
	for name, tc := range map[string]struct {
		node   *corev1.Node
		change func(*state.Pod)
		want   bool
	}{
		"a deletion after a notice":    {node: tainted, want: true},
		"a deletion during a shutdown": {node: shuttingDown, want: true},
		"an eviction without a notice": {node: &corev1.Node{}, change: evict, want: true},
		"a deletion without a notice":  {node: &corev1.Node{}},
		"a deletion after a cordon":    {node: &corev1.Node{Spec: corev1.NodeSpec{Unschedulable: true}}},
		"an unknown node":              {},
		"no deletion":                  {node: tainted, change: func(p *state.Pod) { p.DeletionTimestamp = nil }},
		"Gangway's own deletion":       {node: tainted, change: func(p *state.Pod) { p.Removing = true }},
		"a Pod that never served":      {node: tainted, change: func(p *state.Pod) { p.Ready = false }},
		"a Pod that has ended":         {node: tainted, change: func(p *state.Pod) { p.Status.Phase = corev1.PodFailed }},
	} {
		p := &state.Pod{Pod: &corev1.Pod{DeletionTimestamp: new(metav1.Unix(1, 0))}, Ready: true}
		if tc.change != nil {
			tc.change(p)
		}
		if got := finishesAfterEviction(p, tc.node); got != tc.want {
			t.Errorf("%s: finishesAfterEviction is %t, want %t", name, got, tc.want)
		}
	}
}
