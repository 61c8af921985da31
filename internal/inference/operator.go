package inference

import (
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"
)

// Operator paths control an engine, or show its settings or the data of other clients.
var (
	operatorPaths = setOf(
		// vLLM
		"/load", "/server_info", "/kv_event_sources", "/start_profile", "/stop_profile", "/collective_rpc",
		"/sleep", "/wake_up", "/is_sleeping", "/pause", "/resume", "/is_paused", "/abort_requests", "/inference/v1/abort_requests",
		"/reset_prefix_cache", "/reset_mm_cache", "/reset_encoder_cache", "/scale_elastic_ep", "/is_scaling_elastic_ep",
		"/v1/load_lora_adapter", "/v1/unload_lora_adapter", "/start_weight_update", "/start_draft_weight_update",
		"/finish_weight_update", "/weight_info", "/weight_checker", "/get_world_size", "/shutdown_weight_transfer_engine",
		"/release_kv_cache_memory",
		// SGLang
		"/get_server_info", "/get_load", "/v1/loads", "/set_internal_state", "/configure_logging", "/set_trace_level", "/freeze_gc",
		"/start_expert_distribution_record", "/stop_expert_distribution_record", "/dump_expert_distribution_record",
		"/pause_generation", "/continue_generation", "/slow_down", "/abort_request", "/release_memory_occupation",
		"/resume_memory_occupation", "/flush_cache", "/clear_hicache_storage_backend", "/unload_lora_adapter",
		"/add_external_corpus", "/remove_external_corpus", "/list_external_corpora", "/get_weights_by_name", "/weights_checker",
		"/destroy_weights_update_group", "/send_weights_to_remote_instance", "/remote_instance_transfer_engine_info",
		"/get_remote_instance_transfer_engine_info", "/begin_weight_update", "/end_weight_update", "/pd_role_switch",
		"/recover_elastic_ep", "/get_hicache_l3_cache_layout",
		// SGLang's router
		"/engine_metrics", "/get_loads", "/add_worker", "/remove_worker", "/list_workers",
		// llama.cpp
		"/lora-adapters", "/models/load", "/models/unload", "/models/sse", "/tools", "/cors-proxy",
	)

	// operatorPrefixes begin an operator path. One that ends with a slash also stands for the path without it.
	operatorPrefixes = []string{
		// vLLM and SGLang serve their metrics at every path that begins so, also at /metricsx.
		"/metrics",
		"/update_weight", "/init_weight", "/load_lora_adapter",
		"/adapters/", "/checkpoint/", "/fault_tolerance/", // vLLM
		"/hicache/", "/dumper/", // SGLang
		"/workers/", "/wasm/", "/ha/", "/v1/tokenizers/", // SGLang's router
		"/slots/", // llama.cpp
	}

	// readablePaths of llama.cpp describe the model to its clients. Only a request that changes them is an operator's.
	readablePaths  = setOf("/props", "/models")
	readingMethods = []string{http.MethodGet, http.MethodHead, http.MethodOptions}
)

func setOf(paths ...string) map[string]bool {
	set := make(map[string]bool, len(paths))
	for _, p := range paths {
		set[p] = true
	}
	return set
}

// OperatorPath returns the name of the operator path that a server can find in a request, or "". The path has the escapes with
// which the server gets it. An empty method stands for all methods.
func OperatorPath(method, escapedPath string) string {
	decoded := strings.ToLower(decodePath(escapedPath)) // Some servers ignore the case.
	// The engines keep doubled slashes and dot segments, but a proxy in their Pod can remove them.
	return cmp.Or(operatorPath(method, path.Clean(decoded)), operatorPath(method, decoded))
}

func operatorPath(method, decoded string) string {
	if operatorPaths[decoded] || readablePaths[decoded] && !slices.Contains(readingMethods, method) {
		return decoded
	}
	for _, prefix := range operatorPrefixes {
		if name := strings.TrimSuffix(prefix, "/"); decoded == name || strings.HasPrefix(decoded, prefix) {
			return name
		}
	}
	return ""
}
