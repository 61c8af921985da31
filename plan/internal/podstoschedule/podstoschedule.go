// Package podstoschedule determines which Pods of a ServingGroup the scheduler has to place next.
package podstoschedule

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/state"
)

// OfGang returns the unscheduled Pods that a group's gang needs to reach its minimum size. If the gang needs no more,
// it returns the unscheduled Pods of the first role replica that is waiting for nodes.
func OfGang(api gang.API, main gang.Object, g *state.Group) []*corev1.Pod {
	var required, first []*corev1.Pod
	counted := map[string]int{}
	for _, r := range g.Replicas {
		if r.Complete && len(OfReplica(r)) == 0 {
			counted[r.Role]++
		}
	}
	for _, r := range g.Replicas {
		switch pods := OfReplica(r); {
		case len(pods) == 0:
		case counted[r.Role] < api.MinReplicas(main, r.Role, len(r.Pods)):
			counted[r.Role]++
			required = append(required, pods...)
		case first == nil:
			first = pods
		}
	}
	if required == nil {
		return first
	}
	return required
}

// OfReplica returns a role replica's Pods that have no node yet and are not terminating.
func OfReplica(r *state.Replica) (pods []*corev1.Pod) {
	for _, p := range r.Pods {
		if p.Spec.NodeName == "" && !p.IsTerminating() {
			pods = append(pods, p.Pod)
		}
	}
	return pods
}

// Gates returns the names of a Pod's scheduling gates. It omits Kueue's gates, because a user who removed them would bypass the quota.
func Gates(pod *corev1.Pod) (names []string) {
	for _, gate := range pod.Spec.SchedulingGates {
		if !strings.HasPrefix(gate.Name, kueuepod.Prefix) {
			names = append(names, gate.Name)
		}
	}
	return names
}
