package write

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/state"
)

// In an in-place update, the kubelet starts the new container as soon as the old container has stopped. If a new entry
// Pod then connects to an old worker, it fails when that worker stops, and has to load the model again. Workers
// therefore stop as early as their entry Pod's open requests allow.

// nextImageUpdates returns the in-place updates of the Pods that can get their new images now. waits maps the ID of
// each role replica that must wait to the name of the Pod that it waits for.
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

// updateWaitsFor returns the name of the Pod that p's image update must wait for, or "" if p can be updated now.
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

// needsWorkers reports whether a role replica's entry Pod may still be finishing requests, for which it needs its
// workers.
func (d *drainer) needsWorkers(r *state.Replica) bool {
	return d.isDraining(r) && !hasStopped(r.Entry()) && !d.isDrained(r.Entry())
}

// isDrained reports whether an entry Pod received its new images after a drain, and has no preStop hook that gives its
// requests more time.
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

// hasStopped reports whether one of a Pod's containers stopped for an earlier in-place update and has not started
// again.
func hasStopped(p *state.Pod) bool {
	return slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running == nil && p.AwaitsRestart(c) })
}

// oldWorker returns the name of a worker Pod that has not yet stopped for its new images, or "" if there is none.
func (d *drainer) oldWorker(r *state.Replica) string {
	for _, p := range r.Pods {
		if until, runs := p.RunsOldImage(); p.Index > 0 && (p.AwaitsImages || runs && d.o.Clock.IsBefore(until)) {
			return p.Name
		}
	}
	return ""
}
