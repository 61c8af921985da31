package sharing

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/internal/capacity"
)

// stuckTime is how long after its grace period a Pod is still expected to go.
const stuckTime = time.Minute

// soon returns the cluster that a waiting model finds once the Pods that are leaving have stopped, and the gone models have
// given way. The Pods that are withheld for the waiting model have gone too, and so count for no quota.
func (p *pass) soon(waiting *member, gone []*member) *capacity.Cluster {
	return p.cluster.Without(func(pod *corev1.Pod) bool {
		m := p.owners[pod]
		if m == nil {
			return pod.DeletionTimestamp != nil && p.now.Sub(pod.DeletionTimestamp.Time) < stuckTime
		}
		isWithheld := !capacity.IsHolding(pod) && m.withholdsFor(waiting) && (m.isTooLarge || m.isFurther(pod))
		return m == waiting || !m.isHolder() || slices.Contains(gone, m) || isWithheld
	})
}

func (m *member) isFurther(pod *corev1.Pod) bool {
	return slices.ContainsFunc(m.Further, func(pods []*corev1.Pod) bool { return slices.Contains(pods, pod) })
}

// unit is a replica or a role replica without nodes. Its Pods need not exist yet.
type unit struct {
	of   *member
	pods []*corev1.Pod
}

// aheadOf returns the replicas that are not withheld for a waiting model, and so take the next room that they fit into.
func (p *pass) aheadOf(waiting *member) (ahead []unit) {
	for _, m := range p.members {
		var wanted [][]*corev1.Pod
		if m.isHolder() {
			wanted = m.Urgent
		}
		if (m.isHolder() || slices.Contains(p.claimants, m)) && !m.withholdsFor(waiting) {
			wanted = slices.Concat(wanted, m.Further)
		}
		isRecovering := !m.LacksRoom && !m.isInLine && !slices.ContainsFunc(slices.Concat(m.replicas...), capacity.IsHolding)
		for _, pods := range wanted {
			// A replica that the scheduler refuses although it has room waits for something else. But a model without a replica may
			// just have freed that room by a failure. If the refusal stays, its manager says so.
			if isRecovering || !models.AreUnschedulable(pods) || !p.present.HasRoom(pods) {
				ahead = append(ahead, unit{m, pods})
			}
		}
	}
	return ahead
}

// hasRoomSoon reports whether a replica of a model has room beside the claims and the replicas ahead, if some models give way.
func (p *pass) hasRoomSoon(m *member, ahead []unit, gone []*member) bool {
	cluster, taken := p.soon(m, gone), firstReplicas(p.claimants)
	for _, r := range ahead {
		if with := slices.Concat(taken, r.pods); !slices.Contains(gone, r.of) && cluster.HasRoom(with) {
			taken = with
		}
	}
	return cluster.HasRoom(slices.Concat(taken, m.Replica))
}

func firstReplicas(members []*member) (pods []*corev1.Pod) {
	for _, m := range members {
		pods = append(pods, m.Replica...)
	}
	return pods
}

// reach returns the nodes of a cluster that have room for one of the Pods.
func reach(pods []*corev1.Pod, cluster *capacity.Cluster) sets.Set[string] {
	nodes := sets.New[string]()
	for _, node := range cluster.Nodes {
		alone := capacity.Cluster{Nodes: []capacity.Node{node}}
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return alone.HasRoom([]*corev1.Pod{pod}) }) {
			nodes.Insert(node.Name)
		}
	}
	return nodes
}

func overlap(a, b sets.Set[string]) bool { return a.Intersection(b).Len() > 0 }
