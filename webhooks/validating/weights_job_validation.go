package validating

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

var ruleWeightsJobPod = newRule(Rule{
	ID: "weights-job-pod", Effect: Rejects, Field: "spec.weights.jobPod",
	Requirement: "must be valid in a Pod",
	Example:     "a label with a space, a request above its limit, or an init container named " + weightsjob.Container,
	Fix:         "correct the value",
})

// validateJobPod checks weights.jobPod for common mistakes. If the API server rejects the download Job for another
// reason, the WeightsReady condition reports it.
func validateJobPod(pod *workloadv1alpha1.WeightsJobPod) (errs field.ErrorList) {
	if pod == nil {
		return nil
	}
	at := weightsPath.Child("jobPod")
	errs = slices.Concat(validateJobLabels(pod.Labels, at.Child("labels")), validateJobLabels(pod.NodeSelector, at.Child("nodeSelector")))
	if r := pod.Resources; r != nil {
		for _, name := range slices.Sorted(maps.Keys(r.Limits)) {
			if request, limit := r.Requests[name], r.Limits[name]; request.Cmp(limit) > 0 {
				errs = append(errs, ruleWeightsJobPod.invalid(at.Child("resources", "requests").Key(string(name)), request.String(),
					"request at most the limit of %s", limit.String()))
			}
		}
	}
	taken := []string{weightsjob.Container}
	for i := range limited(len(pod.InitContainers), &errs) {
		c, at := &pod.InitContainers[i], at.Child("initContainers").Index(i)
		if slices.Contains(taken, c.Name) || len(validation.IsDNS1123Label(c.Name)) > 0 {
			errs = append(errs, ruleWeightsJobPod.invalid(at.Child("name"), c.Name,
				"use a name of lowercase letters, digits and '-' that is not %q and that no other container uses", weightsjob.Container))
		}
		taken, errs = append(taken, c.Name), append(errs, validateImage(c.Image, at.Child("image"))...)
	}
	return errs
}

func validateJobLabels(labels map[string]string, at *field.Path) (errs field.ErrorList) {
	keys := slices.Sorted(maps.Keys(labels))
	for i := range limited(len(keys), &errs) {
		key, value := keys[i], labels[keys[i]]
		if len(validation.IsQualifiedName(key))+len(validation.IsValidLabelValue(value)) > 0 {
			errs = append(errs, ruleWeightsJobPod.invalid(at, key+": "+value,
				"use at most 63 letters, digits, '-', '_' and '.' for the name and for the value"))
		}
	}
	return errs
}
