package loadmetrics

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestWaitingForATransferIsNotWaitingForRoom(t *testing.T) {
	got := readVLLM([]byte(`# TYPE vllm:num_requests_running gauge
vllm:num_requests_running{engine="0",model_name="a} 9"} 3.0
vllm:num_requests_waiting{engine="0"} 7.0
vllm:num_requests_waiting_by_reason{engine="0",reason="capacity"} 2.0
vllm:num_requests_waiting_by_reason{engine="0",reason="deferred"} 5.0
vllm:kv_cache_usage_perc{engine="0"} 0.5
`))
	if want := (Reading{Size: demand.Size{Slots: 256, Origin: demand.VLLMDefault}, Running: 3, Waiting: 2, Cache: 0.5}); got != want {
		t.Errorf("vLLM: got %+v, want %+v", got, want)
	}

	const rank = `{"max_running_requests":16,"num_running_reqs":3,"num_waiting_reqs":7,"token_usage":0.5,"disaggregation":{"decode_transfer_queue_reqs":5}}`
	got = readSGLang([]byte(`{"loads":[` + rank + "," + rank + `]}`))
	if want := (Reading{Size: demand.Size{Slots: 32, Origin: demand.Reported}, Running: 16, Waiting: 4, Cache: 0.5}); got != want {
		t.Errorf("SGLang: got %+v, want %+v", got, want)
	}
}

func TestInputAndOutput(t *testing.T) {
	const prompts = "vllm:prompt_tokens_total{} 900\nvllm:prompt_tokens_cached_total{} 200\nvllm:request_success_total{} 3\n"
	for name, tc := range map[string]struct {
		got           Reading
		input, output float64
	}{
		"vLLM":       {readVLLM([]byte(prompts + "vllm:generation_tokens_total{} 40\n")), 700, 40},
		"embeddings": {readVLLM([]byte(prompts + "vllm:generation_tokens_total{} 0\n")), 700, 3},
		"nonsense":   {readVLLM([]byte("vllm:prompt_tokens_total{} NaN\nvllm:generation_tokens_total{} -Inf\n")), 0, 0},
		"SGLang": {
			readSGLang([]byte(`{"loads":[{"total_prefill_uncached_tokens":700,"total_prefill_steps":3,"decode_moments":[1,2,3,4,5,37]}]}`)), 700, 40,
		},
	} {
		if r := tc.got; r.Input != tc.input || r.Output != tc.output || !r.CountsOutput {
			t.Errorf("%s: got %+v, want the input %g and the output %g", name, r, tc.input, tc.output)
		}
	}
}
