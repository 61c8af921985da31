// Package enginesize reads from the command line of an engine how many sequences it runs at once. The control plane takes
// the defaults of queues and autoscalers from that, and admission warns of values that contradict it.
//
// A wrong size would leave a GPU idle, whereas a missing one only makes the data planes ask the engine. So in doubt, the
// size is missing.
package enginesize

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Of returns the size that the containers of a Pod state. It is zero if they state none, or different ones, as the branches
// of a script can.
func Of(pod *corev1.PodSpec) demand.Size {
	var stated []demand.Size
	for i := range pod.Containers {
		for _, c := range commandsOf(&pod.Containers[i]) {
			if size := c.size(); size.Origin != "" {
				stated = append(stated, size)
			}
		}
	}
	stated = slices.Compact(stated)
	if len(stated) != 1 || stated[0].Slots == 0 {
		return demand.Size{}
	}
	stated[0].Slots = min(stated[0].Slots, demand.MaxSlots)
	return stated[0]
}

// Reduce returns the fewest arguments for which Of gives the same size, so that a cache need not keep the others.
func Reduce(pod *corev1.PodSpec) []string {
	size := Of(pod)
	if !size.IsKnown() {
		return nil
	}
	return []string{string(size.Origin), strconv.Itoa(size.Slots)}
}

// InQueue returns the size of a server behind a queue, whose requestsPerServer can be 0.
func InQueue(server demand.Size, requestsPerServer int) demand.Size {
	if requestsPerServer > 0 && (!server.IsKnown() || requestsPerServer < server.Slots) {
		return demand.Size{Slots: requestsPerServer, Origin: demand.QueueLimit}
	}
	return server
}

// size has an Origin but no Slots if the command has a flag whose value cannot be read.
func (c command) size() demand.Size {
	// vLLM accepts any prefix that no other flag has.
	if value, found := c.flag(string(demand.VLLMFlag), "--max-num-seq", "--max-num-se"); found {
		return demand.Size{Slots: number(value) * c.vllmRanks(), Origin: demand.VLLMFlag}
	}
	if value, found := c.flag(string(demand.SGLangFlag)); found {
		return demand.Size{Slots: number(value) * c.sglangRanks(), Origin: demand.SGLangFlag}
	}
	if server, found := c.llamaServer(); found {
		value, _ := server.flag(string(demand.LlamaCppFlag), "-np")
		value = cmp.Or(value, c.llamaParallel)
		if value != "" {
			return demand.Size{Slots: number(value), Origin: demand.LlamaCppFlag}
		}
	}
	return demand.Size{}
}

// vllmRanks returns the number of data-parallel ranks behind one port. Each of them runs --max-num-seqs.
func (c command) vllmRanks() int {
	hasOwnPort := c.has("--data-parallel-rank", "-dpn", "--data-parallel-external-lb", "-dpe", "--data-parallel-multi-port-external-lb", "-dpm")
	switch {
	case hasOwnPort:
		return 1
	case c.has("--data-parallel-hybrid-lb", "-dph", "--data-parallel-start-rank", "-dpr"):
		local, _ := c.flag("--data-parallel-size-local", "-dpl")
		return number(local)
	default:
		ranks, _ := c.flag("--data-parallel-size", "-dp")
		return number(cmp.Or(ranks, "1"))
	}
}

// sglangRanks is like vllmRanks. With data-parallel attention, the ranks divide --max-running-requests among them.
func (c command) sglangRanks() int {
	ranks, found := c.flag("--data-parallel-size", "--dp-size", "--dp")
	if !found || c.has("--enable-dp-attention") {
		return 1
	}
	return number(ranks)
}

// llamaServer returns the arguments that may be those of llama.cpp. Other programs, such as mpirun and curl, have flags of
// the same names.
func (c command) llamaServer() (_ command, found bool) {
	program := slices.IndexFunc(c.words, func(word string) bool { return path.Base(word) == "llama-server" })
	return command{words: c.words[program+1:]}, program >= 0 || c.runsEntrypoint
}

// flag returns the value of the last flag with one of the names, which is the one that the engines use.
func (c command) flag(names ...string) (value string, found bool) {
	for i, word := range slices.Backward(c.words) {
		name, value, isInline := strings.Cut(word, "=")
		if !slices.Contains(names, strings.ReplaceAll(name, "_", "-")) {
			continue
		}
		if !isInline && i+1 < len(c.words) {
			value = c.words[i+1]
		}
		return value, true
	}
	return "", false
}

func (c command) has(names ...string) bool {
	_, found := c.flag(names...)
	return found
}

// number returns 0 for anything but a positive number. Python allows underscores between digits.
func number(text string) int {
	n, err := strconv.ParseInt(strings.ReplaceAll(text, "_", ""), 10, 32)
	if err != nil || n < 0 {
		return 0
	}
	return int(n)
}
