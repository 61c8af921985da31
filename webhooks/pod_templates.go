package webhooks

import (
	"fmt"
	"maps"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
	"github.com/gangway-serving/gangway/webhooks/internal/firstpod"
)

// podTemplate describes one of a model's Pod templates, for validation in a dry run.
type podTemplate struct {
	// id matches the template in the new version of the model with the same template in the old version.
	id string
	// path is the template's field path in the model.
	path string
	// source contains the model's fields that define the template. It is compared to detect whether an update changes
	// the template.
	source any
	spec   func() corev1.PodTemplateSpec
	// pod returns the first Pod that the controller creates from the template.
	pod func() *corev1.Pod
}

func modelServingTemplates(ms *workloadv1alpha1.ModelServing) []podTemplate {
	ms = engineplugin.Expand(ms)
	var templates []podTemplate
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		for index, template := range []*workloadv1alpha1.PodTemplateSpec{&role.EntryTemplate, role.WorkerTemplate} {
			if template == nil || index > 0 && role.WorkerReplicas <= 0 {
				continue
			}
			field := [...]string{"entryTemplate", "workerTemplate"}[index]
			templates = append(templates, podTemplate{
				id:     role.Name + "/" + field,
				path:   fmt.Sprintf("spec.template.roles[%d].%s", i, field),
				source: modelServingSource{ms.Spec.SchedulerName, template, ms.Spec.Plugins, ms.Spec.Weights},
				spec:   func() corev1.PodTemplateSpec { return modelServingSpec(ms, template) },
				pod:    func() *corev1.Pod { return modelServingPod(ms, role, index) },
			})
		}
	}
	return templates
}

type modelServingSource struct {
	schedulerName string
	template      *workloadv1alpha1.PodTemplateSpec
	plugins       []workloadv1alpha1.PluginSpec
	weights       *workloadv1alpha1.WeightsSpec
}

func modelServingSpec(ms *workloadv1alpha1.ModelServing, template *workloadv1alpha1.PodTemplateSpec) corev1.PodTemplateSpec {
	spec := corev1.PodTemplateSpec{Spec: template.Spec}
	if m := template.Metadata; m != nil {
		spec.Labels, spec.Annotations = m.Labels, m.Annotations
	}
	spec.Spec.SchedulerName = ms.Spec.SchedulerName
	return spec
}

func modelServingPod(ms *workloadv1alpha1.ModelServing, role *workloadv1alpha1.Role, index int) *corev1.Pod {
	pod := firstpod.OfRole(ms, role, index)
	initcontainer.RequestExpectedDiskSpace(&pod.Spec, ms)
	// Remove these fields so that the Pod is not part of a gang and the API server does not call Gangway's Pod webhook.
	// In addition, a new ModelServing does not have a UID for an owner reference yet.
	delete(pod.Labels, names.LabelGroup)
	delete(pod.Annotations, names.AnnotationGroupName)
	delete(pod.Annotations, names.AnnotationTaskSpec)
	pod.OwnerReferences = nil
	return withValidNames(pod)
}

func vllmServiceTemplates(v *aiinfrav1alpha1.VLLMService) []podTemplate {
	template := vllm.Deployment(v).Spec.Template
	return []podTemplate{{
		path: "spec", source: []any{&template, v.Spec.Weights},
		spec: func() corev1.PodTemplateSpec { return template },
		pod: func() *corev1.Pod {
			return withValidNames(&corev1.Pod{
				Namespace: v.Namespace, Name: v.Name, Labels: maps.Clone(template.Labels), Annotations: template.Annotations,
				Spec: *firstpod.OfVLLMService(v),
			})
		},
	}}
}

// withValidNames replaces an invalid Pod name and removes Gangway's labels if their values are invalid. These values
// are derived from the name of the model or a role, which package validating checks separately.
func withValidNames(pod *corev1.Pod) *corev1.Pod {
	if len(validation.IsDNS1123Subdomain(pod.Name)) > 0 {
		pod.Name = "dry-run"
	}
	for _, key := range append(names.ReservedLabels(), names.LabelVLLMService) {
		if len(validation.IsValidLabelValue(pod.Labels[key])) > 0 {
			delete(pod.Labels, key)
		}
	}
	return pod
}

// changedTemplates returns the templates that are new or differ from their version in old, and the old versions of the
// templates that differ.
func changedTemplates(templates, old []podTemplate) (changed, before []podTemplate) {
	byID := make(map[string]*podTemplate, len(old))
	for i := range old {
		byID[old[i].id] = &old[i]
	}
	for i := range templates {
		previous := byID[templates[i].id]
		if previous != nil && reflect.DeepEqual(templates[i].source, previous.source) {
			continue
		}
		changed = append(changed, templates[i])
		if previous != nil {
			before = append(before, *previous)
		}
	}
	return changed, before
}
