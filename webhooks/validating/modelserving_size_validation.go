package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/managermemory"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

var ruleSize = newRule(Rule{
	ID: "size", Effect: Rejects, Field: "spec.replicas",
	Requirement: "the ServingGroups must not exceed 150000 Pods in total, the maximum for a Kubernetes cluster",
	Example:     "replicas: 2000000000",
	Fix:         "decrease replicas, or the replicas or workerReplicas of a role",
})

func validateSize(ms *workloadv1alpha1.ModelServing, replicas int32, path *field.Path) field.ErrorList {
	if modelinfo.TotalPods(&ms.Spec, replicas) <= names.MaxPods {
		return nil
	}
	per := modelinfo.PodsPerGroup(&ms.Spec)
	switch {
	case per > names.MaxPods:
		return field.ErrorList{ruleSize.invalid(path, replicas, "each group would have %d Pods: "+
			"decrease the replicas or workerReplicas of a role", per)}
	case per > 1:
		return field.ErrorList{ruleSize.invalid(path, replicas, "use at most %d, or use smaller roles: each group has %d Pods", names.MaxPods/per, per)}
	default:
		return field.ErrorList{ruleSize.invalid(path, replicas, "use at most %d", names.MaxPods)}
	}
}

var ruleMemory = newRule(Rule{
	ID: "manager-memory", Effect: Rejects, Field: "spec.replicas",
	Requirement: "the manager must have enough memory to track all Pods",
	Example:     "replicas: 100000 with a memory limit of 1Gi",
	Fix:         "decrease replicas, or raise resources.limits.memory of the manager",
})

// Memory rejects a ModelServing that has more Pods than the manager can track with the given memory limit in bytes. A
// limit of 0 means no limit. A model that already exceeded the limit is accepted if it does not add Pods. old is nil on
// creation.
func Memory(ms, old *workloadv1alpha1.ModelServing, bytes int64) field.ErrorList {
	replicas, limit := ptr.Deref(ms.Spec.Replicas, 1), managermemory.Limit(bytes)
	pods := modelinfo.TotalPods(&ms.Spec, replicas)
	err := limit.Check(&ms.Spec, pods, 0)
	if err == nil || pods > names.MaxPods {
		return nil
	}
	if old != nil {
		if had := modelinfo.TotalPods(&old.Spec, ptr.Deref(old.Spec.Replicas, 1)); pods <= had && limit.Check(&old.Spec, had, 0) != nil {
			return nil
		}
	}
	return field.ErrorList{ruleMemory.invalid(field.NewPath("spec", "replicas"), replicas, "%s", err.Error())}
}
