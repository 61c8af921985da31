package write

import (
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/ended"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/hang"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pods are deleted, or get new images, in the order in which a request passes them, so that open requests can finish: the
// entry Pods that get requests, then the entry Pods of the roles behind them, and each worker after its entry. A Pod waits
// until those before it no longer exist or their grace period is over. The status has all of them from the start.
//
// A prefill server gets requests itself, and drains as they do. It still comes after the decode servers, which read from it.

// deleteUnits deletes the Pods whose turn it is, and notes what the others wait for.
func (w *writer) deleteUnits() {
	if !w.g.LosesReplicas() && w.g.TerminatingPods == 0 {
		return
	}
	front := w.drainingFront()
	for _, r := range w.g.Replicas {
		failed := w.hasFailed(r)
		for _, p := range r.Pods {
			reason := w.reason(r, p)
			if reason == "" || p.DeletionTimestamp != nil {
				continue
			}
			a := action.Action{Verb: action.Delete, Object: p.Pod, Reason: reason, IfUnchanged: w.g.IsPrecondition(p)}
			a.GracePeriodSeconds = w.gracePeriod(r, p, failed)
			if a.IfUnchanged {
				w.preconditions = append(w.preconditions, a)
			} else if awaited := w.deletionWaitsFor(r, p, front, failed); awaited != "" {
				w.Deletions = append(w.Deletions, awaited)
			} else {
				w.deletes = append(w.deletes, a)
			}
		}
	}
}

// gracePeriod cuts Gangway's hook short where no request is left, because it would only delay the replacement. If the Pod
// becomes Ready meanwhile, the removal of its label fails with a conflict, which stops the deletion. An engine that hangs
// would use up any grace period.
//
// A report of no requests does not shorten it: a Service that ignores the label sends some until the deletion, and a shorter
// grace period would also take the time after SIGTERM.
func (w *writer) gracePeriod(r *state.Replica, p *state.Pod, failed bool) int64 {
	hasHook := p.Annotations[names.AnnotationDrainHook] != ""
	if w.hangs(r) || hasHook && (failed || w.isIdleAtItsTurn(r, p) || w.judge(r, p) == timedOut) {
		return 1
	}
	return 0
}

func (w *writer) isIdleAtItsTurn(r *state.Replica, p *state.Pod) bool {
	return !p.HasBeenReady() || p.Index > 0 || !w.o.View.IsFront(r) && !w.g.IsKept()
}

// deletionWaitsFor returns the Pod for which the deletion of a Pod waits; "" for none.
func (w *writer) deletionWaitsFor(r *state.Replica, p *state.Pod, front string, failed bool) string {
	switch {
	case w.o.MakesRoom && w.reason(r, p) == arbiter.ReasonRollout && facts.HasNode(p):
		return p.Name
	case !failed && front != "" && !w.o.View.IsFront(r):
		return front
	case p.Index > 0 && w.isDraining(r):
		return r.Entry().Name
	case w.judge(r, p) == awaited:
		return p.Name
	case w.selection.serving[p] != "", !failed && !children.Drains(w.o.ModelServing, p.Pod) && w.mayHaveRequests(r, p):
		// Without a hook, the Pod must finish its requests before it is deleted.
		return p.Name
	}
	return ""
}

// drainingFront returns the first entry Pod of the group that gets no more requests, and may still finish some; "" for none.
func (w *writer) drainingFront() (first string) {
	for _, r := range w.g.Replicas {
		if w.o.View.IsFront(r) && (w.isDraining(r) || w.hasLeftService(r)) && first == "" {
			first = r.Entry().Name
		}
	}
	return first
}

// hasLeftService reports whether an entry Pod that stays has just lost its label, because the group no longer serves.
func (w *writer) hasLeftService(r *state.Replica) bool {
	p := r.Entry()
	return p != nil && !p.IsTerminating() && w.selection.serving[p] == "" && !w.hasFailed(r) && w.mayHaveRequests(r, p)
}

// isDraining reports whether the entry Pod of a role replica is being deleted, by anyone, or updated, and may still finish requests.
func (w *writer) isDraining(r *state.Replica) bool {
	switch p := r.Entry(); {
	case p == nil || !p.HasBeenReady() || w.hasFailed(r):
		return false
	case p.DeletionTimestamp != nil:
		return w.o.Clock.IsBefore(p.DeletionTimestamp.Time)
	case w.reason(r, p) != "":
		return true
	case p.AwaitsImages:
		return w.mayHaveRequests(r, p) || w.o.Clock.IsBefore(w.o.UpdateDeadline(r.Update))
	case p.Updating:
		until, runs := p.RunsOldImage()
		return runs && w.o.Clock.IsBefore(until)
	default:
		return false
	}
}

// hasFailed reports whether a role replica cannot finish any request. A failed probe alone does not show that.
func (w *writer) hasFailed(r *state.Replica) bool {
	if w.hangs(r) {
		return true
	}
	if own := w.o.Revisions.Get(r.Revision); own != nil && len(r.Pods) <= own.Workers(r.Role) {
		return true
	}
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		// The end of another container than the first one does not show that the server has ended.
		switch c := ended.Container(p.Pod); {
		case p.IsFinished(), c != nil && c.Name == p.Spec.Containers[0].Name:
			return true
		case p.DeletionTimestamp != nil:
			return p.Index > 0 && !children.Drains(w.o.ModelServing, p.Pod)
		default:
			return !p.Ready && (!facts.HasNode(p) || facts.HasRestarted(p.Status.ContainerStatuses) && w.reason(r, p) == arbiter.ReasonRecovery)
		}
	})
}

// hangs reports whether the engine of a role replica hangs. The report of that ends when the data planes no longer check it.
func (w *writer) hangs(r *state.Replica) bool {
	p := r.Entry()
	isCause := func(record workloadv1alpha1.RecoveryStatus) bool { return record.LastExit == hang.Cause(p.Name) }
	isRecovered := p != nil && p.Removing && (w.reason(r, p) == arbiter.ReasonRecovery || w.reason(r, p) == arbiter.ReasonReplacePod)
	return w.o.IsHung(r) || isRecovered && slices.ContainsFunc(w.g.Recoveries, isCause)
}

// mayHaveRequests reports whether a Pod got requests less than gatewayRef.drainSeconds ago, or the Gateway may still have some.
func (w *writer) mayHaveRequests(r *state.Replica, p *state.Pod) bool {
	last, hasServed := w.servedUntil(p)
	return hasServed && w.o.Clock.IsBefore(last.Add(w.drainTime())) || w.judge(r, p) == awaited
}

// servedUntil returns when a Pod last got requests.
func (w *writer) servedUntil(p *state.Pod) (last time.Time, hasServed bool) {
	if getsRequests(p) {
		return w.o.Clock.Now, true
	}
	last, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil])
	return last, err == nil
}

func (w *writer) drainTime() time.Duration {
	return time.Duration(children.DrainSeconds(w.o.ModelServing)) * time.Second
}
