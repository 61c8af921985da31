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

// fallbacks contains the older revisions that are known to work. The update revision is unproven until a group or role
// replica has served with it for minReadySeconds, and until then the rest of the model recovers and scales up with a
// fallback revision. There is no fallback if the update revision is proven, or if no revision has served.
//
// Throughout this file, the role "" stands for whole groups.
type fallbacks struct {
	// Fallback is the newest fallback revision of any role or of the groups, or nil if there is none.
	Fallback *state.Revision
	// byRole maps each role to its fallback revision. lastServed maps each role to the revision that served last.
	byRole, lastServed map[string]*state.Revision
	// frozen contains the fallback revisions of the roles that were scaled to zero while their templates were unproven.
	frozen map[string]*state.Revision
	// older maps the hash of each older revision to the best health among its groups.
	older map[string]facts.Health
}

// findFallbacks finds a working older revision to use while the update revision is unproven. It does so for the groups
// or for each role, depending on which of them the rollout replaces.
func findFallbacks(m *Model) fallbacks {
	all := fallbacks{
		byRole: map[string]*state.Revision{}, lastServed: map[string]*state.Revision{},
		frozen: map[string]*state.Revision{}, older: map[string]facts.Health{},
	}
	for i := range m.Update.Template.Roles {
		role := &m.Update.Template.Roles[i]
		_, isRescaled := m.History.Rescaled[role.Name]
		if mayBeUnproven := isRescaled || roleStatus(m.Model, role.Name).FallbackRevision != ""; mayBeUnproven && *role.Replicas == 0 {
			if rev := recordedFallback(m.Model, role.Name); rev != nil {
				all.frozen[role.Name] = rev
			}
		}
		all.find(m, role.Name)
	}
	all.find(m, "")
	return all
}

// find records the fallback revision and the revision that served last, for a role or, if role is "", for the groups.
func (all *fallbacks) find(m *Model, role string) {
	if !m.policies.of(role).rolls {
		return
	}
	needsProof := func(r workloadv1alpha1.Role) bool {
		return (role == "" || r.Name == role) && (*r.Replicas > 0 || all.frozen[r.Name] != nil)
	}
	var fallback, lastServed *state.Revision
	switch {
	case !slices.ContainsFunc(m.Update.Template.Roles, needsProof):
		// A role without replicas needs no fallback. It only remembers that its template has served.
		if version.SameTemplate(role, RecordedLastServed(m.Model, role), m.Update) {
			all.byRole[role], all.lastServed[role] = nil, m.Update
		}
		return
	case role == "":
		fallback, lastServed = chooseFallback(m.Model, role, all.groupEvidence(m))
	default:
		fallback, lastServed = chooseFallback(m.Model, role, roleEvidence(m.Model, role, m.Groups...))
		if !isAlternative(m.Model, role, fallback) {
			fallback = nil // An older revision can have the same template for this role.
		}
	}
	all.byRole[role], all.lastServed[role] = fallback, lastServed
	all.Fallback = facts.Newer(all.Fallback, fallback)
}

// chooseFallback returns the older revision that a role uses while the update revision is unproven, or nil if the
// update revision is proven. It also returns the revision that served last.
func chooseFallback(f *facts.Model, role string, e evidence) (fallback, lastServed *state.Revision) {
	recorded := RecordedLastServed(f, role)
	wasProven := version.SameTemplate(role, recorded, f.Update) && !f.WouldFailRequests(role, f.Update)
	// A brief probe failure does not make a proven revision unproven again.
	if e.update == facts.Stable || wasProven && e.update > facts.Down {
		return nil, f.Update
	}
	// A revision that serves now is the best choice. If none does, the status names the previous plan's fallback and the revision
	// that served last. The last resort is a revision whose Pods have loaded the model.
	recorded = usableFallback(f, role, recorded)
	fallback = cmp.Or(e.stable, recordedFallback(f, role), recorded, e.loaded, revisionBeforeHold(f, role))
	if wasProven && e.stable == nil {
		return fallback, f.Update
	}
	return fallback, cmp.Or(e.stable, recorded)
}

