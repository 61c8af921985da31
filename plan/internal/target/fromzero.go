package target

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// A model that is scaled to zero has no Pods that show its revisions, but it must keep its served model names. This
// file predicts what revisions.go and gates.go will decide on a cold start, when all groups and role replicas are new.

// coldStart describes how a model's groups, or a role's replicas, are divided between two revisions if all of them
// start at once.
type coldStart struct {
	// current is the revision for the groups or replicas that a pause or the partition excludes from the rollout. The
	// others get newest.
	current, newest *state.Revision
	kept, others    int
	// maxUnproven is how many of the groups or replicas can get an unproven revision.
	maxUnproven int
}

// newColdStart predicts which revisions the Pods will get on a cold start. The result describes a role's replicas if
// the rollout replaces them one by one, and the groups otherwise. A replica count of zero is treated as one.
func newColdStart(m *Model, role string, current func(pool string) *state.Revision) coldStart {
	pool, wanted := "", max(1, int(ptr.Deref(m.Spec.Replicas, 1)))
	limits, _ := rollout.GroupLimits(&m.Spec, wanted) // facts.Read has already reported malformed limits.
	roles := rolledRoles(m.Model, m.Strategy)
	for i := range roles {
		if roles[i].Name == role {
			pool, wanted = role, max(1, int(ptr.Deref(roles[i].Replicas, 1)))
			limits, _ = rollout.RoleLimits(&roles[i], wanted)
		}
	}
	kept := min(limits.Partition, wanted)
	if m.Paused {
		kept = wanted
	}
	maxUnproven := limits.MaxUnavailable
	if pool == "" {
		maxUnproven = maxAtRiskFromZero(limits, 0)
	}
	return coldStart{
		current: cmp.Or(current(pool), m.Update), newest: cmp.Or(m.Interim, m.Update),
		kept: kept, others: wanted - kept, maxUnproven: maxUnproven,
	}
}

// revisions returns one revision for each group or replica that starts.
func (c coldStart) revisions() []*state.Revision {
	return slices.Concat(slices.Repeat([]*state.Revision{c.current}, c.kept), slices.Repeat([]*state.Revision{c.newest}, c.others))
}

// RevisionsFromZero returns the revisions that a role's replicas get on a cold start.
func (m *Model) RevisionsFromZero(role string) []*state.Revision {
	c := newColdStart(m, role, m.NextCurrent)
	c.kept, c.others = min(c.kept, 1), min(c.others, 1)
	return slices.Compact(c.revisions())
}

// FallbackFromZero returns the older revision that some of a role's replicas get instead of an unproven revision on a
// cold start, or nil. Only a model with yieldSeconds scales to zero while its update revision is unproven. In a held
// rollout, all replicas get the fallback.
func (m *Model) FallbackFromZero(role string) *state.Revision {
	c := newColdStart(m, role, m.NextCurrent)
	startsWithFallback := modelinfo.UsesSwapping(m.View.Route.ScaleToZero) && c.others > c.maxUnproven
	if !startsWithFallback && !m.Held {
		return nil
	}
	return cmp.Or(m.Unproven.byRole[""], m.Unproven.byRole[role])
}

// restartsWithSameRevisions reports whether the groups would get their present revisions back after scaling to zero. It
// returns false if they got those revisions from settings that the spec no longer has. For example, a canary would come
// back with the current revision if the rollout was paused or its partition raised after the canary started.
func restartsWithSameRevisions(m *Model) bool {
	if m.Strategy.RollsRoles() {
		return true // With RoleRollingUpdate, a model scales to zero only if no Pod is outdated, or while it waits for weights.
	}
	current := func(pool string) *state.Revision { return findCurrent(m, pool, m.Status.CurrentRevision) }
	var have []*state.Revision
	for _, g := range m.Groups {
		switch {
		case !g.origin.Pinned:
		case g.origin.Outdated:
			have = append(have, g.origin.Own)
		default:
			have = append(have, m.Update)
		}
	}
	gets := newColdStart(m, "", current).revisions()
	// Groups beyond spec.replicas are removed in any case. Losing them is therefore acceptable, as long as a cold start
	// brings back some group with the same revision.
	surplus, lost, free := max(0, len(have)-len(gets)), 0, slices.Clone(gets)
	for _, rev := range have {
		if !slices.Contains(gets, rev) {
			return false
		}
		if i := slices.Index(free, rev); i >= 0 {
			free = slices.Delete(free, i, i+1)
		} else {
			lost++
		}
	}
	return lost <= surplus
}
