package inference

import (
	"bytes"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// CanSplit reports whether a request's list of prompts can be split across several requests whose joined responses are
// equivalent to the response to the whole list.
func (o *Operation) CanSplit(p *payload.Request) bool {
	prompts := o.Prompts(p)
	if !o.joinable || prompts < 2 || p.Ambiguous != "" {
		return false
	}
	list, _ := o.BatchField(p)
	// If two fields contain prompts, engines differ in which prompts they run and in how they number the results.
	isOtherPrompt := func(m payload.Field) bool { return m != list && p.Has(m) }
	if slices.ContainsFunc(o.Batch, isOtherPrompt) || slices.ContainsFunc(o.Prompt, isOtherPrompt) {
		return false
	}
	span, start := p.Span(list), bytes.IndexByte(p.Data, '{')
	withoutList := string(p.Data[start:span.Start]) + "null" + string(p.Data[span.End:])
	for name, value := range gjson.Parse(withoutList).ForEach {
		if needsWholeList(name.Str, value, prompts) {
			return false
		}
	}
	return true
}

// needsWholeList reports whether a request field would change its meaning if the list of prompts were split.
func needsWholeList(name string, value gjson.Result, prompts int64) bool {
	switch {
	case value.Type == gjson.Null, value.Type == gjson.False, sharedLists[name]:
		return false
	case ofWholeRequest[name]:
		return true
	}
	// Assume that a list as long as the batch has one value per prompt. SGLang accepts such lists for most of its
	// parameters, and each release adds more.
	return value.IsArray() && value.Get("#").Int() == prompts
}

// sharedLists are the list-valued fields whose whole list applies to every prompt, so they do not prevent a split.
var sharedLists = map[string]bool{
	"stop": true, "stop_token_ids": true, "stop_regex": true, "allowed_token_ids": true, "bad_words": true, "guided_choice": true,
	"logit_bias": true, "samplers": true, "dry_sequence_breakers": true, "lora": true,
}

// ofWholeRequest are the fields that cannot be repeated in each part of a split request.
var ofWholeRequest = map[string]bool{
	// These fields identify the request, or state that a server keeps for it.
	"rid": true, "session_params": true, "kv_transfer_params": true, "bootstrap_room": true,
	// SGLang returns the data for these fields outside the choices.
	"return_routed_experts": true, "return_cached_tokens_details": true, "return_spec_tokens_details": true,
	// With this field, llama.cpp omits the index of each result.
	"response_fields": true,
}
