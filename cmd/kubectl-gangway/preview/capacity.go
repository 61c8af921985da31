package preview

import (
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// setCapacity records how many ServingGroups serve before and during the change, and how many of them run with fewer
// role replicas. old is nil for a new object.
func (o *Object) setCapacity(s state.Snapshot, old *workloadv1alpha1.ModelServing, now time.Time) {
	before := *s.ModelServing
	byRole := rollout.IsRoleRollingUpdate(&before.Spec)
	if old != nil {
		before.Spec = old.Spec
	}
	s.ModelServing = &before
	for _, g := range plan.Explain(s, now).Groups {
		if g.Serving {
			o.Serving++
		}
	}
	o.MinServing = o.Forecast.MinServing
	if !byRole {
		return
	}
	for _, step := range o.steps {
		changed := map[int]bool{}
		for _, pod := range slices.Concat(step.recreated, step.updated) {
			group, _, _, _, _ := names.ParsePod(before.Name, pod)
			changed[group] = true
		}
		stopped := max(0, min(o.Serving, o.Forecast.Desired)-step.serving)
		o.Reduced = max(o.Reduced, min(len(changed)-stopped, step.serving))
	}
}
