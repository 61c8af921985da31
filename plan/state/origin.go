package state

import (
	"cmp"
	"maps"
	"slices"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// origin identifies the template that a Pod was created from. Two of the Pod's labels carry this information: the
// revision's hash and the role template's hash. If another client changed one of them, the other label and the group's
// other Pods determine the origin. If both are wrong, the Pod's revision is unknown, and the planner compares the Pod's
// content instead.
type origin struct{ revision, roleHash string }

// rolePod is a Pod that is not terminating, together with the name of its role.
type rolePod struct {
	*Pod
	role string
}

// isOf reports whether both the Pod's revision hash and its role hash match revision r.
func (p rolePod) isOf(r *Revision) bool {
	return r != nil && p.Revision() == r.Hash && r.hasRoleHash(p.role, p.RoleHash())
}

// couldBeOf reports whether the Pod's revision hash or its role hash matches revision r.
func (p rolePod) couldBeOf(r *Revision) bool {
	return r.hasRoleHash(p.role, p.RoleHash()) || (p.Revision() == r.Hash && r.Workers(p.role) >= 0)
}

func (p rolePod) setOrigin(r *Revision) { p.origin = origin{r.Hash, r.Template.RoleHashes[p.role]} }

// hasRoleHash reports whether the role's template in the revision has that hash.
func (r *Revision) hasRoleHash(role, roleHash string) bool {
	return roleHash != "" && r.Template.RoleHashes[role] == roleHash
}

// findOrigins determines the origin of the group's non-terminating Pods whose labels do not match any revision.
//
// Under ServingGroupRollingUpdate, it selects a revision that the other Pods have, so that the group does not appear to
// have an additional revision. Under RoleRollingUpdate (byRole), a group's Pods can have several revisions, and the
// role template's hash decides.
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

// SetOrigins records which revision each of a group's role replicas was created from, and recomputes the group's
// summary. It skips replicas that have no revision in origins.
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

// commonRevision returns, as a list of at most one, a revision that all of the given Pods could belong to. It tries the
// PodGroup's revision, then a revision with exactly the Pods' roles and role hashes, and then the revision in a
// recovery record.
func (g *Group) commonRevision(revisions *Revisions, pods []rolePod, recoveries []workloadv1alpha1.RecoveryStatus) []*Revision {
	all := func(is func(rolePod) bool) bool {
		return !slices.ContainsFunc(pods, func(m rolePod) bool { return !is(m) })
	}
	if len(g.AllGangs) > 0 {
		r := revisions.Get(g.AllGangs[0].GetLabels()[names.LabelRevision])
		if r != nil && all(func(m rolePod) bool { return m.couldBeOf(r) }) {
			return []*Revision{r}
		}
	}
	roles := map[string]bool{}
	for _, m := range pods {
		roles[m.role] = true
	}
	for _, r := range revisions.withRoleHash(pods[0].role, pods[0].RoleHash()) {
		if len(r.Template.Roles) == len(roles) && all(func(m rolePod) bool { return r.hasRoleHash(m.role, m.RoleHash()) }) {
			return []*Revision{r}
		}
	}
	// During a recovery, a group without a PodGroup can lack entire roles. The recovery record then names the revision.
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
