package swapping

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/nodestate"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// A broken GPU is always free, so the scheduler would keep placing swapped-in models on it. A ModelServing therefore excludes the nodes
// on which it has failed to start. For example, the GPU of node 1 breaks while model c uses it, and model a is idle on node 0:
//
//  1. c fails twice, and has requests. It excludes node 1, scales to zero, and joins the queue.
//  2. a is swapped out. The new Pod of c requires a node other than node 1.
//  3. A request arrives for a, which starts on the free GPU of node 1. After two failures, a excludes that node too.
//
// A failure does not prove that the node is at fault. A model therefore excludes nodes only while other nodes are available to it, and
// otherwise keeps trying the failing nodes. If it also fails on the GPUs that a swap has freed for it, a backoff delays the next swap.

// exclusionTime is how long a model excludes a node after it has moved away from that node. A repaired node is in full
// use again after this time.
const exclusionTime = time.Hour

// failingNodesOf returns the nodes that a ModelServing has left after failed startups, according to its status. The
// startupFailure argument is the cause if the model is still failing. In that case, the result also includes the node
// that the model has yet to leave, with a zero time.
func failingNodesOf(ms *workloadv1alpha1.ModelServing, startupFailure string) []workloadv1alpha1.MoveStatus {
	nodes := slices.Clone(ms.Status.AvoidedNodes)
	for _, record := range ms.Status.FailedStarts {
		// Skip the record of an outdated revision. A model that is scaled to zero keeps its record after an edit,
		// although the edit may have fixed the cause.
		if record.State == workloadv1alpha1.ReasonRevisionUnproven && record.Revision != ms.Status.UpdateRevision {
			continue
		}
		moves := record.Moves
		if suspects := modelinfo.SuspectedNodes(record.Nodes, ms.Status.AvoidedNodes); len(suspects) > 0 && startupFailure != "" {
			moves = modelinfo.WithMove(moves, workloadv1alpha1.MoveStatus{Node: suspects[0], Error: startupFailure})
		}
		nodes = append(nodes, moves...)
	}
	return slices.DeleteFunc(nodes, func(move workloadv1alpha1.MoveStatus) bool { return exitlog.IsUnrelatedToNode(move.Error) })
}

// excludeFailingNodes decides which models exclude nodes in this pass. It returns the queue, with the models that are
// leaving a failing node added to it. It also returns the failed models that cannot get another node yet.
func (p *pass) excludeFailingNodes(queue []*modelState) (_, staying []*modelState) {
	for _, m := range p.models {
		if len(m.FailingNodes) == 0 {
			continue
		}
		nodes := p.nodesToExclude(m)
		isStranded := !m.isQueued && m.isStrandedOn(nodes)
		if len(nodes) == 0 || !m.isQueued && !isStranded {
			continue
		}
		if p.isExclusionRejected(m) {
			p.startBackoff(m, "the scheduler found no node other than "+m.Swap.ExcludedNodes+", where it failed to start")
			m.failure.NextExclusion, m.next.Swap.OthersYieldedAt = m.failure.Until, time.Time{}
			continue
		}
		p.tryExclusion(m, nodes)
		switch {
		case isStranded && m.excluded != "":
			// Reset the start time, or enqueue would treat the swap that led to the failing node as still in progress.
			m.next.Swap.Began, m.next.IsAtZero = p.now, true
			p.enqueue(m)
			queue = append(queue, m)
		case isStranded:
			m.nodes, staying = p.withoutPool(m.Pool).NodesFor(m.FirstReplica).Delete(nodes...), append(staying, m)
		}
	}
	return queue, staying
}

func (p *pass) nodesToExclude(m *modelState) (nodes []string) {
	for _, move := range m.FailingNodes {
		if move.Time.IsZero() || p.isBefore(move.Time.Add(exclusionTime)) {
			nodes = append(nodes, move.Node)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// isStrandedOn reports whether a model is in demand, has failed to start, and has no replica that is loading on nodes
// other than the given ones.
func (m *modelState) isStrandedOn(nodes []string) bool {
	isElsewhere := func(replica []*corev1.Pod) bool {
		return !slices.ContainsFunc(replica, func(pod *corev1.Pod) bool {
			return !capacity.IsHolding(pod) || slices.Contains(nodes, pod.Spec.NodeName)
		})
	}
	return m.hasFailed() && m.isInDemand() && !m.IsAtZero && m.Replicas > 0 && !slices.ContainsFunc(m.replicas, isElsewhere)
}

// tryExclusion makes a model exclude the given nodes, provided that it can get GPUs on other nodes soon.
func (p *pass) tryExclusion(m *modelState, nodes []string) {
	isUnderWay := m.Swap.ExcludedNodes != "" && (p.hadClaim(m) || m.Swap.Phase == swapstate.Activated)
	if !isUnderWay && p.isBefore(m.failure.NextExclusion) {
		return
	}
	// The capacity estimate identifies a model by its modelState pointer, so the exclusion is tried on m itself rather
	// than on a copy. The change is undone if necessary.
	unrestricted := m.Model
	m.Model = unrestricted.excluding(nodes)
	_, worst := p.selectVictims(m, p.competitorsOf(m))
	if worst <= intermittent || isUnderWay && p.willFit(m, nil, nil) {
		m.excluded = strings.Join(nodes, ",")
	} else {
		m.Model = unrestricted
	}
}

// isExclusionRejected reports whether the scheduler has had enough time, and still finds no node for a model that
// excludes its failing nodes. That can happen because Gangway's capacity estimate does not know every constraint. For
// example, the model's volume may be on the failing node.
func (p *pass) isExclusionRejected(m *modelState) bool {
	isRejected := m.Swap.ExcludedNodes != "" && m.LacksCapacity && p.isOverdue(m)
	return isRejected && (!m.isInDemand() || !p.isBefore(m.Swap.Began.Add(schedulerTimeout)))
}

// recordRetry limits how often a model that fails on every node displaces working models. After a working model has been swapped out for
// it, the next such swap is delayed by the model's current backoff, unless the model serves in the meantime.
func (p *pass) recordRetry(m *modelState) {
	isRetry := m.excluded != "" && m.failure.Cause != "" && m.next.Swap.OthersYieldedAt.Equal(p.now)
	if isRetry && slices.ContainsFunc(m.victims, func(v *modelState) bool { return !v.hasFailed() }) {
		m.failure.NextExclusion = p.now.Add(m.failure.Pause)
	}
}

// excluding returns a copy of a model whose first replica cannot be scheduled on the given nodes.
func (m *Model) excluding(nodes []string) *Model {
	restricted := *m
	restricted.FirstReplica = nil
	for _, pod := range m.FirstReplica {
		pod = pod.DeepCopy()
		nodestate.Exclude(&pod.Spec, nodes)
		restricted.FirstReplica = append(restricted.FirstReplica, pod)
	}
	return &restricted
}

// hasOldPods reports whether the manager has yet to delete the Pods of a model that excludes nodes. If the model were swapped in before
// then, those Pods would be mistaken for its new replica, which would end the exclusion.
func (m *modelState) hasOldPods() bool {
	return m.excluded != "" && (m.hasFailed() || slices.ContainsFunc(slices.Concat(m.replicas...), capacity.IsHolding))
}

// isLeavingFailingNode reports whether a model must scale to zero to leave a failing node, and the manager has not acted yet.
func (m *modelState) isLeavingFailingNode() bool {
	excludesNodes := m.excluded != "" || m.Swap.ExcludedNodes != ""
	return excludesNodes && m.next.IsAtZero && m.hasFailed()
}
