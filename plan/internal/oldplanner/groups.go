package oldplanner

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// decision is what a plan does with a ServingGroup.
type decision int

const (
	// keep the group: create what is missing, delete what is surplus.
	keep decision = iota
	// recreate the group: delete all of it now; a later plan creates it again.
	recreate
	// remove the group permanently.
	remove
)

// group is a ServingGroup that exists or is wanted.
type group struct {
	*state.Group
	decision decision
	// reason is the reason of a decision other than keep.
	reason string

	// target is the revision that its new Pods get; nil when it cannot be determined.
	target *state.Revision
	// revisionHash is the hash of the revision that the group has now; "" for none.
	revisionHash string
	// protected: the partition protects the group from the rollout.
	protected bool
	// outdated: the group has Pods of another revision than the update revision. waiting: the rollout
	// will replace it.
	outdated, waiting bool
	// available and serving are as observed, before the deletions of this plan.
	available, serving bool
	// inUse: it serves or gets requests, so that its deletion draws on the budget.
	inUse bool
	// remembered: the Memo has it. resting: the Memo can keep it after this plan.
	remembered, resting bool
	// record is its entry of status.groups.
	record workloadv1alpha1.GroupStatus
	// newUpdate is the in-place update that this plan starts; nil for none.
	newUpdate *workloadv1alpha1.InPlaceUpdateStatus
	// heldBy is what its rollout or escalation waits for; "" for nothing.
	heldBy action.WaitReason
	// podDeleted: another client deleted a Pod of the group, which no longer exists.
	podDeleted bool

	roles []role
	// surplus are the role replicas that are not wanted.
	surplus []*state.Replica
	// pendingRecovery describes a recovery that waits for its grace period or back-off.
	pendingRecovery string
	// delays are the recoveries that are not due yet, and the unfinished in-place updates.
	delays []action.Wait
	// recoveries are its entries of status.recoveries, and recoveryEvents report those that start now.
	recoveries     []workloadv1alpha1.RecoveryStatus
	recoveryEvents []recovery.Event
	// escalation is the recreation of the group that is due if the budget allows it; nil for none.
	escalation *recovery.Output
	// blocked are the role replicas in which this plan creates nothing; "" is the group.
	blocked map[string]bool
	// toDelete are the role replicas that this plan deletes, with the reason.
	toDelete map[*state.Replica]string
	// podsToDelete are single Pods that this plan deletes.
	podsToDelete []*state.Pod
	// conditional are Pods whose unit is deleted only because they are not Ready or not scheduled. They are deleted
	// first, and only if they have not changed. Otherwise a stale cache could make the plan exceed the budget.
	conditional []*state.Pod
	// draining are the names of the Pods for whose requests deletions wait.
	draining []string
	// creates is the number of objects that this plan creates.
	creates int
}

// group returns nil for a group that neither exists nor is wanted.
func (c *computation) group(ordinal int) *group {
	if i, ok := slices.BinarySearchFunc(c.groups, ordinal, func(g *group, ordinal int) int { return g.Ordinal - ordinal }); ok {
		return c.groups[i]
	}
	return nil
}

func (c *computation) groupOf(r *state.Replica) *group { return c.group(r.Group.Ordinal) }

// isRolloutBlocked reports whether the rollout must not replace the group.
func (c *computation) isRolloutBlocked(g *group) bool { return g.protected || c.paused }

// assessGroups determines which revision each group has, and which one its new Pods get.
func (c *computation) assessGroups() {
	c.groups = make([]*group, 0, max(len(c.view.Groups), c.replicas))
	for _, observed := range c.view.Groups {
		c.groups = append(c.groups, c.assess(observed))
	}
}

func (c *computation) assess(observed *state.Group) *group {
	g := &group{Group: observed, protected: !c.byRole && observed.Ordinal < c.limits.Partition, remembered: c.memo.has(observed)}
	g.revisionHash = c.findRevisionHash(g)
	switch {
	case g.ActivePods > 0 && c.isUpdated(g):
		g.target = c.update
	case g.ActivePods > 0:
		g.outdated = true
		g.waiting = !c.isRolloutBlocked(g) && !c.byRole
		g.target = c.revisions.Get(g.revisionHash)
		if c.byRole && !c.paused {
			g.target = c.update
		} else if c.byRole && g.PodGroup != nil {
			// The Pods of a role that was added may all be lost.
			if rev := newer(g.target, c.revisions.Get(g.PodGroup.Labels[names.LabelRevision])); rev != c.update {
				g.target = rev
			}
		}
	case !c.isRolloutBlocked(g) || g.revisionHash == "" && !g.protected:
		g.target = c.update
	default:
		g.target = c.revisions.Get(cmp.Or(g.revisionHash, c.current))
		if g.target == nil || (!g.HasPods() && c.hasNoReplicas(g.target)) {
			// A group that has no Pods and wants none has no revision to keep.
			g.revisionHash, g.target = "", c.update
		}
	}
	if g.target == nil {
		g.pendingRecovery = fmt.Sprintf("its ControllerRevision %s does not exist or is invalid, so that no Pods can be created in the group; allow the rollout to replace the group (partition, paused)",
			c.revisions.NameOf(g.revisionHash))
	}
	g.available, g.serving = c.isAvailable(g), c.view.IsServing(observed, nil)
	return g
}

