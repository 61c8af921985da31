package prefilldecode

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// askForHandOver is the kv_transfer_params value that asks a vLLM prefill server to keep its KV cache for a decode
// server. It includes the null fields, because some connectors read them without checking that they exist.
const askForHandOver = `{"do_remote_decode":true,"do_remote_prefill":false,"remote_engine_id":null,"remote_block_ids":null,"remote_host":null,"remote_port":null}`

// vLLM implements vLLM's prefill/decode protocol. It first asks the prefill server for one token. That response
// contains KV cache transfer parameters, which the decode server then gets with the client's request.
type vLLM struct{}

func (vLLM) plan(x *Request) (Outcome, error) {
	o, p := &x.call.Operation, x.payload
	bestOf, _ := p.Int(payload.BestOf)
	// With several sequences, the first sequence would free the KV cache blocks that the others still need.
	several := o.Prompts(p) > 1 || o.HasChoices(p) || bestOf > 1 || p.Bool(payload.UseBeamSearch) || p.Has(payload.PromptEmbeds)
	// Only the server that computes a prompt can return the prompt's log probabilities.
	scoresPrompt := p.Has(payload.PromptLogprobs) || p.Bool(payload.Echo)
	switch {
	case !o.SupportsKVTransfer, several, scoresPrompt, promptsCanDiffer(o, p), forcesTool(p), x.call.Background:
		return Unsuited, nil
	case x.Settings.MinPromptBytes > 0 && promptSize(o, p) < x.Settings.MinPromptBytes:
		return ShortPrompt, nil
	}
	return "", nil
}

// promptsCanDiffer reports whether the prefill and decode servers might turn the request into different tokens. If the
// decode server expects more blocks than were transferred, its engine crashes. If it expects different blocks, the
// response is wrong, and so is the server's cache for later requests.
func promptsCanDiffer(o *inference.Operation, p *payload.Request) bool {
	// How much of the prompt is truncated can depend on the output token limit, which differs between the two calls.
	truncates := p.Has(payload.TruncatePromptTokens) || p.Text(payload.Truncation) == "auto"
	// A chat template from the client can use the current time and random numbers, so the two calls can get different
	// prompts.
	hasTemplate := p.Has(payload.ChatTemplate) || payload.Inner(gjson.ParseBytes(p.Raw(payload.ChatTemplateKwargs)), "chat_template").Exists()
	// Only the decode server has the stored earlier responses that a request can refer to. In addition, after the
	// decode server has called one of its built-in tools, it reuses the KV transfer parameters for a longer prompt.
	return truncates || hasTemplate || p.ReferencesMedia || o.Stores && inference.EffectsOf(p) != inference.NoEffects
}

// forcesTool reports whether the request requires the response to be a tool call. The prefill server would treat its
// single token as that tool call, and fail without freeing the KV cache blocks.
func forcesTool(p *payload.Request) bool {
	choice := gjson.ParseBytes(p.Raw(payload.ToolChoice))
	kind := cmp.Or(choice.Str, payload.Inner(choice, "type").Str)
	return p.Has(payload.ToolChoice) && kind != "auto" && kind != "none"
}

func promptSize(o *inference.Operation, p *payload.Request) int {
	size := payload.TextSize(p.Raw(payload.Tools)) + payload.TextSize(p.Raw(payload.System)) + payload.TextSize(p.Raw(payload.Instructions))
	for _, m := range o.Prompt {
		size += payload.TextSize(p.Raw(m))
	}
	return size
}

func (vLLM) send(x *Request, r *http.Request, to Pair) Result {
	h := &handOver{to: to, request: r, operation: x.call.Operation, payload: x.payload, content: x.content.Clone(), budget: x.Budget, series: x.Series, calls: &x.calls}

	start := time.Now()
	result := awaitPrefill(h, x.call.Streams)
	x.Record.PrefillDuration = time.Since(start).Round(time.Microsecond).Seconds()
	switch {
	case result != nil:
	case h.params == "":
		h.end()
		x.Record.Outcome, result = NoHandOver, &Result{Role: balancing.Decode}
		result.Response, result.Err = to.Decode(r, nil)
	default:
		x.Record.Outcome, result = Transferred, &Result{Role: balancing.Decode}
		result.Response, result.Err = h.decode(x.call)
	}
	return *result
}

// awaitPrefill runs the prefill call, and returns nil if the decode call should follow. Otherwise it returns the
// failure, and arranges for any KV cache blocks to be released in the background.
func awaitPrefill(h *handOver, streams bool) *Result {
	waiting := h.request.Context()
	if limit := h.to.FirstToken; streams && limit > 0 {
		var stop context.CancelFunc
		waiting, stop = context.WithTimeoutCause(waiting, limit, responsewatch.NoFirstToken(limit))
		defer stop()
	}
	ctx, cancel := detach(waiting)
	results := make(chan *Result)
	h.calls.run(func() {
		defer cancel(nil)
		failure := h.prefill(ctx)
		select {
		case results <- failure:
		case <-waiting.Done():
			h.release()
		}
	})
	select {
	case failure := <-results:
		if failure == nil && waiting.Err() == nil {
			return nil
		}
		h.calls.run(h.release)
		return cmp.Or(failure, &Result{Err: context.Cause(waiting), Role: balancing.Prefill})
	case <-waiting.Done():
		h.to.GiveUp(waiting, balancing.Prefill)
		cancelAfter(ctx, orphanTime, cancel)
		return &Result{Err: context.Cause(waiting), Role: balancing.Prefill}
	}
}

// field is a top-level field of a JSON request body. value is encoded as JSON.
type field struct{ name, value string }

// releaseFields returns the extra fields for a decode call that reads the KV cache blocks only to free them.
func releaseFields(o *inference.Operation, p *payload.Request) []field {
	// Use a random cache salt. If the blocks are already gone, the data that is read instead must not enter the decode
	// server's cache under this prompt.
	fields := []field{{"cache_salt", strconv.Quote(cryptorand.Text())}}
	// The decode server rejects a thinking budget that is not below max_tokens. Adaptive thinking has no budget, and
	// results in the same prompt.
	thinking := gjson.ParseBytes(p.Raw(payload.Thinking))
	if o.Dialect == inference.Anthropic && payload.Inner(thinking, "type").Str == "enabled" {
		fields = append(fields, field{payload.Thinking.String(), `{"type":"adaptive"}`})
	}
	return fields
}

// oneToken returns the request body, in pieces, changed to ask for a single token without streaming. It adds the
// transfer parameters and any further fields.
func oneToken(o *inference.Operation, p *payload.Request, params string, further ...field) [][]byte {
	fields, unwanted := transferField(params), []string{"stream", "stream_options", "min_tokens"}
	set := func(name, value string) {
		fields, unwanted = fmt.Appendf(fields, ",%q:%s", name, value), append(unwanted, name)
	}
	for i, limit := range o.Limits {
		if i == 0 || p.Raw(limit.Field) != nil { // Set the other limits only if the client did, because vLLM logs a warning for each unknown field.
			set(limit.Field.String(), "1")
		}
	}
	if o.Stores {
		set("store", "false")
	}
	for _, m := range further {
		set(m.name, m.value)
	}
	return p.Replace(func(name string) bool { return slices.Contains(unwanted, name) }, fields)
}

func transferField(params string) []byte { return append([]byte(`"kv_transfer_params":`), params...) }
