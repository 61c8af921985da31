package oldplanner

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// Values of action.Action.Reason.
const (
	reasonCreate           = "Create"
	reasonScaleDown        = "ScaleDown"
	reasonRollout          = "Rollout"
	reasonRecovery         = "Recovery"
	reasonFinishRemoval    = "FinishRemoval"
	reasonUnwanted         = "Unwanted"
	reasonStuckTerminating = "StuckTerminating"
	reasonDrift            = "Drift"
	reasonQuota            = "Quota"
	reasonMakeRoom         = "MakeRoom"
	reasonRevision         = "Revision"
	reasonRevisionHistory  = "RevisionHistory"
	reasonReplacePod       = "ReplacePod"
)

// unexpectedSequence is the name of the sequence that deletes Pods and PodGroups with unexpected names.
const unexpectedSequence = "unexpected"

// stages are the writes of one group: labels and deletions first, then the PodGroup, the headless Services and the
// Pods by priority. The PodGroup of a group that is deleted follows its Pods.
type stages struct {
	conditional, labels, deletes, podGroup, services, last []action.Action
	pods                                                   [optional + 1][]action.Action
}

func (s *stages) sequence(name string) (action.Sequence, bool) {
	written := action.Stages(s.conditional, s.labels, s.deletes, s.podGroup, s.services, s.pods[required], s.pods[needed], s.pods[optional], s.last)
	return action.Sequence{Name: name, Stages: written}, len(written) > 0
}

func (s *stages) delete(o action.Object, reason string) {
	if o.GetDeletionTimestamp() == nil {
		s.deletes = append(s.deletes, action.Action{Verb: action.Delete, Object: o, Reason: reason})
	}
}

// isDeleting reports whether these stages delete the object.
func (s *stages) isDeleting(o action.Object) bool {
	return slices.ContainsFunc(s.deletes, func(a action.Action) bool { return a.Object == o })
}

// planWrites turns the decisions into writes.
func (c *computation) planWrites() {
	for _, g := range c.groups {
		if g.resting = c.stillRests(g); g.resting {
			continue
		}
		var s stages
		c.forceDeletes(&s, g.Replicas)
		c.deletePods(&s, g)
		switch {
		case g.decision == keep && !g.Removing:
			c.completeGroup(&s, g)
			g.creates = len(s.pods[required]) + len(s.pods[needed]) + len(s.pods[optional]) + len(s.services)
		case len(g.draining) == 0:
			c.deleteGroup(&s, g)
		}
		c.changeImages(&s, g)
		c.updateLabels(&s, g)
		if sequence, ok := s.sequence(g.Name); ok {
			c.plan.Sequences = append(c.plan.Sequences, sequence)
		} else {
			g.resting = c.memo != nil && c.isLeftAlone(g)
		}
	}

	var s stages
	for _, pod := range c.view.UnexpectedPods {
		c.forceDelete(&s, pod)
		s.delete(pod, reasonUnwanted)
	}
	for _, pg := range c.view.UnexpectedPodGroups {
		s.delete(pg, reasonUnwanted)
	}
	if sequence, ok := s.sequence(unexpectedSequence); ok {
		c.plan.Sequences = append(c.plan.Sequences, sequence)
	}

	c.route = route.Decide(c.routeInput())
	if len(c.route.Stages) > 0 {
		c.plan.Sequences = append(c.plan.Sequences, action.Sequence{Name: routeSequence, Stages: c.route.Stages})
	}
	if c.route.RequeueAfter > 0 {
		c.requeueAt(c.now.Add(c.route.RequeueAfter))
	}
}

// deleteGroup deletes what a group has besides Pods: permanently, to recreate it, or to finish the deletion that an
// earlier reconciliation started.
func (c *computation) deleteGroup(s *stages, g *group) {
	for _, r := range g.Replicas {
		// A group that is recreated keeps its Services.
		if g.decision == remove {
			s.deleteServices(r, g.reason)
		}
	}
	if pg := g.PodGroup; pg != nil && pg.DeletionTimestamp == nil && (g.decision != keep || g.PodGroupRemoving) {
		reason := cmp.Or(g.reason, c.removals.previous[removalKey{group: g.Name}].Reason, reasonFinishRemoval)
		s.last = append(s.last, action.Action{Verb: action.Delete, Object: pg, Reason: reason})
	}
}

