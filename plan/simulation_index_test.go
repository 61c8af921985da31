package plan_test

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// indexes caches the lookups that the checks repeat between two changes of the cluster. Callers must not modify the
// results.
type indexes struct {
	pods      index[[]*corev1.Pod]
	revisions index[map[string]*appsv1.ControllerRevision]
	// replicas is the cached result of sortByReplica for the Pods in sorted.
	replicas map[int]map[string]*roleReplicaPods
	sorted   []*corev1.Pod
}

// index caches a value that is derived from one owner's objects in a store.
type index[T any] struct {
	events int
	owner  types.UID
	value  T
}

// get returns the cached value. It first rebuilds the value if the store or the owner has changed.
func (x *index[T]) get(s *store, owner types.UID, build func() T) T {
	if x.events != len(s.events) || x.owner != owner {
		*x = index[T]{len(s.events), owner, build()}
	}
	return x.value
}

// ownedPods returns the Pods that the ModelServing controls, sorted by name.
func (sim *simulation) ownedPods() []*corev1.Pod {
	s, uid := sim.stores[pods], sim.modelServing().UID
	return sim.indexes.pods.get(s, uid, func() []*corev1.Pod {
		out := make([]*corev1.Pod, 0, len(s.objects))
		for _, o := range s.list() {
			if controlledBy(o, uid) {
				out = append(out, o.(*corev1.Pod))
			}
		}
		return out
	})
}

// revision returns the ModelServing's ControllerRevision with the given hash, or nil if there is none.
func (sim *simulation) revision(hash string) *appsv1.ControllerRevision {
	s, uid := sim.stores[revisions], sim.modelServing().UID
	return sim.indexes.revisions.get(s, uid, func() map[string]*appsv1.ControllerRevision {
		byHash := map[string]*appsv1.ControllerRevision{}
		for _, o := range s.list() {
			if controlledBy(o, uid) {
				byHash[hashOf(o.GetName())] = o.(*appsv1.ControllerRevision)
			}
		}
		return byHash
	})[hash]
}

// podsByReplica returns the ModelServing's Pods by group ordinal and role replica ID.
func (sim *simulation) podsByReplica() map[int]map[string]*roleReplicaPods {
	return sim.byReplica(sim.ownedPods())
}

// byReplica returns the given Pods by group ordinal and role replica ID. It caches the last result by pointer, which is
// safe because stored Pods never change.
func (sim *simulation) byReplica(all []*corev1.Pod) map[int]map[string]*roleReplicaPods {
	x := &sim.indexes
	if !slices.Equal(x.sorted, all) {
		x.sorted, x.replicas = all, sortByReplica(all)
	}
	return x.replicas
}
