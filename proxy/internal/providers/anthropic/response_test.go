package anthropic

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	sdk "github.com/anthropics/anthropic-sdk-go"
	"github.com/google/go-cmp/cmp"
	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/packages/ssestream"
	"github.com/tidwall/gjson"
)

var events = []string{
	`{"type":"message_start","message":{"id":"m1","type":"message","role":"assistant","model":"claude","content":[],` +
		`"usage":{"input_tokens":10,"cache_creation_input_tokens":20,"cache_read_input_tokens":40,"output_tokens":1}}}`,
	`{"type":"content_block_start","index":0,"content_block":{"type":"thinking","thinking":""}}`,
	`{"type":"content_block_delta","index":0,"delta":{"type":"thinking_delta","thinking":"Hm."}}`,
	`{"type":"content_block_stop","index":0}`,
	`{"type":"content_block_start","index":1,"content_block":{"type":"text","text":""}}`,
	`{"type":"ping"}`,
	`{"type":"content_block_delta","index":1,"delta":{"type":"text_delta","text":"I will\n\n"}}`,
	`{"type":"content_block_delta","index":1,"delta":{"type":"text_delta","text":"look ☂"}}`,
	`{"type":"content_block_stop","index":1}`,
	`{"type":"content_block_start","index":2,"content_block":{"type":"tool_use","id":"a","name":"weather","input":{}}}`,
	`{"type":"content_block_delta","index":2,"delta":{"type":"input_json_delta","partial_json":"{\"city\":"}}`,
	`{"type":"content_block_delta","index":2,"delta":{"type":"input_json_delta","partial_json":"\"Oslo\"}"}}`,
	`{"type":"content_block_stop","index":2}`,
	`{"type":"content_block_start","index":3,"content_block":{"type":"tool_use","id":"b","name":"time","input":{}}}`,
	`{"type":"content_block_delta","index":3,"delta":{"type":"input_json_delta","partial_json":""}}`,
	`{"type":"content_block_stop","index":3}`,
	`{"type":"a_later_addition"}`,
	`{"type":"message_delta","delta":{"stop_reason":"tool_use"},"usage":{"input_tokens":null,"output_tokens":9}}`,
	`{"type":"message_stop"}`,
}

func wire(events ...string) string {
	var text strings.Builder
	for _, e := range events {
		fmt.Fprintf(&text, "event: %s\ndata: %s\n\n", gjson.Get(e, "type").Str, e)
	}
	return text.String()
}

// assembled returns the message that Anthropic's SDK makes of the events.
func assembled(t testing.TB) []byte {
	var m sdk.Message
	for _, e := range events {
		var event sdk.MessageStreamEventUnion
		if err := json.Unmarshal([]byte(e), &event); err != nil {
			t.Fatal(err)
		}
		if err := m.Accumulate(event); err != nil {
			t.Fatal(err)
		}
	}
	return encode(m)
}

// receive reads the translation of a stream with OpenAI's SDK.
func receive(text string, wanted Wanted) (openai.ChatCompletion, error) {
	translated := Stream(iotest.OneByteReader(strings.NewReader(text)), wanted, time.Unix(1, 0))
	chunks := ssestream.NewStream[openai.ChatCompletionChunk](ssestream.NewDecoder(&http.Response{Body: io.NopCloser(translated)}), nil)
	var all openai.ChatCompletionAccumulator
	for chunks.Next() {
		all.AddChunk(chunks.Current())
	}
	return all.ChatCompletion, chunks.Err()
}

