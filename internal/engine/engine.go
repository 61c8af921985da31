// Package engine says what a server is. It reads a Pod or a template, of either kind of model, and returns a Server: its
// container, engine and flags, its port, its role, its ranks, the names and weights that it serves, its size and its GPUs.
//
// Pods differ from the spec during each rollout, so whoever asks about a Pod reads that Pod, or the template of its revision.
//
// Any fact can be unknown: a wrapper, a file or a Secret can hide it. A wrong fact would refuse a request or leave a GPU idle,
// whereas a missing one only loses an improvement. So in doubt, a fact is unknown.
//
// All that is particular to an engine is in the files of its name.
package engine

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Engine is a program that serves a model. What it lacks is zero.
type Engine struct {
	// Name is that of its program, and of its plugin if it has one.
	Name string
	// Protocol is the one that it speaks between prefill and decode.
	Protocol workloadv1alpha1.PrefillDecodeProtocol
	// DefaultPort is where it listens without --port.
	DefaultPort int32
	// ProbeTimeoutSeconds is how long its health check can take.
	ProbeTimeoutSeconds int32
	// MaxNames is how many served names it takes.
	MaxNames int
	// NeedsModel says that it does not start without one.
	NeedsModel bool
	// DTypes are the values of --dtype.
	DTypes []string

	// The names of flags. The first one of each is the usual one.
	ModelFlag, NodesFlag, RankFlag, TensorFlag []string
	adapterFlag                                []string
	// PrefixFlag and PrefixVariable put all of its paths below a prefix.
	PrefixFlag     []string
	PrefixVariable string
	// adapterVariables let it load adapters while it runs.
	adapterVariables []string
	// joinFlag has the address at which its Pods meet.
	joinFlag []string
	// numberFlags take a whole number, as do those for the port and the nodes.
	numberFlags [][]string
	// parserFlags turn on tool calls and the parsing of reasoning.
	parserFlags []string

	// subcommand follows the program. module is the other way to start the server, with python -m.
	subcommand, module string
	// imageNames are parts of the names of its images, and routerNames of the images and programs of its router.
	imageNames, routerNames []string
	// officialImage begins the names of the images that its makers publish, after any registry.
	officialImage string
	// listensLocally says that its default host is localhost.
	listensLocally bool

	// isEntrypointOf reports whether an image is known to start the server, and to add no flags.
	isEntrypointOf func(image string) bool
	// isLateModel reports whether a word that follows other arguments is the positional model.
	isLateModel func(before []string, word string) bool
	// checksNames reports whether a server refuses the names that its flags do not have.
	checksNames func(*Server) bool
	// size returns what a command states with this engine's flags. It has an Origin but no Slots if a value cannot be read.
	size func(commandline.Command) demand.Size
	// layout returns what is particular to the engine, and the flags whose product is the number of devices.
	layout func(call) (Layout, [][]string)
	// ranks returns those of a call that takes requests. reducedRanks returns the least flags from which it reads them.
	ranks        func(call) Ranks
	reducedRanks func(Ranks) []string
	// rankFault implements Replica.RankProblem for this engine.
	rankFault func(Replica) *RankProblem
	// These are behind the methods of Server with the same names.
	transport, unusedRDMA func(*Server) string
	ranksContradiction    func(*Server) *FlagConflict

	// What its plugin adds: flags, variables, the time for open requests after SIGTERM, and all else.
	settings        func(*Server) []Setting
	variables       func(*Server, *corev1.Container) []corev1.EnvVar
	shutdownSeconds func(*Server) int64
	complete        func(*Server, *corev1.Container)
}

var engines = []*Engine{VLLM, SGLang, LlamaCpp}

// All returns the engines that Gangway knows.
func All() []*Engine { return slices.Clone(engines) }

// Named returns nil for other names than those of engines.
func Named(name string) *Engine {
	return firstEngine(func(e *Engine) bool { return e.Name == name })
}

func firstEngine(matches func(*Engine) bool) *Engine {
	if i := slices.IndexFunc(engines, matches); i >= 0 {
		return engines[i]
	}
	return nil
}

// ModelFlags returns the flags that name the model, in any engine and in TGI.
func ModelFlags() []string {
	flags := []string{"--model-id"}
	for _, e := range engines {
		flags = append(flags, e.ModelFlag...)
	}
	return flags
}

// argumentsStart returns the index of the word after the engine's program, or 0 if the words do not call it.
func (e *Engine) argumentsStart(words []string) int {
	for i, word := range words {
		switch {
		case e.subcommand == "":
			if path.Base(word) == e.Name {
				return i + 1
			}
		case word == e.module, word == e.subcommand && i > 0 && path.Base(words[i-1]) == e.Name:
			return i + 1
		}
	}
	return 0
}

func (e *Engine) isInNameOf(image string) bool { return containsAny(path.Base(image), e.imageNames) }

func (e *Engine) isOfficialImage(image string) bool { return isImage(image, e.officialImage) }

// IsOfficialImage reports whether the makers of vLLM or SGLang publish an image of this name. The Pod templates of VLLMServices
// depend on it, so its answers must not change.
func IsOfficialImage(image string) bool {
	return VLLM.isOfficialImage(image) || SGLang.isOfficialImage(image)
}

// isImage reports whether the name of an image, in any registry, begins with a name.
func isImage(image, name string) bool { return name != "" && strings.Contains("/"+image, "/"+name) }

func containsAny(text string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}
