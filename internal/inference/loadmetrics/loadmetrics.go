// Package loadmetrics reads what an engine says of its size, and of the requests that run and wait in it. TestOccupancy in
// e2e/engines holds this against the engines.
package loadmetrics

import (
	"bytes"
	"math"
	"strconv"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Reading is one answer of an engine, for one of its data-parallel ranks or for all of them together.
type Reading struct {
	// Size is what the engine reports, or else its default.
	Size    demand.Size
	Running int
	// Waiting counts the sequences that wait for room, not those that wait for a transfer or an adapter.
	Waiting int
	// Cache is the share of the cache that is in use. It does not show whether the engine is full, since one long prompt can wait
	// beside a cache that is half empty.
	Cache float64
	// Input counts the tokens of prompts that were not in the cache. Output counts those that the engine has generated, or its
	// requests if they get none, as with embeddings. CountsOutput says that the engine shows it.
	Input, Output float64
	CountsOutput  bool
}

// StalledSince reports whether the engine has requests, and has done nothing for them since an earlier Reading. A frozen
// engine goes on answering with the numbers of its last step. One that reads a long prompt has no output, but takes cache.
func (r Reading) StalledSince(earlier Reading) bool {
	return r.Running+r.Waiting > 0 && r.CountsOutput && r.Output == earlier.Output && r.Cache == earlier.Cache
}

// Part returns the Reading of one of n ranks that have equal shares of it.
func (r Reading) Part(n int) Reading {
	r.Size = r.Size.Part(n)
	r.Running, r.Waiting = (r.Running+n-1)/n, (r.Waiting+n-1)/n
	r.Input, r.Output = r.Input/float64(n), r.Output/float64(n)
	return r
}

// Signal is where one kind of engine shows its Reading.
type Signal struct {
	Path string
	// Read returns a Reading without a known Size for the answer of any other server.
	Read func(body []byte) Reading
	// ByRank divides an answer among the ranks, by their numbers within their role replica. Read takes each part. It is nil
	// for an engine without ranks.
	ByRank func(body []byte) map[int][]byte
	// PrefixCache reads the same answer.
	PrefixCache func(body []byte) PrefixCache
	// OnlySize says that the Reading has nothing else.
	OnlySize bool
}

// Signals are those of vLLM, SGLang and llama.cpp.
var Signals = []Signal{VLLM, SGLang, {Path: "/props", Read: readLlamaCpp, PrefixCache: llamaCppCache, OnlySize: true}}

// The Signals of the engines that can have data-parallel ranks.
var (
	VLLM   = Signal{Path: "/metrics", Read: readVLLM, ByRank: vllmByRank, PrefixCache: vllmCache}
	SGLang = Signal{Path: "/v1/loads", Read: readSGLang, ByRank: sglangByRank, PrefixCache: sglangCache}
)

// vLLM does not report its size. Its default for each rank is vllmDefault, and VLLMLargeGPUFactor times that on large GPUs.
const (
	vllmDefault        = 256
	VLLMLargeGPUFactor = 4
)

// readVLLM looks only at the few lines that it needs. A parser of the format would build hundreds of histogram buckets, for
// each server in each second.
func readVLLM(metrics []byte) Reading {
	var ranks, running, waiting, cache, input, tokens, answers float64
	countsOutput := false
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
		case "vllm:prompt_tokens_total":
			input += valueOf(line)
		case "vllm:prompt_tokens_cached_total":
			input -= valueOf(line)
		case "vllm:generation_tokens_total":
			tokens, countsOutput = tokens+valueOf(line), true
		case "vllm:request_success_total":
			answers += valueOf(line)
		}
	}
	size := demand.Size{Slots: count(ranks * vllmDefault), Origin: demand.VLLMDefault}
	return Reading{
		Size: size, Running: count(running), Waiting: count(waiting), Cache: amount(cache / max(1, ranks)),
		Input: amount(input), Output: amount(max(tokens, answers)), CountsOutput: countsOutput,
	}
}

func valueOf(sample []byte) float64 {
	text := bytes.TrimSpace(sample[bytes.LastIndexByte(sample, '}')+1:])
	value, _ := strconv.ParseFloat(string(text), 64) // What is no number counts as 0.
	return value
}

// vllmByRank divides metrics by their label engine. It leaves out the buckets of histograms, which are most of the text.
func vllmByRank(metrics []byte) map[int][]byte {
	parts := map[int][]byte{}
	for line := range bytes.Lines(metrics) {
		name, labels, _ := bytes.Cut(line, []byte("{"))
		if bytes.HasSuffix(name, []byte("_bucket")) {
			continue
		}
		// A quote in the value of another label has a backslash before it.
		_, value, _ := bytes.Cut(labels, []byte(`engine="`))
		value, _, _ = bytes.Cut(value, []byte(`"`))
		if rank, err := strconv.Atoi(string(value)); err == nil {
			parts[rank] = append(parts[rank], line...)
		}
	}
	return parts
}

// sglangByRank divides an answer of /v1/loads.
func sglangByRank(body []byte) map[int][]byte {
	parts := map[int][]byte{}
	for _, load := range gjson.GetBytes(body, "loads").Array() {
		if rank := load.Get("dp_rank"); rank.Type == gjson.Number {
			parts[int(rank.Int())] = []byte(`{"loads":[` + load.Raw + `]}`)
		}
	}
	return parts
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
		Cache:   amount(sum("token_usage") / float64(max(1, len(ranks)))),
		Input:   amount(sum("total_prefill_uncached_tokens")),
		// The last of the moments is the sum of the tokens, without the first of each answer.
		Output:       amount(sum("decode_moments.5") + sum("total_prefill_steps")),
		CountsOutput: gjson.GetBytes(body, "loads.0.total_prefill_steps").Exists(),
	}
}

func readLlamaCpp(body []byte) Reading {
	return Reading{Size: demand.Size{Slots: count(gjson.GetBytes(body, "total_slots").Float()), Origin: demand.Reported}}
}

// amount makes a finite number from 0 on of whatever a server has sent.
func amount(value float64) float64 {
	if value > 0 {
		return min(value, math.MaxInt64)
	}
	return 0
}

// count makes a number of sequences of it.
func count(value float64) int { return int(min(amount(value), demand.MaxSlots)) }
