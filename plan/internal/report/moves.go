package report

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/badnodemoves"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/status"
)

// reportedStates lists the reasons of the StartsFailing condition in order of precedence. The states that need a user's
// action come first.
var reportedStates = []string{
	workloadv1alpha1.ReasonMovingHasNotHelped, workloadv1alpha1.ReasonNoOtherNode, workloadv1alpha1.ReasonNoCapacity, workloadv1alpha1.ReasonMoving,
}

// AddFailingStarts sets or removes the StartsFailing condition. It reports a replica that keeps failing to start, and
// that is either being moved to other nodes or cannot be helped by a move.
func AddFailingStarts(o *arbiter.Outcome, out *status.Output) {
	const t = workloadv1alpha1.ConditionStartsFailing
	for _, reason := range reportedStates {
		i := slices.IndexFunc(o.Moves.Entries, func(e *badnodemoves.Entry) bool { return e.Replica != nil && e.Record.State == reason })
		if i < 0 {
			continue
		}
		c := metav1.Condition{
			Type: t, Status: metav1.ConditionTrue, Reason: reason, Message: describeMove(o.Moves.Entries[i]),
			ObservedGeneration: o.Generation, LastTransitionTime: metav1.NewTime(o.Clock.Now.Truncate(time.Second)),
		}
		// A move needs no Event here, because its recovery already emits one.
		if old := meta.FindStatusCondition(o.Status.Conditions, t); reason != workloadv1alpha1.ReasonMoving && (old == nil || old.Reason != reason) {
			out.Events = append(out.Events, action.Event{Type: corev1.EventTypeWarning, Reason: t, Message: c.Message})
		}
		meta.SetStatusCondition(&out.Status.Conditions, c)
		return
	}
	meta.RemoveStatusCondition(&out.Status.Conditions, t)
}

func describeMove(e *badnodemoves.Entry) string {
	unit, nodes := facts.DescribeUnit(e.Record.Group, e.Record.RoleID), badnodemoves.Nodes(e.Record.Moves)
	left := words.Plural(len(nodes), "node ", "nodes ") + words.Join(nodes)
	switch state := e.Record.State; {
	case state == workloadv1alpha1.ReasonNoOtherNode:
		return e.Cause() + ", and no other Ready node matches its selectors, tolerations and devices: " + e.Failure.Exit
	case state == workloadv1alpha1.ReasonNoCapacity:
		return e.Cause() + ", and restarts in place because Gangway found no free capacity for it on other nodes: " + e.Failure.Exit
	case state == workloadv1alpha1.ReasonMovingHasNotHelped:
		return fmt.Sprintf("moving did not help: %s still fails to start after %s from %s", unit, words.Count(len(e.Record.Moves), "move"), left) + lastError(e)
	case len(e.Record.Nodes) > 0 && e.Failure != nil:
		return e.Cause() + ", so a replacement replica is starting: " + e.Failure.Exit
	default:
		return fmt.Sprintf("%s failed to start on %s, so its new Pods prefer other nodes", unit, left) + lastError(e)
	}
}

// lastError returns a message suffix with the error that caused the last move, or "" if there is none. Gangway 0.7.0
// recorded moves without an error.
func lastError(e *badnodemoves.Entry) string {
	if n := len(e.Record.Moves); n > 0 && e.Record.Moves[n-1].Error != "" {
		return ": " + e.Record.Moves[n-1].Error
	}
	return ""
}
