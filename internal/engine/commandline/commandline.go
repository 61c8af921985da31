// Package commandline parses a container's command, args and inline shell scripts, so that Gangway can tell which
// programs the container runs and with which flags.
package commandline

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode"

	corev1 "k8s.io/api/core/v1"
)

// Command is one invocation of a program, either by a container or by its shell script.
type Command struct {
	// Words are the program and its arguments. In the results of All, variables are expanded, and a script's quotes are
	// removed.
	Words []string
	// RunsEntrypoint is true if the container does not name a program, so that the words are only flags for the image's
	// entrypoint.
	RunsEntrypoint bool
	// HasPassedWords is true if Words includes the script's own arguments, which the script forwards with "$@".
	HasPassedWords bool

	variables map[string]string
}

// Variable returns the last value that the container or its script assigns to an environment variable, or "" if there
// is none.
func (c Command) Variable(name string) string { return c.variables[name] }

// From returns a copy of the command whose Words start at index.
func (c Command) From(index int) Command {
	c.Words = c.Words[index:]
	return c
}

// Unreadable is the placeholder for a value that is known only when the container runs.
const Unreadable = "?"

// maxExpansion limits the total bytes that a container's variables expand to. Without a limit, the size could grow
// exponentially, because each variable can be twice as long as the previous one.
const maxExpansion = 64 << 10

var (
	kubeletVariable = regexp.MustCompile(`\$\([\w.-]+\)`)
	// scriptOption matches a shell option that is followed by a script, such as -c or -euxc.
	scriptOption = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// shellToken matches one token of a shell script: a comment, a command separator, or a word.
	shellToken = regexp.MustCompile(`#.*|[;&|\n]|(?:"(?:\\.|[^"\\])*"|'[^']*'|\$\([^)]*\)|[^\s;&|])+`)
	assignment = regexp.MustCompile(`(?s)^(\w+)=(.*)$`)
	// parameter matches the text between the braces of ${NAME} or ${NAME:-DEFAULT}.
	parameter = regexp.MustCompile(`^(\w+)(?::?[-=](.*))?$`)
	// allArguments matches "$@", with which a script forwards its arguments. changesArguments matches the constructs
	// that change the meaning of "$@": shift, set -- and function definitions.
	allArguments     = regexp.MustCompile(`^"?\$(@|\{@\})"?$`)
	changesArguments = regexp.MustCompile(`\bshift\b|\bset\s+--|\(\s*\)|\bfunction\b`)
	unquote          = strings.NewReplacer(`"`, "", `'`, "")
)

// All returns every command that a container runs: the commands in its script, if it runs a shell, followed by the
// container's own command.
func All(c *corev1.Container) (commands []Command) {
	env, words := environmentOf(c), slices.Concat(c.Command, c.Args)
	for i := range words {
		words[i] = strings.TrimSpace(env.expandAsKubelet(words[i]))
	}
	own := Command{variables: env.values}
	followsScriptOption := false
	for i, word := range words {
		if !followsScriptOption || !strings.ContainsAny(word, " \n") {
			own.Words = append(own.Words, word)
			followsScriptOption = followsScriptOption || isScriptOption(word)
			continue
		}
		// The word after a script becomes $0, so the script's arguments start one word later.
		script := env.readScript(word, words[min(i+2, len(words)):])
		commands = append(commands, script...)
		if slices.ContainsFunc(script, func(c Command) bool { return c.HasPassedWords }) {
			break
		}
	}
	own.RunsEntrypoint = len(c.Command) == 0 && (len(c.Args) == 0 || IsFlag(c.Args[0]))
	return append(commands, own)
}

func isScriptOption(word string) bool {
	return IsFlag(word) && !strings.HasPrefix(word, "--") && scriptOption.MatchString(word)
}

// Own returns the container's own command, with one word for each entry of command and args. It expands $(NAME)
// references, but does not parse scripts.
func Own(c *corev1.Container) Command {
	env, words := environmentOf(c), slices.Concat(c.Command, c.Args)
	for i := range words {
		words[i] = env.expandAsKubelet(words[i])
	}
	return Command{Words: words, variables: env.values}
}

