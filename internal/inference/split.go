package inference

import (
	"bytes"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// CanSplit reports whether the list of prompts of a request can be sent in several requests, whose answers together say the
// same as the answer to the whole list.
func (o *Operation) CanSplit(p *payload.Request) bool {
	prompts := o.Prompts(p)
	if !o.joinable || prompts < 2 || p.Ambiguous != "" {
		return false
	}
	list, _ := o.BatchField(p)
	// With prompts in two members, engines differ in which they run, and in how they number the answers.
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

// needsWholeList reports whether a member of a request would have another meaning in a part of it.
func needsWholeList(name string, value gjson.Result, prompts int64) bool {
	switch {
	case value.Type == gjson.Null, value.Type == gjson.False, sharedLists[name]:
		return false
	case ofWholeRequest[name]:
		return true
	}
	// SGLang takes most of its parameters also as a list with a value for each prompt, and each release adds some.
	return value.IsArray() && value.Get("#").Int() == prompts
}

// sharedLists are the lists that apply to each prompt as a whole.
var sharedLists = map[string]bool{
	"stop": true, "stop_token_ids": true, "stop_regex": true, "allowed_token_ids": true, "bad_words": true, "guided_choice": true,
	"logit_bias": true, "samplers": true, "dry_sequence_breakers": true, "lora": true,
}

// ofWholeRequest are the members that cannot be repeated in each part.
var ofWholeRequest = map[string]bool{
	// These name the request, or something that a server keeps for it.
	"rid": true, "session_params": true, "kv_transfer_params": true, "bootstrap_room": true,
	// SGLang answers these beside the choices.
	"return_routed_experts": true, "return_cached_tokens_details": true, "return_spec_tokens_details": true,
	// With this, llama.cpp leaves out the index of an answer.
	"response_fields": true,
}
