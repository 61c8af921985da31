package arbiter

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// replace takes an admitted step of the rollout.
func (o *Outcome) replace(p *Proposal) {
	g, r := p.Group, p.Replica
	o.recordReplacement(g)
	g.dropRecoveries(r)
	keepsPods := o.tryInPlace(p)
	if keepsPods {
		return
	}
	// The cache may be stale. A unit that costs no budget is therefore deleted only if its Pods are still not Ready.
	switch {
	case p.isFree && r == nil:
		g.preconditions = fewestUnreadyPods(o.View, g)
	case p.isFree:
		g.preconditions = append(g.preconditions, g.unreadyPods(r.Replica)...)
	}
	g.delete(r, ReasonRollout)
}

// recordReplacement records the capacity that a group has before the steps of this plan.
func (o *Outcome) recordReplacement(g *Group) {
	if g.Replacement != g.Record.Replacement {
		return
	}
	g.Replacement = &workloadv1alpha1.ReplacementStatus{Revision: o.Update.Name, Time: o.timestamp(), ScheduledReplicas: map[string]int32{}}
	for _, role := range g.Roles {
		// If the last replacement never got its nodes, they are for this one.
		if n := max(role.Scheduled(), g.Reserved(role.Role)); n > 0 {
			g.Replacement.ScheduledReplicas[role.Role] = int32(n)
		}
	}
}

func (o *Outcome) timestamp() metav1.Time { return metav1.NewTime(o.Clock.Now.Truncate(time.Second)) }

// unreadyPods returns a Pod that is not Ready of each role replica that can become whole without new Pods.
func (g *Group) unreadyPods(replicas ...*state.Replica) (unready []*corev1.Pod) {
	for _, r := range replicas {
		if p := r.UnreadyPod(); p != nil && r.Complete && !g.Gone(r) {
			unready = append(unready, p.Pod)
		}
	}
	return unready
}

// fewestUnreadyPods returns the fewest Pods without which a group cannot serve: those of a role that it needs.
func fewestUnreadyPods(view *state.View, g *Group) []*corev1.Pod {
	fewest := g.unreadyPods(g.Replicas...)
	for _, role := range g.Roles {
		if g.WholeReplicas(role.Role, g.Gone) == 0 && view.NeedsRole(g.Observed, g.Target(), role.Role) {
			if unready := g.unreadyPods(g.OfRole(role.Role)...); len(unready) < len(fewest) {
				fewest = unready
			}
		}
	}
	return fewest
}

// tryInPlace starts an in-place update if that is wanted and possible, and reports whether it did.
func (o *Outcome) tryInPlace(p *Proposal) bool {
	strategy := o.Spec.RolloutStrategy
	switch {
	case strategy == nil || strategy.UpdateMethod != workloadv1alpha1.UpdateInPlace:
		return false
	case p.unit().Pool.BelowPercentage:
		return false // The unit comes back with the current revision, and not with the update revision.
	case p.Replica == nil:
		return o.updateGroupInPlace(p.Group)
	default:
		return o.updateInPlace(p.Group, p.Replica.Replica)
	}
}

// updateGroupInPlace reports false if the group has to be recreated. Single role replicas that cannot be updated, such as
// those that wait for nodes, are recreated within it.
func (o *Outcome) updateGroupInPlace(g *Group) bool {
	if obstacle := groupObstacle(o.Revisions, g); obstacle != "" {
		o.Events = append(o.Events, recreationEvent(g, "", obstacle))
		return false
	}
	for _, r := range g.Replicas {
		if r.ActivePods == 0 || g.Gone(r) {
			continue
		}
		keepsPods := o.updateInPlace(g, r)
		if !keepsPods {
			g.deleteReplica(r, ReasonRollout)
		}
	}
	g.updatesWhole = true
	return true
}

// updateInPlace reports false if the role replica has to be recreated.
//
// The update is written to status.inPlaceUpdates first. From then on the replica is read as a new one that is starting: it
// has the new revision, is not Ready, gets no requests, and its restarts are no failures. So evictions, the Gateway and the
// rest of the planner need no rules of their own. StartUpdate makes that true for this plan too. It is the only change to
// the facts after they were read.
func (o *Outcome) updateInPlace(g *Group, r *state.Replica) bool {
	if obstacle := replicaObstacle(o.Revisions, g, r); obstacle != "" {
		o.Events = append(o.Events, recreationEvent(g, r.ID, obstacle))
		return false
	}
	if g.NewUpdate == nil {
		g.NewUpdate = &workloadv1alpha1.InPlaceUpdateStatus{Group: g.Name, Revision: o.Update.Name, Time: o.timestamp()}
	}
	g.NewUpdate.RoleIDs = append(g.NewUpdate.RoleIDs, r.ID)
	r.StartUpdate(g.NewUpdate, o.Update)
	g.Available, g.Serving = o.IsAvailable(g.Group, g.Gone), o.View.IsServing(g.Observed, nil)
	return true
}

func recreationEvent(g *Group, roleID, obstacle string) action.Event {
	return action.Event{
		Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventInPlaceUpdateFallback, Field: names.UnitField(g.Name, roleID),
		Message: fmt.Sprintf("%s is recreated instead of updated in place: %s", facts.DescribeUnit(g.Name, roleID), obstacle),
	}
}
