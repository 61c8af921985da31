// Package badnodemoves decides when to move a role replica off a node on which its engine fails to start.
//
// A failing Pod does not show whether the node or the model is the cause, so a move is an experiment. It requires a
// revision that has served somewhere, only one replica moves at a time, and a replica gives up after three moves.
//
// The experiment must not cost a replica its GPUs, which a pending Pod would take. A replica is therefore deleted only
// if the manager has confirmed capacity on other nodes. Otherwise, it restarts in place, and gets a replacement replica
// if maxSurge allows one.
//
//	count.go         counts the failed startups, and identifies the suspected node
//	badnodemoves.go  decides whether a replica moves, or why it stays
//	records.go       decides how long a record lasts, and which nodes new Pods avoid
//	served.go        determines whether a revision has served
//	replacement.go   tracks the replacement for a replica that has no capacity to move to
package badnodemoves

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

const (
	// nodeCheck is how often to check again for a node that a failing replica could move to. Polling is necessary
	// because no watch reports new nodes or free capacity.
	nodeCheck = time.Minute
	// retryGrace is how long after a failure a move may still interrupt the engine's next startup. After that, the
	// startup may be about to succeed.
	retryGrace = 30 * time.Second
	// maxErrorBytes limits the length of the error message that the status records for a move.
	maxErrorBytes = 600
)

// Ledger tracks a model's failed startups and the nodes that the model avoids, for one plan.
type Ledger struct {
	Entries []*Entry
	// Avoided is the new value of status.avoidedNodes.
	Avoided []workloadv1alpha1.MoveStatus
}

// Entry tracks a role replica whose engine has failed to start.
type Entry struct {
	Record workloadv1alpha1.FailedStartsStatus
	// Replica is the failing role replica. It is nil while the replica is not wanted, for example when the model is
	// scaled to zero.
	Replica *target.Replica
	// Failure is the latest failed startup on the node that the replica should leave. It is nil until the replica has
	// failed there often enough to move.
	Failure *swapstartup.EngineFailure
	// IsDue is true if the replica may be moved to another node now.
	IsDue bool

	// hasSearched is true if the manager has searched for another suitable node. If the snapshot still contains no such
	// node, none exists.
	hasSearched bool
	// hasCheckedCapacity is true if the manager has also checked the cluster's free capacity, which it does only if it
	// found another node.
	hasCheckedCapacity bool
	replacement        replacementUnit
}

// Analyze updates the records from status.failedStarts with the newly observed failures, and decides which replicas are
// due to move. It returns an empty Ledger unless leaveFailingNodes is enabled.
func Analyze(m *target.Model) Ledger {
	if !modelinfo.LeavesFailingNodes(&m.Spec) {
		return Ledger{}
	}
	l := continueRecords(m)
	l.countFailures(m)
	isBusy := slices.ContainsFunc(l.Entries, func(e *Entry) bool { return e.isInProgress(m) })
	for _, e := range l.Entries {
		e.replacement = replacementOf(m, e.Replica)
		e.decide(m, isBusy)
	}
	return l
}

// isInProgress reports whether the replica has moved and the result is not known yet. It is false after the progress
// deadline, so that a replica without nodes does not block other moves forever.
func (e *Entry) isInProgress(m *target.Model) bool {
	moves := e.Record.Moves
	if e.Record.State != workloadv1alpha1.ReasonMoving || len(moves) == 0 || e.Replica == nil || e.Failure != nil {
		return false
	}
	began := moves[len(moves)-1].Time.Time
	mayStillLoad := func(p *state.Pod) bool { return m.Clock.IsBefore(m.DeadlineFor(p, began)) }
	return m.Clock.IsBefore(began.Add(m.Deadline)) || slices.ContainsFunc(e.Replica.Pods, mayStillLoad)
}

// decide sets the state in the replica's record, and whether its move is due. isBusy is true if another move is in
// progress.
func (e *Entry) decide(m *target.Model, isBusy bool) {
	r := &e.Record
	switch {
	case e.staysUnproven(m):
	case e.Failure == nil:
		if len(r.Moves) == 0 || r.State != workloadv1alpha1.ReasonMoving && r.State != workloadv1alpha1.ReasonMovingHasNotHelped {
			r.State = ""
		}
	case len(r.Moves) >= modelinfo.MaxMoves:
		r.State = workloadv1alpha1.ReasonMovingHasNotHelped
	case e.replacement.isScheduled:
		r.State = workloadv1alpha1.ReasonMoving
	case isBusy:
		r.State = workloadv1alpha1.ReasonAnotherReplicaMoves
	case e.hasOtherNode(m):
		e.decideByCapacity(m)
	case e.hasSearched:
		r.State = workloadv1alpha1.ReasonNoOtherNode
		m.Clock.RequeueAt(m.Clock.Now.Add(nodeCheck))
	default:
		r.State = "" // This state makes the manager search for another node before the next plan.
		m.Clock.RequeueAt(m.Clock.Now)
	}
}

