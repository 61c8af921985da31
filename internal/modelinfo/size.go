package modelinfo

import (
	"math"

	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// PodsPerGroup returns the number of Pods of one ServingGroup. Negative values count as 0.
func PodsPerGroup(spec *workloadv1alpha1.ModelServingSpec) int64 {
	var n int64
	for i := range spec.Template.Roles {
		r := &spec.Template.Roles[i]
		pods := multiply(int64(ptr.Deref(r.Replicas, 1)), 1+int64(r.WorkerReplicas))
		if n > math.MaxInt64-pods {
			return math.MaxInt64
		}
		n += pods
	}
	return n
}

// TotalPods returns the number of Pods in all ServingGroups. A group without Pods counts as one Pod, because it still
// causes work for the controller.
func TotalPods(spec *workloadv1alpha1.ModelServingSpec, replicas int32) int64 {
	return multiply(int64(replicas), max(PodsPerGroup(spec), 1))
}

// multiply returns a times b. It returns math.MaxInt64 on overflow, and 0 if either factor is not positive.
func multiply(a, b int64) int64 {
	switch {
	case a <= 0 || b <= 0:
		return 0
	case a > math.MaxInt64/b:
		return math.MaxInt64
	default:
		return a * b
	}
}
