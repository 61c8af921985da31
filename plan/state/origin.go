package state

import (
	"cmp"
	"maps"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// origin identifies the template that a Pod was created from. Two labels of the Pod have this information:
// the hash of the revision and the hash of the role's template. If another client changed one of them, the
// other one and the other Pods of the group determine the origin. If both are wrong, the revision of the
// Pod is unknown, and the planner judges it by its content.
type origin struct{ revision, roleHash string }

// rolePod is an active Pod of a group, with the name of its role.
type rolePod struct {
	*Pod
	role string
}

// isOf reports whether both labels match the revision.
func (m rolePod) isOf(r *Revision) bool {
	return r != nil && m.Revision() == r.Hash && r.hasRoleHash(m.role, m.RoleHash())
}

// couldBeOf reports whether at least one of the labels matches the revision.
func (m rolePod) couldBeOf(r *Revision) bool {
	return r.hasRoleHash(m.role, m.RoleHash()) || (m.Revision() == r.Hash && r.Workers(m.role) >= 0)
}

func (m rolePod) setOrigin(r *Revision) { m.origin = origin{r.Hash, r.Template.RoleHashes[m.role]} }

// hasRoleHash reports whether the role's template in the revision has that hash.
func (r *Revision) hasRoleHash(role, roleHash string) bool {
	return roleHash != "" && r.Template.RoleHashes[role] == roleHash
}

// findOrigins determines the origin of the active Pods whose labels match no revision.
//
// Under ServingGroupRollingUpdate, it selects a revision of the other Pods, so that the group does not
// appear to have one more. Under RoleRollingUpdate (byRole), the Pods of a group can have several revisions,
// and the hash of the role's template decides.
func (g *Group) findOrigins(revisions *Revisions, byRole bool, recoveries []workloadv1alpha1.RecoveryStatus) {
	var mismatched []rolePod
	matched := map[*Revision]bool{}
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if p.IsTerminating() {
				continue
			}
			m := rolePod{p, r.Role}
			own := revisions.Get(p.Revision())
			switch {
			case m.isOf(own):
				matched[own] = true
			case own != nil && m.couldBeOf(own) && revisions.withRoleHash(r.Role, p.RoleHash()) == nil:
				// No revision has the role hash, so that label is wrong.
				m.setOrigin(own)
				matched[own] = true
			default:
				mismatched = append(mismatched, m)
			}
		}
	}
	if len(mismatched) == 0 {
		return
	}
	candidates := slices.Collect(maps.Keys(matched))
	if len(matched) == 0 {
		candidates = g.commonRevision(revisions, mismatched, recoveries)
	}
	sortNewestFirst(candidates)
	for _, m := range mismatched {
		fits := m.couldBeOf
		if byRole {
			candidates = revisions.withRoleHash(m.role, m.RoleHash())
			fits = func(r *Revision) bool { return matched[r] }
		}
		if i := slices.IndexFunc(candidates, fits); i >= 0 {
			m.setOrigin(candidates[i])
		} else if byRole && len(candidates) > 0 {
			m.setOrigin(candidates[0])
		} else {
			g.HasUnknownPods = true
		}
	}
}

// SetOrigins says from which revisions role replicas of a group were created. It skips those with nil.
func (v *View) SetOrigins(g *Group, origins map[*Replica]*Revision) {
	for _, r := range g.Replicas {
		for _, p := range r.Pods {
			if rev := origins[r]; rev != nil {
				rolePod{p, r.Role}.setOrigin(rev)
			}
		}
		r.ActivePods, r.Cost = 0, 0
	}
	g.ActivePods, g.TerminatingPods, g.Revision, g.Mixed = 0, 0, "", false
	g.summarize(v.Revisions, indexRemovals(v.ModelServing.Status.Removals))
}

// commonRevision returns the revision that all members can have: that of the PodGroup, or one with exactly
// their roles and role hashes.
func (g *Group) commonRevision(revisions *Revisions, members []rolePod, recoveries []workloadv1alpha1.RecoveryStatus) []*Revision {
	all := func(is func(rolePod) bool) bool {
		return !slices.ContainsFunc(members, func(m rolePod) bool { return !is(m) })
	}
	if len(g.gangs) > 0 {
		r := revisions.Get(g.gangs[0].GetLabels()[names.LabelRevision])
		if r != nil && all(func(m rolePod) bool { return m.couldBeOf(r) }) {
			return []*Revision{r}
		}
	}
	roles := map[string]bool{}
	for _, m := range members {
		roles[m.role] = true
	}
	for _, r := range revisions.withRoleHash(members[0].role, members[0].RoleHash()) {
		if len(r.Template.Roles) == len(roles) && all(func(m rolePod) bool { return r.hasRoleHash(m.role, m.RoleHash()) }) {
			return []*Revision{r}
		}
	}
	// A group without a PodGroup can lack whole roles during a recovery, whose record then has the revision.
	for _, record := range recoveries {
		r := revisions.Get(revisions.HashOf(record.Revision))
		if record.Group == g.Name && r != nil && all(func(m rolePod) bool { return m.couldBeOf(r) }) {
			return []*Revision{r}
		}
	}
	return nil
}

// withRoleHash returns the revisions in which the role's template has that hash, the newest first.
func (r *Revisions) withRoleHash(role, roleHash string) []*Revision {
	var all []*Revision
	for hash := range r.objects {
		if rev := r.Get(hash); rev != nil && rev.hasRoleHash(role, roleHash) {
			all = append(all, rev)
		}
	}
	sortNewestFirst(all)
	return all
}

func sortNewestFirst(all []*Revision) {
	slices.SortFunc(all, func(a, b *Revision) int {
		return cmp.Or(cmp.Compare(b.Number, a.Number), cmp.Compare(a.Hash, b.Hash))
	})
}
