// Package loadmetrics parses an engine's reports of its capacity and of its running and waiting requests. TestOccupancy
// in e2e/engines checks it against real engines.
package loadmetrics

import (
	"bytes"
	"math"
	"strconv"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Reading is one sample of an engine's load, for one data-parallel rank or for all ranks together.
type Reading struct {
	// Size is how many sequences the engine can run at once. It is the number that the engine reports, or the engine's
	// default if it reports none.
	Size    demand.Size
	Running int
	// Waiting counts the sequences that are waiting for capacity. It excludes sequences that are waiting for a KV
	// transfer or an adapter.
	Waiting int
	// Cache is the fraction of the KV cache in use. It does not show whether the engine is full, because one long
	// prompt can be waiting while the cache is half empty.
	Cache float64
	// Input counts the prompt tokens that were not in the cache. Output counts generated tokens, or requests if they
	// generate no tokens, as with embeddings. CountsOutput is true if the engine reports Output.
	Input, Output float64
	CountsOutput  bool
}

// StalledSince reports whether the engine has requests but has made no progress since an earlier Reading. A frozen
// engine keeps reporting the numbers from its last step. Cache usage is compared too, because an engine that is
// processing a long prompt produces no output but fills its cache.
func (r Reading) StalledSince(earlier Reading) bool {
	return r.Running+r.Waiting > 0 && r.CountsOutput && r.Output == earlier.Output && r.Cache == earlier.Cache
}

// Part returns the Reading of a single rank, assuming that r is divided equally among n ranks.
func (r Reading) Part(n int) Reading {
	r.Size = r.Size.Part(n)
	r.Running, r.Waiting = (r.Running+n-1)/n, (r.Waiting+n-1)/n
	r.Input, r.Output = r.Input/float64(n), r.Output/float64(n)
	return r
}

// Signal describes the endpoint at which one kind of engine reports its load, and how to parse the response.
type Signal struct {
	Path string
	// Read parses a response body. For a response from another kind of server, it returns a Reading whose Size is
	// unknown.
	Read func(body []byte) Reading
	// ByRank splits a response body by data-parallel rank, keyed by the rank's number within its role replica. Each
	// part can be passed to Read. ByRank is nil for an engine without ranks.
	ByRank func(body []byte) map[int][]byte
	// PrefixCache parses the prefix cache's settings from the same response body as Read.
	PrefixCache func(body []byte) PrefixCache
	// OnlySize is true if the engine reports only its Size here, and not its load.
	OnlySize bool
}

// Signals lists the load endpoints of vLLM, SGLang and llama.cpp.
var Signals = []Signal{VLLM, SGLang, {Path: "/props", Read: readLlamaCpp, PrefixCache: llamaCppCache, OnlySize: true}}

// VLLM and SGLang are the Signals of the engines that can have data-parallel ranks.
var (
	VLLM   = Signal{Path: "/metrics", Read: readVLLM, ByRank: vllmByRank, PrefixCache: vllmCache}
	SGLang = Signal{Path: "/v1/loads", Read: readSGLang, ByRank: sglangByRank, PrefixCache: sglangCache}
)

// vLLM does not report how many sequences it can run at once. Its default per rank is vllmDefault, multiplied by
// VLLMLargeGPUFactor on large GPUs.
const (
	vllmDefault        = 256
	VLLMLargeGPUFactor = 4
)

// readVLLM parses only the few metric lines that it needs. A full Prometheus parser would build hundreds of histogram
// buckets for every server, every second.
func readVLLM(metrics []byte) Reading {
	var ranks, running, waiting, cache, input, tokens, completed float64
	countsOutput := false
	for line := range bytes.Lines(metrics) {
		name, labels, _ := bytes.Cut(line, []byte("{"))
		switch string(name) {
		case "vllm:num_requests_running":
			ranks++
			running += valueOf(line)
		case "vllm:num_requests_waiting":
			waiting += valueOf(line)
		case "vllm:num_requests_waiting_by_reason": // Older versions report only the total.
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
			completed += valueOf(line)
		}
	}
	size := demand.Size{Slots: count(ranks * vllmDefault), Origin: demand.VLLMDefault}
	return Reading{
		Size: size, Running: count(running), Waiting: count(waiting), Cache: amount(cache / max(1, ranks)),
		Input: amount(input), Output: amount(max(tokens, completed)), CountsOutput: countsOutput,
	}
}

func valueOf(sample []byte) float64 {
	text := bytes.TrimSpace(sample[bytes.LastIndexByte(sample, '}')+1:])
	value, _ := strconv.ParseFloat(string(text), 64) // A value that is not a number counts as 0.
	return value
}

// vllmByRank splits vLLM's metrics by their "engine" label, which is the rank. It omits histogram buckets, which make
// up most of the text.
func vllmByRank(metrics []byte) map[int][]byte {
	parts := map[int][]byte{}
	for line := range bytes.Lines(metrics) {
		name, labels, _ := bytes.Cut(line, []byte("{"))
		if bytes.HasSuffix(name, []byte("_bucket")) {
			continue
		}
		// This cannot match inside the value of another label, because a quote there is escaped with a backslash.
		_, value, _ := bytes.Cut(labels, []byte(`engine="`))
		value, _, _ = bytes.Cut(value, []byte(`"`))
		if rank, err := strconv.Atoi(string(value)); err == nil {
			parts[rank] = append(parts[rank], line...)
		}
	}
	return parts
}

// sglangByRank splits a response from SGLang's /v1/loads by data-parallel rank.
func sglangByRank(body []byte) map[int][]byte {
	parts := map[int][]byte{}
	for _, load := range pythonjson.Get(body, "loads").Array() {
		if rank := load.Get("dp_rank"); rank.Type == gjson.Number {
			parts[int(rank.Int())] = []byte(`{"loads":[` + load.Raw + `]}`)
		}
	}
	return parts
}

func readSGLang(body []byte) Reading {
	ranks := pythonjson.Get(body, "loads").Array()
	sum := func(path string) (total float64) {
		for _, rank := range ranks {
			total += rank.Get(path).Float()
		}
		return total
	}
	// SGLang's waiting count includes requests that are waiting for the other server of a prefill/decode pair. On a
	// decode server, these requests already occupy capacity, so they count as running.
	receiving, unpaired := sum("disaggregation.decode_transfer_queue_reqs"), sum("disaggregation.prefill_bootstrap_queue_reqs")
	return Reading{
		Size:    demand.Size{Slots: count(sum("max_running_requests")), Origin: demand.Reported},
		Running: count(sum("num_running_reqs") + receiving),
		Waiting: count(sum("num_waiting_reqs") - receiving - unpaired),
		Cache:   amount(sum("token_usage") / float64(max(1, len(ranks)))),
		Input:   amount(sum("total_prefill_uncached_tokens")),
		// The last element of decode_moments is the total of generated tokens, excluding the first token of each
		// response.
		Output:       amount(sum("decode_moments.5") + sum("total_prefill_steps")),
		CountsOutput: pythonjson.Get(body, "loads.0.total_prefill_steps").Exists(),
	}
}

func readLlamaCpp(body []byte) Reading {
	return Reading{Size: demand.Size{Slots: count(pythonjson.Get(body, "total_slots").Float()), Origin: demand.Reported}}
}

// amount clamps a value sent by a server to a finite, non-negative number.
func amount(value float64) float64 {
	if value > 0 {
		return min(value, math.MaxInt64)
	}
	return 0
}

// count converts a value sent by a server to a number of sequences between 0 and demand.MaxSlots.
func count(value float64) int { return int(min(amount(value), demand.MaxSlots)) }
