package names

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// MaxPods is the number of Pods that Kubernetes supports in a cluster
// (https://kubernetes.io/docs/setup/best-practices/cluster-large). A larger ModelServing is a mistake, and would block
// the controller for all other models.
const MaxPods = 150_000

// PodsPerGroup returns the number of Pods of one ServingGroup. Negative values count as 0.
func PodsPerGroup(spec *workloadv1alpha1.ModelServingSpec) int64 { return modelinfo.PodsPerGroup(spec) }

// TotalPods returns the number of Pods in the given number of ServingGroups. A group without Pods counts as one Pod,
// because the controller still has to process it.
func TotalPods(spec *workloadv1alpha1.ModelServingSpec, replicas int32) int64 {
	return modelinfo.TotalPods(spec, replicas)
}
