// Package commandline reads which programs a container calls, and with which flags.
package commandline

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode"

	corev1 "k8s.io/api/core/v1"
)

// Command is one call of a program.
type Command struct {
	// Words have no quotes, and their variables are replaced.
	Words []string
	// RunsEntrypoint says that the words are only flags, for the program that the image names.
	RunsEntrypoint bool
	// HasPassedWords says that a script has passed its own arguments on, as "$@".
	HasPassedWords bool

	variables map[string]string
}

// Variable returns the last value that the container or its script gives a variable, or "".
func (c Command) Variable(name string) string { return c.variables[name] }

// From returns the command without the words before an index.
func (c Command) From(index int) Command {
	c.Words = c.Words[index:]
	return c
}

// Unreadable stands for a value that is known only when the container runs.
const Unreadable = "?"

// maxExpansion limits the bytes that the variables of a container expand to. Each variable can double the one before it.
const maxExpansion = 64 << 10

var (
	kubeletVariable = regexp.MustCompile(`\$\([\w.-]+\)`)
	// scriptOption is the option of a shell that a script follows, such as -c or -euxc.
	scriptOption = regexp.MustCompile(`^-[a-z]*c[a-z]*$`)
	// shellToken is a comment, the end of a command, or a word.
	shellToken = regexp.MustCompile(`#.*|[;&|\n]|(?:"(?:\\.|[^"\\])*"|'[^']*'|\$\([^)]*\)|[^\s;&|])+`)
	assignment = regexp.MustCompile(`(?s)^(\w+)=(.*)$`)
	// parameter is what stands between the braces of ${NAME} or ${NAME:-DEFAULT}.
	parameter = regexp.MustCompile(`^(\w+)(?::?[-=](.*))?$`)
	// allArguments is how a script passes its arguments on, and changesArguments is what gives that another meaning.
	allArguments     = regexp.MustCompile(`^"?\$(@|\{@\})"?$`)
	changesArguments = regexp.MustCompile(`\bshift\b|\bset\s+--|\(\s*\)|\bfunction\b`)
	unquote          = strings.NewReplacer(`"`, "", `'`, "")
)

// All returns the command of a container, and those of its script if it runs a shell.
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
		// The word after a script is its $0.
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

// Own returns the command of a container with one word for each entry of command and args. It does not look into scripts.
func Own(c *corev1.Container) Command {
	env, words := environmentOf(c), slices.Concat(c.Command, c.Args)
	for i := range words {
		words[i] = env.expandAsKubelet(words[i])
	}
	return Command{Words: words, variables: env.values}
}

// Text returns all that a container mentions as one command: it splits each entry of command and args, and replaces no variable.
// So it also has the flags and assignments that any wrapper gets in one string, but it cannot tell which program gets them.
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

// environment has the variables of a container, and those that its script has set so far.
type environment struct {
	values map[string]string
	// isComplete is false if a ConfigMap or Secret can add any other variable.
	isComplete bool
	// expanded counts towards maxExpansion.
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

// lookUp returns the value of a variable, or the fallback if it is certain not to be set.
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

// readScript knows as much of a shell as it takes to find flags: quotes, comments, continued lines and variables.
func (env *environment) readScript(script string, arguments []string) (commands []Command) {
	next := Command{variables: env.values}
	// Only the first "$@" is read, so that the size of the result stays that of the input.
	canPass := strings.Contains(script, "@") && !changesArguments.MatchString(script)
	// After the first branch, nobody can tell which assignments take place.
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
