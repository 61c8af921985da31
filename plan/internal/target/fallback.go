package target

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/version"
	"github.com/gangway-serving/gangway/plan/state"
)

// The update revision is unproven until a unit has served on it for minReadySeconds. Meanwhile the rest of the model
// recovers and grows on a fallback: an older revision that is known to work. chooseFallback is the rule for both groups and
// roles, and trial.go limits the update revision.

// fallbacks has the answers for a model. A pool has no fallback if the update revision is proven, or if nothing has served.
type fallbacks struct {
	// Fallback is the newest of the fallbacks, or nil.
	Fallback *state.Revision
	// byRole has the fallback of each role on trial or, under "", that of the groups.
	byRole map[string]*state.Revision
	// frozen has the fallbacks of the roles that were scaled to zero while their templates were unproven.
	frozen map[string]*state.Revision
	// lastServed has the revisions that served last, with the keys of byRole.
	lastServed map[string]*state.Revision
	// older maps the hash of each older revision to the best health of its groups.
	older map[string]facts.Health
}

func newFallbacks(f *facts.Model) fallbacks {
	all := fallbacks{
		byRole: map[string]*state.Revision{}, frozen: map[string]*state.Revision{},
		lastServed: map[string]*state.Revision{}, older: map[string]facts.Health{},
	}
	for i := range f.Update.Template.Roles {
		role := &f.Update.Template.Roles[i]
		_, isRescaled := f.History.Rescaled[role.Name]
		mayBeOnTrial := isRescaled || roleStatus(f, role.Name).FallbackRevision != ""
		if *role.Replicas > 0 || !mayBeOnTrial {
			continue
		}
		if rev := recordedFallback(f, role.Name); rev != nil {
			all.frozen[role.Name] = rev
		}
	}
	return all
}

// evidence is what the units of a pool show about their revisions. Units that fail requests are left out.
type evidence struct {
	// update is the best health of a unit with the update revision.
	update facts.Health
	// stable is the newest older revision of a stable unit, and loaded that of any unit that is not down.
	stable, loaded *state.Revision
}

func (e *evidence) add(health facts.Health, isUpdated bool, own *state.Revision) {
	if isUpdated {
		e.update = max(e.update, health)
		return
	}
	if health > facts.Down {
		e.loaded = facts.Newer(e.loaded, own)
	}
	if health == facts.Stable {
		e.stable = facts.Newer(e.stable, own)
	}
}

// chooseFallback returns the fallback of a role or, with "", of the groups, and the revision that served last. There is no
// fallback if the update revision is proven.
func chooseFallback(f *facts.Model, role string, e evidence) (fallback, lastServed *state.Revision) {
	recorded := RecordedLastServed(f, role)
	wasProven := version.SameTemplate(role, recorded, f.Update) && !f.WouldFailRequests(role, f.Update)
	// A proof takes minReadySeconds, but a probe that fails briefly does not undo it.
	if e.update == facts.Stable || wasProven && e.update > facts.Down {
		return nil, f.Update
	}
	// A revision that serves now is the best choice. For the moments in which none does, the status has the fallback of the
	// previous plan, and the revision that served last. The last resort is a revision whose Pods have loaded.
	recorded = usableFallback(f, role, recorded)
	fallback = cmp.Or(e.stable, recordedFallback(f, role), recorded, e.loaded, revisionBeforeHold(f, role))
	if wasProven && e.stable == nil {
		return fallback, f.Update
	}
	return fallback, cmp.Or(e.stable, recorded)
}

// set notes the result of chooseFallback.
func (all *fallbacks) set(role string, fallback, lastServed *state.Revision) {
	all.byRole[role], all.lastServed[role] = fallback, lastServed
	all.Fallback = facts.Newer(all.Fallback, fallback)
}

// setAtZero is set for a pool that wants no Pods. It needs no fallback, and remembers only that its template has served.
func (all *fallbacks) setAtZero(f *facts.Model, role string) {
	if version.SameTemplate(role, RecordedLastServed(f, role), f.Update) {
		all.set(role, nil, f.Update)
	}
}

// findFallbacks judges whole groups. While a role on trial is scaled to zero, a group that serves without it proves nothing.
func (byGroup) findFallbacks(f *facts.Model, observed []*Group) fallbacks {
	all := newFallbacks(f)
	canProve := len(all.frozen) == 0
	if canProve && f.HasNoReplicas(f.Update) {
		all.setAtZero(f, "")
		return all
	}
	var e evidence
	for _, g := range observed {
		if slices.ContainsFunc(g.Replicas, f.FailsRequests) {
			continue
		}
		health := f.GroupHealth(&g.Group)
		if g.origin.Outdated {
			all.older[g.Hash] = max(all.older[g.Hash], health)
		}
		// A group that is only partly updated shows of neither revision that it works.
		isOlder := g.origin.Outdated && g.origin.Own != f.Update
		isUpdated := !g.origin.Outdated
		if isOlder || isUpdated && canProve {
			e.add(health, isUpdated, g.origin.Own)
		}
	}
	if e.loaded == nil && len(all.older) > 0 {
		e.loaded = answeringRevision(f, observed)
	}
	fallback, lastServed := chooseFallback(f, "", e)
	all.set("", fallback, lastServed)
	return all
}

// answeringRevision returns the newest older revision that gets requests. A model with a wrong probe answers them
// although no group serves.
func answeringRevision(f *facts.Model, observed []*Group) (newest *state.Revision) {
	for _, r := range f.View.RequestTargets(nil) {
		i, _ := indexOf(observed, r.Group.Ordinal)
		if origin := observed[i].origin; origin.Outdated && isAlternative(f, "", origin.Own) {
			newest = facts.Newer(newest, origin.Own)
		}
	}
	return newest
}

