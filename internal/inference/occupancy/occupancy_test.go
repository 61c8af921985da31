package occupancy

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
	if want := (Reading{demand.Size{Slots: 256, Origin: demand.VLLMDefault}, 3, 2, 0.5}); got != want {
		t.Errorf("vLLM: got %+v, want %+v", got, want)
	}

	const rank = `{"max_running_requests":16,"num_running_reqs":3,"num_waiting_reqs":7,"token_usage":0.5,"disaggregation":{"decode_transfer_queue_reqs":5}}`
	got = readSGLang([]byte(`{"loads":[` + rank + "," + rank + `]}`))
	if want := (Reading{demand.Size{Slots: 32, Origin: demand.Reported}, 16, 4, 1}); got != want {
		t.Errorf("SGLang: got %+v, want %+v", got, want)
	}
}
