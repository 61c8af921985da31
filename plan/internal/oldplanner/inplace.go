package oldplanner

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// An in-place update is a step of the rollout that the budget has allowed like any other. It is written to
// status.inPlaceUpdates first. From then on its role replicas count as new ones that are starting: they have the new
// revision, are not Ready, get no requests, and their restarts are no failures. So the rest of the planner, evictions and
// the Gateway need no rules of their own. The images change in the order in which Pods would be deleted.

func (c *computation) updatesInPlace() bool {
	s := c.ms.Spec.RolloutStrategy
	return s != nil && s.UpdateMethod == workloadv1alpha1.UpdateInPlace
}

// updateDeadline returns when the role replicas of an in-place update must be whole.
func (c *computation) updateDeadline(u *workloadv1alpha1.InPlaceUpdateStatus) time.Time {
	seconds := int32(1800)
	if s := c.ms.Spec.RolloutStrategy; s != nil && ptr.Deref(s.ProgressDeadlineSeconds, 0) > 0 {
		seconds = *s.ProgressDeadlineSeconds
	}
	return u.Time.Add(time.Duration(seconds) * time.Second)
}

func (c *computation) isUpdating(g *group) bool {
	return (len(c.ms.Status.InPlaceUpdates) > 0 || g.newUpdate != nil) &&
		slices.ContainsFunc(g.Replicas, func(r *state.Replica) bool { return r.Update != nil })
}

// updateGroupInPlace reports false if the group has to be recreated. Single role replicas that cannot be updated, such as
// those that wait for nodes, are recreated within it.
func (c *computation) updateGroupInPlace(g *group) bool {
	if !c.updatesInPlace() {
		return false
	}
	if why := c.groupObstacle(g); why != "" {
		c.reportFallback(g, "", why)
		return false
	}
	for _, r := range g.Replicas {
		if r.ActivePods > 0 && !g.gone(r) && !c.updateInPlace(g, r) {
			g.markForDeletion(r, reasonRollout)
		}
	}
	g.dropRecoveries(func(string) bool { return true })
	g.blocked = map[string]bool{"": true} // Missing Pods would get the old revision.
	return true
}

// groupObstacle returns why a group cannot be updated in place; "" if it can.
func (c *computation) groupObstacle(g *group) string {
	switch {
	case g.target == nil:
		return "its revision is unknown"
	case len(g.target.Template.Roles) != len(c.update.Template.Roles):
		return "a role is added or removed"
	case g.blocked[""]:
		return "it has failed"
	}
	for i := range g.roles {
		if why := c.templateObstacle(g.target, g.roles[i].name); why != "" {
			return why
		}
	}
	var first string
	for _, r := range g.Replicas {
		why := c.replicaObstacle(g, r)
		if why == "" {
			return ""
		}
		first = cmp.Or(first, why)
	}
	return first
}

func (c *computation) templateObstacle(from *state.Revision, role string) string {
	if from.Template.DiffersOnlyInImages(c.update.Template, role) {
		return ""
	}
	return fmt.Sprintf("role %s changes in more than the images of its containers", role)
}

