// Package engine works out which inference server a Pod runs, and how that server is configured. It reads a Pod or a
// Pod template of a ModelServing or a VLLMService, and returns a Server that describes the container, the engine and
// its flags, the port, the role, the data-parallel ranks, the model names and weights, the concurrency limit and the
// GPUs.
//
// During every rollout, some Pods differ from the spec. To learn about a Pod, read that Pod or the template of its
// revision.
//
// Any fact can be unknown, because a wrapper, a file or a Secret can hide it. A wrong fact would reject a request or
// leave a GPU idle, whereas a missing fact only disables an optimization. So when in doubt, this package reports a fact
// as unknown.
//
// The code that is specific to one engine is in the files named after that engine.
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

// Engine describes an inference engine, such as vLLM: its flags, its defaults and its engine-specific behavior. A field
// is zero if it does not apply to the engine.
type Engine struct {
	// Name is the name of the engine's executable, and also of its Pod plugin if it has one.
	Name string
	// Protocol is the protocol that the engine uses between prefill and decode servers.
	Protocol workloadv1alpha1.PrefillDecodeProtocol
	// DefaultPort is the port on which the engine listens if --port is not set.
	DefaultPort int32
	// ProbeTimeoutSeconds is how long the engine's health check may take.
	ProbeTimeoutSeconds int32
	// MaxNames is the maximum number of served model names that the engine accepts.
	MaxNames int
	// NeedsModel is true if the engine does not start unless a model is specified.
	NeedsModel bool
	// DTypes lists the values that the engine accepts for --dtype.
	DTypes []string

	// These fields list the names of the flags that set the model, the number of nodes, the node rank, the
	// tensor-parallel size and the LoRA adapters. The first name in each list is the usual spelling.
	ModelFlag, NodesFlag, RankFlag, TensorFlag []string
	adapterFlag                                []string
	// PrefixFlag and PrefixVariable name the flag and the environment variable that put all of the engine's HTTP paths
	// under a prefix.
	PrefixFlag     []string
	PrefixVariable string
	// adapterVariables lists the environment variables that let the engine load LoRA adapters at runtime.
	adapterVariables []string
	// joinFlag lists the names of the flag that sets the address at which the Pods of a multi-node engine connect to
	// each other.
	joinFlag []string
	// numberFlags lists the flags that take an integer, in addition to the flags for the port, the number of nodes and
	// the node rank.
	numberFlags [][]string
	// parserFlags lists the flags that enable tool calling and reasoning parsing.
	parserFlags []string

	// subcommand is the word after the executable that starts the server, as in "vllm serve". module is the Python
	// module that starts the server with python -m instead.
	subcommand, module string
	// imageNames lists substrings that identify the engine's images. routerNames lists substrings that identify the
	// images and executables of the engine's router.
	imageNames, routerNames []string
	// officialImage is the prefix of the image names that the engine's project publishes, not counting the registry.
	officialImage string
	// listensLocally is true if the engine listens only on localhost by default.
	listensLocally bool

	// isEntrypointOf reports whether an image's entrypoint is known to start the server without adding any flags.
	isEntrypointOf func(image string) bool
	// isLateModel reports whether a word is the positional model argument even though it follows other arguments, which
	// the before parameter lists.
	isLateModel func(before []string, word string) bool
	// checksNames reports whether a server rejects requests for model names that its flags do not list.
	checksNames func(*Server) bool
	// size returns the concurrency limit that a command sets with this engine's flags. The result has an Origin but no
	// Slots if a flag's value cannot be read.
	size func(commandline.Command) demand.Size
	// layout returns the engine-specific fields of a Layout, and the flags whose values multiply to the number of GPUs.
	layout func(call) (Layout, [][]string)
	// ranks returns the data-parallel ranks of an engine invocation that accepts requests. reducedRanks returns the
	// minimal flags for which ranks returns the given Ranks.
	ranks        func(call) Ranks
	reducedRanks func(Ranks) []string
	// rankProblem implements Replica.RankProblem for this engine.
	rankProblem func(Replica) *RankProblem
	// These functions implement Server.Transport, Server.UnusedRDMA and Server.RankFlagConflict for this engine.
	transport, unusedRDMA func(*Server) string
	rankFlagConflict      func(*Server) *FlagConflict

	// These functions provide what the engine's Pod plugin adds: flags, environment variables, the time for in-flight
	// requests after SIGTERM, and any other changes to the container.
	settings        func(*Server) []Setting
	variables       func(*Server, *corev1.Container) []corev1.EnvVar
	shutdownSeconds func(*Server) int64
	complete        func(*Server, *corev1.Container)
}

var engines = []*Engine{VLLM, SGLang, LlamaCpp}

// All returns the inference engines that Gangway recognizes.
func All() []*Engine { return slices.Clone(engines) }

// Named returns the engine with the given name, or nil if there is none.
func Named(name string) *Engine {
	return firstEngine(func(e *Engine) bool { return e.Name == name })
}

func firstEngine(matches func(*Engine) bool) *Engine {
	if i := slices.IndexFunc(engines, matches); i >= 0 {
		return engines[i]
	}
	return nil
}

// ModelFlags returns the flags that specify the model in any known engine, and in Hugging Face's Text Generation
// Inference (TGI).
func ModelFlags() []string {
	flags := []string{"--model-id"}
	for _, e := range engines {
		flags = append(flags, e.ModelFlag...)
	}
	return flags
}

// argumentsStart returns the index in words at which the engine's arguments begin, or 0 if words does not invoke the
// engine.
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

// IsOfficialImage reports whether an image is named like an official vLLM or SGLang image, in any registry.
func IsOfficialImage(image string) bool {
	return VLLM.isOfficialImage(image) || SGLang.isOfficialImage(image)
}

// isImage reports whether an image reference, ignoring its registry, begins with name.
func isImage(image, name string) bool { return name != "" && strings.Contains("/"+image, "/"+name) }

func containsAny(text string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}
