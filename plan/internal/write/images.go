package write

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/state"
)

// A kubelet starts the new container as soon as the old one has stopped. If a new entry then meets an old worker, it fails
// when that worker stops, and loads the model again. So workers stop as early as the requests of their entry allow.

// nextImageUpdates returns the updates of the Pods whose turn it is. waits maps the other role replicas to the Pod that
// they wait for.
func (d *drainer) nextImageUpdates() (updates []action.Action, waits map[string]string) {
	if !d.g.IsUpdating() {
		return nil, nil
	}
	front := d.drainingFront()
	waits = map[string]string{}
	for r, p := range d.g.AllPods() {
		if !p.AwaitsImages || d.g.Gone(r) {
			continue
		}
		if awaited := d.updateWaitsFor(r, p, front); awaited != "" {
			waits[r.ID] = awaited
			continue
		}
		pod := p.WithImagesOf(d.o.Revisions.Get(p.Revision()), r.Role, d.o.Clock.Now)
		compilecache.FollowImages(pod)
		updates = append(updates, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonInPlace, Optional: true})
	}
	return updates, waits
}

// updateWaitsFor returns the Pod for which the new images of a Pod wait; "" for none.
func (d *drainer) updateWaitsFor(r *state.Replica, p *state.Pod, front string) string {
	switch {
	case front != "" && !d.o.View.IsFront(r):
		return front
	case p.Index > 0 && d.needsWorkers(r), isSelected(p), d.mayHaveRequests(r, p):
		return r.Pods[0].Name
	case p.Index == 0 && hasStopped(p):
		return d.oldWorker(r)
	}
	return ""
}

// needsWorkers reports whether an entry Pod may still finish requests with them.
func (d *drainer) needsWorkers(r *state.Replica) bool {
	return d.isDraining(r) && !hasStopped(r.Entry()) && !d.isDrained(r.Entry())
}

// isDrained reports whether an entry Pod has got its images after a drain, and has no hook that gives its requests more time.
func (d *drainer) isDrained(p *state.Pod) bool {
	waitsLonger := func(c corev1.Container) bool {
		if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
			return false
		}
		sleep := c.Lifecycle.PreStop.Sleep
		return sleep == nil || sleep.Seconds > children.DrainSeconds(d.o.ModelServing)
	}
	_, hasServed := d.servedUntil(p)
	hadDrain := hasServed && d.drainTime() > 0
	hasNewImages := p.Updating && !p.AwaitsImages
	return hadDrain && hasNewImages && !slices.ContainsFunc(p.Spec.Containers, waitsLonger)
}

// hasStopped reports whether a container of a Pod has stopped for an earlier update, and has not started again.
func hasStopped(p *state.Pod) bool {
	return slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running == nil && p.AwaitsRestart(c) })
}

// oldWorker returns a worker that has not stopped for its new images; "" for none.
func (d *drainer) oldWorker(r *state.Replica) string {
	for _, p := range r.Pods {
		if until, runs := p.RunsOldImage(); p.Index > 0 && (p.AwaitsImages || runs && d.o.Clock.IsBefore(until)) {
			return p.Name
		}
	}
	return ""
}