// completeGroup deletes the surplus objects of a group and creates the missing ones.
func (c *computation) completeGroup(s *stages, g *group) {
	for _, r := range g.surplus {
		if !r.HasPods() || g.gone(r) && len(g.draining) == 0 {
			s.deleteServices(r, reasonUnwanted)
		}
	}
	for _, p := range g.podsToDelete {
		if !s.isDeleting(p.Pod) {
			s.delete(p.Pod, reasonReplacePod)
		}
	}
	if g.target == nil {
		return
	}
	c.gangs.reconcile(s, g)
	for r := range g.wanted() {
		c.completeReplica(s, g, r)
	}
}

// hasTerminatingPodsOfOtherRevision reports whether the group still has terminating Pods of another
// revision than its new Pods get. Only RoleRollingUpdate allows several revisions in a group.
func (c *computation) hasTerminatingPodsOfOtherRevision(g *group) bool {
	if c.byRole || g.TerminatingPods == 0 {
		return false
	}
	return slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool {
		return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.Revision() != g.target.Hash })
	})
}

// hasPodsOfOtherTemplate reports whether the role replica still has Pods of another template than its
// new Pods get.
func (r *replica) hasPodsOfOtherTemplate() bool {
	return r.observed != nil && r.target != nil && slices.ContainsFunc(r.observed.Pods, func(p *state.Pod) bool {
		return !r.target.Matches(r.role, p.Revision(), p.RoleHash())
	})
}

// lacksPods reports whether Pods of a role replica are missing and can be created now.
func (c *computation) lacksPods(g *group, r *replica) bool {
	if r.target == nil || r.observed != nil && r.observed.Complete || r.removing() || g.isMarkedForDeletion(r) ||
		r.heldBy == action.WaitCapacity || r.heldBy == action.WaitQuota || r.heldBy == action.WaitDependency && !r.isActive() ||
		g.blocked[""] || g.blocked[r.id] {
		return false
	}
	// A Pod that came before the others are gone would join a replica that is still draining.
	if r.observed != nil && slices.ContainsFunc(r.observed.Pods, func(p *state.Pod) bool { return p.Removing && p.DeletionTimestamp == nil }) {
		return false
	}
	for n := range 1 + r.target.Workers(r.role) {
		if !r.hasPod(n) {
			return !r.hasPodsOfOtherTemplate() && !c.hasTerminatingPodsOfOtherRevision(g) && !c.gangs.isBlocked(g)
		}
	}
	return false
}

func (c *computation) completeReplica(s *stages, g *group, r *replica) {
	if r.target == nil {
		return
	}
	workers := r.target.Workers(r.role)
	c.reconcileServices(s, g, r)
	if r.observed != nil {
		if _, toDelete := g.toDelete[r.observed]; toDelete || r.observed.Removing {
			return
		}
		for _, p := range r.observed.Pods {
			if p.Index > workers && !p.Removing && !r.outdated && !g.waiting {
				s.delete(p.Pod, reasonUnwanted)
			}
		}
	}
	if !c.lacksPods(g, r) {
		return
	}
	for n := 0; n <= workers; n++ {
		if r.hasPod(n) {
			continue
		}
		id := children.PodID{Group: g.Ordinal, Role: r.role, Replica: r.ordinal, Index: n}
		pod := children.Pod(c.ms, r.target.Template, r.target.Hash, id)
		s.pods[r.priority] = append(s.pods[r.priority], action.Action{Verb: action.Create, Object: pod, Reason: reasonCreate})
	}
}

// hasPod reports whether a Pod has the name of that index. A terminating Pod has it, too.
func (r *replica) hasPod(index int) bool {
	if r.observed == nil {
		return false
	}
	// Pods are sorted by index, usually without gaps.
	if index < len(r.observed.Pods) && r.observed.Pods[index].Index == index {
		return true
	}
	for _, p := range r.observed.Pods {
		if p.Index == index {
			return true
		}
	}
	return false
}

// forceDeletes deletes Pods that hang in Terminating on nodes that no longer exist, so that their names
// become free.
func (c *computation) forceDeletes(s *stages, replicas []*state.Replica) {
	for _, r := range replicas {
		for _, p := range r.Pods {
			c.forceDelete(s, p.Pod)
		}
	}
}

func (c *computation) forceDelete(s *stages, pod *corev1.Pod) {
	if pod.DeletionTimestamp == nil {
		return
	}
	at, stuck := recovery.Stuck(pod, c.snapshot.Nodes)
	switch {
	case !stuck:
	case c.now.Before(at):
		c.requeueAt(at)
	default:
		s.deletes = append(s.deletes, action.Action{Verb: action.ForceDelete, Object: pod, Reason: reasonStuckTerminating})
	}
}
