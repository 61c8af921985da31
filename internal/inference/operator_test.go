package inference

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestOperatorPath(t *testing.T) {
	for request, want := range map[string]string{
		"GET /metrics": "/metrics", "HEAD /metrics/": "/metrics", "GET /metricsx": "/metrics", "GET /metrics/..%2Fv1": "/metrics",
		"GET /slots": "/slots", "POST /slots/0": "/slots", "POST /slots%2F0": "/slots", "POST /slots/..%2Fsleep": "/sleep",
		"POST /sleep": "/sleep", "OPTIONS /sleep": "/sleep", "POST /sleep%0A": "/sleep", "POST /sleep%00x": "/sleep",
		"POST /SLEEP": "/sleep", "POST //sleep//": "/sleep", "POST /%73leep": "/sleep", "POST /v1/./../sleep": "/sleep",
		"POST /v1%2Fload_lora_adapter": "/v1/load_lora_adapter", "POST /v1//unload_lora_adapter": "/v1/unload_lora_adapter",
		"GET /flush_cache": "/flush_cache", "POST /update_weights_from_disk": "/update_weight", "DELETE /adapters/sql": "/adapters",
		"POST /props": "/props", "DELETE /models": "/models", " /props": "/props", "GET /models/sse": "/models/sse",
		"POST /release_kv_cache_memory": "/release_kv_cache_memory", "POST /shutdown_weight_transfer_engine": "/shutdown_weight_transfer_engine",
		"POST /begin_weight_update": "/begin_weight_update", "POST /end_weight_update": "/end_weight_update",
		"POST /pd_role_switch": "/pd_role_switch", "POST /recover_elastic_ep": "/recover_elastic_ep",
		"GET /get_hicache_l3_cache_layout": "/get_hicache_l3_cache_layout",
		"POST /wasm":                       "/wasm", "POST /ha/shutdown": "/ha", "DELETE /v1/tokenizers/a": "/v1/tokenizers",
		"POST /v1/fault_tolerance/apply": "/v1/fault_tolerance", "POST /fault_tolerance/apply": "/fault_tolerance",
		"POST /v1/sleep": "/v1/sleep", "POST /v2//Flush_cache": "/v2/flush_cache", "POST /inference/v1/abort_requests": "/inference/v1/abort_requests",
		"POST /v1/load_lora_adapter_from_tensors": "/v1/load_lora_adapter", "GET /v1/loads": "/v1/loads",
		"GET /v1/stream": "/v1/stream", "DELETE /v1/stream/a": "/v1/stream", " /v1/stream": "/v1/stream",
		"POST /v1/streams/lookup": "/v1/streams/lookup",

		"POST /v1/stream": "", "GET /v1/streaming": "", "GET /v1/tools": "", "GET /v1/adapters": "", "GET /v1/metrics": "",
		"POST /v1/resume": "", "DELETE /v1/models": "", "GET /v1/models/pause": "", "POST /v10/sleep": "",
		"GET /props": "", "GET /models": "", "GET /v1/models": "", "GET /v1/models/metrics": "", "POST /v1/chat/completions": "",
		"GET /health": "", "POST /tokenize": "", "POST /invocations": "", "POST /v1/responses/resp_1/cancel": "", "GET /": "",
		"GET /sleepy": "", "GET /slotsx": "", "POST /resume/parse": "", "GET /my/metrics": "", "GET /%2573leep": "", "GET /%": "",
		"POST /v1/tokenize": "", "GET /hash": "",
	} {
		method, path, _ := strings.Cut(request, " ")
		if got := OperatorPath(method, path); got != want {
			t.Errorf("%s: got %q, want %q", request, got, want)
		}
	}
}

func TestEachOperatorPathIsFoundAndIsNoOperation(t *testing.T) {
	for _, path := range slices.Concat(slices.Collect(maps.Keys(controls.exact)), slices.Collect(maps.Keys(commonNames.exact))) {
		if got := OperatorPath("POST", path); got != path {
			t.Errorf("%s is found as %q", path, got)
		}
		if got := Of("POST", path); got.Known() {
			t.Errorf("%s is the operation %v", path, got)
		}
	}
}
