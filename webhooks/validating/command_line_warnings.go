package validating

import (
	gopath "path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
)

const argumentFields = "spec.{command,extraArgs}[], *.{containers,initContainers}[].{command,args}[]"

var (
	warnJoinedArguments = newRule(Rule{
		ID: "arguments-in-one-string", Effect: Warns, Field: argumentFields,
		Requirement: "each entry is passed as one argument and is not split at spaces or commas",
		Example:     `extraArgs: ["--seed 1"]`,
		Fix:         "write each flag and each value as a separate entry",
	})
	warnTypographicDash = newRule(Rule{
		ID: "typographic-dash", Effect: Warns, Field: argumentFields,
		Requirement: "flags must start with hyphens, not a typographic dash",
		Example:     "extraArgs: [\u2014enforce-eager]",
		Fix:         "type two hyphens",
	})
)

var (
	// flagWithSpace matches a flag and its value in one argument, such as "--seed 1", and a flag with leading or
	// trailing white space.
	flagWithSpace = regexp.MustCompile(`^--?[A-Za-z][-\w.]*[\s\p{Zs}]|^[\s\p{Zs}]+--[A-Za-z]`)
	// flagWithMoreFlags matches several flags in one argument, such as "--seed=1 --enforce-eager" or "--a,--b". It does
	// not match if the first flag's value is JSON, quoted or itself a flag, because such a value can contain anything.
	flagWithMoreFlags = regexp.MustCompile(`^--?[A-Za-z][-\w.]*(=[^-\s"'{\[]\S*)?[\s,]+--[A-Za-z]`)
	flagWithDash      = regexp.MustCompile(`^[\x{2010}-\x{2015}\x{2212}]+-?([A-Za-z])`)
	// word matches one argument in a command line, keeping JSON objects and quoted strings whole.
	word = regexp.MustCompile(`(?s)(\{.*\}|'[^']*'|"[^"]*"|[^\s\p{Zs}])+`)
)

var shells = []string{"sh", "bash", "ash", "dash", "zsh"}

func isShell(program string) bool { return slices.Contains(shells, gopath.Base(program)) }

func containerCommandLineWarnings(containers []corev1.Container, path *field.Path) []Warning {
	var warnings []Warning
	for i := 0; i < len(containers) && len(warnings) < maxErrors; i++ {
		c, at := &containers[i], path.Index(i)
		warnings = append(warnings, commandWarnings(c.Command, at.Child("command"))...)
		// Skip the arguments of a shell, whose script may split them.
		if !slices.ContainsFunc(c.Command, isShell) {
			warnings = append(warnings, argumentWarnings(c.Args, at.Child("args"))...)
		}
	}
	return warnings
}

func commandWarnings(command []string, path *field.Path) []Warning {
	if len(command) > 0 && strings.ContainsAny(command[0], " ,") {
		return []Warning{joinedArguments(path.Index(0), command[0], splitArguments(strings.ReplaceAll(command[0], ",", " ")))}
	}
	return argumentWarnings(command, path)
}

func argumentWarnings(args []string, path *field.Path) []Warning {
	var warnings []Warning
	previous := ""
	for i := 0; i < len(args) && len(warnings) < maxErrors; i++ {
		arg := args[i]
		flag, value, _ := strings.Cut(arg, "=")
		switch {
		case flagWithSpace.MatchString(arg), flagWithMoreFlags.MatchString(arg):
			warnings = append(warnings, joinedArguments(path.Index(i), arg, splitArguments(arg)))
		case flagWithDash.MatchString(arg):
			warnings = append(warnings, warnTypographicDash.warn(path.Index(i),
				"replace %q with %q", clip(arg), clip(flagWithDash.ReplaceAllString(arg, "--$1"))))
		case joinsValues(flag, value):
			warnings = append(warnings, joinedArguments(path.Index(i), arg, append([]string{flag}, listItems(value)...)))
		case joinsValues(previous, arg):
			warnings = append(warnings, joinedArguments(path.Index(i), arg, listItems(arg)))
		}
		previous = arg
	}
	return warnings
}

// joinsValues reports whether value contains several values for a vLLM flag that expects each value as a separate
// argument.
func joinsValues(flag, value string) bool {
	takesSeveral := slices.Contains(engine.VLLMListFlags, strings.ReplaceAll(flag, "_", "-"))
	isJSON := strings.Contains(value, "{")
	return takesSeveral && !isJSON && len(listItems(value)) > 1
}

func joinedArguments(path *field.Path, entry string, meant []string) Warning {
	return warnJoinedArguments.warn(path, "replace %q with %s", clip(entry), flowList(meant))
}

// splitArguments splits a command line into the arguments that its author intended. It returns only as many arguments
// as a message needs.
func splitArguments(line string) []string {
	words := word.FindAllString(strings.ReplaceAll(clipDetail(line), ",--", " --"), maxListed+1)
	for i := range words {
		words[i] = strings.Trim(words[i], `'",`)
	}
	return words
}
