package validating

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/plan/names"
)

const serverArgsFields = "spec.extraArgs, *Template.spec.containers[].args"

var (
	warnUnsetVariable = newRule(Rule{
		ID: "variable-not-replaced", Effect: Warns, Field: "spec.extraArgs, *.{containers,initContainers}[]",
		Requirement: "the command references a variable that is not set or not expanded",
		Example:     "args: [--node-rank=$(LWS_WORKER_INDEX)], or $PORT without a shell",
		Fix:         "set it in env, or use the one that the message names, and write it as $(NAME)",
	})
	warnNoNumber = newRule(Rule{
		ID: "engine-flag-number", Effect: Warns, Field: serverArgsFields,
		Requirement: "the engine cannot start unless this flag's value is an integer",
		Example:     "args: [--tensor-parallel-size=auto]",
		Fix:         "use a number",
	})
	warnDtype = newRule(Rule{
		ID: "engine-dtype", Effect: Warns, Field: "spec.engineArgs.dtype, " + serverArgsFields,
		Requirement: "the engine cannot start with an unknown dtype",
		Example:     "dtype: bf16",
		Fix:         "use one of the names that the message lists",
	})
	warnShutdownUnsupported = newRule(Rule{
		ID: "shutdown-old-version", Effect: Warns, Field: "spec.image, *Template.spec.containers[].image",
		Requirement: "vLLM versions before 0.18 cannot start with --shutdown-timeout",
		Example:     "shutdownTimeoutSeconds: 60 with image: vllm/vllm-openai:v0.11.0",
		Fix:         "use a newer image, or use gatewayRef.drainSeconds instead of the timeout",
	})
	warnIncompleteCommand = newRule(Rule{
		ID: "engine-command", Effect: Warns, Field: engineArgsField,
		Requirement: "the command does not start the engine with its model and flags",
		Example:     "command: [sh, -c] with args: [vllm, serve, Qwen/Qwen3-8B]",
		Fix:         "use command: [vllm, serve], and make the model the first argument",
	})
)

// startupFailure is a reason why an engine's command cannot start. It is normally only a warning, because a wrapper, an
// image or a cluster policy can change the command in ways that admission cannot see. An edit is rejected only if it
// introduces a failure that is certain.
type startupFailure struct {
	Warning
	// value is the offending value. Together with the rule, it matches a failure in the new object with the same
	// failure in the old object.
	value     string
	isCertain bool
	// isConfirmedBy reports whether an old server, which the edit replaces, proves that the failure is certain. It can
	// be nil.
	isConfirmedBy func(old server) bool
}

func startupFailures(s server) []startupFailure {
	return slices.Concat(unsetVariableFailures(s), shellVariableFailures(s), numberFailures(s), dtypeFailures(s), shutdownFailures(s), commandFailures(s), rankFailures(s))
}

// counterparts maps LeaderWorkerSet environment variables to their ModelServing equivalents.
var counterparts = map[string]string{
	"LWS_GROUP_SIZE": names.EnvGroupSize, "LWS_WORKER_INDEX": names.EnvWorkerIndex, "LWS_LEADER_ADDRESS": names.EnvEntryAddress,
}

func unsetVariableFailures(s server) (failures []startupFailure) {
	vital := vitalVariables(s)
	check := func(c *corev1.Container, path *field.Path, isServer bool) {
		for _, name := range commandline.Unset(c) {
			if len(failures) >= maxErrors {
				return
			}
			failure := startupFailure{Warning: warnUnsetVariable.warn(path, "%s is not set: %s", clip(name), variableFix(s, name)), value: name}
			if commandline.IsOfLeaderWorkerSet(name) {
				failure.value = "LWS_" // Treat them as one failure: a policy that injects one LWS_ variable injects the others too.
			}
			if isServer && slices.Contains(vital, name) && len(c.EnvFrom) == 0 {
				failure.isCertain = commandline.IsOfLeaderWorkerSet(name)
				// If the old object had to set the variable itself, nothing else injects it.
				failure.isConfirmedBy = func(old server) bool { return old.sets(name) }
			}
			failures = append(failures, failure)
		}
	}
	for i := range s.pod.InitContainers {
		check(&s.pod.InitContainers[i], s.podPath.Child("initContainers").Index(i), false)
	}
	for i := range s.pod.Containers {
		if i == s.Index {
			check(&s.pod.Containers[i], s.argsPath, true)
		} else {
			check(&s.pod.Containers[i], s.podPath.Child("containers").Index(i), false)
		}
	}
	return failures
}

