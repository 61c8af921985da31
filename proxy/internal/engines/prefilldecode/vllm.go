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

// askForHandOver has the empty members too, because some connectors read them without a check.
const askForHandOver = `{"do_remote_decode":true,"do_remote_prefill":false,"remote_engine_id":null,"remote_block_ids":null,"remote_host":null,"remote_port":null}`

// vLLM asks prefill for one token. Its answer has a hand-over, which decode gets together with the request of the client.
type vLLM struct{}

func (vLLM) plan(x *Request) (Outcome, error) {
	o, p := &x.call.Operation, x.payload
	bestOf, _ := p.Int(payload.BestOf)
	// The first of several sequences would free the blocks.
	several := o.Prompts(p) > 1 || o.HasChoices(p) || bestOf > 1 || p.Bool(payload.UseBeamSearch) || p.Has(payload.PromptEmbeds)
	// Only the server that computes a prompt has its probabilities.
	scoresPrompt := p.Has(payload.PromptLogprobs) || p.Bool(payload.Echo)
	switch {
	case !o.SupportsKVTransfer, several, scoresPrompt, promptsCanDiffer(o, p), forcesTool(p), x.call.Background:
		return Unsuited, nil
	case x.Settings.MinPromptBytes > 0 && promptSize(o, p) < x.Settings.MinPromptBytes:
		return ShortPrompt, nil
	}
	return "", nil
}

// promptsCanDiffer reports whether the two servers can make different tokens of one request. If decode has more blocks than were
// handed over, its engine crashes. If it has others, the answer is wrong, and so is its cache for later requests.
func promptsCanDiffer(o *inference.Operation, p *payload.Request) bool {
	// How much is cut can depend on the limit for the answer.
	truncates := p.Has(payload.TruncatePromptTokens) || p.Text(payload.Truncation) == "auto"
	// A template can use the time and random numbers.
	hasTemplate := p.Has(payload.ChatTemplate) || payload.Inner(gjson.ParseBytes(p.Raw(payload.ChatTemplateKwargs)), "chat_template").Exists()
	// Only decode has the earlier responses. After a call of one of its own tools, it uses the hand-over again for a longer prompt.
	return truncates || hasTemplate || p.ReferencesMedia || o.Stores && inference.EffectsOf(p) != inference.NoEffects
}

// forcesTool reports whether the answer must be the call of a tool. Prefill would take its one token for that, and fail with the
// blocks still kept.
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

// awaitPrefill returns nil if the second call should follow. Otherwise it sees to the end of the hand-over.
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

// field is a top-level field of a body, with its value as JSON.
type field struct{ name, value string }

// releaseMembers returns those with which decode reads a hand-over only to free it.
func releaseMembers(o *inference.Operation, p *payload.Request) []field {
	// Should the blocks be gone, whatever is read in their place must not enter decode's cache as that of this prompt.
	members := []field{{"cache_salt", strconv.Quote(cryptorand.Text())}}
	// Decode refuses a budget for thinking that is not below max_tokens. Without a budget, the prompt is the same.
	thinking := gjson.ParseBytes(p.Raw(payload.Thinking))
	if o.Dialect == inference.Anthropic && payload.Inner(thinking, "type").Str == "enabled" {
		members = append(members, field{payload.Thinking.String(), `{"type":"adaptive"}`})
	}
	return members
}

// oneToken returns the parts of a request for one token, with the transfer parameters and further members.
func oneToken(o *inference.Operation, p *payload.Request, params string, further ...field) [][]byte {
	members, unwanted := transferMember(params), []string{"stream", "stream_options", "min_tokens"}
	set := func(name, value string) {
		members, unwanted = fmt.Appendf(members, ",%q:%s", name, value), append(unwanted, name)
	}
	for i, limit := range o.Limits {
		if i == 0 || p.Raw(limit.Field) != nil { // vLLM logs a warning for each member that it does not know.
			set(limit.Field.String(), "1")
		}
	}
	if o.Stores {
		set("store", "false")
	}
	for _, m := range further {
		set(m.name, m.value)
	}
	return p.Replace(func(name string) bool { return slices.Contains(unwanted, name) }, members)
}

func transferMember(params string) []byte { return append([]byte(`"kv_transfer_params":`), params...) }
