package validating

import (
	gopath "path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

var (
	warnVLLMCommand = newRule(Rule{
		ID: "vllm-command", Effect: Warns, Field: "spec.command",
		Requirement: "Gangway appends the model and all flags to the command, which must pass them to vLLM",
		Example:     "command: [sh, -c, vllm serve Qwen/Qwen3-8B]",
		Fix:         `use [vllm, serve], or end the script with exec vllm serve "$@"`,
	})
	warnDtype = newRule(Rule{
		ID: "engine-dtype", Effect: Warns, Field: "spec.engineArgs.dtype",
		Requirement: "vLLM does not start with a dtype that it does not know",
		Example:     "dtype: bf16",
		Fix:         "use one of the names that the message lists",
	})
)

var (
	// scriptFlag matches the -c of a shell, also among other options as in -ec.
	scriptFlag = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// allArguments matches $@ and $*, with or without braces.
	allArguments = regexp.MustCompile(`\$\{?[@*]`)
)

// vllmCommandLineWarnings checks the fields from which the command lines of the Pod are built.
func vllmCommandLineWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) []Warning {
	warnings := slices.Concat(
		commandWarnings(s.Command, spec.Child("command")),
		argumentWarnings(s.ExtraArgs, spec.Child("extraArgs")),
		modelNameWarnings(s.ModelName, spec.Child("modelName")),
		containerCommandLineWarnings(s.InitContainers, spec.Child("initContainers")))
	if fix := vllmCommandFix(s.Command); fix != "" {
		warnings = append(warnings, warnVLLMCommand.warn(spec.Child("command"), "%s", fix))
	}
	if dtype := s.EngineArgs.Dtype; dtype != "" && !slices.Contains(engine.VLLM.DTypes, dtype) {
		warnings = append(warnings, warnDtype.warn(spec.Child("engineArgs", "dtype"),
			"replace %q with one of %s", clip(dtype), strings.Join(engine.VLLM.DTypes, ", ")))
	}
	return warnings
}

// vllmCommandFix returns how to correct a command that is known not to work with Gangway's arguments, or "".
func vllmCommandFix(command []string) string {
	if i := slices.IndexFunc(command, scriptFlag.MatchString); i > 0 && slices.ContainsFunc(command[:i], isShell) {
		return scriptFix(command[i+1:])
	}
	if len(command) == 1 && gopath.Base(command[0]) == "vllm" {
		return `add the entry "serve"`
	}
	if i := slices.Index(command, "serve"); i > 0 && i < len(command)-1 {
		return "remove " + flowList(command[i+1:]) + ", and use modelPath, engineArgs and extraArgs instead"
	}
	return ""
}

// scriptFix checks what follows the -c of a shell: the script, and the value of $0.
func scriptFix(words []string) string {
	if len(words) == 0 || !allArguments.MatchString(words[0]) {
		return `the shell drops them: use the form [sh, -c, 'exec vllm serve "$@"', vllm]`
	}
	if len(words) == 1 && !strings.Contains(words[0], "$0") {
		return `the shell takes the first of them as $0: add the entry "vllm" after the script`
	}
	return ""
}