func variableFix(s server, name string) string {
	switch counterpart := counterparts[name]; {
	case counterpart != "" && s.service == nil:
		return "use " + counterpart + " instead"
	case name == weightsmount.EnvModelPath:
		return "add spec.weights, or specify the model directly"
	default:
		return "set it in env before it is used, or specify the value directly"
	}
}

// vitalVariables returns the environment variables without which the engine certainly cannot start, because they supply
// a numeric flag, the model, or the address of the other Pods.
func vitalVariables(s server) (vital []string) {
	if !s.IsCertain() {
		return nil
	}
	flags := s.NumberFlags()
	if address, found := s.JoinFlag(); found {
		flags = append(flags, address)
	}
	if model, found := s.Last(s.Engine.ModelFlag...); found {
		flags = append(flags, model)
	}
	written := s.Written().Words
	for _, flag := range flags {
		vital = append(vital, commandline.References(strings.Join(written[flag.Index:][:len(flag.Words)], " "))...)
	}
	if i := s.PositionalModel(); i >= 0 {
		vital = append(vital, commandline.References(written[i])...)
	}
	return vital
}

// shellVariable matches an argument whose value starts with $NAME or ${NAME}, which only a shell would expand.
var shellVariable = regexp.MustCompile(`^(?:-\S+=)?(\$([A-Z_]\w*)|\$\{([A-Za-z_]\w*)\})`)

func shellVariableFailures(s server) (failures []startupFailure) {
	numbers := s.NumberFlags()
	for i, word := range s.Written().Words {
		match := shellVariable.FindStringSubmatch(word)
		if match == nil || len(failures) >= maxErrors {
			continue
		}
		name := match[2] + match[3]
		if name == weightsmount.EnvModelPath && s.Arguments().Variable(name) != "" {
			continue // weightsCommandWarnings reports this case.
		}
		isNumber := slices.ContainsFunc(numbers, func(flag commandline.Flag) bool { return flag.Index+len(flag.Words)-1 == i })
		failures = append(failures, startupFailure{
			Warning: warnUnsetVariable.warn(s.argsPath, "%s is not expanded without a shell: "+
				"write $(%s), and set it in env", clip(match[1]), clip(name)),
			value: match[1], isCertain: s.IsCertain() && (isNumber || i == s.PositionalModel()),
		})
	}
	return failures
}

func numberFailures(s server) (failures []startupFailure) {
	if !s.IsDirect() && !s.IsInScript() {
		return nil // The flags may belong to a wrapper program.
	}
	for _, flag := range s.NumberFlags() {
		_, isNumber := commandline.Integer(flag.Value)
		hasOwnRule := s.service != nil && vllmspec.IsShutdownFlag(flag.Name)
		if !isNumber && engine.IsReadable(flag.Value) && !hasOwnRule {
			failures = append(failures, startupFailure{
				Warning: warnNoNumber.warn(s.pathOf(flag), "%s is set to %q: %s", flag.Name, clip(flag.Value), warnNoNumber.Fix),
				value:   flag.Name + "=" + flag.Value, isCertain: s.IsCertain(),
			})
		}
	}
	return failures
}

// isOfficial reports whether the server's arguments certainly reach an official vLLM image, rather than a vendor's
// build.
func (s server) isOfficial() bool {
	return s.IsCertain() && engine.IsOfficialVLLMImage(s.Container().Image)
}

