package write

import (
	"cmp"
	"slices"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/exitedcontainers"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Pods are deleted, or get new images, in the order in which a request passes them, so that open requests can finish: the
// entry Pods that get requests, then the entry Pods of the roles behind them, and each worker after its entry. A Pod waits
// until those before it no longer exist or their grace period is over. The status has all of them from the start.
//
// A prefill server gets requests itself, and drains as they do. It still comes after the decode servers, which read from it.

// drainer answers whose turn it is among the Pods of a group that have to stop. It changes nothing.
type drainer struct {
	o         *arbiter.Outcome
	g         *arbiter.Group
	selection *Selection
	// earlier are the removals that earlier plans have started.
	earlier removals
}

// deletions is the next step in the deletion of the units of a group.
type deletions struct {
	// conditional deletions fail if their Pod has changed, which then stops all others. due are those others.
	conditional, due []action.Action
	// awaited are the Pods for whose requests the remaining deletions wait.
	awaited []string
}

func (d *drainer) nextDeletions() (next deletions) {
	if !d.g.LosesReplicas() && d.g.TerminatingPods == 0 {
		return next
	}
	front := d.drainingFront()
	for _, r := range d.g.Replicas {
		failed := d.hasFailed(r)
		for _, p := range r.Pods {
			reason := d.reason(r, p)
			if reason == "" || p.DeletionTimestamp != nil {
				continue
			}
			a := action.Action{Verb: action.Delete, Object: p.Pod, Reason: reason, IfUnchanged: d.g.IsPrecondition(p)}
			a.GracePeriodSeconds = d.gracePeriod(r, p, failed)
			if a.IfUnchanged {
				next.conditional = append(next.conditional, a)
			} else if pod := d.deletionWaitsFor(r, p, front, failed); pod != "" {
				next.awaited = append(next.awaited, pod)
			} else {
				next.due = append(next.due, a)
			}
		}
	}
	return next
}

// reason returns why this plan or an earlier one deletes a Pod with its unit; "" if none does.
func (d *drainer) reason(r *state.Replica, p *state.Pod) string {
	if !p.Removing {
		return d.g.Reason(r)
	}
	keys := keysOf(r, p)
	// Gangway 0.1 recorded no reasons.
	return cmp.Or(d.earlier[keys[0]].Reason, d.earlier[keys[1]].Reason, d.earlier[keys[2]].Reason, reasonFinishRemoval)
}

// gracePeriod cuts Gangway's hook short where no request is left, because it would only delay the replacement. If the Pod
// becomes Ready meanwhile, the removal of its label fails with a conflict, which stops the deletion. An engine that hangs
// would use up any grace period.
//
// A report of no requests does not shorten it: a Service that ignores the label sends some until the deletion, and a shorter
// grace period would also take the time after SIGTERM.
func (d *drainer) gracePeriod(r *state.Replica, p *state.Pod, failed bool) int64 {
	hasHook := p.Annotations[names.AnnotationDrainHook] != ""
	const shortest, unchanged = 1, 0
	switch {
	case d.hangs(r):
		return shortest
	case !hasHook:
		return unchanged
	case failed, d.isIdleAtItsTurn(r, p), d.judge(r, p) == timedOut:
		return shortest
	default:
		return unchanged
	}
}

// isIdleAtItsTurn reports whether a Pod has no requests left once the Pods before it have drained: it never had any, or
// gets them only through those Pods.
func (d *drainer) isIdleAtItsTurn(r *state.Replica, p *state.Pod) bool {
	return !p.HasBeenReady() || p.Index > 0 || !d.o.View.IsFront(r) && !d.g.IsKept()
}

// deletionWaitsFor returns the Pod for which the deletion of a Pod waits; "" for none.
func (d *drainer) deletionWaitsFor(r *state.Replica, p *state.Pod, front string, failed bool) string {
	switch {
	case d.o.FreesCapacity && d.reason(r, p) == arbiter.ReasonRollout && facts.HasNode(p):
		// Its node would go to one of the pending Pods that this plan deletes.
		return p.Name
	case !failed && front != "" && !d.o.View.IsFront(r):
		return front
	case p.Index > 0 && d.isDraining(r):
		return r.Entry().Name
	case d.judge(r, p) == awaited:
		return p.Name
	case d.selection.serving[p] != "":
		// It keeps getting requests until its successor has the label.
		return p.Name
	case !failed && !children.Drains(d.o.ModelServing, p.Pod) && d.mayHaveRequests(r, p):
		// Without a hook, the Pod must finish its requests before it is deleted.
		return p.Name
	}
	return ""
}

// drainingFront returns the first entry Pod of the group that gets no more requests, and may still finish some; "" for none.
func (d *drainer) drainingFront() (first string) {
	for _, r := range d.g.Replicas {
		if d.o.View.IsFront(r) && (d.isDraining(r) || d.hasLeftService(r)) && first == "" {
			first = r.Entry().Name
		}
	}
	return first
}

// hasLeftService reports whether an entry Pod that stays has just lost its label, because the group no longer serves.
func (d *drainer) hasLeftService(r *state.Replica) bool {
	p := r.Entry()
	if p == nil || p.IsTerminating() {
		return false
	}
	return d.selection.valueOf(p) == "" && !d.hasFailed(r) && d.mayHaveRequests(r, p)
}

// isDraining reports whether the entry Pod of a role replica is being deleted, by anyone, or updated, and may still finish requests.
func (d *drainer) isDraining(r *state.Replica) bool {
	switch p := r.Entry(); {
	case p == nil || !p.HasBeenReady() || d.hasFailed(r):
		return false
	case p.DeletionTimestamp != nil:
		return d.o.Clock.IsBefore(p.DeletionTimestamp.Time)
	case d.reason(r, p) != "":
		return true
	case p.AwaitsImages:
		return d.mayHaveRequests(r, p) || d.o.Clock.IsBefore(d.o.UpdateDeadline(r.Update))
	case p.Updating:
		until, runs := p.RunsOldImage()
		return runs && d.o.Clock.IsBefore(until)
	default:
		return false
	}
}

// hasFailed reports whether a role replica cannot finish any request. A failed probe alone does not show that.
func (d *drainer) hasFailed(r *state.Replica) bool {
	if d.hangs(r) {
		return true
	}
	if own := d.o.Revisions.Get(r.Revision); own != nil && len(r.Pods) <= own.Workers(r.Role) {
		return true
	}
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		// The end of another container than the engine's does not show that the server has ended.
		switch c := exitedcontainers.Container(p.Pod); {
		case p.IsFinished(), c != nil && c.Name == engine.Read(&p.Spec).Container().Name:
			return true
		case p.DeletionTimestamp != nil:
			return p.Index > 0 && !children.Drains(d.o.ModelServing, p.Pod)
		case p.Ready:
			return false
		default:
			hasCrashed := facts.HasRestarted(p.Status.ContainerStatuses) && d.reason(r, p) == arbiter.ReasonRecovery
			return hasCrashed || !facts.HasNode(p)
		}
	})
}

