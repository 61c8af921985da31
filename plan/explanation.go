package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// Explanation is a Plan together with the reasoning behind it: the state of each ServingGroup, and why the plan does
// not do more.
type Explanation struct {
	Plan
	// Groups are the ServingGroups that exist or should exist, sorted by ordinal. The list is empty if the ModelServing
	// is being deleted or its spec is invalid.
	Groups []GroupState
	// MinAvailable is the number of ServingGroups that a rollout keeps serving.
	MinAvailable int
}

// GroupState is what Compute has decided about a ServingGroup.
type GroupState struct {
	*state.Group
	// Wanted is true if the spec or a rollout requires the group. Surge is true if only a rollout requires it.
	Wanted, Surge bool
	// Available is true if all of the group's desired Pods exist and are Ready. Outdated is true if some of its Pods do
	// not have the update revision.
	Available, Outdated bool
	// Serving is true if the group can serve requests.
	Serving bool
	// RevisionName is the name of the group's ControllerRevision, or "" if it has none.
	RevisionName string
	// Problem explains why the group is not available. It is nil if the group is available or not wanted.
	Problem *podproblem.Problem
	// WantedReplicas are the role replicas that the group should have.
	WantedReplicas []ReplicaState
	// Waits lists the actions that the plan postpones for this group, and what each one waits for.
	Waits []action.Wait
}

// ReplicaState describes a role replica that a ServingGroup should have.
type ReplicaState struct {
	ID string
	// Pods is the number of Pods that the role replica should have.
	Pods int
}

// Explain returns the same plan as Compute, together with the reasoning behind it.
func Explain(s state.Snapshot, now time.Time) Explanation {
	p, why := compute(s, now, nil, nil)
	if why == nil || len(why.outcome.Groups) == 0 {
		return Explanation{Plan: p}
	}
	o, problems := why.outcome, status.Problems(why.status)
	out := Explanation{Plan: p, MinAvailable: o.Pool.Limits.MinAvailable(o.Pool.Wanted)}
	for i, g := range o.Groups {
		e := GroupState{
			Group: g.Observed, Wanted: g.Wanted, Surge: g.Surge, Available: g.Available, Outdated: g.Outdated,
			Serving:      g.Serving && why.writes.Selection.Reaches(g.Observed),
			RevisionName: o.Revisions.NameOf(g.Hash), Waits: o.Waits(g, why.writes.Groups[i].Drain),
		}
		if p, ok := problems[g.Name]; ok && !g.Available { // The plan may replace an available group.
			e.Problem = &p
		}
		for r := range g.WantedReplicas() {
			if r.Target() != nil {
				e.WantedReplicas = append(e.WantedReplicas, ReplicaState{ID: r.ID, Pods: 1 + r.Target().Workers(r.Role)})
			}
		}
		out.Groups = append(out.Groups, e)
	}
	return out
}
