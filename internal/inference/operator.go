package inference

import (
	"cmp"
	"net/http"
	"path"
	"slices"
	"strings"
)

// pathSet is a set of URL paths that are matched exactly or by prefix.
type pathSet struct {
	exact map[string]bool
	// prefixes match the start of a path. A prefix that ends with a slash also matches the path without that slash.
	prefixes []string
}

// These sets define the operator paths: endpoints that control an engine, or reveal its settings or the data of other
// clients.
var (
	// controls are operator paths both at the root and after a version such as /v1, because engines sometimes move
	// endpoints there.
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

	// commonNames are operator paths only at the exact location where an engine serves them. Other servers offer the
	// same names to clients after a version prefix, for example /v1/tools.
	commonNames = pathSet{
		exact: setOf(
			"/load", "/resume", // vLLM
			"/v1/loads",                                                                     // SGLang
			"/models/load", "/models/unload", "/models/sse", "/tools", "/v1/streams/lookup", // llama.cpp
		),
		prefixes: []string{
			// vLLM and SGLang serve their metrics at every path with this prefix, even at /metricsx.
			"/metrics",
			"/adapters/", "/checkpoint/", // vLLM
			"/workers/", "/wasm/", "/ha/", "/v1/tokenizers/", // SGLang's router
			"/slots/", // llama.cpp
		},
	}

	// readablePaths are llama.cpp paths that describe the model to clients. They count as operator paths only for
	// methods that can change them.
	readablePaths  = pathSet{exact: setOf("/props", "/models")}
	readingMethods = []string{http.MethodGet, http.MethodHead, http.MethodOptions}

	// replayPaths are where llama.cpp replays or cancels a response for any caller that knows the ID that its client
	// chose. POST is exempt: llama.cpp does not accept it there, and other servers use it to begin a stream.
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

// find returns the entry that matches a decoded path, without a trailing slash, or "" if none matches.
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

// OperatorPath returns the operator path (an endpoint that controls an engine or reveals its internals) that a server
// could match for a request, or "" if there is none. escapedPath is percent-encoded as the server receives it. An empty
// method stands for all methods.
func OperatorPath(method, escapedPath string) string {
	decoded := strings.ToLower(decodePath(escapedPath)) // Some servers match paths case-insensitively.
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

// versionOf returns the API version prefix of a path, such as "/v1", or "" if it has none.
func versionOf(decoded string) string {
	for _, version := range [...]string{"/v1/", "/v2/", "/inference/v1/"} {
		if strings.HasPrefix(decoded, version) {
			return strings.TrimSuffix(version, "/")
		}
	}
	return ""
}
