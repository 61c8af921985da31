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

// Only the failures that a plan has seen count. The kubelet's count of restarts includes crashes under requests and failures from
// before an upgrade of Gangway, and it ends with the Pod, as when a model is swapped out. Failed attempts to prepare a Pod's
// DRA devices are an exception. They all count, because the manager only polls for them, and a move cannot interrupt an engine that
// has not started.

const (
	// noticeTime is how soon a running manager sees a failure. A first failure that is older may be from before an upgrade.
	noticeTime = 10 * time.Second
	// maxEarlierNodes limits the counts for nodes that a replica no longer runs on.
	maxEarlierNodes = 8
)

// countFailures adds the failed starts that the Pods show, and sets the Failure of each replica that has reached the limit.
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

// failuresOf leaves out the failures that have a cause elsewhere. A router fails while its engines are down, and an entry fails
// while the node of its worker is lost.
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

// count adds the failures that began after the last one on their node. So two Pods that fail together on a node count once.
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

// hasReachedLimit reports whether a replica has failed often enough on a node on which it still fails.
func (e *Entry) hasReachedLimit(failures []swapstartup.EngineFailure) bool {
	return slices.ContainsFunc(e.Record.Nodes, func(n workloadv1alpha1.NodeFailuresStatus) bool {
		return n.Count >= modelinfo.MaxFailedStarts && indexOn(n.Node, failures) >= 0
	})
}

// Suspect returns the failure on the likeliest of the suspected nodes, or else the first failure. There must be a failure.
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
