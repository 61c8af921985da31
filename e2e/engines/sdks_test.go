package engines

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/sdks"
	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// sdkBodies have a request for each API. Their answers do not depend on chance.
var sdkBodies = map[string]string{
	sdks.Chat:        parts.Replace(`{M,"messages":MESSAGES,"max_tokens":4,"temperature":0}`),
	sdks.Completions: parts.Replace(`{M,"prompt":PROMPT,"max_tokens":4,"temperature":0}`),
	sdks.Responses:   parts.Replace(`{M,"input":PROMPT,"max_output_tokens":4,"temperature":0}`),
	sdks.Messages:    parts.Replace(`{M,"messages":MESSAGES,"max_tokens":4,"temperature":0}`),
}

// sdkCase is a request, and the finish reason of each of its choices.
type sdkCase struct{ api, body, reason string }

func sdkCasesOf(e *engine) map[string]sdkCase {
	// vLLM refuses n at a temperature of 0.
	twice := strings.NewReplacer(`"temperature":0`, `"top_p":0.00001,"n":2`)
	cases := map[string]sdkCase{
		"chat": {sdks.Chat, sdkBodies[sdks.Chat], "length"}, "two chats": {sdks.Chat, twice.Replace(sdkBodies[sdks.Chat]), "length"},
		"completion":      {sdks.Completions, sdkBodies[sdks.Completions], "length"},
		"two completions": {sdks.Completions, twice.Replace(sdkBodies[sdks.Completions]), "length"},
		"response":        {api: sdks.Responses, body: sdkBodies[sdks.Responses]}, "message": {api: sdks.Messages, body: sdkBodies[sdks.Messages]},
	}
	if e == llamaCpp {
		// The bias is for the end of the answer, which the grammar allows only after a call, and for "@".
		cases["tool call"] = sdkCase{sdks.Chat, parts.Replace(`{M,"messages":MESSAGES,"max_tokens":200,"temperature":0,"logit_bias":{"2":100,"68":50},` +
			`"tool_choice":"required","tools":[{"type":"function","function":{"name":"go","parameters":` +
			`{"type":"object","properties":{"to":{"enum":["up"]}},"required":["to"],"additionalProperties":false}}}]}`), "tool_calls"}
	}
	return cases
}

// startForSDKs starts an engine without a prefix cache, which would change the usage of a request that comes again.
func (e *engine) startForSDKs(t *testing.T) *server {
	t.Helper()
	return e.start(t, nil, map[*engine][]string{
		vllm: {"--no-enable-prefix-caching"}, sglang: {"--disable-radix-cache"},
		llamaCpp: {"--no-cache-prompt", "--parallel", "2", "--chat-template-file", inRoot(t, "e2e/engines/testdata/tools.jinja")},
	}[e]...)
}