// decideByCapacity is the part of the decide method that handles a replica for which another suitable node exists. The
// outcome depends on whether the other nodes have capacity for the replica.
func (e *Entry) decideByCapacity(m *target.Model) {
	lackedCapacity, wait := e.Record.State == workloadv1alpha1.ReasonNoCapacity, m.View.Moves.Postponed(e.Failure.Pod.Pod)
	e.Record.State = ""
	switch {
	case e.awaitsSurgeRemoval(m):
	case e.losesNodesAnyway(m), m.View.Moves.IsConfirmed(e.Failure.Pod.Pod) && !e.replacement.isInUse:
		e.IsDue = e.mayInterrupt(m.Clock.Now)
	case wait > 0:
		// Do not request a replacement replica yet, because it could take the capacity that another model is moving to.
		if lackedCapacity {
			e.Record.State = workloadv1alpha1.ReasonNoCapacity
		}
		m.Clock.RequeueAt(m.Clock.Now.Add(wait))
	case e.hasCheckedCapacity:
		e.Record.State = workloadv1alpha1.ReasonNoCapacity
		m.Clock.RequeueAt(m.Clock.Now.Add(nodeCheck))
	default:
		m.Clock.RequeueAt(m.Clock.Now) // The record makes the manager check the capacity before the next plan.
	}
}

// losesNodesAnyway reports whether the failed Pod has terminated and its recovery would delete the same Pods as a move
// to another node. In that case, the move needs no capacity check.
func (e *Entry) losesNodesAnyway(m *target.Model) bool {
	return e.Failure.Pod.IsFinished() && (len(e.Replica.Pods) == 1 || m.Spec.RecoveryPolicy != workloadv1alpha1.RecoverNone)
}

// awaitsSurgeRemoval reports whether a move has to wait until a held rollout's surge has been removed. Otherwise, the
// only node with free capacity might be the node that the replica has just left.
func (e *Entry) awaitsSurgeRemoval(m *target.Model) bool {
	if !m.Held {
		return false
	}
	if !m.HasAnnouncedMove(e.Replica.Replica) {
		m.Clock.RequeueAt(m.Clock.Now) // The next plan reads the record and ends the surge.
		return true
	}
	return m.FreesFailingCapacity()
}

func (e *Entry) mayInterrupt(now time.Time) bool {
	return !e.Failure.RunsAgain || now.Sub(e.Failure.Ended) < retryGrace
}

func (e *Entry) hasOtherNode(m *target.Model) bool {
	r, pod := e.Replica, e.Failure.Pod
	id := children.PodID{Group: r.Group.Ordinal, Role: r.Role, Replica: r.Ordinal, Index: min(pod.Index, r.Target().Workers(r.Role))}
	isPinned := children.Pod(m.ModelServing, r.Target().Template, r.Target().Hash, id).Spec.NodeName != ""
	return !isPinned && capacity.OtherNode(nil, pod.Pod, maps.Values(m.View.Nodes)) != nil
}

// Begin records the start of a move that was due. It resets the failure counts, even though the replica may return to
// the same node.
func (e *Entry) Begin(now time.Time) {
	move := newMove(e.Failure.Pod.Spec.NodeName, e.Failure.Exit, now)
	e.Record.Moves, e.Record.Nodes, e.Record.State = append(e.Record.Moves, move), nil, workloadv1alpha1.ReasonMoving
}

func newMove(node, exit string, now time.Time) workloadv1alpha1.MoveStatus {
	if exit = words.Printable(exit); len(exit) > maxErrorBytes {
		exit = strings.ToValidUTF8(exit[:maxErrorBytes-len("...")], "") + "..."
	}
	return workloadv1alpha1.MoveStatus{Node: node, Time: metav1.NewTime(now.Truncate(time.Second)), Error: exit}
}

// Cause returns a message that names the failing Pod and its node.
func (e *Entry) Cause() string {
	return fmt.Sprintf("the engine in Pod %q keeps failing to start on node %q", e.Failure.Pod.Name, e.Failure.Pod.Spec.NodeName)
}