// findFallbacks judges each role by itself. One replica in any group proves the template of its role.
func (byRole) findFallbacks(f *facts.Model, observed []*Group) fallbacks {
	all := newFallbacks(f)
	for i := range f.Update.Template.Roles {
		role := &f.Update.Template.Roles[i]
		if *role.Replicas == 0 && all.frozen[role.Name] == nil {
			all.setAtZero(f, role.Name)
			continue
		}
		fallback, lastServed := chooseFallback(f, role.Name, roleEvidence(f, role.Name, observed...))
		if !isAlternative(f, role.Name, fallback) {
			fallback = nil
		}
		all.set(role.Name, fallback, lastServed)
	}
	return all
}

// roleEvidence looks at the replicas of a role in some groups. Once one proves the update revision, no other matters.
func roleEvidence(f *facts.Model, role string, groups ...*Group) (e evidence) {
	for _, g := range groups {
		for _, r := range g.OfRole(role) {
			if f.FailsRequests(r) {
				continue
			}
			e.add(f.ReplicaHealth(r), f.IsUpdated(r), f.Revisions.Get(r.Revision))
			if e.update == facts.Stable {
				return evidence{update: facts.Stable}
			}
		}
	}
	return e
}

// groupFallback returns what a group gets instead of the update revision: the revision that it had, if other groups serve
// on that, or else the fallback.
func groupFallback(in *input, g *Group) *state.Revision {
	if own := in.Revisions.Get(g.Hash); isAlternative(in.Model, "", own) && in.fallbacks.older[g.Hash] == facts.Stable {
		return own
	}
	return in.fallbacks.byRole[""]
}

// replicaFallback returns what a role replica gets instead of the update revision: the revision on which its role works in
// the same group, or else the fallback of the role.
func replicaFallback(in *input, g *Group, role string) *state.Revision {
	e := roleEvidence(in.Model, role, g)
	return cmp.Or(e.stable, in.fallbacks.byRole[role], e.loaded)
}

// RecordedLastServed returns the lastServedRevision of a role or, with "", of the groups. A role starts with that of the
// groups when the type of the rollout changes.
func RecordedLastServed(f *facts.Model, role string) *state.Revision {
	return f.RevisionNamed(cmp.Or(roleStatus(f, role).LastServedRevision, f.Status.LastServedRevision))
}

// recordedFallback returns the fallback that the status has for a role or, with "", for the groups. It lets a trial go on
// while all older Pods are lost, or scaled to zero.
func recordedFallback(f *facts.Model, role string) *state.Revision {
	recorded := roleStatus(f, role)
	name := recorded.FallbackRevision
	if hasOwnRecords := recorded.CurrentRevision != ""; !hasOwnRecords {
		name = cmp.Or(name, f.Status.FallbackRevision)
	}
	return usableFallback(f, role, f.RevisionNamed(name))
}

// usableFallback returns a revision from the status if it can still be the fallback, or else nil.
func usableFallback(f *facts.Model, role string, rev *state.Revision) *state.Revision {
	if !isAlternative(f, role, rev) || role == "" && onlyUpdateHasPods(f, rev) {
		return nil
	}
	// A template that was changed at zero replicas needs no fallback, since nothing worked that it could take away.
	last := cmp.Or(f.RevisionNamed(f.Status.UpdateRevision), f.Update)
	if hasChanged := !version.SameTemplate(role, last, f.Update); hasChanged && wasAtZero(f, role, last) {
		return nil
	}
	return rev
}

// isAlternative reports whether a revision has a template for a role that differs from the update revision's and fails no requests.
func isAlternative(f *facts.Model, role string, rev *state.Revision) bool {
	return hasRole(rev, role) && !version.SameTemplate(role, rev, f.Update) && !f.WouldFailRequests(role, rev)
}

// wasAtZero reports whether the previous spec, whose revision is last, wanted no Pods of a role or, with "", none at all.
func wasAtZero(f *facts.Model, role string, last *state.Revision) bool {
	available := meta.FindStatusCondition(f.Status.Conditions, workloadv1alpha1.ConditionAvailable)
	if available != nil && available.Reason == workloadv1alpha1.ReasonScaledToZero {
		return true
	}
	return !slices.ContainsFunc(last.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return (role == "" || r.Name == role) && ptr.Deref(r.Replicas, 1) > 0
	})
}

// FallbackOf returns the fallback that the new status records for a role, or nil.
func (all *fallbacks) FallbackOf(role string) *state.Revision {
	if all.CoversGroups() {
		return all.frozen[role]
	}
	return all.byRole[role]
}

// LastServed returns the new lastServedRevision of a role or, with "", of the groups. It is nil if none has served.
func (all *fallbacks) LastServed(role string) *state.Revision { return all.lastServed[role] }

// CoversGroups reports whether whole groups are on trial, and not single roles.
func (all *fallbacks) CoversGroups() bool { return all.byRole[""] != nil }

// NothingServes reports whether all groups of older revisions are down.
func (all *fallbacks) NothingServes() bool {
	for _, health := range all.older {
		if health > facts.Down {
			return false
		}
	}
	return true
}

// IsLeftOver reports whether a group is left from an earlier trial, and will not come back with its revision.
func (all *fallbacks) IsLeftOver(g *Group) bool {
	return all.CoversGroups() && g.target != all.Fallback && all.older[g.Hash] < facts.Stable
}
