package engine

import (
	"cmp"
	"path"
	"slices"

	"github.com/gangway-serving/gangway/internal/engine/commandline"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const llamaProgram = "llama-server"

// LlamaCpp has no plugin, and answers to any name. Variables can replace each of its flags, and its images set some of them, so
// its defaults are unknown.
var LlamaCpp = &Engine{
	Name:       llamaProgram,
	ModelFlag:  []string{"--model", "-m", "-hf", "--hf-repo"},
	imageNames: []string{"llama.cpp", "llamacpp", "llama-cpp", "llama_cpp", llamaProgram},

	PrefixFlag:     []string{"--api-prefix"},
	PrefixVariable: "LLAMA_ARG_API_PREFIX",

	size: llamaSize,
}

// llamaSize reads only arguments that may be those of llama.cpp. Other programs, such as mpirun and curl, have flags of the
// same names.
func llamaSize(c commandline.Command) demand.Size {
	program := slices.IndexFunc(c.Words, func(word string) bool { return path.Base(word) == llamaProgram })
	value, _ := c.From(program+1).Value(string(demand.LlamaCppFlag), "-np")
	value = cmp.Or(value, c.Variable("LLAMA_ARG_N_PARALLEL"))
	if value == "" || program < 0 && !c.RunsEntrypoint {
		return demand.Size{}
	}
	return demand.Size{Slots: commandline.Number(value), Origin: demand.LlamaCppFlag}
}
