package write

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/state"
)

// A kubelet starts the new container as soon as the old one has stopped. If a new entry then meets an old worker, it fails
// when that worker stops, and loads the model again. So workers stop as early as the requests of their entry allow.

// changeImages updates the Pods whose turn it is, and notes what the others wait for.
func (w *writer) changeImages() {
	if !w.g.IsUpdating() {
		return
	}
	front := w.drainingFront()
	w.Images = map[string]string{}
	for r, p := range w.g.AllPods() {
		if !p.AwaitsImages || w.g.Gone(r) {
			continue
		}
		if awaited := w.updateWaitsFor(r, p, front); awaited != "" {
			w.Images[r.ID] = awaited
			continue
		}
		pod := p.WithImagesOf(w.o.Revisions.Get(p.Revision()), r.Role, w.o.Clock.Now)
		w.labels = append(w.labels, action.Action{Verb: action.Update, Object: pod, Reason: action.ReasonInPlace, Optional: true})
	}
}

// updateWaitsFor returns the Pod for which the new images of a Pod wait; "" for none.
func (w *writer) updateWaitsFor(r *state.Replica, p *state.Pod, front string) string {
	switch {
	case front != "" && !w.o.View.IsFront(r):
		return front
	case p.Index > 0 && w.needsWorkers(r), isSelected(p), w.mayHaveRequests(r, p):
		return r.Pods[0].Name
	case p.Index == 0 && hasStopped(p):
		return w.oldWorker(r)
	}
	return ""
}

// needsWorkers reports whether an entry Pod may still finish requests with them.
func (w *writer) needsWorkers(r *state.Replica) bool {
	return w.isDraining(r) && !hasStopped(r.Entry()) && !w.isDrained(r.Entry())
}

// isDrained reports whether an entry Pod has got its images after a drain, and has no hook that gives its requests more time.
func (w *writer) isDrained(p *state.Pod) bool {
	waitsLonger := func(c corev1.Container) bool {
		if c.Lifecycle == nil || c.Lifecycle.PreStop == nil {
			return false
		}
		sleep := c.Lifecycle.PreStop.Sleep
		return sleep == nil || sleep.Seconds > children.DrainSeconds(w.o.ModelServing)
	}
	_, hasServed := w.servedUntil(p)
	return hasServed && w.drainTime() > 0 && p.Updating && !p.AwaitsImages && !slices.ContainsFunc(p.Spec.Containers, waitsLonger)
}

// hasStopped reports whether a container of a Pod has stopped for an earlier update, and has not started again.
func hasStopped(p *state.Pod) bool {
	return slices.ContainsFunc(p.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return c.State.Running == nil && p.AwaitsRestart(c) })
}

// oldWorker returns a worker that has not stopped for its new images; "" for none.
func (w *writer) oldWorker(r *state.Replica) string {
	for _, p := range r.Pods {
		if until, runs := p.RunsOldImage(); p.Index > 0 && (p.AwaitsImages || runs && w.o.Clock.IsBefore(until)) {
			return p.Name
		}
	}
	return ""
}
