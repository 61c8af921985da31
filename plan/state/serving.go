package state

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/revision"
)

// Three words describe the health of a model:
//
//   - A role replica is whole if its entry Pod and all of its workers are Ready and not terminating.
//   - A ServingGroup is serving if it has a whole replica of every role that it needs. With prefill and decode, two of
//     these must be a pair.
//   - A ServingGroup is available if all of its wanted role replicas are whole.

// Gone selects role replicas that count as deleted, to find out what a deletion would leave. Nil selects none.
type Gone func(*Replica) bool

func (gone Gone) selects(r *Replica) bool { return gone != nil && gone(r) }

// IsWhole reports whether a role replica is whole and stays so.
func (r *Replica) IsWhole(gone Gone) bool { return r.Available && !gone.selects(r) }

func (r *Replica) hasReadyEntry() bool {
	entry := r.Entry()
	return entry != nil && entry.Ready && !entry.IsTerminating()
}

// Entry returns the entry Pod; nil if it does not exist.
func (r *Replica) Entry() *Pod {
	if len(r.Pods) == 0 || r.Pods[0].Index != 0 {
		return nil
	}
	return r.Pods[0]
}

// WholeReplicas returns the number of whole replicas of a role.
func (g *Group) WholeReplicas(role string, gone Gone) int {
	n := 0
	for _, r := range g.OfRole(role) {
		if r.IsWhole(gone) {
			n++
		}
	}
	return n
}

// IsAvailable reports whether each role of a revision has the wanted number of whole replicas.
func (g *Group) IsAvailable(rev *Revision, wanted func(role string) int, gone Gone) bool {
	for i := range rev.Template.Roles {
		if role := rev.Template.Roles[i].Name; g.WholeReplicas(role, gone) < wanted(role) {
			return false
		}
	}
	return !g.Removing
}

// IsServing reports whether a group can answer requests.
func (v *View) IsServing(g *Group, gone Gone) bool { return v.hasRoles(g, gone) && v.hasPair(g, gone) }

// hasRoles reports whether a group has the roles that it needs. With several revisions, those of one of them are enough, so
// that it keeps serving while a rollout adds or removes a role.
func (v *View) hasRoles(g *Group, gone Gone) bool {
	var tried *Revision
	for _, r := range g.Replicas {
		if !r.IsWhole(gone) {
			continue
		}
		if rev := v.rolesOf(r); rev != tried {
			tried = rev
			if v.hasNeededRoles(g, rev, gone) {
				return true
			}
		}
	}
	return tried != nil && v.byRole && v.hasNeededRoles(g, v.Revisions.Update, gone)
}

// rolesOf returns the revision that says which other roles a role replica works with.
func (v *View) rolesOf(r *Replica) *Revision {
	own, update := v.Revisions.Get(r.Revision), v.Revisions.Update
	mayMixRevisions := v.byRole || r.Group.Mixed
	if own == nil || mayMixRevisions && update.Matches(r.Role, r.Revision, r.RoleHash) {
		return update
	}
	return own
}

func (v *View) hasNeededRoles(g *Group, rev *Revision, gone Gone) bool {
	for i := range rev.Template.Roles {
		if role := rev.Template.Roles[i].Name; g.WholeReplicas(role, gone) == 0 && v.NeedsRole(g, rev, role) {
			return false
		}
	}
	return true
}

// NeedsRole reports whether a group of a revision cannot serve without a role: the role wants replicas, and
// minRoleReplicas does not set it to 0.
func (v *View) NeedsRole(g *Group, rev *Revision, role string) bool {
	if gang.IsOptional(v.ModelServing, role) || revision.RoleReplicas(v.ModelServing, rev.Template, role) <= 0 {
		return false
	}
	// A role that got its first replicas with a later revision is not missing from this one.
	recorded, _ := rev.Template.Role(role)
	if hadReplicas := ptr.Deref(recorded.Replicas, 1) > 0; hadReplicas {
		return true
	}
	return !v.byRole && slices.ContainsFunc(g.OfRole(role), (*Replica).HasPods)
}

// IsFront reports whether a role replica is of the role that gets requests. If a rollout renames that role, so are those
// of the role that had its position.
func (v *View) IsFront(r *Replica) bool { return v.isOfRole(r, v.RequestRole) }

func (v *View) isOfRole(r *Replica, name string) bool {
	update := v.Revisions.Update
	if update.Workers(r.Role) >= 0 {
		return r.Role == name
	}
	own := v.Revisions.Get(r.Revision)
	at := slices.IndexFunc(update.Template.Roles, func(role workloadv1alpha1.Role) bool { return role.Name == name })
	isRenamed := own != nil && own.Workers(name) < 0
	if !isRenamed || at < 0 {
		return false
	}
	return at < len(own.Template.Roles) && own.Template.Roles[at].Name == r.Role
}

// RequestTargets returns the role replicas whose entry Pods get requests: the whole ones in serving groups, unless they
// lack a prefill server. If there are none, it returns all with a Ready entry Pod, so that a wrong probe on one role does not
// become an outage.
func (v *View) RequestTargets(gone Gone) []*Replica {
	var serving, ready []*Replica
	for _, g := range v.Groups {
		serves := v.IsServing(g, gone)
		for _, r := range g.Replicas {
			switch {
			case !v.IsFront(r), !r.hasReadyEntry(), gone.selects(r):
			case serves && r.Available && !v.lacksPrefill(g, r, gone):
				serving = append(serving, r)
			default:
				ready = append(ready, r)
			}
		}
	}
	if len(serving) > 0 {
		return serving
	}
	return ready
}
