package gather

import (
	"context"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/state"
)

// thousandNodes lists 1,000 nodes in pages, of which the first ones are cordoned.
type thousandNodes struct {
	client.Reader
	cordoned, listed int
}

func (c *thousandNodes) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options, page := (&client.ListOptions{}).ApplyOptions(opts), list.(*corev1.NodeList)
	next, _ := strconv.Atoi(options.Continue)
	for range options.Limit {
		page.Items = append(page.Items, corev1.Node{Name: strconv.Itoa(next), Spec: corev1.NodeSpec{Unschedulable: next < c.cordoned}})
		next++
	}
	if next < 1000 {
		page.Continue = strconv.Itoa(next)
	}
	c.listed += len(page.Items)
	return nil
}

func TestNodesAreListedOnlyAsFarAsAMoveNeeds(t *testing.T) {
	for _, tc := range []struct{ failures, cordoned, listed, kept int }{
		{failures: 1},
		{failures: 2, listed: 50, kept: 1},
		{failures: 3, cordoned: 120, listed: 150, kept: 1},
		{failures: 3, cordoned: 1000, listed: 1000},
	} {
		live, pod := &thousandNodes{cordoned: tc.cordoned}, &corev1.Pod{Spec: corev1.PodSpec{NodeName: "broken"}}
		s := state.Snapshot{ModelServing: &workloadv1alpha1.ModelServing{}, Pods: []*corev1.Pod{pod, pod}}
		s.ModelServing.Status.FailedStarts = []workloadv1alpha1.FailedStartsStatus{{Nodes: []workloadv1alpha1.NodeFailuresStatus{{Node: "broken", Count: int32(tc.failures)}}}}
		err := (&ModelServings{Live: live}).addOtherNodes(t.Context(), &s)
		if err != nil || live.listed != tc.listed || len(s.Nodes) != tc.kept {
			t.Errorf("%+v: %d listed, %d kept, error %v", tc, live.listed, len(s.Nodes), err)
		}
	}
}
