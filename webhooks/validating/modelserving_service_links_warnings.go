package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var warnServiceLinks = newRule(Rule{
	ID: "service-links", Effect: Warns, Field: "metadata.name",
	Requirement: "a Service named vllm sets VLLM_PORT to a URL in its namespace's Pods, which prevents vLLM from starting",
	Example:     "name: vllm",
	Fix:         "set enableServiceLinks: false in the Pod templates, or use another name",
})

func serviceLinkWarnings(ms *workloadv1alpha1.ModelServing) []Warning {
	if names.Service(ms.Name) != "vllm" {
		return nil
	}
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		for _, t := range []*workloadv1alpha1.PodTemplateSpec{&role.EntryTemplate, role.WorkerTemplate} {
			if t != nil && ptr.Deref(t.Spec.EnableServiceLinks, true) {
				return []Warning{warnServiceLinks.warn(field.NewPath("metadata", "name"), "%s", warnServiceLinks.Fix)}
			}
		}
	}
	return nil
}
