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

// The update revision is unproven until a unit serves on it. Meanwhile the rest of the model recovers and grows on a
// fallback: an older revision that is known to work. This file finds it, and trial.go limits the update revision.

// fallbacks are empty if the update revision is proven, or if no older revision is known to work.
type fallbacks struct {
	// Fallback is the newest of the fallbacks, or nil.
	Fallback *state.Revision
	// byRole has the fallback of each role on trial or, under "", that of the groups.
	byRole map[string]*state.Revision
	// frozen has the fallbacks of the roles that were scaled to zero while their templates were unproven.
	frozen map[string]*state.Revision
	// serving has, by hash, the older revisions on which a group serves.
	serving map[string]*state.Revision
}

func newFallbacks(f *facts.Model) fallbacks {
	all := fallbacks{byRole: map[string]*state.Revision{}, frozen: map[string]*state.Revision{}, serving: map[string]*state.Revision{}}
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

func (all *fallbacks) set(role string, rev *state.Revision) {
	all.byRole[role] = rev
	all.Fallback = facts.Newer(all.Fallback, rev)
}

// findFallbacks takes a serving group as the proof of its revision, unless it serves only because a role on trial is at zero.
func (byGroup) findFallbacks(f *facts.Model, observed []*Group) fallbacks {
	all := newFallbacks(f)
	if len(all.frozen) == 0 && f.HasNoReplicas(f.Update) {
		return all
	}
	var serving *state.Revision
	for _, g := range observed {
		switch {
		case !g.Serving:
		case g.origin.Outdated:
			all.serving[g.Hash], serving = g.origin.Own, facts.Newer(serving, g.origin.Own)
		case len(all.frozen) == 0:
			return all
		}
	}
	all.set("", cmp.Or(serving, recordedFallback(f, ""), answeringRevision(f, observed)))
	return all
}

// answeringRevision returns the newest older revision that gets requests. A model with a wrong probe answers them
// although no group serves.
func answeringRevision(f *facts.Model, observed []*Group) (newest *state.Revision) {
	for _, r := range f.View.RequestTargets(nil) {
		i, _ := indexOf(observed, r.Group.Ordinal)
		if origin := observed[i].origin; origin.Outdated {
			newest = facts.Newer(newest, origin.Own)
		}
	}
	return newest
}

// findFallbacks takes a whole replica as the proof of the template of its role.
func (byRole) findFallbacks(f *facts.Model, observed []*Group) fallbacks {
	all := newFallbacks(f)
	for i := range f.Update.Template.Roles {
		role := &f.Update.Template.Roles[i]
		working, isProven := workingRevision(f, role.Name, observed...)
		hasReplicas := *role.Replicas > 0 || all.frozen[role.Name] != nil
		older := cmp.Or(working, recordedFallback(f, role.Name))
		if !isProven && hasReplicas && isAlternative(f, role.Name, older) {
			all.set(role.Name, older)
		}
	}
	return all
}

// workingRevision returns the newest revision of the whole replicas of a role, unless one of them is updated.
func workingRevision(f *facts.Model, role string, groups ...*Group) (older *state.Revision, updated bool) {
	for _, g := range groups {
		for _, r := range g.OfRole(role) {
			switch {
			case !r.Available:
			case f.IsUpdated(r):
				return nil, true
			default:
				older = facts.Newer(older, f.Revisions.Get(r.Revision))
			}
		}
	}
	return older, false
}

// groupFallback returns what a group gets instead of the update revision: the revision that it had, if other groups serve
// on that, or else the fallback.
func groupFallback(in *input, g *Group) *state.Revision {
	return cmp.Or(in.fallbacks.serving[g.Hash], in.fallbacks.byRole[""])
}

// replicaFallback returns what a role replica gets instead of the update revision: the revision on which its role works in
// the same group, or else the fallback of the role.
func replicaFallback(in *input, g *Group, role string) *state.Revision {
	working, _ := workingRevision(in.Model, role, g)
	return cmp.Or(working, in.fallbacks.byRole[role])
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

// isAlternative reports whether a revision has a template for a role, and another one than the update revision.
func isAlternative(f *facts.Model, role string, rev *state.Revision) bool {
	return hasRole(rev, role) && !version.SameTemplate(role, rev, f.Update)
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

// CoversGroups reports whether whole groups are on trial, and not single roles.
func (all *fallbacks) CoversGroups() bool { return all.byRole[""] != nil }

// NothingServes reports whether a trial of groups lacks a serving group to fall back on.
func (all *fallbacks) NothingServes() bool { return len(all.serving) == 0 }

// IsLeftOver reports whether a group is left from an earlier trial, and will not come back with its revision.
func (all *fallbacks) IsLeftOver(g *Group) bool {
	_, isProven := all.serving[g.Hash]
	return all.CoversGroups() && g.target != all.Fallback && !isProven
}
