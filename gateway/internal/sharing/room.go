package sharing

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/turn"
	"github.com/gangway-serving/gangway/plan/names"
)

// stuckTime is how long after its grace period a Pod is still expected to go.
const stuckTime = time.Minute

// Cluster is the nodes, and all Pods that have not finished, with or without a node.
type Cluster struct {
	*capacity.Cluster
	Pods []corev1.Pod
}

// pass is one run of Decide.
type pass struct {
	cluster *Cluster
	now     time.Time
	members []*member
	// owners has the member of each of their Pods.
	owners map[*corev1.Pod]*member
	// claims are the Pods of the models in the line that have got room so far.
	claims    []*corev1.Pod
	claimants []*member
}

// member is a Model with what the pass finds out about it.
type member struct {
	*Model
	next Decision
	// replicas has the Pods of each replica, without those that terminate.
	replicas [][]*corev1.Pod
	// gpus is what these Pods hold.
	gpus int64
	// isInLine says that its Pods count for nothing, because it claims the room for a replica instead.
	isInLine bool
	// nodes are those on which turns could give room to a Pod of a model in the line.
	nodes sets.Set[string]
	// further are the replicas that a model in the line will create beside the one that it has claimed.
	further [][]*corev1.Pod
	// crowdsOut says that these would take room that was claimed before.
	crowdsOut bool
	// isReserved says that a model earlier in the line counts on its GPUs.
	isReserved bool
}

func newPass(all []Model, cluster *Cluster, now time.Time) *pass {
	p := &pass{cluster: cluster, now: now.UTC(), owners: map[*corev1.Pod]*member{}}
	byOwner := make(map[capacity.Owner]*member, len(all))
	for i := range all {
		m := &member{Model: &all[i], next: Decision{Turn: all[i].Turn, IsAsleep: all[i].IsAsleep}}
		p.members, byOwner[m.Owner] = append(p.members, m), m
	}
	if cluster == nil {
		return p
	}
	replicas := map[*member]map[string][]*corev1.Pod{}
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
		if capacity.IsHolding(pod) {
			m.gpus += capacity.Requests(pod).GPUs()
		}
	}
	for m, byName := range replicas {
		for _, name := range slices.Sorted(maps.Keys(byName)) {
			m.replicas = append(m.replicas, byName[name])
		}
	}
	return p
}

// isLeaving reports whether the manager deletes the Pods of a model, or is about to.
func (m *member) isLeaving() bool {
	return m.next.IsAsleep && (m.HasSlept || m.next.Turn.Phase == turn.GaveWay)
}

func withoutNode(pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), capacity.IsHolding)
}

// hasReplica reports whether a replica serves or has its required Pods scheduled, and stays.
func (m *member) hasReplica() bool {
	return !m.isLeaving() && slices.ContainsFunc(m.replicas, func(pods []*corev1.Pod) bool {
		waiting := len(withoutNode(pods))
		return m.Serves || waiting == 0 || len(pods)-waiting >= max(1, len(m.Replica))
	})
}

// pending returns the Pods without a node, for each replica that has some.
func (m *member) pending() (replicas [][]*corev1.Pod) {
	for _, pods := range m.replicas {
		if waiting := withoutNode(pods); len(waiting) > 0 {
			replicas = append(replicas, waiting)
		}
	}
	return replicas
}

// reach returns the nodes of a cluster that have room for some Pod of a model.
func (m *member) reach(cluster *capacity.Cluster) sets.Set[string] {
	nodes := sets.New[string]()
	for _, node := range cluster.Nodes {
		alone := capacity.Cluster{Nodes: []capacity.Node{node}}
		if slices.ContainsFunc(m.Replica, func(pod *corev1.Pod) bool { return alone.HasRoom([]*corev1.Pod{pod}) }) {
			nodes.Insert(node.Name)
		}
	}
	return nodes
}

// hasPlacedSince reports whether one of the nodes has a Pod of a model with yieldSeconds that was created at t or later.
func (p *pass) hasPlacedSince(t time.Time, nodes sets.Set[string]) bool {
	for pod := range p.owners {
		if nodes.Has(pod.Spec.NodeName) && !pod.CreationTimestamp.Time.Before(t.Truncate(time.Second)) {
			return true
		}
	}
	return false
}

// present returns the cluster as it is, without the part of a replica that a model in the line has on the nodes.
func (p *pass) present() *capacity.Cluster {
	return p.cluster.Without(func(pod *corev1.Pod) bool {
		m := p.owners[pod]
		return m != nil && m.isInLine && !m.IsAsleep
	})
}

// soon returns the cluster once the Pods that are leaving have stopped, and those of some further models too.
func (p *pass) soon(gone []*member) *capacity.Cluster {
	return p.cluster.Without(func(pod *corev1.Pod) bool {
		if m := p.owners[pod]; m != nil {
			return m.isInLine || m.isLeaving() || slices.Contains(gone, m)
		}
		return pod.DeletionTimestamp != nil && p.now.Sub(pod.DeletionTimestamp.Time) < stuckTime
	})
}

// rival is a replica of a model that is awake. It has no node yet, and takes the next room that it fits into.
type rival struct {
	of   *member
	pods []*corev1.Pod
}

// rivalsOf returns the replicas of models with yieldSeconds that the scheduler would serve before a model.
func (p *pass) rivalsOf(m *member, present *capacity.Cluster) (rivals []rival) {
	for _, other := range p.members {
		if other == m || other.Priority < m.Priority {
			continue
		}
		replicas := other.further
		if !other.isInLine && !other.isLeaving() {
			// A replica that the scheduler refuses although it has room waits for something else.
			replicas = slices.DeleteFunc(other.pending(), func(pods []*corev1.Pod) bool {
				return models.AreUnschedulable(pods) && present.HasRoom(pods)
			})
			if other.CannotSleep { // A rollout without a surge creates a replica only when the old Pods have gone.
				replicas = append(replicas, slices.Repeat([][]*corev1.Pod{other.Replica}, max(0, other.Replicas-len(other.replicas)))...)
			}
		}
		for _, pods := range replicas {
			rivals = append(rivals, rival{other, pods})
		}
	}
	return rivals
}

// hasRoomSoon reports whether a replica of a model has room beside the claims and the rivals, if some models give way.
func (p *pass) hasRoomSoon(m *member, rivals []rival, gone []*member) bool {
	cluster, taken := p.soon(gone), p.claims
	for _, r := range rivals {
		if with := slices.Concat(taken, r.pods); !slices.Contains(gone, r.of) && cluster.HasRoom(with) {
			taken = with
		}
	}
	return cluster.HasRoom(slices.Concat(taken, m.Replica))
}

// claim keeps the room for a replica of a model from those behind it in the line.
func (p *pass) claim(m *member) {
	if m.Replicas > 1 && len(p.claims) > 0 {
		m.crowdsOut = !p.soon(nil).HasRoom(slices.Concat(p.claims, slices.Repeat(m.Replica, m.Replicas)))
	}
	p.claims, p.claimants = slices.Concat(p.claims, m.Replica), append(p.claimants, m)
	m.further = slices.Repeat([][]*corev1.Pod{m.Replica}, max(0, m.Replicas-1))
}
