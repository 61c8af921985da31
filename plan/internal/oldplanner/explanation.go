package oldplanner

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/recovery"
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
}

// ReplicaState is a role replica that is wanted.
type ReplicaState struct {
	ID string
	// Pods is the number of Pods that it should have.
	Pods int
}

// Explain returns the plan of Compute with its reasons.
func Explain(s state.Snapshot, now time.Time) Explanation {
	c := compute(s, now, nil)
	out := Explanation{Plan: c.plan}
	if len(c.groups) == 0 {
		return out
	}
	out.MinAvailable = c.limits.MinAvailable(c.replicas)
	problems := status.Problems(c.statusInput())
	for _, g := range c.groups {
		e := GroupState{
			Group: g.Group, Wanted: g.decision != remove, Surge: c.isSurge(g), Serving: g.serving,
			Available: g.available, Outdated: g.outdated, RevisionName: c.revisions.NameOf(g.revisionHash),
			Waits: c.waitsOf(g),
		}
		if p, ok := problems[g.Name]; ok && !g.available { // The plan may replace an available group.
			e.Problem = &p
		}
		for i := range g.roles {
			for _, r := range g.roles[i].replicas {
				if r.target != nil {
					e.WantedReplicas = append(e.WantedReplicas, ReplicaState{ID: r.id, Pods: 1 + r.target.Workers(r.role)})
				}
			}
		}
		out.Groups = append(out.Groups, e)
	}
	return out
}

// waitsOf returns what a group waits for.
func (c *computation) waitsOf(g *group) []action.Wait {
	var waits []action.Wait
	if len(g.draining) > 0 {
		waits = append(waits, action.Wait{Reason: action.WaitDrain, For: slices.Compact(slices.Sorted(slices.Values(g.draining)))})
	}
	waits = append(waits, c.terminatingObjects(g)...)
	if g.decision != keep || g.Removing {
		return waits
	}
	switch {
	case g.target == nil:
		waits = append(waits, action.Wait{Reason: action.WaitRevision, For: []string{c.revisions.NameOf(g.revisionHash)}})
	case g.outdated && c.paused:
		waits = append(waits, action.Wait{Reason: action.WaitPaused})
	case g.outdated && g.protected:
		waits = append(waits, action.Wait{Reason: action.WaitPartition})
	case c.isSurge(g) && g.available && !g.outdated:
		waits = append(waits, action.Wait{Reason: action.WaitSurge})
	}
	if g.heldBy != "" {
		waits = append(waits, action.Wait{Reason: g.heldBy, For: c.groupsAwaited(g, g.heldBy)})
	}
	return slices.Concat(waits, c.waitsOfReplicas(g), g.delays)
}

// terminatingObjects returns the objects of a group that must no longer exist before it can be completed or deleted.
func (c *computation) terminatingObjects(g *group) []action.Wait {
	var terminating, stuck []string
	var until time.Time
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if !p.IsTerminating() {
				continue
			}
			terminating = append(terminating, p.Name)
			if at, ok := recovery.Stuck(p.Pod, c.snapshot.Nodes); ok && c.now.Before(at) {
				stuck = append(stuck, p.Name)
				if until.IsZero() || at.Before(until) {
					until = at
				}
			}
		}
	}
	if pg := g.PodGroup; pg != nil && pg.DeletionTimestamp != nil {
		terminating = append(terminating, pg.Name)
	}
	var waits []action.Wait
	if len(terminating) > 0 {
		waits = append(waits, action.Wait{Reason: action.WaitTerminating, For: terminating})
	}
	if len(stuck) > 0 {
		waits = append(waits, action.Wait{Reason: action.WaitForceDelete, For: stuck, Until: until})
	}
	return waits
}

// groupsAwaited returns the names of the groups, or of the queue, that something in g waits for.
func (c *computation) groupsAwaited(g *group, reason action.WaitReason) []string {
	switch reason {
	case action.WaitUnproven:
		return nil
	case action.WaitQueue:
		return []string{c.refusal.Queue}
	case action.WaitCapacity:
		return c.reservation.groups
	default:
		return c.disruptions.WaitsFor(g.Name)
	}
}

// waitsOfReplicas returns what the role replicas of a group wait for, and which ones a partition keeps.
func (c *computation) waitsOfReplicas(g *group) []action.Wait {
	var waits []action.Wait
	quota := false
	for i := range g.roles {
		for _, r := range g.roles[i].replicas {
			switch {
			case g.isMarkedForDeletion(r):
			case r.heldBy == action.WaitQuota:
				quota = c.isQuotaExceeded()
			case r.heldBy == action.WaitRollout:
				waits = append(waits, action.Wait{Reason: r.heldBy, RoleID: r.id, For: g.roles[i].budget.WaitsFor(r.id)})
			case isCoordinationWait(r.heldBy):
				waits = append(waits, action.Wait{Reason: r.heldBy, RoleID: r.id, For: g.roles[i].progress.awaited(r.heldBy)})
			case r.heldBy != "":
				waits = append(waits, action.Wait{Reason: r.heldBy, RoleID: r.id, For: c.groupsAwaited(g, r.heldBy)})
			case r.surge && r.available():
				waits = append(waits, action.Wait{Reason: action.WaitSurge, RoleID: r.id})
			case r.isActive() && !c.paused && r.target != c.update && c.protectsReplica(r.role, r.ordinal):
				waits = append(waits, action.Wait{Reason: action.WaitPartition, RoleID: r.id})
			}
		}
	}
	if quota {
		waits = append(waits, action.Wait{Reason: action.WaitQuota})
	}
	return waits
}

// exhaustedBudgets returns Plan.WaitsFor.
func (c *computation) exhaustedBudgets() []string {
	budgets := map[string]bool{}
	add := func(reason action.WaitReason, role string) {
		switch {
		case reason == action.WaitQueue:
			budgets["queue "+c.refusal.Queue+" to be open"] = true
		case reason == action.WaitUnproven:
			budgets["a proven revision"] = true
		case reason == action.WaitSkew:
			budgets["maxSkew"] = true
		case isCoordinationWait(reason):
			budgets["dependencies"] = true
		case reason == action.WaitRollout && role != "":
			budgets["maxUnavailable of "+role] = true
		case reason == action.WaitRollout, reason == action.WaitGroupBudget, reason == action.WaitEscalation:
			budgets["maxUnavailable"] = true
		}
	}
	for _, g := range c.disruptions.order {
		add(g.heldBy, "")
		for r := range g.wanted() {
			add(r.heldBy, r.role)
		}
	}
	return slices.Sorted(maps.Keys(budgets))
}
