package audit

import (
	"context"
	"fmt"
	"net"
	"net/http/httptest"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/internal/sdks"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
)

// Each conversation has two turns. The model first reasons and calls tools, and the client then sends that response back with the
// tools' results, as an agent does.
func TestVLLMAuditRecordsEqualWhatTheSDKsAssemble(t *testing.T) {
	var receiver otlptest.Receiver
	endpoint := httptest.NewServer(&receiver)
	t.Cleanup(endpoint.Close)
	address := startProxy(t, startVLLM(t), endpoint.URL)
	call := func(api string, stream bool, body object) sdks.Call {
		body["model"], body["temperature"] = modelName, 0
		if api == sdks.Chat && stream {
			body["stream_options"] = object{"include_usage": true}
		}
		return sdks.Call{Address: address, API: api, Stream: stream, Body: toJSON(t, body)}
	}

	calls, followUps := map[string]sdks.Call{}, map[string]sdks.Call{}
	for name, api := range apis {
		calls[name] = call(name, false, api.request(200))
		calls[name+" streamed"] = call(name, true, api.request(200))
	}
	first := runSDKs(t, calls)
	for name, c := range calls {
		api, response := apis[c.API], gjson.ParseBytes(first[name].Whole)
		// The model was not trained on a second turn, so a few tokens are enough.
		followUps[name] = call(c.API, c.Stream, api.request(3, api.followUp(response, callIDs(api.parts(response)))...))
	}
	second := runSDKs(t, followUps)

	records := map[string]record{}
	for name, c := range calls {
		t.Run(name, func(t *testing.T) {
			api := apis[c.API]
			parts := api.parts(gjson.ParseBytes(first[name].Whole))
			wantReasoningAndToolCalls(t, parts)
			asked := message{Role: "user", Parts: []part{{Type: "text", Content: question}}}
			r := recordOf(t, &receiver, first[name])
			wantAttribute(t, r, inputKey, []message{asked})
			wantAttribute(t, r, outputKey, []message{{Role: "assistant", Parts: parts, FinishReason: "tool_call"}})
			wantAttribute(t, r, toolsKey, []object{{"type": "function", "name": "weather", "description": description, "parameters": toolParameters}})
			records[name] = r

			history := []message{asked, {Role: "assistant", Parts: parts}}
			for _, id := range callIDs(parts) {
				history = append(history, message{Role: "tool", Parts: []part{{Type: "tool_call_response", ID: id, Response: toolResult}}})
			}
			r = recordOf(t, &receiver, second[name])
			if diff := cmp.Diff(history, joinAssistantMessages(decode[[]message](t, r, inputKey))); diff != "" {
				t.Errorf("the second turn's input (-want +recorded):\n%s", diff)
			}
			parts = append([]part{}, api.parts(gjson.ParseBytes(second[name].Whole))...)
			wantAttribute(t, r, outputKey, []message{{Role: "assistant", Parts: parts, FinishReason: "length"}})
			records[name+", second turn"] = r
		})
	}
	if got, want := len(receiver.Spans()), len(calls)+len(followUps); got != want {
		t.Errorf("%d requests have %d records", want, got)
	}
	t.Run("schemas", func(t *testing.T) {
		gangwaytesting.Variant(t) // The schemas come with Phoenix, which takes too long to install for a pull request.
		wantValidSchemas(t, records)
	})
}

// startVLLM returns the address of a server for the model of write_parrot.py, with the parsers for Qwen3.
func startVLLM(t *testing.T) string {
	installed(t, "bin/vllm", "vllm")
	model, err := realengine.VLLM.WriteModel(t.Context(), inRoot(t, "."), "parrot")
	if err != nil {
		t.Fatal(err)
	}
	address := gangwaytesting.FreeAddress(t)
	host, port, _ := net.SplitHostPort(address) // FreeAddress has both.
	cmd := exec.Command(inRoot(t, "e2e/vllm/run.sh"), "vllm", "serve", model, "--served-model-name="+modelName, "--host="+host, "--port="+port,
		"--enable-auto-tool-choice", "--tool-call-parser=hermes", "--reasoning-parser=qwen3")
	process.Start(t, "vLLM", cmd, process.Responds("http://"+address+"/health"))
	return address
}

// runSDKs uses the SDKs for Python, because OpenAI's other SDKs do not accumulate the reasoning in a chat stream.
func runSDKs(t *testing.T, calls map[string]sdks.Call) map[string]sdks.Result {
	t.Helper()
	results, err := sdks.Python.Run(t.Context(), calls)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range calls {
		if r := results[name]; r.Error != "" || c.Stream != (len(r.Events) > 0) {
			t.Fatalf("%s: the SDK read %d events, and its error is %q: %s", name, len(r.Events), r.Error, r.Details)
		}
	}
	return results
}

// wantReasoningAndToolCalls makes sure that the comparison with a record covers every kind of part. It ignores white space, which
// depends on how vLLM groups tokens into events.
func wantReasoningAndToolCalls(t *testing.T, parts []part) {
	t.Helper()
	var got []string
	for _, p := range parts {
		if text := strings.TrimSpace(p.Content); text != "" {
			got = append(got, p.Type+": "+text)
		} else if p.ID != "" {
			got = append(got, fmt.Sprintf("%s: %s %s", p.Type, p.Name, toJSON(t, p.Arguments)))
		}
	}
	want := []string{
		"reasoning: I need both cities.", "text: Let me look them up.", `tool_call: weather {"city":"Rome"}`, `tool_call: weather {"city":"Tromsø"}`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatalf("the model's response (-want +assembled):\n%s", diff)
	}
}

// recordOf waits for the record with a response's ID, and compares its model and token counts with the response.
func recordOf(t *testing.T, receiver *otlptest.Receiver, result sdks.Result) record {
	t.Helper()
	id, r := gjson.GetBytes(result.Whole, "id").Str, record{}
	gangwaytesting.Eventually(t, "the record of "+id+" arrives", func(context.Context) error {
		spans := receiver.Spans()
		i := slices.IndexFunc(spans, func(s otlptest.Span) bool { return s.Get("gen_ai.response.id") == id })
		if i < 0 {
			return fmt.Errorf("only %d other records have arrived", len(spans))
		}
		for _, attribute := range spans[i].GetAttributes() {
			r[attribute.GetKey()] = spans[i].Get(attribute.GetKey())
		}
		return nil
	})
	input, output := result.Tokens()
	for key, want := range map[string]string{
		"gen_ai.request.model": modelName, "gen_ai.response.model": gjson.GetBytes(result.Whole, "model").Str, truncatedKey: "",
		"gen_ai.usage.input_tokens": strconv.FormatInt(input, 10), "gen_ai.usage.output_tokens": strconv.FormatInt(output, 10),
	} {
		if r[key] != want {
			t.Errorf("%s is %q, want %q; the SDK assembled %s", key, r[key], want, result.Whole)
		}
	}
	return r
}

func callIDs(parts []part) (ids []string) {
	for _, p := range parts {
		if p.Type == "tool_call" {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// joinAssistantMessages allows for the Responses API, whose input has a separate item for each part of an earlier response.
func joinAssistantMessages(messages []message) (joined []message) {
	for _, m := range messages {
		if last := len(joined) - 1; last >= 0 && m.Role == "assistant" && joined[last].Role == m.Role {
			joined[last].Parts = append(joined[last].Parts, m.Parts...)
		} else {
			joined = append(joined, m)
		}
	}
	return joined
}
