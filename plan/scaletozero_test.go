package plan_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

func reportIdle(s *state.Snapshot, idle metav1.ConditionStatus) {
	s.ModelServing.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "gw", SectionName: "web", ScaleToZero: &workloadv1alpha1.ScaleToZero{}}
	s.Route = route.ForModelServing(s.ModelServing)
	s.Route.HTTPRoute = route.HTTPRoute(s.Route)
	s.Route.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{
		ParentRef: s.Route.HTTPRoute.Spec.ParentRefs[0], Conditions: []metav1.Condition{{Type: names.ConditionIdle, Status: idle}},
	}}
}

func TestModelSleepsOnlyIfItCanWake(t *testing.T) {
	for _, tc := range []struct {
		closed, asleep bool
		lowered        int
		sleeps         bool
	}{{sleeps: true}, {closed: true}, {closed: true, asleep: true, sleeps: true}, {lowered: 2}, {lowered: 1, sleeps: true}} {
		f := newReadyFixture(t, oneRole(2))
		reportIdle(&f.Snapshot, metav1.ConditionTrue)
		st := &f.ModelServing.Status
		st.ServingReplicas = 2
		if tc.closed {
			f.Schedulers.Volcano.Queue = volcano.Queue{Name: "default", State: volcano.QueueNotOpen}
		}
		if tc.asleep {
			st.Conditions = append(st.Conditions, metav1.Condition{Type: workloadv1alpha1.ConditionAsleep, Status: metav1.ConditionTrue})
		}
		for i := range tc.lowered {
			role := &f.ModelServing.Spec.Template.Roles[0]
			role.Replicas = new(int32(9))
			st.Groups = append(st.Groups, workloadv1alpha1.GroupStatus{Name: names.Group("ms", i), MinRoleReplicas: map[string]int32{role.Name: 1}})
		}
		if got := f.compute().Status; (len(got.Removals) > 0) != tc.sleeps {
			t.Errorf("%+v: removals %v, conditions %v", tc, got.Removals, got.Conditions)
		}
	}
}

func TestWakingGroupGetsRequestsWhenItServes(t *testing.T) {
	for _, tc := range []struct {
		loading bool
		age     time.Duration
		want    bool
	}{{true, time.Minute, false}, {false, time.Minute, true}, {true, time.Hour, true}} {
		f := newReadyFixture(t, twoRoles())
		reportIdle(&f.Snapshot, metav1.ConditionFalse)
		for _, p := range f.Pods {
			p.CreationTimestamp.Time = f.now.Add(-tc.age)
			if tc.loading && p.Name == "ms-0-b-0-0" {
				p.Status.Conditions = nil
			}
		}
		if got := strings.Join(writes(f.compute()), "\n"); strings.Contains(got, "Pod ms-0-a-0-0") != tc.want {
			t.Errorf("%+v: the writes are\n%s", tc, got)
		}
	}
}