// replicaObstacle is like groupObstacle.
func (c *computation) replicaObstacle(g *group, r *state.Replica) string {
	own := c.revisions.Get(r.Revision)
	switch {
	case !r.Complete || g.gone(r):
		return "Pods are missing or being deleted"
	case own == nil:
		return "its revision is unknown"
	}
	why := c.templateObstacle(own, r.Role)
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

// updateInPlace reports false if the role replica has to be recreated.
func (c *computation) updateInPlace(g *group, r *state.Replica) bool {
	if !c.updatesInPlace() {
		return false
	}
	if why := c.replicaObstacle(g, r); why != "" {
		c.reportFallback(g, r.ID, why)
		return false
	}
	if g.newUpdate == nil {
		g.newUpdate = &workloadv1alpha1.InPlaceUpdateStatus{Group: g.Name, Revision: c.update.Name, Time: metav1.NewTime(c.now.Truncate(time.Second))}
	}
	g.newUpdate.RoleIDs = append(g.newUpdate.RoleIDs, r.ID)
	r.StartUpdate(g.newUpdate, c.update)
	g.available, g.serving = c.isAvailable(g), c.view.IsServing(g.Group, nil)
	return true
}

// recordUpdates sets status.inPlaceUpdates.
func (c *computation) recordUpdates() {
	old, st := c.ms.Status.InPlaceUpdates, &c.plan.Status
	for i := range old {
		ordinal, _ := names.GroupOrdinal(c.ms.Name, old[i].Group)
		if g := c.group(ordinal); g != nil {
			c.continueUpdate(g, &old[i])
		}
	}
	for _, g := range c.disruptions.order {
		if u := g.newUpdate; u != nil {
			st.InPlaceUpdates = append(st.InPlaceUpdates, *u)
			c.reportUpdate(u, corev1.EventTypeNormal, workloadv1alpha1.EventInPlaceUpdateStarted, "has started")
		}
	}
	c.plan.StatusFirst = c.plan.StatusFirst || !equality.Semantic.DeepEqual(old, st.InPlaceUpdates)
}

func (c *computation) continueUpdate(g *group, old *workloadv1alpha1.InPlaceUpdateStatus) {
	u, whole := *old, 0
	u.RoleIDs = nil
	for _, r := range g.Replicas {
		if r.Update == old {
			u.RoleIDs = append(u.RoleIDs, r.ID)
		} else if r.Available && slices.Contains(old.RoleIDs, r.ID) {
			whole++
		}
	}
	if whole > 0 && whole == len(old.RoleIDs) {
		c.reportUpdate(old, corev1.EventTypeNormal, workloadv1alpha1.EventInPlaceUpdateCompleted, "is complete")
	}
	if len(u.RoleIDs) == 0 {
		return
	}
	if u.TimedOut = !c.isBefore(c.updateDeadline(old)); u.TimedOut && !old.TimedOut {
		c.reportUpdate(&u, corev1.EventTypeWarning, workloadv1alpha1.EventInPlaceUpdateTimeout,
			fmt.Sprintf("is not complete after %s: %s is not Ready; recoveryPolicy applies", c.updateDeadline(old).Sub(old.Time.Time), u.RoleIDs[0]))
	}
	c.plan.Status.InPlaceUpdates = append(c.plan.Status.InPlaceUpdates, u)
}

// missedDeadline returns the deadline of the in-place update of a role replica if that is a failure by now; otherwise zero.
// A group that serves is not given up for it, because the rollout has moved on to others.
func (c *computation) missedDeadline(g *group, r *state.Replica) time.Time {
	if r.Update == nil || c.now.Before(c.updateDeadline(r.Update)) || g.serving && c.recreatesGroups() {
		return time.Time{}
	}
	return c.updateDeadline(r.Update)
}

// changeImages updates the Pods whose turn it is.
func (c *computation) changeImages(s *stages, g *group) {
	if !c.isUpdating(g) {
		return
	}
	front := c.drainingFront(g)
	for _, r := range g.Replicas {
		if r.Update == nil || g.gone(r) {
			continue
		}
		wait := action.Wait{Reason: action.WaitRestart, RoleID: r.ID}
		for _, p := range r.Pods {
			switch {
			case !p.AwaitsImages:
			case !c.view.IsFront(r) && len(front) > 0:
				wait.Reason, wait.For = action.WaitImages, front[:1]
			case p.Index > 0 && c.isDraining(g, r), hasLabel(p, names.LabelServing), c.hadRecentRequests(p):
				wait.Reason, wait.For = action.WaitImages, []string{r.Pods[0].Name}
			default:
				pod := p.WithImagesOf(c.revisions.Get(p.Revision()), r.Role, c.now)
				s.labels = append(s.labels, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonInPlace, Optional: true})
			}
		}
		g.delays = append(g.delays, wait)
	}
}

// isStopping reports whether the old containers of an entry Pod that is updated in place may still finish requests.
func (c *computation) isStopping(r *state.Replica, entry *state.Pod) bool {
	if entry.AwaitsImages {
		return c.hadRecentRequests(entry) || c.isBefore(c.updateDeadline(r.Update))
	}
	until, runs := entry.RunsOldImage()
	return runs && c.isBefore(until)
}

func (c *computation) reportUpdate(u *workloadv1alpha1.InPlaceUpdateStatus, eventType, reason, outcome string) {
	var roleID string
	if c.byRole {
		roleID = u.RoleIDs[0]
	}
	unit := describeUnit(u.Group, roleID)
	if c.byRole && len(u.RoleIDs) > 1 {
		unit += fmt.Sprintf(" and %d more", len(u.RoleIDs)-1)
	}
	c.plan.Events = append(c.plan.Events, action.Event{
		Type: eventType, Reason: reason, Field: names.UnitField(u.Group, roleID),
		Message: fmt.Sprintf("the in-place update of %s to revision %s %s", unit, u.Revision, outcome),
	})
}

func (c *computation) reportFallback(g *group, roleID, why string) {
	c.plan.Events = append(c.plan.Events, action.Event{
		Type: corev1.EventTypeNormal, Reason: workloadv1alpha1.EventInPlaceUpdateFallback, Field: names.UnitField(g.Name, roleID),
		Message: fmt.Sprintf("%s is recreated instead of updated in place: %s", describeUnit(g.Name, roleID), why),
	})
}

func describeUnit(group, roleID string) string {
	if roleID == "" {
		return "ServingGroup " + group
	}
	return "role replica " + group + "/" + roleID
}
