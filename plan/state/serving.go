package state

import (
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/plan/revision"
)

// Three terms describe a model's health:
//
//   - A role replica is fully Ready if its entry Pod and all of its workers are Ready and not terminating. The manual
//     calls this state complete. Here, it is Replica.Available or "whole", as in IsWhole, whereas Replica.Complete only
//     means that the Pods exist.
//   - A ServingGroup is serving if it has a fully Ready replica of every role that it needs. With prefill and decode
//     roles, two of these replicas must be a compatible pair.
//   - A ServingGroup is available if all of its wanted role replicas are fully Ready.

// Gone selects role replicas to treat as deleted, so that a caller can find out what a deletion would leave. A nil Gone
// selects none.
type Gone func(*Replica) bool

func (gone Gone) selects(r *Replica) bool { return gone != nil && gone(r) }

// IsWhole reports whether all of a role replica's Pods exist and are Ready, and gone does not select the replica for
// deletion.
func (r *Replica) IsWhole(gone Gone) bool { return r.Available && !gone.selects(r) }

func (r *Replica) hasReadyEntry() bool {
	entry := r.Entry()
	return entry != nil && entry.Ready && !entry.IsTerminating()
}

// Entry returns the role replica's entry Pod, or nil if it does not exist.
func (r *Replica) Entry() *Pod {
	if len(r.Pods) == 0 || r.Pods[0].Index != 0 {
		return nil
	}
	return r.Pods[0]
}

// WholeReplicas returns the number of a role's replicas in the group that are fully Ready and not selected by gone.
func (g *Group) WholeReplicas(role string, gone Gone) int {
	n := 0
	for _, r := range g.OfRole(role) {
		if r.IsWhole(gone) {
			n++
		}
	}
	return n
}

// IsAvailable reports whether the group has the wanted number of fully Ready replicas for each role in rev, and is not
// being deleted.
func (g *Group) IsAvailable(rev *Revision, wanted func(role string) int, gone Gone) bool {
	for i := range rev.Template.Roles {
		if role := rev.Template.Roles[i].Name; g.WholeReplicas(role, gone) < wanted(role) {
			return false
		}
	}
	return !g.Removing
}

// IsServing reports whether a group can serve requests without the role replicas that gone selects.
func (v *View) IsServing(g *Group, gone Gone) bool { return v.hasRoles(g, gone) && v.hasPair(g, gone) }

// hasRoles reports whether a group has a fully Ready replica of each role that it needs. If the group has several
// revisions, the roles of any one of them are enough, so that the group keeps serving while a rollout adds or removes a
// role.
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

// rolesOf returns the revision that determines which other roles a role replica needs in order to serve.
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

// NeedsRole reports whether a group in revision rev cannot serve without a role. That is the case if the role should
// have replicas, and minRoleReplicas does not set its minimum to 0.
func (v *View) NeedsRole(g *Group, rev *Revision, role string) bool {
	if gang.IsOptional(v.ModelServing, role) || revision.RoleReplicas(v.ModelServing, rev.Template, role) <= 0 {
		return false
	}
	// If the role got its first replicas only in a later revision, the role does not count as missing from this
	// revision.
	recorded, _ := rev.Template.Role(role)
	if hadReplicas := ptr.Deref(recorded.Replicas, 1) > 0; hadReplicas {
		return true
	}
	return !v.byRole && slices.ContainsFunc(g.OfRole(role), (*Replica).HasPods)
}

// IsFront reports whether a role replica belongs to the role that receives requests. While a rollout renames that role,
// replicas of the old role at the same position in the list of roles count too.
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

// RequestTargets returns the role replicas whose entry Pods receive requests: the fully Ready replicas in serving
// groups, unless they lack a prefill server. If there are none, it returns all of the request role's replicas with a
// Ready entry Pod, so that a wrong probe on one role does not become an outage.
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