func dtypeFailures(s server) []startupFailure {
	flag, found := s.Last("--dtype")
	if !found || s.Engine == nil || len(s.Engine.DTypes) == 0 || slices.Contains(s.Engine.DTypes, flag.Value) || !engine.IsReadable(flag.Value) {
		return nil
	}
	path := s.pathOf(flag)
	if s.service != nil && s.service.EngineArgs.Dtype == flag.Value {
		path = s.containerPath.Child("engineArgs", "dtype")
	}
	return []startupFailure{{
		Warning: warnDtype.warn(path, "replace %q with one of %s", clip(flag.Value), strings.Join(s.Engine.DTypes, ", ")),
		value:   flag.Value, isCertain: s.isOfficial(),
	}}
}

func shutdownFailures(s server) []startupFailure {
	image := s.Container().Image
	if s.Engine != engine.VLLM || !s.Has(engine.VLLMShutdownFlag) || engine.VLLMShutdownSupport(image) != engine.Unsupported {
		return nil
	}
	return []startupFailure{{
		Warning: warnShutdownUnsupported.warn(s.containerPath.Child("image"),
			"use a newer image than %q, or use gatewayRef.drainSeconds instead of the timeout", clip(image)),
		value: image, isCertain: s.isOfficial(),
	}}
}

// anyArgument matches a shell script's references to its arguments, such as $@, $* or $1.
var anyArgument = regexp.MustCompile(`\$\{?[@*\d]`)

// commandFailures reports a command that does not start the engine with its model and arguments. For a VLLMService,
// Gangway generates the arguments, and spec.command must pass them on.
func commandFailures(s server) []startupFailure {
	if s.service != nil {
		return vllmCommandFailures(s)
	}
	failure := func(isCertain bool, fix string, args ...any) []startupFailure {
		return []startupFailure{{Warning: warnIncompleteCommand.warn(s.argsPath, fix, args...), value: fmt.Sprintf(fix, args...), isCertain: isCertain}}
	}
	words := slices.Concat(s.Container().Command, s.Container().Args)
	script, hasShell := afterScriptFlag(words)
	// The shell treats the first word after the script as $0, not as an argument.
	dropsArguments := hasShell && len(script) > 1 && !anyArgument.MatchString(script[0]) && (len(script) > 2 || commandline.IsFlag(script[1]))
	switch {
	case s.Engine != nil && dropsArguments:
		isBare := !strings.ContainsAny(script[0], " \t\n") && s.Engine.IsProgram(script[0])
		return failure(isBare, "the shell drops %s: make them part of its script", flowList(script[1:]))
	case s.LacksSubcommand():
		return failure(len(s.Container().Command) > 0, `add "serve" after %q`, clip(words[0]))
	case s.RepeatsEntrypoint():
		return failure(engine.RunsVLLMServe(s.Container().Image, nil),
			"the image starts vLLM, which treats %q as its model: begin args with the model, or move the executable to command", clip(words[0]))
	case s.LacksEntrypoint() && !s.hasPlugin:
		failures := failure(false, "the image does not start a server: set command to [%s, serve], or add the %[1]s plugin", s.Engine.Name)
		// The first argument could also be a program to run, unless it is a flag or was the model in the old version.
		failures[0].isConfirmedBy = func(old server) bool {
			return old.IsCertain() && (len(words) == 0 || commandline.IsFlag(words[0]) || s.WrittenModel() == old.WrittenModel())
		}
		return failures
	case s.LacksModel() && s.Engine.NeedsModel && !s.hasPlugin:
		// A word between the flags may be the model, except that the Python module does not take a positional model.
		mayHaveModel := !s.IsModule() && slices.ContainsFunc(s.Arguments().Words, func(word string) bool { return !commandline.IsFlag(word) })
		return failure(s.IsCertain() && !mayHaveModel, "specify a model as the first argument or with %s", s.Engine.ModelFlag[0])
	default:
		return nil
	}
}