func TestAnswersWithTheSDKsOfBothSides(t *testing.T) {
	whole, err := Response(assembled(t), Wanted{}, time.Unix(1, 0))
	streamed, streamErr := receive(wire(events...), Wanted{Usage: true})
	if err := errors.Join(err, streamErr); err != nil {
		t.Fatal(err)
	}
	want := []string{"m1", "claude", "I will\n\nlook ☂", "tool_calls", "70 40 9 79", "a", "weather", `{"city":"Oslo"}`, "b", "time", "{}"}
	for name, c := range map[string]openai.ChatCompletion{"whole": decode[openai.ChatCompletion](t, whole), "streamed": streamed} {
		choice, u := c.Choices[0], c.Usage
		got := []string{
			c.ID, c.Model, choice.Message.Content, choice.FinishReason,
			fmt.Sprint(u.PromptTokens, u.PromptTokensDetails.CachedTokens, u.CompletionTokens, u.TotalTokens),
		}
		for _, call := range choice.Message.ToolCalls {
			got = append(got, call.ID, call.Function.Name, call.Function.Arguments)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
	if c, err := receive(wire(events...), Wanted{}); err != nil || c.Usage.TotalTokens != 0 {
		t.Errorf("without include_usage: %d tokens, %v", c.Usage.TotalTokens, err)
	}
	if _, _, err := Request([]byte(`{"messages": [`+gjson.GetBytes(whole, "choices.0.message").Raw+`]}`), claude); err != nil {
		t.Errorf("an answer cannot be a part of the next request: %v", err)
	}
}

func TestJSONThatWasOnlyAskedForLosesItsMarkdown(t *testing.T) {
	const want = "{\"a\":\n\"```☂\"}\n"
	for _, format := range []string{`{"type":"json_object"}`, `{"type":"json_schema","json_schema":{"schema":{"type":"object"}}}`} {
		sent, wanted, err := Request([]byte(`{"messages":[{"role":"user","content":"a"}],"response_format":`+format+"}"), claude)
		if err != nil || !strings.Contains(gjson.GetBytes(sent, "system.0.text").Str, "JSON") {
			t.Fatalf("%s: got %s, %v", format, sent, err)
		}
		for _, text := range []string{want, "```json\n" + want + "```\nAnything else?"} {
			parts := []string{events[0]}
			for _, c := range text {
				parts = append(parts, fmt.Sprintf(`{"type":"content_block_delta","delta":{"text":%s}}`, encode(string(c))))
			}
			streamed, streamErr := receive(wire(append(parts, `{"type":"message_stop"}`)...), wanted)
			whole, err := Response(fmt.Appendf(nil, `{"type":"message","content":[{"type":"text","text":%s}]}`, encode(text)), wanted, time.Time{})
			if err := errors.Join(err, streamErr); err != nil {
				t.Fatal(err)
			}
			if a, b := gjson.GetBytes(whole, "choices.0.message.content").Str, streamed.Choices[0].Message.Content; a != want || b != want {
				t.Errorf("%q became %q, and in a stream %q", text, a, b)
			}
		}
	}
}

const overloaded = `{"type":"error","error":{"type":"overloaded_error","message":"Overloaded"}}`

func TestClientsNoticeBrokenStreams(t *testing.T) {
	for text, want := range map[string]string{
		wire(events[:len(events)-1]...): io.ErrUnexpectedEOF.Error(),
		wire(events[0], overloaded):     "Overloaded",
		wire(`{"choices":[]}`):          ErrInvalid.Error(),
	} {
		if _, err := receive(text, Wanted{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestErrors(t *testing.T) {
	for status, c := range map[int][2]string{
		529: {overloaded, "503 server_error overloaded_error Overloaded"},
		429: {`{"error":{"type":"rate_limit_error","message":"Slow"}}`, "429 rate_limit_error rate_limit_exceeded Slow"},
		413: {`<html>`, "413 invalid_request_error provider_error the provider responded with status 413"},
	} {
		status, body := Error(status, []byte(c[0]))
		e := decode[map[string]openai.ErrorObject](t, body)["error"]
		if got := fmt.Sprintf("%d %s %s %s", status, e.Type, e.Code, e.Message); got != c[1] {
			t.Errorf("got %s, want %s", got, c[1])
		}
	}
}

func FuzzAnswers(f *testing.F) {
	seed(f, wire(events...))
	seed(f, string(assembled(f)))
	f.Fuzz(func(t *testing.T, data []byte) {
		if whole, err := Response(data, Wanted{}, time.Time{}); err == nil && !gjson.GetBytes(whole, "choices.0.message").IsObject() {
			t.Errorf("the completion is %s", whole)
		}
		got, err := io.ReadAll(Stream(bytes.NewReader(data), Wanted{Usage: true}, time.Time{}))
		slow, _ := io.ReadAll(Stream(iotest.OneByteReader(bytes.NewReader(data)), Wanted{Usage: true}, time.Time{}))
		if !bytes.Equal(got, slow) {
			t.Errorf("the stream depends on its parts:\n%s\n%s", got, slow)
		}
		last := ""
		for line := range strings.Lines(string(got)) {
			if chunk, ok := strings.CutPrefix(line, "data: "); ok {
				last = chunk
				if chunk != "[DONE]\n" && !json.Valid([]byte(chunk)) {
					t.Errorf("a chunk is %s", chunk)
				}
			}
		}
		if ended := last == "[DONE]\n" || gjson.Get(last, "error").Exists(); ended != (err == nil) {
			t.Errorf("the stream ends with %s and the error %v", last, err)
		}
	})
}