// evidence summarizes what the health of groups or role replicas shows about their revisions. It ignores groups and
// replicas that fail requests.
type evidence struct {
	// update is the best health among the groups or replicas that have the update revision.
	update facts.Health
	// stable is the newest older revision with a stable group or replica, meaning one that has been Ready for
	// minReadySeconds. loaded is the newest older revision with a group or replica that is not down.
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

// roleEvidence summarizes the health of a role's replicas in the given groups, by revision. One stable updated replica
// in any group proves that the role's new template works.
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

// groupEvidence summarizes the health of whole groups by revision, and fills in the older field. Unlike a role replica,
// a group can serve without proving that the update revision works. The group can be partly updated, or it can lack a
// role that was scaled to zero while the role's new template was unproven.
func (all *fallbacks) groupEvidence(m *Model) (e evidence) {
	for _, g := range m.Groups {
		if slices.ContainsFunc(g.Replicas, m.FailsRequests) {
			continue
		}
		health := m.GroupHealth(&g.Group)
		if g.origin.Outdated {
			all.older[g.Hash] = max(all.older[g.Hash], health)
		}
		isOlder, isUpdated := g.origin.Outdated && g.origin.Own != m.Update, !g.origin.Outdated
		if isOlder || isUpdated && len(all.frozen) == 0 {
			e.add(health, isUpdated, g.origin.Own)
		}
	}
	if e.loaded != nil || len(all.older) == 0 {
		return e
	}
	// If a probe is misconfigured, groups receive and serve requests even though none of them counts as loaded. So also
	// consider the groups that receive requests.
	for _, r := range m.View.RequestTargets(nil) {
		i, _ := m.Index(r.Group.Ordinal)
		if origin := m.Groups[i].origin; origin.Outdated && isAlternative(m.Model, "", origin.Own) {
			e.loaded = facts.Newer(e.loaded, origin.Own)
		}
	}
	return e
}

// fallback returns the working revision that a group gets instead of the update revision, or nil. The group prefers its
// previous revision if other groups are stable with it, because a recovery should not change the revision.
func (g *Group) fallback(m *Model) *state.Revision {
	if own := m.Revisions.Get(g.Hash); isAlternative(m.Model, "", own) && m.Unproven.older[g.Hash] == facts.Stable {
		return own
	}
	return m.Unproven.byRole[""]
}

// fallback returns the working revision that a role replica gets instead of the update revision, or nil. The replica
// prefers the revision of the role's other replicas in its group, because they are known to work with the group's other
// roles.
func (r *Replica) fallback(m *Model) *state.Revision {
	e := roleEvidence(m.Model, r.Role, r.group)
	return cmp.Or(e.stable, m.Unproven.byRole[r.Role], e.loaded)
}

// RecordedLastServed returns the lastServedRevision that the status records for a role or, if role is "", for the
// groups. After a change of the rollout type, a role starts with the groups' value.
func RecordedLastServed(f *facts.Model, role string) *state.Revision {
	return f.RevisionNamed(cmp.Or(roleStatus(f, role).LastServedRevision, f.Status.LastServedRevision))
}

// recordedFallback returns the fallback revision from the status, or nil if there is no usable one. The recorded
// revision keeps the update revision unproven while all older Pods are lost or scaled to zero.
func recordedFallback(f *facts.Model, role string) *state.Revision {
	recorded := roleStatus(f, role)
	name := recorded.FallbackRevision
	if hasOwnRecords := recorded.CurrentRevision != ""; !hasOwnRecords {
		name = cmp.Or(name, f.Status.FallbackRevision)
	}
	return usableFallback(f, role, f.RevisionNamed(name))
}

// usableFallback returns rev if a role can still use it instead of an unproven update revision, and nil otherwise.
func usableFallback(f *facts.Model, role string, rev *state.Revision) *state.Revision {
	if !isAlternative(f, role, rev) || role == "" && onlyUpdateHasPods(f, rev) {
		return nil
	}
	// A template that was changed at zero replicas needs no fallback, because there was no working replica to lose.
	last := cmp.Or(f.RevisionNamed(f.Status.UpdateRevision), f.Update)
	if hasChanged := !version.SameTemplate(role, last, f.Update); hasChanged && wasAtZero(f, role, last) {
		return nil
	}
	return rev
}

// isAlternative reports whether a revision's template for a role differs from the update revision's, and does not fail requests.
func isAlternative(f *facts.Model, role string, rev *state.Revision) bool {
	return hasRole(rev, role) && !version.SameTemplate(role, rev, f.Update) && !f.WouldFailRequests(role, rev)
}

// wasAtZero reports whether a role had zero replicas in the previous spec, or the whole model was scaled to zero. last
// is the previous spec's revision. If role is "", all roles must have had zero replicas.
func wasAtZero(f *facts.Model, role string, last *state.Revision) bool {
	available := meta.FindStatusCondition(f.Status.Conditions, workloadv1alpha1.ConditionAvailable)
	if available != nil && available.Reason == workloadv1alpha1.ReasonScaledToZero {
		return true
	}
	return !slices.ContainsFunc(last.Template.Roles, func(r workloadv1alpha1.Role) bool {
		return (role == "" || r.Name == role) && ptr.Deref(r.Replicas, 1) > 0
	})
}

// FallbackOf returns the fallback revision that the new status records for a role, or nil.
func (all *fallbacks) FallbackOf(role string) *state.Revision {
	if all.CoversGroups() {
		return all.frozen[role]
	}
	return all.byRole[role]
}

// LastServed returns the new lastServedRevision for a role or, if role is "", for the groups. It returns nil if no
// revision has served.
func (all *fallbacks) LastServed(role string) *state.Revision { return all.lastServed[role] }

// CoversGroups reports whether the update revision is unproven for whole groups, rather than for single roles.
func (all *fallbacks) CoversGroups() bool { return all.byRole[""] != nil }

// NothingServes reports whether all groups with older revisions are down.
func (all *fallbacks) NothingServes() bool {
	for _, health := range all.older {
		if health > facts.Down {
			return false
		}
	}
	return true
}

// IsLeftOver reports whether a group remains from an earlier unproven revision, and would not be recreated with that
// revision.
func (all *fallbacks) IsLeftOver(g *Group) bool {
	return all.CoversGroups() && g.target != all.Fallback && all.older[g.Hash] < facts.Stable
}
