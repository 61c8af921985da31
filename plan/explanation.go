package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/internal/report"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// Explanation is a Plan with its reasons: the state of each ServingGroup, and why the plan does not do more.
type Explanation struct {
	Plan
	// Groups are the ServingGroups that exist or are wanted, by ordinal. There are none if the ModelServing is being
	// deleted or its spec is invalid.
	Groups []GroupState
	// MinAvailable is the number of ServingGroups that a rollout keeps serving.
	MinAvailable int
}

// GroupState is what Compute has decided about a ServingGroup.
type GroupState struct {
	*state.Group
	// Wanted: the spec or a rollout wants the group. Surge: only a rollout does.
	Wanted, Surge bool
	// Available: all wanted Pods exist and are Ready. Outdated: some of them are not of the update revision.
	Available, Outdated bool
	// Serving: it can answer requests.
	Serving bool
	// RevisionName is the name of the ControllerRevision that the group has; "" for none.
	RevisionName string
	// Problem is why the group is not available; nil if it is, or is not wanted.
	Problem *status.Problem
	// WantedReplicas are the role replicas that the group should have.
	WantedReplicas []ReplicaState
	// Waits are what the plan does later.
	Waits []action.Wait

	problemDetails
}

// problemDetails passes the typed cause of the Problem to package explain.
type problemDetails = podproblem.Carrier

// ReplicaState is a role replica that is wanted.
type ReplicaState struct {
	ID string
	// Pods is the number of Pods that it should have.
	Pods int
}

// Explain returns the plan of Compute with its reasons.
func Explain(s state.Snapshot, now time.Time) Explanation {
	p, why := compute(s, now, nil, nil)
	if why == nil || len(why.outcome.Groups) == 0 {
		return Explanation{Plan: p}
	}
	o, problems := why.outcome, report.Problems(why.status)
	out := Explanation{Plan: p, MinAvailable: o.Pool.Limits.MinAvailable(o.Pool.Wanted)}
	for i, g := range o.Groups {
		e := GroupState{
			Group: g.Observed, Wanted: g.Wanted, Surge: g.Surge, Available: g.Available, Outdated: g.Outdated,
			Serving:      g.Serving && why.writes.Selection.Reaches(g.Observed),
			RevisionName: o.Revisions.NameOf(g.Hash), Waits: o.Waits(g, why.writes.Groups[i].Drain),
		}
		if p, ok := problems[g.Name]; ok && !g.Available { // The plan may replace an available group.
			e.Problem = &status.Problem{Reason: p.Reason, Message: p.Message, Transient: p.Transient}
			e.problemDetails = podproblem.Carry(p.Details)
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
