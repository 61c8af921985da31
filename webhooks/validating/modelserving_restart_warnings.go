package validating

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var warnRestartContainer = newRule(Rule{
	ID: "restart-container", Effect: Warns, Field: "spec.template.roles[].*Template.metadata.annotations",
	Requirement: "the template has no such container, so the name has no effect unless a webhook adds one",
	Example:     names.AnnotationIgnoreRestarts + ": log when the container is logs",
	Fix:         "use container names, separated by commas",
})

func restartWarnings(template *workloadv1alpha1.PodTemplateSpec, path *field.Path) []Warning {
	if template == nil || template.Metadata == nil {
		return nil
	}
	containers := sets.New[string]()
	for _, c := range slices.Concat(template.Spec.InitContainers, template.Spec.Containers) {
		containers.Insert(c.Name)
	}
	var warnings []Warning
	for _, key := range []string{names.AnnotationIgnoreRestarts, names.AnnotationCountRestarts} {
		if unknown := slices.DeleteFunc(names.Containers(template.Metadata.Annotations[key]), containers.Has); len(unknown) > 0 {
			warnings = append(warnings, warnRestartContainer.warn(path.Child("metadata", "annotations").Key(key),
				"replace %q with one of %s", clip(unknown[0]), quotedList(sets.List(containers))))
		}
	}
	return warnings
}
