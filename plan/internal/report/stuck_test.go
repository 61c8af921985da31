package report

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/status"
)

func TestPodsStuckCountsThePodsThatItDoesNotList(t *testing.T) {
	for pods, want := range map[int]string{6: "; 1 more Pod is stuck;", 7: "; 2 more Pods are stuck;"} {
		m := &facts.Model{ModelServing: &workloadv1alpha1.ModelServing{}, Clock: &facts.Clock{}}
		m.Stuck.Pods = slices.Repeat([]*corev1.Pod{{}}, pods)
		var out status.Output
		AddStuckPods(&arbiter.Outcome{Model: &target.Model{Model: m}}, &out)
		if got := out.Status.Conditions[0].Message; !strings.Contains(got, want) {
			t.Errorf("got %q, want a message with %q", got, want)
		}
	}
}
