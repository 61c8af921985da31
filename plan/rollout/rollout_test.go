package rollout

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestSurge(t *testing.T) {
	for name, tc := range map[string]struct {
		current, maxSurge, outdated int
		paused, complete            bool
		want                        int
	}{
		"without a rollout there are no surge units":                     {complete: true},
		"a rollout starts with maxSurge units":                           {maxSurge: 2, outdated: 4, want: 2},
		"no more surge units than outdated units":                        {maxSurge: 3, outdated: 1, want: 1},
		"surge units are kept while fewer units are outdated":            {current: 3, maxSurge: 3, outdated: 1, want: 3},
		"surge units are kept until the last replaced unit is available": {current: 1, maxSurge: 1, want: 1},
		"surge units are removed when the rollout is complete":           {current: 1, maxSurge: 1, complete: true},
		"a paused rollout adds no surge units":                           {maxSurge: 2, outdated: 4, paused: true},
		"a paused rollout keeps its surge units":                         {current: 1, maxSurge: 2, outdated: 4, paused: true, want: 1},
		"a lower maxSurge removes surge units":                           {current: 3, maxSurge: 1, outdated: 2, want: 1},
		"a lower maxSurge applies when no unit is outdated":              {current: 3, maxSurge: 0},
		"an unavailable unit alone adds no surge units":                  {maxSurge: 2},
	} {
		t.Run(name, func(t *testing.T) {
			if got := Surge(tc.current, tc.maxSurge, tc.outdated, tc.paused, tc.complete); got != tc.want {
				t.Errorf("Surge = %d, want %d", got, tc.want)
			}
		})
	}
}

func TestLimits(t *testing.T) {
	v := func(s string) *intstr.IntOrString { return new(intstr.Parse(s)) }
	spec := func(partition, unavailable, surge *intstr.IntOrString) *workloadv1alpha1.ModelServingSpec {
		return &workloadv1alpha1.ModelServingSpec{RolloutStrategy: &workloadv1alpha1.RolloutStrategy{
			RollingUpdateConfiguration: &workloadv1alpha1.RollingUpdateConfiguration{
				Partition: partition, MaxUnavailable: unavailable, MaxSurge: surge,
			},
		}}
	}
	role := spec(v("5"), v("5"), v("5"))
	role.RolloutStrategy.Type = workloadv1alpha1.RoleRollingUpdate
	for name, tc := range map[string]struct {
		spec     *workloadv1alpha1.ModelServingSpec
		replicas int
		want     Limits
	}{
		"no rolloutStrategy": {&workloadv1alpha1.ModelServingSpec{}, 3, Limits{MaxUnavailable: 1}},
		"numbers":            {spec(v("2"), v("3"), v("4")), 3, Limits{2, 3, 4}},
		"partition and maxSurge round up, maxUnavailable rounds down": {spec(v("50%"), v("50%"), v("50%")), 3, Limits{2, 1, 2}},
		"maxUnavailable is at least 1 without a surge":                {spec(nil, v("10%"), nil), 3, Limits{MaxUnavailable: 1}},
		"maxUnavailable may be 0 with a surge":                        {spec(nil, v("10%"), v("1")), 3, Limits{MaxSurge: 1}},
		"maxUnavailable is 1 if both are 0":                           {spec(nil, v("0"), v("0")), 3, Limits{MaxUnavailable: 1}},
		"percentages of 0":                                            {spec(v("50%"), v("50%"), v("50%")), 0, Limits{MaxUnavailable: 1}},
		"percentages of 1":                                            {spec(v("1%"), v("99%"), v("1%")), 1, Limits{1, 0, 1}},
		"RoleRollingUpdate has only maxUnavailable":                   {role, 3, Limits{MaxUnavailable: 5}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := GroupLimits(tc.spec, tc.replicas)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("GroupLimits (-want +got):\n%s", diff)
			}
			if least := got.MinAvailable(tc.replicas); least < 0 {
				t.Errorf("MinAvailable(%d) = %d", tc.replicas, least)
			}
		})
	}
	if _, err := GroupLimits(spec(v("half"), nil, nil), 3); err == nil {
		t.Error("a malformed partition is accepted")
	}
	if _, err := RoleLimits(&workloadv1alpha1.Role{Name: "prefill", MaxUnavailable: v("half")}, 3); err == nil {
		t.Error("a malformed maxUnavailable of a role is accepted")
	}
}
