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

// replace carries out an admitted rollout step, either by starting an in-place update or by marking the Pods for
// deletion.
func (o *Outcome) replace(p *Proposal) {
	g, r := p.Group, p.Replica
	o.recordReplacement(g)
	g.dropRecoveries(r)
	keepsPods := o.tryInPlace(p)
	if keepsPods {
		return
	}
	// The cache may be stale. So if deleting a group or role replica costs the disruption budget nothing, the deletion
	// has the precondition that its unready Pods are unchanged.
	switch {
	case p.isFree && r == nil:
		g.preconditions = fewestUnreadyPods(o.View, g)
	case p.isFree:
		g.preconditions = append(g.preconditions, g.unreadyPods(r.Replica)...)
	}
	g.delete(r, ReasonRollout)
}

// recordReplacement records how many replicas of each role had nodes before this plan's rollout steps, so that their
// capacity is reserved for the group's new Pods.
func (o *Outcome) recordReplacement(g *Group) {
	if g.Replacement != g.Record.Replacement {
		return
	}
	g.Replacement = &workloadv1alpha1.ReplacementStatus{Revision: o.Update.Name, Time: o.timestamp(), ScheduledReplicas: map[string]int32{}}
	for _, role := range g.Roles {
		// If the Pods from the group's previous rollout step were never scheduled, the nodes that were reserved for
		// them carry over to this step.
		if n := max(role.Scheduled(), g.Reserved(role.Role)); n > 0 {
			g.Replacement.ScheduledReplicas[role.Role] = int32(n)
		}
	}
}

func (o *Outcome) timestamp() metav1.Time { return metav1.NewTime(o.Clock.Now.Truncate(time.Second)) }

// unreadyPods returns one unready Pod for each of the given role replicas. It covers only the replicas that could
// become available without new Pods.
func (g *Group) unreadyPods(replicas ...*state.Replica) (unready []*corev1.Pod) {
	for _, r := range replicas {
		if p := r.UnreadyPod(); p != nil && r.Complete && !g.Gone(r) {
			unready = append(unready, p.Pod)
		}
	}
	return unready
}

// fewestUnreadyPods returns a small set of unready Pods that keeps a group from serving. It prefers the Pods of a
// single required role that has no available replica.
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

// tryInPlace starts an in-place update if the spec requests that method and the update is possible. It reports whether
// it started one.
func (o *Outcome) tryInPlace(p *Proposal) bool {
	strategy := o.Spec.RolloutStrategy
	switch {
	case strategy == nil || strategy.UpdateMethod != workloadv1alpha1.UpdateInPlace:
		return false
	case p.unit().Pool.BelowPercentage:
		return false // The replica will be recreated with the current revision rather than the update revision, to satisfy a percentage partition.
	case p.Replica == nil:
		return o.updateGroupInPlace(p.Group)
	default:
		return o.updateInPlace(p.Group, p.Replica.Replica)
	}
}

// updateGroupInPlace starts an in-place update of a whole group, and returns false if the group has to be recreated
// instead. Individual role replicas that cannot be updated, such as those that are waiting for nodes, are recreated
// within the group.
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

// updateInPlace starts an in-place update of a role replica, and returns false if the replica has to be recreated
// instead.
//
// The update is first written to status.inPlaceUpdates. From then on, the replica is treated as a new replica that is
// starting: it has the new revision, is not Ready, receives no requests, and its restarts do not count as failures.
// Evictions, the Gateway and the rest of the planner therefore need no special rules. StartUpdate applies the same
// treatment within this plan, which is the only change to the facts after they were read.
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
