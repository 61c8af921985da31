package arbiter

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// replace takes an admitted step of the rollout for a role replica or, with nil, a group.
func (o *Outcome) replace(p *Proposal) {
	g, r := p.Group, p.Replica
	o.recordReplacement(g)
	g.dropRecoveries(r)
	getsUpdate := !p.unit().Pool.LacksShare // Otherwise it comes back with the current revision.
	switch {
	case getsUpdate && r == nil && o.updateGroupInPlace(g), getsUpdate && r != nil && o.updateInPlace(g, r.Replica):
		return
	case r == nil && !g.inUse:
		g.preconditions = o.fewestUnreadyPods(g)
	case r != nil && !(o.down && g.inUse):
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
func (o *Outcome) fewestUnreadyPods(g *Group) []*corev1.Pod {
	fewest := g.unreadyPods(g.Replicas...)
	for _, role := range g.Roles {
		if g.WholeReplicas(role.Role, g.Gone) == 0 && o.View.NeedsRole(g.Observed, g.Target(), role.Role) {
			if unready := g.unreadyPods(g.OfRole(role.Role)...); len(unready) < len(fewest) {
				fewest = unready
			}
		}
	}
	return fewest
}

func (o *Outcome) updatesInPlace() bool {
	s := o.Spec.RolloutStrategy
	return s != nil && s.UpdateMethod == workloadv1alpha1.UpdateInPlace
}

// updateGroupInPlace reports false if the group has to be recreated. Single role replicas that cannot be updated, such as
// those that wait for nodes, are recreated within it.
func (o *Outcome) updateGroupInPlace(g *Group) bool {
	if !o.updatesInPlace() || o.fallsBack(g, "", o.groupObstacle(g)) {
		return false
	}
	for _, r := range g.Replicas {
		if r.ActivePods > 0 && !g.Gone(r) && !o.updateInPlace(g, r) {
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
	if !o.updatesInPlace() || o.fallsBack(g, r.ID, o.replicaObstacle(g, r)) {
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

// fallsBack reports whether there is an obstacle to an in-place update, and then adds an Event.
func (o *Outcome) fallsBack(g *Group, roleID, obstacle string) bool {
	if obstacle != "" {
		o.Events = append(o.Events, action.Event{
			Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventInPlaceUpdateFallback, Field: names.UnitField(g.Name, roleID),
			Message: fmt.Sprintf("%s is recreated instead of updated in place: %s", facts.DescribeUnit(g.Name, roleID), obstacle),
		})
	}
	return obstacle != ""
}

// groupObstacle returns why a group cannot be updated in place; "" if it can.
func (o *Outcome) groupObstacle(g *Group) (first string) {
	switch {
	case g.Target() == nil:
		return "its revision is unknown"
	case len(g.Target().Template.Roles) != len(o.Update.Template.Roles):
		return "a role is added or removed"
	case g.isBlocked():
		return "it has failed"
	}
	for _, role := range g.Roles {
		if why := o.templateObstacle(g.Target(), role.Role); why != "" {
			return why
		}
	}
	for _, r := range g.Replicas {
		why := o.replicaObstacle(g, r)
		if why == "" {
			return ""
		}
		first = cmp.Or(first, why)
	}
	return first
}

func (o *Outcome) templateObstacle(from *state.Revision, role string) string {
	if from.Template.DiffersOnlyInImages(o.Update.Template, role) {
		return ""
	}
	return fmt.Sprintf("role %s changes in more than the images of its containers", role)
}

// replicaObstacle is like groupObstacle.
func (o *Outcome) replicaObstacle(g *Group, r *state.Replica) string {
	own := o.Revisions.Get(r.Revision)
	switch {
	case !r.Complete || g.Gone(r):
		return "Pods are missing or being deleted"
	case own == nil:
		return "its revision is unknown"
	}
	why := o.templateObstacle(own, r.Role)
	for _, p := range r.Pods {
		why = cmp.Or(why, podObstacle(p, own.Images(r.Role, p.Index)))
	}
	return why
}

// podObstacle is like groupObstacle. images are those of the Pod's template.
func podObstacle(p *state.Pod, images map[string]string) string {
	restarts, unchanged := cmp.Or(p.Spec.RestartPolicy, corev1.RestartPolicyAlways) == corev1.RestartPolicyAlways, 0
	for i := range p.Spec.Containers {
		c := &p.Spec.Containers[i]
		restarts = restarts && ptr.Deref(c.RestartPolicy, corev1.ContainerRestartPolicyAlways) == corev1.ContainerRestartPolicyAlways
		if c.Image == images[c.Name] {
			unchanged++
		}
	}
	switch _, stopping := p.RunsOldImage(); {
	case p.Status.Phase != corev1.PodRunning:
		return fmt.Sprintf("Pod %q is not running", p.Name)
	case !restarts:
		return fmt.Sprintf("Pod %q has another restartPolicy than Always", p.Name)
	case stopping:
		// The kubelet may restart it for both changes, for one, or not at all.
		return fmt.Sprintf("Pod %q has not restarted for the previous update yet", p.Name)
	case unchanged < len(images) && !p.AwaitsImages:
		return fmt.Sprintf("a webhook or another client has changed the images of Pod %q", p.Name)
	}
	return ""
}
