package explain

import (
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/evictionstrategy"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
)

// unreachableMinimums explains a node drain that stays blocked even with a replacement replica, because a minimum in
// the evictionStrategy exceeds the number of replicas. Admission warns about that, but an autoscaler can lower the
// replicas later, for example at the end of working hours.
func (x *explanation) unreachableMinimums() []Finding {
	if !x.blocksNodeDrain() {
		return nil
	}
	var why []string
	check := func(field string, minimum evictionstrategy.Minimum, replicas int32) {
		if required := minimum.Of(replicas); replicas > 0 && required > int(replicas) {
			why = append(why, fmt.Sprintf("evictionStrategy.%s is %d, but replicas is only %d", field, required, replicas))
		}
	}
	strategy, _ := evictionstrategy.Parse(x.ms) // Ignore the error, because the eviction webhook also ignores the invalid parts.
	check(evictionstrategy.FieldGroups, strategy.Groups, ptr.Deref(x.ms.Spec.Replicas, 1))
	for _, role := range x.ms.Spec.Template.Roles {
		check(evictionstrategy.FieldRoles+"."+role.Name, strategy.Roles[role.Name], ptr.Deref(role.Replicas, 1))
	}
	if len(why) == 0 {
		return nil
	}
	return []Finding{{
		Subject: "ModelServing", Names: []string{x.ms.Name}, State: "blocks node drains, even with a replacement replica", Why: why,
		Advice: `set that minimum as a percentage, such as "100%" together with maxSurge, or increase replicas; if you use an autoscaler, raise its minReplicas`,
	}}
}

// blocksNodeDrain reports whether the model is blocking a node drain. It checks for replacement replicas as well as
// rejected evictions, because the record of a rejection expires soon after kubectl drain gives up.
func (x *explanation) blocksNodeDrain() bool {
	isRefused := func(d workloadv1alpha1.DrainStatus) bool { return len(d.Refused) > 0 }
	awaitsEviction := func(g plan.GroupState) bool {
		return slices.ContainsFunc(g.Waits, func(w action.Wait) bool { return w.Reason == arbiter.WaitEviction })
	}
	return slices.ContainsFunc(x.plan.Status.Drains, isRefused) || slices.ContainsFunc(x.plan.Groups, awaitsEviction)
}