// Text returns everything in a container's command and args as a single command. It splits each entry into words, and
// does not expand variables. The result therefore includes flags and assignments that are passed to any wrapper in one
// string, but it does not show which program receives them.
func Text(c *corev1.Container) Command {
	text := unquote.Replace(strings.Join(slices.Concat(c.Command, c.Args), " "))
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`;&\`, r) })
	env := environmentOf(c)
	for _, word := range words {
		if assigned := assignment.FindStringSubmatch(strings.TrimLeft(word, "(")); assigned != nil {
			env.values[assigned[1]] = assigned[2]
		}
	}
	return Command{Words: words, variables: env.values}
}

// environment holds a container's environment variables, and the variables that its script has set so far.
type environment struct {
	values map[string]string
	// isComplete is false if the container has envFrom, because a ConfigMap or Secret could then set any other
	// variable.
	isComplete bool
	// expanded is the number of bytes expanded so far, which maxExpansion limits.
	expanded int
}

func environmentOf(c *corev1.Container) *environment {
	env := &environment{values: map[string]string{}, isComplete: len(c.EnvFrom) == 0}
	for _, v := range c.Env {
		env.values[v.Name] = env.expandAsKubelet(v.Value)
		if v.ValueFrom != nil {
			env.values[v.Name] = Unreadable
		}
	}
	return env
}

// lookUp returns a variable's value. If the variable is certain to be unset or empty, it returns the fallback argument,
// provided that the argument is not empty. It returns Unreadable if the value is unknown or maxExpansion is exceeded.
func (env *environment) lookUp(name, fallback string) string {
	value, isSet := env.values[name]
	env.expanded += len(value)
	switch {
	case value == "" && fallback != "" && env.isComplete:
		return fallback
	case !isSet || env.expanded > maxExpansion:
		return Unreadable
	default:
		return value
	}
}

func (env *environment) expandAsKubelet(text string) string {
	if !strings.Contains(text, "$(") {
		return text
	}
	return kubeletVariable.ReplaceAllStringFunc(text, func(reference string) string {
		return env.lookUp(strings.Trim(reference, "$()"), "")
	})
}

func (env *environment) expandAsShell(word string) string {
	return os.Expand(unquote.Replace(word), func(reference string) string {
		match := parameter.FindStringSubmatch(reference)
		if match == nil {
			return Unreadable
		}
		return env.lookUp(match[1], match[2])
	})
}

// readScript splits a shell script into commands. It implements only the shell syntax that is needed to find flags:
// quotes, comments, line continuations and variables.
func (env *environment) readScript(script string, arguments []string) (commands []Command) {
	next := Command{variables: env.values}
	// Only the first "$@" is expanded, so that the result cannot grow much larger than the input.
	canPass := strings.Contains(script, "@") && !changesArguments.MatchString(script)
	// After the first conditional, it is unknown which assignments are executed.
	hasBranched := false
	for _, token := range shellToken.FindAllString(strings.ReplaceAll(script, "\\\n", "")+"\n", -1) {
		hasBranched = hasBranched || token == "if" || token == "case" || token == "[" || token == "[["
		assigned := assignment.FindStringSubmatch(token)
		switch {
		case token[0] == '#':
		case token == ";", token == "&", token == "|", token == "\n":
			commands = append(commands, next)
			next = Command{variables: env.values}
		case canPass && allArguments.MatchString(token) && !slices.Contains(next.Words, "echo"):
			next.Words, next.HasPassedWords, canPass = append(next.Words, arguments...), true, false
		case assigned != nil && hasBranched:
			env.values[assigned[1]] = Unreadable
		case assigned != nil:
			env.values[assigned[1]] = env.expandAsShell(assigned[2])
		default:
			next.Words = append(next.Words, strings.Fields(env.expandAsShell(token))...)
		}
	}
	return commands
}