// hangs reports whether the engine of a role replica hangs. The report of that ends when the data planes no longer check it.
func (d *drainer) hangs(r *state.Replica) bool {
	p := r.Entry()
	isCause := func(record workloadv1alpha1.RecoveryStatus) bool { return record.HungPod == p.Name }
	isRecovered := p != nil && p.Removing && (d.reason(r, p) == arbiter.ReasonRecovery || d.reason(r, p) == arbiter.ReasonReplacePod)
	return d.o.IsHung(r) || isRecovered && slices.ContainsFunc(d.g.Recoveries, isCause)
}

// mayHaveRequests reports whether a Pod got requests less than gatewayRef.drainSeconds ago, or the Gateway may still have some.
func (d *drainer) mayHaveRequests(r *state.Replica, p *state.Pod) bool {
	if d.cannotLoseLabel(p) {
		return false // New requests keep coming, so a wait for them would never end.
	}
	last, hasServed := d.servedUntil(p)
	return hasServed && d.o.Clock.IsBefore(last.Add(d.drainTime())) || d.judge(r, p) == awaited
}

// servedUntil returns when a Pod last got requests.
func (d *drainer) servedUntil(p *state.Pod) (last time.Time, hasServed bool) {
	if getsRequests(p) {
		return d.o.Clock.Now, true
	}
	last, err := time.Parse(time.RFC3339, p.Annotations[names.AnnotationServedUntil])
	return last, err == nil
}

func (d *drainer) drainTime() time.Duration {
	return time.Duration(children.DrainSeconds(d.o.ModelServing)) * time.Second
}
