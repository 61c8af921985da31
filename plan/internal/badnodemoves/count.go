package badnodemoves

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/internal/target"
	"github.com/gangway-serving/gangway/plan/state"
)

// Only the failures that a plan has observed count toward a move. The kubelet's restart count is unsuitable: it
// includes crashes under load and failures from before a Gangway upgrade, and it is lost with the Pod, for example when
// a model is swapped out. Failed attempts to prepare a Pod's DRA devices are an exception. They all count, because the
// manager only polls for them, and a move cannot interrupt an engine that has not started.

const (
	// noticeTime is how quickly a running manager observes a failure. If a replica's first failure is older than that,
	// it does not count, because it may be from before an upgrade.
	noticeTime = 10 * time.Second
	// maxEarlierNodes limits how many failure counts a record keeps for nodes that the replica no longer runs on.
	maxEarlierNodes = 8
)

// countFailures counts the failed startups that the Pods show, and sets Entry.Failure for each replica that has reached
// the limit.
func (l *Ledger) countFailures(m *target.Model) {
	for _, g := range m.Groups {
		for r := range g.WantedReplicas() {
			if r.Available || r.Target() == nil {
				continue
			}
			failures := failuresOf(m, r)
			if len(failures) == 0 && !losesItsProof(m, r) {
				continue
			}
			e, countsFrom := l.entryOf(r), time.Time{}
			if e == nil {
				e = newEntry(m, g, r)
				l.Entries, countsFrom = append(l.Entries, e), m.Clock.Now.Add(-noticeTime)
			}
			e.count(failures, countsFrom)
			if e.hasReachedLimit(failures) {
				e.Failure = new(Suspect(e.Record.Nodes, l.Avoided, failures))
			}
		}
	}
}

// failuresOf returns a role replica's failed startups, except those that have a cause elsewhere. For example, a router
// fails while its engines are down, and an entry Pod fails while its worker's node is lost.
func failuresOf(m *target.Model, r *target.Replica) []swapstartup.EngineFailure {
	if !r.Complete {
		return nil
	}
	failures := swapstartup.EngineFailures(r.Pods)
	if len(failures) == 0 {
		return nil
	}
	isLost := func(p *state.Pod) bool {
		node := m.View.Nodes[p.Spec.NodeName]
		return node != nil && nodestate.IsUnreachable(node)
	}
	withoutEngines := initcontainer.RolesWithoutFiles(r.Target().Template.Roles, &workloadv1alpha1.WeightsSpec{})
	if slices.Contains(withoutEngines, r.Role) || slices.ContainsFunc(r.Pods, isLost) {
		return nil
	}
	return failures
}

// count counts each failure that began after the last counted failure on the same node had ended. Two Pods that fail
// together on one node therefore count once.
func (e *Entry) count(failures []swapstartup.EngineFailure, countsFrom time.Time) {
	nodes := e.Record.Nodes
	for _, f := range failures {
		i := slices.IndexFunc(nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool { return n.Node == f.Pod.Spec.NodeName })
		if i < 0 {
			i, nodes = len(nodes), append(nodes, workloadv1alpha1.NodeFailuresStatus{Node: f.Pod.Spec.NodeName})
		}
		n := &nodes[i]
		isNew := !f.Began.Before(n.CountedUntil.Time) && f.Ended.After(n.CountedUntil.Time)
		if !isNew || n.Count >= modelinfo.MaxFailedStarts {
			continue
		}
		n.CountedUntil = metav1.NewTime(f.Ended)
		if f.Ended.After(countsFrom) {
			n.Count++
		}
		n.Count = min(max(n.Count, f.Attempts), modelinfo.MaxFailedStarts)
	}
	e.Record.Nodes = nodes[max(0, len(nodes)-len(e.Replica.Pods)-maxEarlierNodes):]
}

// hasReachedLimit reports whether a replica has failed often enough to move, on a node where it is still failing.
func (e *Entry) hasReachedLimit(failures []swapstartup.EngineFailure) bool {
	return slices.ContainsFunc(e.Record.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool {
		return n.Count >= modelinfo.MaxFailedStarts && indexOn(n.Node, failures) >= 0
	})
}

// Suspect returns the failure on the node that is most likely the cause, or the first failure if no node is suspected.
// failures must not be empty.
func Suspect(nodes []workloadv1alpha1.NodeFailuresStatus, avoided []workloadv1alpha1.MoveStatus, failures []swapstartup.EngineFailure) swapstartup.EngineFailure {
	for _, node := range modelinfo.SuspectedNodes(nodes, avoided) {
		if i := indexOn(node, failures); i >= 0 {
			return failures[i]
		}
	}
	return failures[0]
}

func indexOn(node string, failures []swapstartup.EngineFailure) int {
	return slices.IndexFunc(failures, func(f swapstartup.EngineFailure) bool { return f.Pod.Spec.NodeName == node })
}
