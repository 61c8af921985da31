package swapping

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/exitlog"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/nodestate"
	"github.com/gangway-serving/gangway/internal/wire/turn"
)

// A broken GPU is always free, so every swap would end on it. A ModelServing therefore excludes the nodes on which it has failed
// to start. For example, the GPU of node 1 breaks under c, while a is idle on node 0:
//
//  1. c fails twice, and has requests. It excludes node 1, scales to zero, and joins the queue.
//  2. a is swapped out. The new Pod of c requires a node other than node 1.
//  3. A request arrives for a, which starts on the free GPU of node 1. After two failures, a excludes that node too.
//
// A failure does not prove that the node is at fault. So a model excludes nodes only while it can get others, and otherwise keeps
// trying the failing nodes. If it also fails on the GPUs of a model that was swapped out for it, its next attempt has a backoff.

// exclusionTime is how long after a move a model excludes the node. A repaired node is in full use again after this time.
const exclusionTime = time.Hour

// failingNodesOf returns the nodes that a ModelServing has left, according to its status. startupFailure is the cause of its
// current failure, if any. In that case, the result includes the node that it still has to leave, with a zero time.
func failingNodesOf(ms *workloadv1alpha1.ModelServing, startupFailure string) []workloadv1alpha1.MoveStatus {
	nodes := slices.Clone(ms.Status.AvoidedNodes)
	for _, record := range ms.Status.FailedStarts {
		// The record of a model at zero outlives an edit, which may have corrected the cause.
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

// excludeFailingNodes decides which models exclude nodes in this pass. It returns the queue, with the models that are leaving a
// failing node added, and the failed models that have to stay where they are.
func (p *pass) excludeFailingNodes(queue []*member) (_, staying []*member) {
	for _, m := range p.members {
		if len(m.FailingNodes) == 0 {
			continue
		}
		nodes := p.nodesToExclude(m)
		isStranded := !m.isQueued && m.isStrandedOn(nodes)
		if len(nodes) == 0 || !m.isQueued && !isStranded {
			continue
		}
		hasExcluded := p.tryExclusion(m, nodes)
		switch {
		case isStranded && hasExcluded:
			// The wait begins now. Otherwise, enqueue would take the swap that led to the failing node for one that is still in progress.
			m.next.Swap.Began, m.next.IsAtZero = p.now, true
			p.enqueue(m)
			queue = append(queue, m)
		case isStranded:
			m.nodes, staying = p.withoutPool(m.Pool).NodesFor(m.FirstReplica).Delete(nodes...), append(staying, m)
		}
	}
	return queue, staying
}

func (p *pass) nodesToExclude(m *member) (nodes []string) {
	for _, move := range m.FailingNodes {
		if move.Time.IsZero() || p.isBefore(move.Time.Add(exclusionTime)) {
			nodes = append(nodes, move.Node)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// isStrandedOn reports whether a model is in demand, has failed to start, and has no replica that is loading on other nodes.
func (m *member) isStrandedOn(nodes []string) bool {
	isElsewhere := func(replica []*corev1.Pod) bool {
		return !slices.ContainsFunc(replica, func(pod *corev1.Pod) bool {
			return !capacity.IsHolding(pod) || slices.Contains(nodes, pod.Spec.NodeName)
		})
	}
	return m.hasFailed() && m.isInDemand() && !m.IsAtZero && m.Replicas > 0 && !slices.ContainsFunc(m.replicas, isElsewhere)
}

// tryExclusion makes a model exclude some nodes, provided that it can get others soon.
func (p *pass) tryExclusion(m *member, nodes []string) (hasExcluded bool) {
	if p.isExclusionRejected(m) {
		p.startBackoff(m, "the scheduler found no node other than "+m.Swap.ExcludedNodes+", where it failed to start")
		m.failure.NextExclusion, m.next.Swap.Helped = m.failure.Until, time.Time{}
		return false
	}
	isUnderWay := m.Swap.ExcludedNodes != "" && (p.hadClaim(m) || m.Swap.Phase == turn.Woken)
	if !isUnderWay && p.isBefore(m.failure.NextExclusion) {
		return false
	}
	unrestricted := m.Model
	m.Model, m.excluded = unrestricted.excluding(nodes), strings.Join(nodes, ",")
	_, worst := p.selectVictims(m, p.rivalsOf(m))
	if worst <= intermittent || isUnderWay && p.willFit(m, nil, nil) {
		return true
	}
	m.Model, m.excluded = unrestricted, ""
	return false
}

// isExclusionRejected reports whether the scheduler has had enough time, and still finds no other node for a model. The estimate
// does not know every constraint. For example, the model's volume may be on the failing node.
func (p *pass) isExclusionRejected(m *member) bool {
	isRejected := m.Swap.ExcludedNodes != "" && m.LacksCapacity && p.isOverdue(m)
	return isRejected && (!m.isInDemand() || !p.isBefore(m.Swap.Began.Add(schedulerTimeout)))
}

// recordRetry limits how often a model that fails on every node displaces working models. After such a swap, the next one must wait
// for the model's current backoff, unless the model serves in the meantime.
func (p *pass) recordRetry(m *member) {
	isRetry := m.excluded != "" && m.failure.Cause != "" && m.next.Swap.Helped.Equal(p.now)
	if isRetry && slices.ContainsFunc(m.victims, func(v *member) bool { return !v.hasFailed() }) {
		m.failure.NextExclusion = p.now.Add(m.failure.Pause)
	}
}

// excluding returns a copy of a model whose first replica does not fit on some nodes.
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

// hasOldPods reports whether the manager has yet to delete the Pods of a model that excludes nodes. If the model were swapped in
// before that, those Pods would pass for its new replica, and end the exclusion.
func (m *member) hasOldPods() bool {
	return m.excluded != "" && (m.hasFailed() || slices.ContainsFunc(slices.Concat(m.replicas...), capacity.IsHolding))
}

// isLeavingFailingNode reports whether a model has been told to scale to zero, and the manager has not acted yet.
func (m *member) isLeavingFailingNode() bool {
	isTold := m.excluded != "" || m.Swap.ExcludedNodes != ""
	return isTold && m.next.IsAtZero && m.hasFailed()
}
