package validating

import (
	gopath "path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

var warnVLLMCommand = newRule(Rule{
	ID: "vllm-command", Effect: Warns, Field: "spec.command",
	Requirement: "Gangway appends the model and all flags to the command, which must pass them to vLLM",
	Example:     "command: [sh, -c, vllm serve Qwen/Qwen3-8B]",
	Fix:         `use [vllm, serve], or end the script with exec vllm serve "$@"`,
})

var (
	// scriptFlag matches a shell's -c option, including in combined options such as -ec.
	scriptFlag = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// allArguments matches $@ and $*, with or without braces.
	allArguments = regexp.MustCompile(`\$\{?[@*]`)
)

// vllmCommandLineWarnings checks the VLLMService fields from which the Pod's command lines are built.
func vllmCommandLineWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) []Warning {
	return slices.Concat(
		commandWarnings(s.Command, spec.Child("command")),
		argumentWarnings(s.ExtraArgs, spec.Child("extraArgs")),
		modelNameWarnings(s.ModelName, spec.Child("modelName")),
		containerCommandLineWarnings(s.InitContainers, spec.Child("initContainers")))
}

func vllmCommandFailures(s server) []startupFailure {
	command := s.service.Command
	fix := vllmCommandFix(command)
	if fix == "" {
		return nil
	}
	// A shell script may start a server with its own arguments, so the failure is not certain if there is a script.
	script, hasShell := afterScriptFlag(command)
	isCertain := hasShell && len(script) == 0 || !hasShell && len(command) == 1
	return []startupFailure{{Warning: warnVLLMCommand.warn(s.containerPath.Child("command"), "%s", fix), value: fix, isCertain: isCertain}}
}

// afterScriptFlag returns the words that follow a shell's -c option: the script, the value of $0, and the arguments.
// found is false if words does not run a shell with -c.
func afterScriptFlag(words []string) (_ []string, found bool) {
	i := slices.IndexFunc(words, scriptFlag.MatchString)
	return words[i+1:], i > 0 && slices.ContainsFunc(words[:i], isShell)
}

// vllmCommandFix returns advice for a spec.command that is known not to work with the arguments that Gangway appends.
// It returns "" for any other command.
func vllmCommandFix(command []string) string {
	if script, hasShell := afterScriptFlag(command); hasShell {
		return scriptFix(script)
	}
	if len(command) == 1 && gopath.Base(command[0]) == "vllm" {
		return `add the entry "serve"`
	}
	if i := slices.Index(command, "serve"); i > 0 && i < len(command)-1 {
		return "remove " + flowList(command[i+1:]) + ", and use modelPath, engineArgs and extraArgs instead"
	}
	return ""
}

// scriptFix returns advice if a shell script would lose some of the arguments that Gangway appends, or "". words are
// the entries after the shell's -c option: the script, and the value of $0.
func scriptFix(words []string) string {
	if len(words) == 0 || !allArguments.MatchString(words[0]) {
		return `the shell drops them: use the form [sh, -c, 'exec vllm serve "$@"', vllm]`
	}
	if len(words) == 1 && !strings.Contains(words[0], "$0") {
		return `the shell treats the first of them as $0: add the entry "vllm" after the script`
	}
	return ""
}
