package parameters

import (
	"strings"

	"github.com/tidwall/gjson"
)

// Hints are fields that tune a response or describe a request. Without them, the response still has the form and
// content that the client asked for.
var (
	// providerHints are the hints in OpenAI's and Anthropic's APIs, and in other providers' extensions of those APIs.
	providerHints = setOf(`
		temperature top_p frequency_penalty presence_penalty seed reasoning_effort reasoning verbosity prediction
		service_tier store metadata user safety_identifier prompt_cache_key prompt_cache_options prompt_cache_retention cache_control`)
	// engineHints are the hints that vLLM, SGLang and llama.cpp accept. OpenAI rejects them.
	engineHints = setOf(`
		top_k min_p typical_p repetition_penalty repeat_penalty repeat_last_n repetition_detection length_penalty use_beam_search
		min_tokens ignore_eos stop_token_ids skip_special_tokens spaces_between_special_tokens add_special_tokens
		truncate_prompt_tokens truncation_side chat_template chat_template_kwargs media_io_kwargs mm_processor_kwargs
		thinking enable_thinking thinking_token_budget include_reasoning reasoning_format separate_reasoning stream_reasoning
		guided_decoding_backend guided_whitespace_pattern priority request_id session_id stream_interval timings_per_token
		cache_salt cache_prompt id_slot kv_transfer_params ec_transfer_params vllm_xargs
		return_tokens_as_token_ids return_token_offsets return_mm_kwargs routed_experts_prompt_start`)
)

// These fields are not hints, but they have no effect when set to the default values listed here. Many clients always
// send the defaults.
var (
	providerDefaults = map[string]string{"n": "1", "logprobs": "false", "top_logprobs": "0", "logit_bias": "{}", "modalities": `["text"]`}
	engineDefaults   = map[string]string{
		"best_of": "1", "echo": "false", "add_generation_prompt": "true", "continue_final_message": "false", "bad_words": "[]",
		"documents": "[]", "include_stop_str_in_output": "false", "watermarking": "false", "return_token_ids": "false",
		"return_prompt_text": "false",
	}
)

func setOf(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

// Optional reports whether a field can be dropped without changing what the request asks for, because it is null, a
// hint, or set to its default.
func Optional(name string, value gjson.Result) bool {
	return value.Type == gjson.Null || providerHints[name] || Equal(value, providerDefaults[name]) || onlyForEngines(name, value)
}

func onlyForEngines(name string, value gjson.Result) bool {
	return engineHints[name] || Equal(value, engineDefaults[name])
}

// Equal reports whether v equals the JSON text compact, which must have no white space between its tokens.
func Equal(v gjson.Result, compact string) bool {
	if other := gjson.Parse(compact); v.Type != gjson.JSON || other.Type != gjson.JSON {
		return other.Exists() && v.Type == other.Type && v.Num == other.Num && v.Str == other.Str
	}
	return v.Get("@ugly").Raw == compact
}
