package engine

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
)

// form describes how a container starts the engine: directly, from a shell script, or through a wrapper.
type form int

const (
	// hidden means that the user's own program, a wrapper, starts the engine with flags that Gangway cannot see.
	hidden form = iota
	// inScript means that an inline shell script invokes the engine. Pod plugins read the script, but do not edit it.
	inScript
	// direct means that the container's command and args invoke the engine, so flags can be appended.
	direct
)

// call describes how a container invokes the engine, with the command line as the user wrote it.
type call struct {
	form form
	// arguments holds the words that follow the engine's executable. If form is direct, they are the last entries of
	// the container's command and args.
	arguments commandline.Command
	// isModule is true if the engine is started with python -m, which does not accept a positional model argument.
	isModule bool
	// command is set if form is direct. It is the container's command, or the engine's usual command if the container
	// does not set one.
	command []string
	// isAssumed is true if command is only a guess at the entrypoint of an unknown image. The real entrypoint may add
	// flags.
	isAssumed bool
	// alternatives holds the arguments of each invocation if a script invokes the engine more than once. The arguments
	// field then concatenates all of them.
	alternatives []commandline.Command
}

func (c call) hasBranches() bool { return len(c.alternatives) > 0 }

// branches returns each engine invocation that might be the one that runs. There are several only if a script invokes
// the engine more than once.
func (c call) branches() (all []call) {
	if !c.hasBranches() {
		return []call{c}
	}
	for _, arguments := range c.alternatives {
		all = append(all, call{form: c.form, arguments: arguments})
	}
	return all
}

// interpreter matches a first argument that is a shell, Python or a script. An image without an entrypoint runs that
// argument as its program.
var interpreter = regexp.MustCompile(`(^|/)((ba|da|a|z)?sh|python[\d.]*)$|\.(sh|py)$`)

// readCall parses how a container invokes the engine. The receiver may be nil. getsCommand is true if a Pod plugin will
// set the command of a container that has none.
func (e *Engine) readCall(c corev1.Container, getsCommand bool) call {
	if e == nil {
		return call{form: hidden, arguments: commandline.Own(&c)}
	}
	usesEntrypoint := len(c.Command) == 0 && !getsCommand
	c.Command = e.commandFor(&c)
	own := commandline.Own(&c)
	if start := e.argumentsStart(own.Words); start > 0 {
		isKnownImage := e.isEntrypointOf != nil && e.isEntrypointOf(c.Image)
		return call{
			form: direct, command: c.Command, isModule: own.Words[start-1] == e.module, arguments: own.From(start),
			isAssumed: usesEntrypoint && len(c.Command) > 0 && !isKnownImage,
		}
	}
	// Assume that a wrapper passes its arguments on to the engine, as most do.
	found := call{form: hidden, arguments: own}
	for _, command := range commandline.All(&c) {
		switch start := e.argumentsStart(command.Words); {
		case start == 0, command.Words[0] == "echo":
		case found.form == hidden:
			found = call{form: inScript, isModule: command.Words[start-1] == e.module, arguments: command.From(start)}
		default:
			// Gangway cannot tell which branch of the script will run.
			if !found.hasBranches() {
				found.alternatives = []commandline.Command{found.arguments}
			}
			found.alternatives = append(found.alternatives, command.From(start))
			found.arguments.Words = append(append(found.arguments.Words, commandline.Unreadable), command.Words[start:]...)
		}
	}
	return found
}

func (e *Engine) commandFor(c *corev1.Container) []string {
	var first string
	if len(c.Args) > 0 {
		first = c.Args[0]
	}
	switch {
	case len(c.Command) > 0:
		return c.Command
	case interpreter.MatchString(first), e.argumentsStart(c.Args) > 0:
		return nil
	case e.subcommand == "", first == e.subcommand:
		return []string{e.Name}
	default:
		return []string{e.Name, e.subcommand}
	}
}

// last returns the last occurrence of a flag with one of the names, which is the occurrence that takes effect. It also
// matches abbreviations, because vLLM and SGLang accept any unambiguous prefix of a flag's name and reject ambiguous
// ones.
func (c call) last(names ...string) (_ commandline.Flag, found bool) {
	return c.arguments.Last(func(written string) bool { return matchesFlag(written, names) })
}

func matchesFlag(written string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return name == written || abbreviates(written, name) })
}

// completeFlags are flags of their own, although a longer flag begins with the same name. The first two lines list all of
// vLLM's, and the last line adds the flags of SGLang that begin a flag that Gangway reads.
var completeFlags = []string{
	"--async-scheduling", "--chat-template", ConfigFlag, VLLMDataSizeFlag, "--disable-lora", EnableAdaptersFlag, "--grpc", "--headless", "--model",
	"--kv-cache-dtype", "--kv-cache-metrics", "--long-prefill-token-threshold", "--numa-bind", "--quantization", "--reasoning-parser", "--tokenizer", "--watermark",
	"--device", "--speculative-draft-model",
}

func abbreviates(written, name string) bool {
	isLongFlag := len(written) > len("--") && strings.HasPrefix(written, "--")
	hasJSONKey := strings.Contains(written, ".")
	return isLongFlag && strings.HasPrefix(name, written) && !hasJSONKey && !slices.Contains(completeFlags, written)
}

func (c call) value(names ...string) (value string, found bool) {
	flag, found := c.last(names...)
	return flag.Value, found
}

func (c call) has(names ...string) bool {
	_, found := c.last(names...)
	return found
}

// number returns a flag's value if it is a positive integer, byDefault if the flag is absent, and 0 for any other
// value.
func (c call) number(byDefault int, names ...string) int {
	if value, found := c.value(names...); found {
		return commandline.Number(value)
	}
	return byDefault
}

// turnsOn reports whether a boolean flag is present and is not overridden by a later --no- form of the flag.
func (c call) turnsOn(names ...string) bool {
	opposite := oppositeOf(names[0])
	flag, found := c.arguments.Last(func(written string) bool { return written == opposite || matchesFlag(written, names) })
	return found && flag.Name != opposite
}

func oppositeOf(flag string) string { return "--no-" + strings.TrimPrefix(flag, "--") }

// ConfigFlag is the engine flag that names a configuration file with additional flags.
const ConfigFlag = "--config"

func (c call) hasConfigFile() bool { return c.arguments.Has(ConfigFlag) }

func (c call) showsAllFlags() bool {
	hasOpenVariable := c.form == inScript && (c.arguments.HasPassedWords || slices.Contains(c.arguments.Words, commandline.Unreadable))
	return c.form != hidden && !c.isAssumed && !c.hasConfigFile() && !hasOpenVariable
}

// mayHideFlags reports whether the user has explicitly added a source of more flags, namely a config file or a shell
// variable. Unlike !showsAllFlags, it is not true merely because of a wrapper or an unknown entrypoint.
func (c call) mayHideFlags() bool { return c.hasConfigFile() || c.hasVariableForFlags() }

// hasVariableForFlags reports whether a script has a variable with an unknown value among the engine's flags. The shell
// can expand that variable into any number of flags. A variable that directly follows a flag's name does not count,
// because it is meant as that flag's value.
func (c call) hasVariableForFlags() bool {
	for i, word := range c.arguments.Words {
		if c.form == inScript && word == commandline.Unreadable && i > 0 && !vllmTakesValue(c.arguments.Words[i-1]) {
			return true
		}
	}
	return false
}

// IsReadable reports whether a value is known before the container runs. It is false for a value that contains a
// variable or a command substitution, and also for "$$", which the kubelet rewrites.
func IsReadable(value string) bool { return !strings.ContainsAny(value, commandline.Unreadable+"$`") }
