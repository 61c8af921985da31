package revision

import (
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/apiserverdefaults"
)

// canonicalRole copies the fields of a role that determine its Pods, without the defaults that the API
// server sets (k8s.io/kubernetes, pkg/apis/core/v1/defaults.go). Templates with and without explicit
// defaults create equal Pods, and so have equal revisions.
func canonicalRole(in *workloadv1alpha1.Role) workloadv1alpha1.Role {
	out := workloadv1alpha1.Role{
		Name:           in.Name,
		EntryTemplate:  *canonicalTemplate(&in.EntryTemplate),
		WorkerReplicas: in.WorkerReplicas,
	}
	// Without workers, the worker template is not used.
	if in.WorkerReplicas > 0 && in.WorkerTemplate != nil {
		out.WorkerTemplate = canonicalTemplate(in.WorkerTemplate)
	}
	return out
}

func canonicalTemplate(in *workloadv1alpha1.PodTemplateSpec) *workloadv1alpha1.PodTemplateSpec {
	out := in.DeepCopy()
	if m := out.Metadata; m != nil && len(m.Labels) == 0 && len(m.Annotations) == 0 {
		out.Metadata = nil
	}
	// The ModelServing's schedulerName overrides this field in every Pod.
	out.Spec.SchedulerName = ""
	apiserverdefaults.Remove(&out.Spec)
	return out
}
