package validating

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

const engineFields = "spec.extraArgs, *Template.spec.containers[]"

var (
	warnWeightsUnused = newRule(Rule{
		ID: "weights-unused", Effect: Warns, Field: engineFields,
		Requirement: "the engine finds the downloaded weights only at $(MODEL_PATH)",
		Example:     "weights with args: [--model, Qwen/Qwen3-8B]",
		Fix:         "give the engine $(MODEL_PATH) as its model",
	})
	warnWeightsFlag = newRule(Rule{
		ID: "weights-flag", Effect: Warns, Field: engineFields,
		Requirement: "spec.weights determines which files are downloaded and where they are stored",
		Example:     "weights with --revision or --download-dir",
		Fix:         "remove the flag, and use weights.revision or weights.claimName",
	})
)

// shellModelPath matches an argument whose value starts with $MODEL_PATH or ${MODEL_PATH}, which only a shell would
// expand.
var shellModelPath = regexp.MustCompile(`^(-\S+=)?\$(MODEL_PATH\b|\{MODEL_PATH\})`)

// weightsCommandWarnings warns if a container's command line does not use the weights that Gangway downloads, or
// conflicts with spec.weights.
func weightsCommandWarnings(w *workloadv1alpha1.WeightsSpec, c *corev1.Container, path *field.Path) []Warning {
	var warnings []Warning
	arguments := slices.Concat(c.Command, c.Args)
	if slices.ContainsFunc(arguments, shellModelPath.MatchString) && !slices.ContainsFunc(arguments, isShell) {
		warnings = append(warnings, warnWeightsUnused.warn(path, "without a shell, $MODEL_PATH is not expanded: write it with parentheses"))
	}
	// Gangway turns offline mode on, unless the user sets the variable.
	isOffline := !setsVariable(c, engine.OfflineVariable) || engine.IsOffline(commandline.Own(c).Variable(engine.OfflineVariable))
	for _, command := range commandline.All(c) {
		if len(warnings) >= maxErrors {
			break
		}
		model := remoteModel(command, w.Model, isOffline)
		isAdditional := slices.ContainsFunc(w.Additional, func(a workloadv1alpha1.AdditionalWeights) bool { return a.Model == model })
		if model != "" && !isAdditional {
			warnings = append(warnings, warnWeightsUnused.warn(path, "replace %q with $(MODEL_PATH)", clip(model)))
		}
		warnings = append(warnings, downloadFlagWarnings(w, command, path)...)
		if isOffline {
			warnings = append(warnings, offlineWarnings(w, command, path)...)
		}
	}
	return warnings
}

func setsVariable(c *corev1.Container, name string) bool {
	return slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == name })
}

// remoteModel returns the remote model that a command would load instead of the downloaded weights, or "". If the
// container may access the Hugging Face Hub, another repository does not count, because the container may serve it on
// purpose.
func remoteModel(command commandline.Command, downloaded string, isOffline bool) string {
	// Treat "serve" as a flag, because the model follows it. Ignore -m, which is also a Python flag.
	flags := slices.DeleteFunc(append(engine.ModelFlags(), "serve"), func(name string) bool { return name == "-m" })
	model, isNamed := command.Value(flags...)
	if !isNamed && len(command.Words) > 0 && command.Words[0] == downloaded {
		return downloaded // The entrypoint of vLLM's image takes the model as its first argument.
	}
	name, _, _ := strings.Cut(model, ":") // llama.cpp accepts a quantization suffix after the name.
	if name == downloaded || isOffline && engine.IsRepository(name) || objectStorage.MatchString(model) {
		return withoutCredentials(model)
	}
	return ""
}

func downloadFlagWarnings(w *workloadv1alpha1.WeightsSpec, command commandline.Command, path *field.Path) []Warning {
	var warnings []Warning
	downloaded := cmp.Or(w.Revision, "main")
	if revision, isSet := command.Value("--revision"); isSet && revision != downloaded {
		warnings = append(warnings, warnWeightsFlag.warn(path,
			"--revision has no effect, and the engine loads %q: move its value to weights.revision", clip(withoutCredentials(downloaded))))
	}
	if command.Has("--download-dir") {
		effect := "has no effect on the model"
		if len(w.Additional) > 0 {
			effect = "hides weights.additional from the engine"
		}
		warnings = append(warnings, warnWeightsFlag.warn(path, "--download-dir %s: remove it", effect))
	}
	return warnings
}
