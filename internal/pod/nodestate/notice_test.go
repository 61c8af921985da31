package nodestate

import (
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestAreMostUnreachable(t *testing.T) {
	lost := &corev1.Node{
		Spec:   corev1.NodeSpec{Taints: []corev1.Taint{{Key: corev1.TaintNodeUnreachable}}},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}},
	}
	for _, tc := range []struct {
		unreachable, all int
		want             bool
	}{{2, 2, false}, {3, 5, true}, {3, 6, false}} {
		nodes := map[string]*corev1.Node{}
		for i := range tc.all {
			nodes[strconv.Itoa(i)] = &corev1.Node{}
		}
		for i := range tc.unreachable {
			nodes[strconv.Itoa(i)] = lost
		}
		if got := AreMostUnreachable(nodes); got != tc.want {
			t.Errorf("%d of %d nodes: got %t", tc.unreachable, tc.all, got)
		}
	}
}
