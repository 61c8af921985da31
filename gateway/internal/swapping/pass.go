package swapping

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// Cluster contains the nodes and all unfinished Pods, including Pods that are not scheduled.
type Cluster struct {
	*capacity.Cluster
	Pods []corev1.Pod
	// Kueue contains Kueue's objects. They are read only if UsesKueue is true for some model.
	Kueue kueuequota.Objects
}

// pass is the state of one call to Decide.
type pass struct {
	cluster        *Cluster
	now, recheckAt time.Time
	models         []*modelState
	// owners maps each Pod of a replica to its model. It omits terminating Pods.
	owners map[*corev1.Pod]*modelState
	// present is the cluster as it is now, without the Pods of the models in the queue.
	present *capacity.Cluster
	// unrelated caches the Pending Pods of other workloads that withUnrelatedPods has found, grouped by gang.
	unrelated map[string][]*corev1.Pod
	// candidates are all models, in the order in which they are preferred as victims.
	candidates []*modelState
	// claimants are the queued models that have claimed capacity so far in this pass, so that later models cannot count
	// on it.
	claimants []*modelState
}

// modelState is a Model together with what the pass determines about it.
type modelState struct {
	*Model
	next Decision
	// These fields are stored regardless of the model's next phase. See swapstate.State for their meanings.
	failure       swapstate.Failure
	idleness      swapstate.Idleness
	withholds     bool
	standbyNeeded time.Time
	excluded      string

	// replicas groups the model's Pods by replica. footprint is the capacity that these Pods use, except for the
	// standby Pods, whose capacity is available without a swap.
	replicas  [][]*corev1.Pod
	footprint capacity.Footprint
	standby   []*corev1.Pod

	// kueue is nil unless the model's Pods need Kueue's admission.
	kueue *submission

	// isQueued is true while the model waits for capacity. The model then claims the capacity for one replica, so its
	// Pods do not count.
	isQueued bool
	// isTooLarge is true if the model has left the queue because it would not fit even if it had the pool to itself.
	isTooLarge bool
	// nodes are the nodes that could run one of the model's Pods if it had the pool to itself. The set is only computed
	// for a model that is queued or is stuck on a failing node.
	nodes sets.Set[string]
	// victims are the models that this pass is swapping out for this model.
	victims []*modelState
	// reserved lists the models to swap out that this model pauses one by one as they become idle, while it waits for
	// the last of them.
	reserved []*modelState
	// loadingVictim is a model that has to be swapped out for this model but is still loading, if there is one.
	loadingVictim *modelState
	// reservedFor is the waiting model that needs this model's GPUs. Models behind it in the queue must not take them.
	reservedFor *modelState
}

func newPass(all []Model, cluster *Cluster, now time.Time) *pass {
	p := &pass{cluster: cluster, now: now.UTC(), owners: map[*corev1.Pod]*modelState{}}
	byOwner := make(map[modelinfo.ID]*modelState, len(all))
	for i := range all {
		model := &all[i]
		m := &modelState{Model: model, next: Decision{Swap: model.Swap, IsAtZero: model.IsAtZero}, failure: model.Swap.Failure, idleness: model.Swap.Idleness}
		p.continueRelease(m)
		p.models, byOwner[m.ID] = append(p.models, m), m
	}
	if cluster == nil {
		return p
	}
	replicas := map[*modelState]map[string][]*corev1.Pod{}
	for i := range cluster.Pods {
		pod := &cluster.Pods[i]
		m := byOwner[capacity.OwnerOf(pod)]
		if m == nil || pod.DeletionTimestamp != nil || pod.Labels[names.LabelGroup]+pod.Labels[names.LabelVLLMService] == "" {
			continue
		}
		if replicas[m] == nil {
			replicas[m] = map[string][]*corev1.Pod{}
		}
		name := cmp.Or(pod.Labels[names.LabelGroup], pod.Name)
		p.owners[pod], replicas[m][name] = m, append(replicas[m][name], pod)
		if !slices.Contains(m.standby, pod) {
			m.footprint.Add(pod, cluster.DRA)
		}
	}
	for m, byName := range replicas {
		for _, name := range slices.Sorted(maps.Keys(byName)) {
			m.replicas = append(m.replicas, byName[name])
		}
	}
	return p
}

// isBefore reports whether a deadline is still ahead. Every comparison with the clock must use it, so that the caller of Decide
// knows when to decide again.
func (p *pass) isBefore(deadline time.Time) bool {
	if !p.now.Before(deadline) {
		return false
	}
	if p.recheckAt.IsZero() || deadline.Before(p.recheckAt) {
		p.recheckAt = deadline
	}
	return true
}

// enter moves a model to a swap phase other than None. The model keeps its position in the queue.
func (p *pass) enter(m *modelState, phase swapstate.Phase) {
	next := &m.next.Swap
	next.Phase, next.Began, next.Cause, next.Submitted = phase, p.now, swapstate.Cause{}, time.Time{}
	if phase == m.Swap.Phase {
		next.Began = m.Swap.Began
	}
	m.next.IsAtZero = phase != swapstate.Asked && phase != swapstate.Activated
}

// isLeaving reports whether the manager is deleting a model's Pods, or is about to.
func (m *modelState) isLeaving() bool {
	return m.next.IsAtZero && (m.HasScaledToZero || m.next.Swap.Phase == swapstate.Yielded) || m.isLeavingFailingNode()
}

// isHolder reports whether a model keeps its capacity unless it is swapped out. During a recovery or a rollout, that
// can be true although it has no Pods.
func (m *modelState) isHolder() bool { return !m.isQueued && !m.isLeaving() }

// hasReplica reports whether a model keeps a replica that serves or whose required Pods are scheduled.
func (m *modelState) hasReplica() bool {
	// Pods on a lost node still look scheduled. So trust the manager's report that the model lacks capacity until their
	// replacements are scheduled.
	if m.LacksCapacity && len(m.Urgent) > 0 {
		return false
	}
	return !m.isLeaving() && slices.ContainsFunc(m.replicas, func(pods []*corev1.Pod) bool {
		pending := len(slices.DeleteFunc(slices.Clone(pods), capacity.IsHolding))
		return m.Serves || pending == 0 || len(pods)-pending >= max(1, len(m.FirstReplica))
	})
}
