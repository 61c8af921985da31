// Package occupancy reads what an engine says of its size, and of the requests that run and wait in it. TestOccupancy in
// e2e/engines holds this against the engines.
package occupancy

import (
	"bytes"
	"strconv"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Reading is one answer of an engine, for all of its data-parallel ranks together.
type Reading struct {
	// Size is what the engine reports, or else its default.
	Size    demand.Size
	Running int
	// Waiting counts the sequences that wait for room, not those that wait for a transfer or an adapter.
	Waiting int
	// Cache is how much of the cache is in use, with 1 for all that one rank has. It does not show whether the engine is
	// full, since one long prompt can wait beside a cache that is half empty.
	Cache float64
}

// Signal is where one kind of engine shows its Reading.
type Signal struct {
	Path string
	// Read returns a Reading without a known Size for the answer of any other server.
	Read func(body []byte) Reading
	// OnlySize says that the Reading has nothing else.
	OnlySize bool
}

// Signals are those of vLLM, SGLang and llama.cpp.
var Signals = []Signal{
	{Path: "/metrics", Read: readVLLM},
	{Path: "/v1/loads", Read: readSGLang},
	{Path: "/props", Read: readLlamaCpp, OnlySize: true},
}

// vLLM does not report its size. Its default for each rank is vllmDefault, and VLLMLargeGPUFactor times that on large GPUs.
const (
	vllmDefault        = 256
	VLLMLargeGPUFactor = 4
)

// readVLLM looks only at the few lines that it needs. A parser of the format would build hundreds of histogram buckets, for
// each server in each second.
func readVLLM(metrics []byte) Reading {
	var ranks, running, waiting, cache float64
	for line := range bytes.Lines(metrics) {
		name, labels, _ := bytes.Cut(line, []byte("{"))
		switch string(name) {
		case "vllm:num_requests_running":
			ranks++
			running += valueOf(line)
		case "vllm:num_requests_waiting":
			waiting += valueOf(line)
		case "vllm:num_requests_waiting_by_reason": // Older versions have only the sum.
			if !bytes.Contains(labels, []byte(`reason="capacity"`)) {
				waiting -= valueOf(line)
			}
		case "vllm:kv_cache_usage_perc":
			cache += valueOf(line)
		}
	}
	size := demand.Size{Slots: count(ranks * vllmDefault), Origin: demand.VLLMDefault}
	return Reading{Size: size, Running: count(running), Waiting: count(waiting), Cache: cache}
}

func valueOf(sample []byte) float64 {
	text := bytes.TrimSpace(sample[bytes.LastIndexByte(sample, '}')+1:])
	value, _ := strconv.ParseFloat(string(text), 64) // What is no number counts as 0.
	return value
}

func readSGLang(body []byte) Reading {
	ranks := gjson.GetBytes(body, "loads").Array()
	sum := func(path string) (total float64) {
		for _, rank := range ranks {
			total += rank.Get(path).Float()
		}
		return total
	}
	// SGLang counts as waiting what waits for the other server of a pair. On a decode server, that has its room already.
	receiving, unpaired := sum("disaggregation.decode_transfer_queue_reqs"), sum("disaggregation.prefill_bootstrap_queue_reqs")
	return Reading{
		Size:    demand.Size{Slots: count(sum("max_running_requests")), Origin: demand.Reported},
		Running: count(sum("num_running_reqs") + receiving),
		Waiting: count(sum("num_waiting_reqs") - receiving - unpaired),
		Cache:   sum("token_usage"),
	}
}

func readLlamaCpp(body []byte) Reading {
	return Reading{Size: demand.Size{Slots: count(gjson.GetBytes(body, "total_slots").Float()), Origin: demand.Reported}}
}

// count makes a number of sequences of whatever a server has sent.
func count(value float64) int {
	if value > 0 {
		return int(min(value, demand.MaxSlots))
	}
	return 0
}
