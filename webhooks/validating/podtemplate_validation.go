package validating

import (
	"github.com/distribution/reference"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// The API server validates Pod templates (see podtemplate_dry_run.go). This file adds rules for values that the API
// server accepts but no node can use, and for fields that the API server accepts in a template but rejects in a Pod.
var (
	rulePodImage = newRule(Rule{
		ID: "pod-image", Effect: Rejects, Field: "*Template.spec.containers[].image",
		Requirement: "must be an image reference ([registry/]repository[:tag][@digest]) with a lowercase repository",
		Example:     "image: registry.example/LLM:1",
		Fix:         "correct the name of the image",
	})
	rulePodPriority = newRule(Rule{
		ID: "pod-priority", Effect: Rejects, Field: "*Template.spec.{priority,preemptionPolicy,overhead}",
		Requirement: "the API server computes this field from priorityClassName or runtimeClassName",
		Example:     "priority: 1000",
		Fix:         "remove it, and set the name of the class",
	})
	rulePodNodeName = newRule(Rule{
		ID: "pod-node-name", Effect: Rejects, Field: "*Template.spec.nodeName",
		Requirement: "must not be set together with schedulingGates",
		Example:     "nodeName: a and schedulingGates: [{name: b}]",
		Fix:         "remove one of them",
	})
)

func validatePodTemplate(t *workloadv1alpha1.PodTemplateSpec, path *field.Path) field.ErrorList {
	spec, at := &t.Spec, path.Child("spec")
	errs := validatePodOnlyFields(spec, at)
	if len(spec.Containers) == 0 {
		errs = append(errs, field.Required(at.Child("containers"), "a Pod must have a container; add one").WithOrigin(rulePodTemplate.ID))
	}
	for i := range limited(len(spec.InitContainers), &errs) {
		errs = append(errs, validateImage(spec.InitContainers[i].Image, at.Child("initContainers").Index(i).Child("image"))...)
	}
	for i := range limited(len(spec.Containers), &errs) {
		errs = append(errs, validateImage(spec.Containers[i].Image, at.Child("containers").Index(i).Child("image"))...)
	}
	return errs
}

// maxImage is a length limit that exceeds any valid image reference, which has a repository of up to 255 characters, a
// tag of up to 128, and a digest.
const maxImage = 1024

// validateImage parses an image reference as the kubelet does, because the API server accepts any text.
func validateImage(image string, path *field.Path) field.ErrorList {
	if image == "" {
		return field.ErrorList{rulePodImage.required(path, "set the image, for example \"registry.example/llm:1\"")}
	}
	if len(image) > maxImage {
		return field.ErrorList{rulePodImage.invalid(path, image, "shorten it to fewer than %d characters", maxImage)}
	}
	if _, err := reference.ParseNormalizedNamed(image); err != nil {
		return field.ErrorList{rulePodImage.invalid(path, image, "correct it: %s", clipDetail(err.Error()))}
	}
	return nil
}

// validatePodOnlyFields rejects settings that the API server accepts in a Pod template, but would reject when a Pod is
// created from that template.
func validatePodOnlyFields(spec *corev1.PodSpec, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if p := spec.Priority; p != nil && *p != 0 && spec.PriorityClassName == "" {
		errs = append(errs, rulePodPriority.invalid(path.Child("priority"), *p, "remove it, and set priorityClassName"))
	}
	if p := spec.PreemptionPolicy; p != nil && *p == corev1.PreemptNever && spec.PriorityClassName == "" {
		errs = append(errs, rulePodPriority.invalid(path.Child("preemptionPolicy"), string(*p), "remove it, and set priorityClassName"))
	}
	if len(spec.Overhead) > 0 && spec.RuntimeClassName == nil {
		errs = append(errs, rulePodPriority.invalid(path.Child("overhead"), int64(len(spec.Overhead)), "remove it, and set runtimeClassName"))
	}
	if spec.NodeName != "" && len(spec.SchedulingGates) > 0 {
		errs = append(errs, rulePodNodeName.invalid(path.Child("nodeName"), spec.NodeName, "remove it, or remove schedulingGates"))
	}
	return errs
}
