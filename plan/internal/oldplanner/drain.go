package oldplanner

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pods are deleted in the order in which a request passes them, so that open requests can finish: the entry Pods that get
// requests, then the entry Pods of the roles behind them, and each worker after its entry. A Pod waits until those before
// it no longer exist or their grace period is over. status.removals has all of them from the start.

// deletionReason returns why this plan or an earlier one deletes a Pod; "" if none does.
func (c *computation) deletionReason(g *group, r *state.Replica, p *state.Pod) string {
	switch {
	case p.Removing:
		return c.removals.reasonFor(r, p)
	case g.decision != keep:
		return g.reason
	default:
		return g.toDelete[r]
	}
}

// deletePods deletes the Pods of a group whose turn it is, and sets g.draining if others have to wait.
func (c *computation) deletePods(s *stages, g *group) {
	if g.decision == keep && len(g.toDelete) == 0 && g.TerminatingPods == 0 {
		return
	}
	front := c.drainingFront(g)
	for _, r := range g.Replicas {
		failed, behind := c.hasFailed(g, r), !c.view.IsFront(r)
		for _, p := range r.Pods {
			reason := c.deletionReason(g, r, p)
			if reason == "" || p.DeletionTimestamp != nil {
				continue
			}
			a := action.Action{Verb: action.Delete, Object: p.Pod, Reason: reason, IfUnchanged: slices.Contains(g.conditional, p)}
			// Where no request is left, Gangway's hook would only delay the replacement.
			if p.Annotations[names.AnnotationDrainHook] != "" && (failed || !p.HasBeenReady() || p.Index > 0 || behind && (g.Removing || g.decision != keep)) {
				a.GracePeriodSeconds = 1
			}
			switch {
			case a.IfUnchanged:
				s.conditional = append(s.conditional, a)
			case c.reservation.withdrawing && reason == reasonRollout && hasNode(p):
				g.draining = append(g.draining, p.Name)
			case !failed && behind && len(front) > 0:
				g.draining = append(g.draining, front[0])
			case p.Index > 0 && c.isDraining(g, r):
				g.draining = append(g.draining, r.Entry().Name)
			case c.selection.serving[p], !failed && !children.Drains(c.ms, p.Pod) && c.hadRecentRequests(p):
				// Without a hook, the Pod must finish its requests before it is deleted.
				g.draining = append(g.draining, p.Name)
			default:
				s.deletes = append(s.deletes, a)
			}
		}
	}
}

// drainingFront returns the entry Pods of a group that get no more requests, and may still finish some.
func (c *computation) drainingFront(g *group) []string {
	var front []string
	for _, r := range g.Replicas {
		if !c.view.IsFront(r) {
			continue
		}
		// An entry Pod that stays has lost its label if the group no longer serves.
		if p := r.Entry(); c.isDraining(g, r) || p != nil && !p.IsTerminating() && !c.selection.serving[p] && !c.hasFailed(g, r) && c.hadRecentRequests(p) {
			front = append(front, p.Name)
		}
	}
	return front
}

// isDraining reports whether the entry Pod of a role replica is being deleted, by anyone, or updated, and may still finish requests.
func (c *computation) isDraining(g *group, r *state.Replica) bool {
	switch p := r.Entry(); {
	case p == nil || !p.HasBeenReady() || c.hasFailed(g, r):
		return false
	case p.DeletionTimestamp != nil:
		return c.isBefore(p.DeletionTimestamp.Time)
	default:
		return c.deletionReason(g, r, p) != "" || p.Updating && c.isStopping(r, p)
	}
}

// hasFailed reports whether a role replica cannot finish any request. A failed probe alone does not show that.
func (c *computation) hasFailed(g *group, r *state.Replica) bool {
	if own := c.revisions.Get(r.Revision); own != nil && len(r.Pods) <= own.Workers(r.Role) {
		return true
	}
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		switch {
		case p.IsFinished():
			return true
		case p.DeletionTimestamp != nil:
			return p.Index > 0 && !children.Drains(c.ms, p.Pod)
		default:
			return !p.Ready && (!hasNode(p) || restarted(p.Status.ContainerStatuses) && c.deletionReason(g, r, p) == reasonRecovery)
		}
	})
}

// hadRecentRequests reports whether a Pod got requests less than gatewayRef.drainSeconds ago.
func (c *computation) hadRecentRequests(p *state.Pod) bool {
	last, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil])
	if hasLabel(p, names.LabelServing) {
		last, err = c.now, nil
	}
	return err == nil && c.isBefore(last.Add(time.Duration(children.DrainSeconds(c.ms))*time.Second))
}
