package names

import workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"

// PodsOfGroup is the former name of PodsPerGroup.
//
// Deprecated: Use [PodsPerGroup].
func PodsOfGroup(spec *workloadv1alpha1.ModelServingSpec) int64 { return PodsPerGroup(spec) }

// Size is the former name of TotalPods.
//
// Deprecated: Use [TotalPods].
func Size(spec *workloadv1alpha1.ModelServingSpec, replicas int32) int64 {
	return TotalPods(spec, replicas)
}

// LongestModelServing returns the maximum length of the name of a ModelServing with this spec.
//
// Deprecated: Use [Longest].
func LongestModelServing(ms *workloadv1alpha1.ModelServing) int {
	return MaxLength - (len(Longest(ms).Name) - len(ms.Name))
}

// RoleReplicaOrdinal returns the ordinal in the ID of a role replica.
//
// Deprecated: Use the ordinals in a state.View.
func RoleReplicaOrdinal(role, roleReplica string) (int, bool) {
	return ordinalAfter(role+"-", roleReplica)
}

// PodIndex returns the index in the name of a Pod.
//
// Deprecated: Use the indexes in a state.View.
func PodIndex(group, roleReplica, pod string) (int, bool) {
	return ordinalAfter(group+"-"+roleReplica+"-", pod)
}