func TestSDKsReadThroughADataPlaneWhatTheyReadFromTheEngine(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		if e == vllm {
			gangwaytesting.Variant(t) // TestVLLMKeepsServing has the main calls.
		}
		direct := e.startForSDKs(t)
		// In both cases, the data plane asks for the usage of streams, and hides it from clients that have not.
		listed, limited := configurationFor(t, direct), configurationFor(t, direct)
		listed.Tables[0].Hosts[0].Routes[0].Match.Headers = []ir.NamedValue{{Name: "x-gateway-model-name", Value: ir.Value{Kind: ir.Exact, Value: modelName}}}
		limited.Filters = []ir.Filter{{Name: tokenpolicy.Filter, Policy: "TokenPolicy/ai/limits", Config: []byte(`{"tokensPerHour":1000000}`), Secret: []byte("{}")}}
		limited.Tables[0].Hosts[0].Routes[0].Filters = []ir.FilterRef{{Name: tokenpolicy.Filter, Policy: "TokenPolicy/ai/limits"}}
		ways := map[string]*server{"direct": direct, "listed": startDataPlane(t, listed).server, "limited": startDataPlane(t, limited).server}

		cases, calls := sdkCasesOf(e), map[string]sdks.Call{}
		for way, s := range ways {
			for name, c := range cases {
				call := sdks.Call{Address: s.address(), API: c.api, Body: json.RawMessage(c.body)}
				calls[way+"/"+name+"/whole"] = call
				call.Stream = true
				calls[way+"/"+name+"/stream"] = call
				if c.api == sdks.Chat || c.api == sdks.Completions {
					call.Body = json.RawMessage(`{"stream_options":{"include_usage":true},` + c.body[1:])
					calls[way+"/"+name+"/stream with usage"] = call
				}
			}
		}
		for _, language := range sdks.Languages {
			for name, call := range calls {
				call.NoHelper = helperFailsAtTheEngine(language, e, strings.Split(name, "/")[1])
				calls[name] = call
			}
			results, err := language.Run(t.Context(), calls)
			if err != nil {
				t.Fatal(err)
			}
			for call := range calls {
				name := strings.Split(call, "/")
				got := results[call]
				if diff := cmp.Diff(readingOf(t, results["direct/"+name[1]+"/"+name[2]]), readingOf(t, got)); diff != "" {
					t.Errorf("%s, %s (-direct +data plane):\n%s", language, call, diff)
				}
				if err := isAnswer(got, cases[name[1]].reason); err != nil {
					t.Errorf("%s, %s: %v", language, call, err)
				}
			}
		}
	})
}

// helperFailsAtTheEngine reports whether an SDK cannot accumulate the stream of a case even without a data plane.
func helperFailsAtTheEngine(language sdks.Language, e *engine, name string) bool {
	if language == sdks.Go {
		// SGLang gives each choice another ID, and the accumulator takes only one.
		return e == sglang && name == "two chats"
	}
	// The others fail if the second choice begins first, and at the events of llama.cpp's responses.
	return name == "two chats" || e == llamaCpp && name == "response"
}

// isAnswer checks that an SDK has read text or a call of a tool, and that each of its choices has the finish reason.
func isAnswer(r sdks.Result, reason string) error {
	whole := gjson.ParseBytes(r.Whole)
	if r.Error != "" || r.Texts()[0] == "" && whole.Get("choices.0.message.tool_calls.0.function.arguments").Str == "" {
		return fmt.Errorf("got %s and the error %s %s", r.Whole, r.Error, r.Details)
	}
	for _, choice := range whole.Get("choices").Array() {
		if got := choice.Get("finish_reason").Str; got != reason {
			return fmt.Errorf("the finish reason is %q, want %q", got, reason)
		}
	}
	return nil
}

// reading is the result of an SDK without what differs between two runs.
type reading struct {
	Whole any
	Texts map[int64]string
	// Events has, for each choice, what its events have beside text. vLLM joins the tokens of a client that lags.
	Events map[string][]string
}

var varyingID = regexp.MustCompile(`"(\w*id)": ?"[^"]*"`)

func readingOf(t *testing.T, r sdks.Result) reading {
	t.Helper()
	got := reading{Texts: r.Texts(), Events: map[string][]string{}}
	if len(r.Whole) > 0 {
		text := measurement.ReplaceAll(varyingID.ReplaceAll(r.Whole, []byte(`"$1":""`)), []byte("${1}1"))
		if err := json.Unmarshal(text, &got.Whole); err != nil {
			t.Fatal(err)
		}
	}
	for _, event := range r.Events {
		choice := gjson.GetBytes(event, "choices.0.index").Raw
		shape := gjson.GetBytes(event, "{type,choices.0.finish_reason,usage.completion_tokens,timings.predicted_n}").Raw
		isText := shape == "{}" || shape == `{"finish_reason":null}`
		// Text that follows the finish would hide its reason.
		if !isText || len(got.Events[choice]) > 0 {
			got.Events[choice] = slices.Compact(append(got.Events[choice], shape))
		}
	}
	return got
}
