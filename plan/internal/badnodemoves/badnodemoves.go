// Package badnodemoves decides which role replica leaves a node on which its engine fails to start.
//
// A Pod does not show whether its node or its model is at fault, so a move is an experiment. It needs a revision that has served
// somewhere, one replica tries it at a time, and that replica gives up after three moves.
//
// The experiment must not cost a replica its GPUs, which a waiting Pod would take. So a replica is deleted only if the manager has
// confirmed capacity on other nodes. Otherwise it restarts in place, and gets a stand-in if maxSurge allows one.
//
//	count.go         counts the failed starts, and names the node
//	badnodemoves.go  says whether a replica moves, or why it stays
//	records.go       says how long a record lasts, and which nodes new Pods avoid
//	served.go        says whether a revision has served
//	replacement.go   tracks the replacement of a replica that has no capacity to move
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
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

const (
	// nodeCheck is how often a replica without another node looks for one. No watch reports new nodes or free capacity.
	nodeCheck = time.Minute
	// retryGrace is how long after a failure a move may interrupt the next start. Later, that start may be about to succeed.
	retryGrace = 30 * time.Second
	// maxErrorBytes limits the error of a move in the status.
	maxErrorBytes = 600
)

// Ledger is what a plan knows of the failed starts of a model.
type Ledger struct {
	Entries []*Entry
	// Avoided is the new status.avoidedNodes.
	Avoided []workloadv1alpha1.MoveStatus
}

// Entry is a role replica that has failed to start.
type Entry struct {
	Record workloadv1alpha1.FailedStartsStatus
	// Replica is nil while the replica is not wanted, as when the model sleeps.
	Replica *target.Replica
	// Failure is the last failed start on the node that the replica should leave. It is nil below the limit.
	Failure *swapstartup.EngineFailure
	// IsDue is true if the replica may move now.
	IsDue bool

	// hasSearched is true if the manager has looked for another node. If the snapshot then has no such node, none exists.
	hasSearched bool
	// hasCheckedCapacity is true if the manager has also checked the capacity of the cluster, provided that it found another node.
	hasCheckedCapacity bool
	standIn            replacementUnit
}

// Analyze continues the records of the status.
func Analyze(m *target.Model) Ledger {
	if !modelinfo.LeavesFailingNodes(&m.Spec) {
		return Ledger{}
	}
	l := continueRecords(m)
	l.countFailures(m)
	isBusy := slices.ContainsFunc(l.Entries, func(e *Entry) bool { return e.isUnderWay(m) })
	for _, e := range l.Entries {
		e.standIn = standInOf(m, e.Replica)
		e.decide(m, isBusy)
	}
	return l
}

// isUnderWay reports whether the result of a move is still open. That ends at the progress deadline, so that a replica
// without nodes does not hold up the others for ever.
func (e *Entry) isUnderWay(m *target.Model) bool {
	moves := e.Record.Moves
	if e.Record.State != workloadv1alpha1.ReasonMoving || len(moves) == 0 || e.Replica == nil || e.Failure != nil {
		return false
	}
	began := moves[len(moves)-1].Time.Time
	mayStillLoad := func(p *state.Pod) bool { return m.Clock.IsBefore(m.DeadlineFor(p, began)) }
	return m.Clock.IsBefore(began.Add(m.Deadline)) || slices.ContainsFunc(e.Replica.Pods, mayStillLoad)
}

// decide sets the state of a replica, and whether its move is due. isBusy says that another replica moves.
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
	case e.standIn.isScheduled:
		r.State = workloadv1alpha1.ReasonMoving
	case isBusy:
		r.State = workloadv1alpha1.ReasonAnotherReplicaMoves
	case e.hasOtherNode(m):
		e.decideByCapacity(m)
	case e.hasSearched:
		r.State = workloadv1alpha1.ReasonNoOtherNode
		m.Clock.RequeueAt(m.Clock.Now.Add(nodeCheck))
	default:
		r.State = "" // With this record, the manager searches before the next plan.
		m.Clock.RequeueAt(m.Clock.Now)
	}
}

// decideByCapacity is the rest of decide for a replica that another node matches.
func (e *Entry) decideByCapacity(m *target.Model) {
	lackedCapacity, wait := e.Record.State == workloadv1alpha1.ReasonNoCapacity, moveroom.Postponed(e.Failure.Pod.Pod, m.View.Nodes)
	e.Record.State = ""
	switch {
	case e.awaitsRoom(m):
	case e.losesNodesAnyway(m), moveroom.IsConfirmed(e.Failure.Pod.Pod, m.View.Nodes) && !e.standIn.isInUse:
		e.IsDue = e.mayInterrupt(m.Clock.Now)
	case wait > 0:
		// A replica must not get a replacement yet, which could take the capacity that another model is moving to.
		if lackedCapacity {
			e.Record.State = workloadv1alpha1.ReasonNoCapacity
		}
		m.Clock.RequeueAt(m.Clock.Now.Add(wait))
	case e.hasCheckedCapacity:
		e.Record.State = workloadv1alpha1.ReasonNoCapacity
		m.Clock.RequeueAt(m.Clock.Now.Add(nodeCheck))
	default:
		m.Clock.RequeueAt(m.Clock.Now) // With this record, the manager checks the capacity before the next plan.
	}
}

// losesNodesAnyway reports whether the failed Pod has ended, and its recovery deletes the same Pods as a move.
func (e *Entry) losesNodesAnyway(m *target.Model) bool {
	return e.Failure.Pod.IsFinished() && (len(e.Replica.Pods) == 1 || m.Spec.RecoveryPolicy != workloadv1alpha1.RecoverNone)
}

// awaitsRoom reports whether a move waits for the surge of a held rollout to go. The scheduler might otherwise find only the
// node that the replica has left.
func (e *Entry) awaitsRoom(m *target.Model) bool {
	if !m.Held {
		return false
	}
	if !m.HasAnnouncedMove(e.Replica.Replica) {
		m.Clock.RequeueAt(m.Clock.Now) // The next plan reads the record, and ends the surge.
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

// Begin records a move that was due. The counts start anew, also if the replica returns to the same node.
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

// Cause describes the Failure.
func (e *Entry) Cause() string {
	return fmt.Sprintf("the engine in Pod %q keeps failing to start on node %q", e.Failure.Pod.Name, e.Failure.Pod.Spec.NodeName)
}
