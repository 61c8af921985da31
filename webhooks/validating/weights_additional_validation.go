package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

var (
	ruleWeightsTwice = newRule(Rule{
		ID: "weights-twice", Effect: Rejects, Field: "spec.weights.additional[].model",
		Requirement: "each repository can be listed only once, because the engine looks it up by name",
		Example:     "two revisions of one adapter",
		Fix:         "remove this entry",
	})
	warnWeightsOffline = newRule(Rule{
		ID: "weights-offline", Effect: Warns, Field: engineFields,
		Requirement: "with weights, Pods run with HF_HUB_OFFLINE and cannot download other repositories",
		Example:     "weights with an adapter, draft model or tokenizer from the Hugging Face Hub",
		Fix:         "add it to weights.additional",
	})
	warnWeightsHubCache = newRule(Rule{
		ID: "weights-hub-cache", Effect: Warns, Field: "spec.env, *Template.spec.containers[].env",
		Requirement: "the engine finds weights.additional only in offline mode and with Gangway's " + initcontainer.EnvHubCache,
		Example:     `weights.additional with HF_HUB_OFFLINE: "0"`,
		Fix:         "remove the variable",
	})
)

func validateAdditionalWeights(w *workloadv1alpha1.WeightsSpec) field.ErrorList {
	var errs field.ErrorList
	for i := range limited(len(w.Additional), &errs) {
		a, entry := &w.Additional[i], additionalEntry(i)
		model := entry.path.Child("model")
		errs = slices.Concat(errs, validateWeightsModel(a.Model, model, entry), validateChoiceOfFiles(a.Revision, a.Include, entry.path))
		// Repository names on the Hugging Face Hub are case-insensitive.
		first := slices.IndexFunc(w.Additional, func(b workloadv1alpha1.AdditionalWeights) bool { return strings.EqualFold(a.Model, b.Model) })
		switch shown := withoutCredentials(a.Model); {
		case !download.IsHubName(a.Model):
		case strings.EqualFold(a.Model, w.Model):
			errs = append(errs, ruleWeightsTwice.invalid(model, shown, "it is the main model, which is at $(MODEL_PATH): %s", ruleWeightsTwice.Fix))
		case first < i:
			errs = append(errs, ruleWeightsTwice.invalid(model, shown, "%s already lists it: %s", additionalEntry(first), ruleWeightsTwice.Fix))
		}
	}
	return errs
}

func additionalEntry(i int) weightsEntry {
	return weightsEntry{weightsPath.Child("additional").Index(i)}
}

// offlineWarnings warns about additional repositories that a command names but that the engine cannot load, because it
// runs without access to the Hugging Face Hub.
func offlineWarnings(w *workloadv1alpha1.WeightsSpec, command commandline.Command, path *field.Path) []Warning {
	var warnings []Warning
	var missing []string
	for _, name := range engine.OtherRepositories(command) {
		i := slices.IndexFunc(w.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return strings.EqualFold(a.Model, name) })
		switch {
		case strings.EqualFold(name, w.Model):
			warnings = append(warnings, warnWeightsOffline.warn(path, "the engine cannot download %q: replace it with $(MODEL_PATH)", name))
		case i < 0:
			missing = append(missing, name)
		case w.Additional[i].Model != name:
			warnings = append(warnings, warnWeightsOffline.warn(path, "the engine cannot download %q: spell it as in weights.additional", name))
		}
	}
	if len(missing) > 0 {
		warnings = append(warnings, warnWeightsOffline.warn(path, "the engine cannot download %s: %s", quotedList(missing), warnWeightsOffline.Fix))
	}
	return warnings
}

// hubCacheWarnings warns about environment variables that would keep the engine from finding the downloaded
// weights.additional.
func hubCacheWarnings(w *workloadv1alpha1.WeightsSpec, env []corev1.EnvVar, path *field.Path) []Warning {
	var warnings []Warning
	for i, v := range env {
		isOnline := v.Name == engine.OfflineVariable && v.ValueFrom == nil && !engine.IsOffline(v.Value)
		if len(w.Additional) > 0 && (isOnline || v.Name == initcontainer.EnvHubCache) && len(warnings) < maxErrors {
			warnings = append(warnings, warnWeightsHubCache.warn(path.Index(i), "remove your own %s", v.Name))
		}
	}
	return warnings
}
