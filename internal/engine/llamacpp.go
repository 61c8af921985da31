package engine

import (
	"cmp"
	"path"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const llamaProgram = "llama-server"

// LlamaCpp describes llama.cpp's server, which has no Pod plugin and serves requests for any model name. Its defaults
// are unknown, because each flag can also be set by an environment variable, and its images set some of those
// variables.
var LlamaCpp = &Engine{
	Name:       llamaProgram,
	ModelFlag:  []string{"--model", "-m", "-hf", "--hf-repo"},
	imageNames: []string{"llama.cpp", "llamacpp", "llama-cpp", "llama_cpp", llamaProgram},

	PrefixFlag:     []string{"--api-prefix"},
	PrefixVariable: "LLAMA_ARG_API_PREFIX",

	size: llamaSize,
}

// llamaSize returns the number of parallel slots that a command sets for llama.cpp. It reads only the arguments that
// may belong to llama.cpp, because other programs, such as mpirun and curl, have flags with the same names.
func llamaSize(c commandline.Command) demand.Size {
	program := slices.IndexFunc(c.Words, func(word string) bool { return path.Base(word) == llamaProgram })
	value, _ := c.From(program+1).Value(string(demand.LlamaCppFlag), "-np")
	value = cmp.Or(value, c.Variable("LLAMA_ARG_N_PARALLEL"))
	if value == "" || program < 0 && !c.RunsEntrypoint {
		return demand.Size{}
	}
	return demand.Size{Slots: commandline.Number(value), Origin: demand.LlamaCppFlag}
}