// hasNoReplicas reports whether a group of that revision has no Pods.
func (c *computation) hasNoReplicas(r *state.Revision) bool {
	for i := range r.Template.Roles {
		if revision.RoleReplicas(c.ms, r.Template, r.Template.Roles[i].Name) > 0 {
			return false
		}
	}
	return true
}

// findRevisionHash returns the hash of the revision that a group has: that of its active Pods or, without
// any, that of the Pods that it had before.
func (c *computation) findRevisionHash(g *group) string {
	if g.ActivePods > 0 {
		if !g.Mixed {
			return g.Revision
		}
		return c.newestRevision(g.Group)
	}
	var fromRecord string
	for _, r := range c.oldRecoveries[g.Name] {
		if r.RoleID == "" || fromRecord == "" {
			fromRecord = c.revisions.HashOf(r.Revision)
		}
	}
	if fromRecord != "" && c.revisions.Get(fromRecord) != nil {
		return fromRecord
	}
	for _, r := range g.Replicas {
		if r.Revision != "" && c.revisions.Get(r.Revision) != nil {
			return r.Revision
		}
	}
	if g.PodGroup != nil {
		if hash := g.PodGroup.Labels[names.LabelRevision]; c.revisions.Get(hash) != nil {
			return hash
		}
	}
	return ""
}

// newestRevision returns the latest revision among the active Pods of a group that has several.
func (c *computation) newestRevision(g *state.Group) string {
	best := g.Revision
	for _, r := range g.Replicas {
		if r.ActivePods == 0 {
			continue
		}
		known, b := c.revisions.Get(r.Revision), c.revisions.Get(best)
		if known != nil && (b == nil || known.Number > b.Number) {
			best = r.Revision
		}
	}
	return best
}

// isUpdated reports whether the active Pods match the update revision. In a group of one revision, the
// revision hash must match, so that the group never gets a second one. In a group of several revisions,
// the hashes of the role templates must match, so that a change of the rollout type restarts no Pods.
func (c *computation) isUpdated(g *group) bool {
	if !c.byRole && !g.Mixed {
		return g.Revision == c.update.Hash
	}
	for _, r := range g.Replicas {
		if r.ActivePods > 0 && !c.update.Matches(r.Role, r.Revision, r.RoleHash) {
			return false
		}
	}
	return !c.paused || !c.hasRemovedRole(g)
}

// hasRemovedRole reports whether a group should have a role that the update revision does not have. While the
// rollout is paused, the group keeps the role, even if another client deletes all of its Pods.
func (c *computation) hasRemovedRole(g *group) bool {
	isRemoved := func(role string) bool { return c.update.Workers(role) < 0 }
	if g.PodGroup != nil {
		if rev := c.revisions.Get(g.PodGroup.Labels[names.LabelRevision]); rev != nil {
			return slices.ContainsFunc(rev.Template.Roles, func(r workloadv1alpha1.Role) bool { return isRemoved(r.Name) })
		}
	}
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.HasPods() && !r.Removing && isRemoved(r.Role) }) ||
		slices.ContainsFunc(c.oldRecoveries[g.Name], func(r workloadv1alpha1.RecoveryStatus) bool {
			return r.RoleID != "" && isRemoved(names.RoleOf(r.RoleID))
		})
}

// isAvailable reports whether all wanted Pods of a group exist and are Ready, and this plan keeps them.
func (c *computation) isAvailable(g *group) bool {
	if g.target == nil {
		return !g.Removing && c.isAvailableWithoutRevision(g)
	}
	return g.IsAvailable(g.target, func(role string) int { return c.wantedReplicas(g, role) }, g.gone)
}

// isAvailableWithoutRevision is isAvailable for a group whose ControllerRevision does not exist. The
// number of role replicas comes from the spec, which is not part of a revision. For a role that is no
// longer in the spec, all existing role replicas must be Ready.
func (c *computation) isAvailableWithoutRevision(g *group) bool {
	live := map[string]bool{}
	for i := range c.ms.Spec.Template.Roles {
		r := &c.ms.Spec.Template.Roles[i]
		if live[r.Name] = true; g.WholeReplicas(r.Name, g.gone) < int(ptr.Deref(r.Replicas, 1)) {
			return false
		}
	}
	return g.ActivePods > 0 && !slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		return r.HasPods() && !r.Available && !live[r.Role]
	})
}

// wantedReplicas returns how many replicas of a role a group should have.
func (c *computation) wantedReplicas(g *group, role string) int {
	if own, differs := c.replicasOfRevision(g, role); differs {
		return own
	}
	return revision.RoleReplicas(c.ms, g.target.Template, role)
}

// replicasOfRevision returns the replicas of a role in a group that waits for the rollout, if the spec changed them
// together with the template. The new number is meant for the new Pods, which may have another size.
func (c *computation) replicasOfRevision(g *group, role string) (n int, differs bool) {
	if _, rescaled := c.rescaled[role]; rescaled || !g.waiting {
		return 0, false
	}
	r, _ := g.target.Template.Role(role)
	n = int(ptr.Deref(r.Replicas, 1))
	return n, n != revision.RoleReplicas(c.ms, g.target.Template, role)
}
