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

// Pods are deleted, or updated in place, in the order in which a request passes through them, so that open requests can
// finish. The entry Pods that receive requests go first, then the entry Pods of the roles behind them, and each worker
// goes after its entry Pod. A Pod waits until the Pods before it are gone or their grace period is over. The status
// records the removal or update of all these Pods from the start.
//
// A prefill server receives requests directly, and drains like other Pods that do. It still goes after the decode
// servers, which read from it.

// drainer decides which of a group's Pods that have to stop can stop now, and which must wait for requests to finish.
// It does not change anything.
type drainer struct {
	o         *arbiter.Outcome
	g         *arbiter.Group
	selection *Selection
	// earlier holds the removals that earlier plans started.
	earlier removals
}

// deletions is the next step in deleting a ServingGroup or some of its role replicas.
type deletions struct {
	// The conditional field holds the deletions that fail if their Pod has changed since it was observed. Such a
	// failure stops all other deletions. The due field holds the unconditional deletions that can happen now.
	conditional, due []action.Action
	// awaited names the Pods whose open requests the remaining deletions are waiting for.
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

// reason returns why this plan or an earlier plan deletes a Pod along with its ServingGroup or role replica. It returns
// "" if no plan does.
func (d *drainer) reason(r *state.Replica, p *state.Pod) string {
	if !p.Removing {
		return d.g.Reason(r)
	}
	keys := keysOf(r, p)
	// Gangway 0.1 did not record reasons, so a default is needed.
	return cmp.Or(d.earlier[keys[0]].Reason, d.earlier[keys[1]].Reason, d.earlier[keys[2]].Reason, reasonFinishRemoval)
}

// gracePeriod returns the grace period in seconds for a Pod's deletion, or 0 to keep the Pod's own. It returns the
// shortest period if no requests can finish, because Gangway's preStop hook would then only delay the replacement. If
// the Pod becomes Ready in the meantime, the removal of its serving label fails with a conflict, which stops the
// deletion. A hung engine also gets the shortest period, because it would use up any grace period.
//
// A report of zero open requests does not shorten the period, for two reasons. A Service that ignores the serving label
// keeps sending requests until the deletion. A shorter period would also cut the time after SIGTERM.
func (d *drainer) gracePeriod(r *state.Replica, p *state.Pod, failed bool) int64 {
	hasHook := p.Annotations[names.AnnotationDrainHook] != ""
	const shortest, unchanged = 1, 0
	switch {
	case d.isHung(r):
		return shortest
	case !hasHook:
		return unchanged
	case failed, d.isIdleAfterPredecessors(r, p), d.drainStateOf(r, p) == timedOut:
		return shortest
	default:
		return unchanged
	}
}

// isIdleAfterPredecessors reports whether a Pod has no requests left once the Pods before it in the drain order have
// drained. That is the case if it never received requests, or receives them only through those Pods.
func (d *drainer) isIdleAfterPredecessors(r *state.Replica, p *state.Pod) bool {
	return !p.HasBeenReady() || p.Index > 0 || !d.o.View.IsFront(r) && !d.g.IsKept()
}

// deletionWaitsFor returns the name of the Pod that the deletion of p must wait for, which can be p itself. It returns
// "" if p can be deleted now.
func (d *drainer) deletionWaitsFor(r *state.Replica, p *state.Pod, front string, failed bool) string {
	switch {
	case d.o.FreesCapacity && d.reason(r, p) == arbiter.ReasonRollout && facts.HasNode(p):
		// The deletion waits, because the freed node would otherwise go to one of the pending Pods that this plan
		// deletes.
		return p.Name
	case !failed && front != "" && !d.o.View.IsFront(r):
		return front
	case p.Index > 0 && d.isDraining(r):
		return r.Entry().Name
	case d.drainStateOf(r, p) == awaited:
		return p.Name
	case d.selection.serving[p] != "":
		// The Pod keeps receiving requests until its successor has the serving label.
		return p.Name
	case !failed && !children.Drains(d.o.ModelServing, p.Pod) && d.mayHaveRequests(r, p):
		// Without a drain hook, the Pod must finish its requests before it is deleted.
		return p.Name
	}
	return ""
}

// drainingFront returns the name of the group's first entry Pod that has stopped receiving client requests but may
// still be finishing some. It returns "" if there is no such Pod.
func (d *drainer) drainingFront() (first string) {
	for _, r := range d.g.Replicas {
		if d.o.View.IsFront(r) && (d.isDraining(r) || d.hasLeftService(r)) && first == "" {
			first = r.Entry().Name
		}
	}
	return first
}

// hasLeftService reports whether a role replica's entry Pod, which is not being deleted, has recently lost its serving
// label and may still have open requests. That happens when its group stops serving.
func (d *drainer) hasLeftService(r *state.Replica) bool {
	p := r.Entry()
	if p == nil || p.IsTerminating() {
		return false
	}
	return d.selection.valueOf(p) == "" && !d.hasFailed(r) && d.mayHaveRequests(r, p)
}

// isDraining reports whether a role replica's entry Pod is being deleted (by any client) or updated in place, and may
// still be finishing requests.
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

// hasFailed reports whether a role replica is unable to finish any request. A failed probe alone does not prove that.
func (d *drainer) hasFailed(r *state.Replica) bool {
	if d.isHung(r) {
		return true
	}
	if own := d.o.Revisions.Get(r.Revision); own != nil && len(r.Pods) <= own.Workers(r.Role) {
		return true
	}
	return slices.ContainsFunc(r.Pods, func(p *state.Pod) bool {
		// Only the engine's container counts, because the exit of another container does not show that the server has
		// stopped.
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

// isHung reports whether a role replica's engine is hung. The Gateway's report of a hang ends when the proxy Pods stop
// checking the Pod, so the recovery records are consulted too.
func (d *drainer) isHung(r *state.Replica) bool {
	p := r.Entry()
	isCause := func(record workloadv1alpha1.RecoveryStatus) bool { return record.HungPod == p.Name }
	isRecovered := p != nil && p.Removing && (d.reason(r, p) == arbiter.ReasonRecovery || d.reason(r, p) == arbiter.ReasonReplacePod)
	return d.o.IsHung(r) || isRecovered && slices.ContainsFunc(d.g.Recoveries, isCause)
}

// mayHaveRequests reports whether a Pod may have open requests that are worth waiting for: it received requests less
// than gatewayRef.drainSeconds ago, or the Gateway may still have some open on it.
func (d *drainer) mayHaveRequests(r *state.Replica, p *state.Pod) bool {
	if d.cannotLoseLabel(p) {
		return false // New requests keep arriving, so waiting for them would never end.
	}
	last, hasServed := d.servedUntil(p)
	return hasServed && d.o.Clock.IsBefore(last.Add(d.drainTime())) || d.drainStateOf(r, p) == awaited
}

// servedUntil returns the last time at which a Pod could receive requests, which is now if it still can. hasServed is
// false if no such time is recorded.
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
