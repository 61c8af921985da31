package plan_test

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	estimate "github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/capacity/moveroom"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// This file simulates the scheduler when GPUs are limited. After the step "gpus N", each Pod needs one of N GPUs, and
// keeps it until the Pod fails or no longer exists. The scheduler places gangs as Volcano does, but has no priorities:
// free GPUs go to the group that asks first.

func (sim *simulation) freeGPUs() int {
	free := sim.gpus
	for _, p := range sim.ownedPods() {
		if p.Spec.NodeName != "" && p.Status.Phase != corev1.PodFailed {
			free--
		}
	}
	return free
}

// schedule binds a group's pending Pods as far as they fit, and marks the other pending Pods as unschedulable.
func (sim *simulation) schedule(group int) {
	replicas := sim.podsByReplica()[group]
	placed := sim.place(group, replicas)
	for _, id := range slices.Sorted(maps.Keys(replicas)) {
		for _, p := range replicas[id].pending() {
			switch {
			case slices.Contains(placed, p):
				sim.bind(p)
			case len(p.Status.Conditions) == 0:
				sim.changeStatus(p, func(w *gangwaytesting.PodWrapper) {
					w.Unschedulable(sim.timestamp().Time, "Insufficient nvidia.com/gpu")
				})
			}
		}
	}
}

func (r *roleReplicaPods) pending() []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(r.pods), func(p *corev1.Pod) bool { return p.Spec.NodeName != "" })
}

// place returns the pending Pods of a group that can be bound. It returns nothing unless the gang's minimum fits, and
// adds further role replicas only if all of their Pods fit.
func (sim *simulation) place(group int, replicas map[string]*roleReplicaPods) (placed []*corev1.Pod) {
	lacking := map[string]int{}
	pg, _ := sim.stores[podGroups].objects[names.Group(modelServingName, group)].(*schedulingv1beta1.PodGroup)
	if pg != nil {
		for _, s := range pg.Spec.SubGroupPolicy {
			lacking[s.Name] = int(*s.MinSubGroups * *s.SubGroupSize)
		}
		for role, n := range pg.Spec.MinTaskMember {
			lacking[role] = int(n)
		}
	} else if sim.gangWanted() {
		return nil
	}
	ids := slices.Sorted(maps.Keys(replicas))
	slices.SortStableFunc(ids, func(a, b string) int { return len(replicas[a].pending()) - len(replicas[b].pending()) })
	var optional []*roleReplicaPods
	for _, id := range ids {
		switch r := replicas[id]; {
		case !sim.hasAllPods(r):
		case lacking[r.role] > 0:
			lacking[r.role] -= len(r.pods)
			placed = append(placed, r.pending()...)
		default:
			optional = append(optional, r)
		}
	}
	free := sim.freeGPUs()
	if len(placed) > free || slices.ContainsFunc(slices.Collect(maps.Values(lacking)), func(n int) bool { return n > 0 }) {
		return nil
	}
	for _, r := range optional {
		if len(placed)+len(r.pending()) <= free {
			placed = append(placed, r.pending()...)
		}
	}
	return placed
}

func (sim *simulation) bind(pod *corev1.Pod) {
	sim.changeStatus(pod, func(p *gangwaytesting.PodWrapper) {
		p.Scheduled(sim.timestamp().Time, sim.selectNode(pod.Name))
		if hasBrokenImage(pod) {
			p.Waiting("ImagePullBackOff", "Back-off pulling image")
			return
		}
		if !sim.startFetch(p) {
			p.Starting(sim.timestamp().Time)
		}
	})
}

// scheduledReplicas returns, for each role, the number of replicas in a group whose Pods all have nodes.
func (sim *simulation) scheduledReplicas(all []*corev1.Pod, group int) map[string]int {
	scheduled := map[string]int{}
	for _, r := range sim.byReplica(all)[group] {
		if sim.hasAllPods(r) && len(r.pending()) == 0 {
			scheduled[r.role]++
		}
	}
	return scheduled
}

// confirmCapacity checks whether a failing replica fits on another node, as controllers/gather does before a move. The
// simulation limits only the total number of GPUs, so every node has capacity unless all GPUs are in use.
func (sim *simulation) confirmCapacity(s *state.Snapshot) {
	read := func() (estimate.View, error) {
		if sim.gpus > 0 && sim.freeGPUs() <= 0 {
			return estimate.View{Cluster: estimate.New(nil, nil)}, nil
		}
		var nodes []corev1.Node
		for _, name := range slices.Sorted(maps.Keys(sim.nodes)) {
			node := *sim.nodes[name]
			node.Status.Allocatable = nodeWithGPUs(name, "0").Status.Allocatable
			nodes = append(nodes, node)
		}
		return estimate.View{Cluster: estimate.New(nodes, nil)}, nil
	}
	var err error
	if s.Moves, err = moveroom.Confirm(s.ModelServing, s.Pods, s.Nodes, read); err != nil {
		sim.violate("%v", err)
	}
}
