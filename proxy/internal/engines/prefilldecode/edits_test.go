package prefilldecode

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// members returns those of the top level in their order, with the bytes of their values, as encoding/json reads them.
func members(data []byte) (all []field, ok bool) {
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if !json.Valid(data) {
		return nil, false
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	for _, _ = decoder.Token(); decoder.More(); {
		name, _ := decoder.Token()
		var value json.RawMessage
		_ = decoder.Decode(&value)
		all = append(all, field{name.(string), string(value)})
	}
	return all, true
}

// FuzzEdits checks that each call has its own members once, and all others as the client has sent them.
func FuzzEdits(f *testing.F) {
	for _, seed := range []string{
		`{}`, "\ufeff { } ", `{"stream":true}`, `{"stream":true , "stream":false,"min_tokens":1}`, `{"a":{},"stream":true}`, `{"a":"{" ,"max_tokens":null}`,
		`{"max_tokens":5,"tools":[{"z":1.0,"a":{"stream":1}}],"m\u0061x_completion_tokens":7,"stream_options":{"a":"}"},"Stream":1,"store":true}`,
		`{"prompt":["a","b"],"n":2,"max_output_tokens":3,"cache_salt":"s","n_predict":-1}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		p, err := payload.Scan(data, "")
		sent, valid := members(data)
		if err != nil {
			return
		}
		expect := func(parts [][]byte, own map[string]string, removed ...string) {
			t.Helper()
			edited := slices.Concat(parts...)
			got, ok := members(edited)
			if !valid {
				return // Scan leaves the inside of strings to the server.
			}
			want := slices.DeleteFunc(slices.Clone(sent), func(m field) bool { return slices.Contains(removed, m.name) })
			if !ok || len(got) != len(want)+len(own) || !slices.Equal(got[:len(want)], want) {
				t.Fatalf("%q became %q", data, edited)
			}
			for _, m := range got[len(want):] {
				if value, found := own[m.name]; !found || value != "" && value != m.value {
					t.Fatalf("%q became %q, with %v", data, edited, m)
				}
			}
		}
		const params = `{ "b":1.0,"a":[] }`
		expect(p.Replace(nil, transferField(params)), map[string]string{"kv_transfer_params": params})
		for _, path := range []string{"/v1/completions", "/v1/responses"} {
			o, own := inference.Of(http.MethodPost, path), map[string]string{"max_tokens": "1", "cache_salt": `"salt"`}
			for _, m := range sent {
				if m.name == "max_completion_tokens" || m.name == "n_predict" {
					own[m.name] = "1"
				}
			}
			if o.Stores {
				own = map[string]string{"max_output_tokens": "1", "store": "false", "cache_salt": `"salt"`}
			}
			removed := append(slices.Collect(maps.Keys(own)), "stream", "stream_options", "min_tokens")
			own["kv_transfer_params"] = params
			expect(oneToken(&o, p, params, field{"cache_salt", `"salt"`}), own, removed...)
			if o.Prompts(p) <= maxBootstrapRooms {
				rooms := bootstrapFields(&o, p, Pair{PrefillAddress: "[::1]:80"})
				expect(p.Replace(nil, rooms), map[string]string{"bootstrap_host": "", "bootstrap_port": "", "bootstrap_room": ""})
			}
		}
	})
}

func TestSGLangGetsAnIPv6AddressInBrackets(t *testing.T) {
	got := string(bootstrapFields(&inference.Operation{}, &payload.Request{}, Pair{PrefillAddress: "[fd00::1]:8000"}))
	if want := `"bootstrap_host":"[fd00::1]","bootstrap_port":8998,`; !strings.HasPrefix(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOnlyTheCountsOfTheCacheChangeInAnAnswer(t *testing.T) {
	const openAI, anthropic = `{"prompt_tokens_details":{"cached_tokens":64}}`, `{"input_tokens":30,"cache_read_input_tokens":64,"cache_creation_input_tokens":6}`
	// In an answer, <a|b> is what decode sends and what the client gets.
	for _, c := range []struct{ prefill, answer string }{
		{openAI, `{"text":"\"usage\":{\"cached_tokens\":9}","a":{"usage":{"prompt_tokens":9}}, "usage" : { "x":"}", "prompt_tokens_details":{"cached_tokens":<99|64>} },"z":1}`},
		{openAI, `{"usage":{"prompt_tokens":100,"prompt_tokens_details":<null|{"cached_tokens":64}>}}`},
		{`null`, `{"usage":{"prompt_tokens":100,"prompt_tokens_details":{"cached_tokens":<99|0>}}}`},
		{`null`, `{"usage":{"prompt_tokens":100,"prompt_tokens_details":null}}`},
		{openAI, `{"usage":{}}`},
		{openAI, `{"usage":{"prompt_tokens":100,"x":"` + strings.Repeat("x", 100<<10) + `"}}`},
		{openAI, `{"usage":{"prompt_tokens":100`},
		{openAI, "data: {\"usage\":null}\n\ndata: {\"usage\":{\"prompt_tokens\":1\n\ndata: {\"usage\":{\"prompt_tokens_details\":{\"cached_tokens\":<99|64>}}}\r\n\r\n"},
		{`{"input_tokens_details":{"cached_tokens":64}}`, "event: response.completed\ndata: {\"response\":{\"usage\":{\"input_tokens_details\":{\"cached_tokens\":<99|64>}}}}\n\n"},
		{
			`{"prompt_tokens_details":{"cached_tokens":0,"created_cache_tokens":96}}`,
			`{"usage":{"prompt_tokens":100,"prompt_tokens_details":{"cached_tokens":0,"created_cache_tokens":<0|96>}}}`,
		},
		{
			`{"prompt_tokens_details":{"cached_tokens":64,"created_cache_tokens":null}}`,
			`{"usage":{"prompt_tokens":100,"prompt_tokens_details":{"cached_tokens":64,"created_cache_tokens":null}}}`,
		},
		{
			`{"input_tokens_details":{"cached_tokens":64,"cache_write_tokens":32}}`,
			`data: {"response":{"usage":{"input_tokens_details":{"cached_tokens":64,"cache_write_tokens":<0|32>}}}}` + "\n\n",
		},
		{anthropic, `data: {"message":{"usage":{"input_tokens":<1|30>,"cache_read_input_tokens":<99|64>,"cache_creation_input_tokens":<0|6>}}}` + "\n\n"},
		{anthropic, `{"usage":{"input_tokens":100,"output_tokens":1}}`},
	} {
		var sent, want strings.Builder
		for part := range strings.SplitSeq(c.answer, ">") {
			same, both, _ := strings.Cut(part, "<")
			before, after, _ := strings.Cut(both, "|")
			sent.WriteString(same + before)
			want.WriteString(same + after)
		}
		for _, split := range []func(io.Reader) io.Reader{iotest.OneByteReader, iotest.DataErrReader} {
			r := &http.Response{StatusCode: http.StatusOK, ContentLength: -1, Header: http.Header{}, Body: io.NopCloser(split(strings.NewReader(sent.String())))}
			if c.answer[0] != '{' {
				r.Header.Set("Content-Type", "text/event-stream")
			}
			r, _ = usageOf(gjson.Parse(c.prefill)).insert(r)
			got, _ := io.ReadAll(r.Body)
			if diff := cmp.Diff(want.String(), string(got)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		}
	}
}
