package inference

import (
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"
)

// pathSet has paths by their whole text or by their start.
type pathSet struct {
	exact map[string]bool
	// A prefix that ends with a slash also stands for the path without it.
	prefixes []string
}

// Operator paths control an engine, or show its settings or the data of other clients.
var (
	// controls are closed at the root and after a version such as /v1, because engines move them there.
	controls = pathSet{
		exact: setOf(
			// vLLM
			"/server_info", "/kv_event_sources", "/start_profile", "/stop_profile", "/collective_rpc",
			"/sleep", "/wake_up", "/is_sleeping", "/pause", "/is_paused", "/abort_requests",
			"/reset_prefix_cache", "/reset_mm_cache", "/reset_encoder_cache", "/scale_elastic_ep", "/is_scaling_elastic_ep",
			"/unload_lora_adapter", "/start_weight_update", "/start_draft_weight_update",
			"/finish_weight_update", "/weight_info", "/weight_checker", "/get_world_size", "/shutdown_weight_transfer_engine",
			"/release_kv_cache_memory",
			// SGLang
			"/get_server_info", "/get_load", "/set_internal_state", "/configure_logging", "/set_trace_level", "/freeze_gc",
			"/start_expert_distribution_record", "/stop_expert_distribution_record", "/dump_expert_distribution_record",
			"/pause_generation", "/continue_generation", "/slow_down", "/abort_request", "/release_memory_occupation",
			"/resume_memory_occupation", "/flush_cache", "/clear_hicache_storage_backend",
			"/add_external_corpus", "/remove_external_corpus", "/list_external_corpora", "/get_weights_by_name", "/weights_checker",
			"/destroy_weights_update_group", "/send_weights_to_remote_instance", "/remote_instance_transfer_engine_info",
			"/get_remote_instance_transfer_engine_info", "/begin_weight_update", "/end_weight_update", "/plugin_weight_update",
			"/pd_role_switch", "/recover_elastic_ep", "/get_hicache_l3_cache_layout",
			// SGLang's router
			"/engine_metrics", "/get_loads", "/add_worker", "/remove_worker", "/list_workers",
			// llama.cpp
			"/lora-adapters", "/cors-proxy",
		),
		prefixes: []string{
			"/update_weight", "/init_weight", "/load_lora_adapter",
			"/fault_tolerance/",                        // vLLM
			"/hicache/", "/unified-cache/", "/dumper/", // SGLang
		},
	}

	// commonNames are closed only where an engine has them. After a version, other servers offer such names to their clients,
	// for example /v1/tools.
	commonNames = pathSet{
		exact: setOf(
			"/load", "/resume", // vLLM
			"/v1/loads",                                                                     // SGLang
			"/models/load", "/models/unload", "/models/sse", "/tools", "/v1/streams/lookup", // llama.cpp
		),
		prefixes: []string{
			// vLLM and SGLang serve their metrics at every path that begins so, also at /metricsx.
			"/metrics",
			"/adapters/", "/checkpoint/", // vLLM
			"/workers/", "/wasm/", "/ha/", "/v1/tokenizers/", // SGLang's router
			"/slots/", // llama.cpp
		},
	}

	// readablePaths of llama.cpp describe the model to its clients. Only a request that changes them is an operator's.
	readablePaths  = pathSet{exact: setOf("/props", "/models")}
	readingMethods = []string{http.MethodGet, http.MethodHead, http.MethodOptions}

	// At replayPaths, llama.cpp replays or cancels an answer for anybody who names the ID that its client chose. It takes no
	// POST there, with which other servers begin a stream.
	replayPaths     = pathSet{prefixes: []string{"/v1/stream/"}}
	startingMethods = []string{http.MethodPost, http.MethodOptions}
)

func setOf(paths ...string) map[string]bool {
	set := make(map[string]bool, len(paths))
	for _, p := range paths {
		set[p] = true
	}
	return set
}

// find returns the name under which the set has a path, or "".
func (s pathSet) find(decoded string) string {
	if s.exact[decoded] {
		return decoded
	}
	for _, prefix := range s.prefixes {
		if name := strings.TrimSuffix(prefix, "/"); decoded == name || strings.HasPrefix(decoded, prefix) {
			return name
		}
	}
	return ""
}

// OperatorPath returns the name of the operator path that a server can find in a request, or "". The path has the escapes with
// which the server gets it. An empty method stands for all methods.
func OperatorPath(method, escapedPath string) string {
	decoded := strings.ToLower(decodePath(escapedPath)) // Some servers ignore the case.
	// The engines keep doubled slashes and dot segments, but a proxy in their Pod can remove them.
	if clean := path.Clean(decoded); clean != decoded {
		return cmp.Or(operatorPath(method, clean), operatorPath(method, decoded))
	}
	return operatorPath(method, decoded)
}

func operatorPath(method, decoded string) string {
	version := versionOf(decoded)
	if name := controls.find(decoded[len(version):]); name != "" {
		return version + name
	}
	if name := readablePaths.find(decoded); name != "" && !slices.Contains(readingMethods, method) {
		return name
	}
	if name := replayPaths.find(decoded); name != "" && !slices.Contains(startingMethods, method) {
		return name
	}
	return commonNames.find(decoded)
}

// versionOf returns the version with which a path begins, or "".
func versionOf(decoded string) string {
	for _, version := range [...]string{"/v1/", "/v2/", "/inference/v1/"} {
		if strings.HasPrefix(decoded, version) {
			return strings.TrimSuffix(version, "/")
		}
	}
	return ""
}
