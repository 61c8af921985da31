package prefilldecode

import (
	"bytes"
	"io"
	"net/http"
	"strconv"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// prefillUsage holds the tokens that the prefill server read from and wrote to its prefix cache. These counts replace
// the decode server's counts, because vLLM's decode server reports all transferred tokens as cached, and none as
// written.
type prefillUsage struct {
	// cached and written are the tokens that were read from and written to the cache. input is the API's input_tokens,
	// which in Anthropic's API is the remainder of the prompt.
	cached, input, written int64
}

// cacheCounts lists the JSON paths of the cache counts in the usage formats of OpenAI's APIs. sign is a field whose
// presence identifies the format.
var cacheCounts = []struct{ sign, cached, written string }{
	{"prompt_tokens", "prompt_tokens_details.cached_tokens", "prompt_tokens_details.created_cache_tokens"},
	{"input_tokens_details", "input_tokens_details.cached_tokens", "input_tokens_details.cache_write_tokens"},
}

func usageOf(usage gjson.Result) prefillUsage {
	u := prefillUsage{
		cached: usage.Get("cache_read_input_tokens").Int(), input: usage.Get("input_tokens").Int(), written: usage.Get("cache_creation_input_tokens").Int(),
	}
	for _, at := range cacheCounts {
		u.cached, u.written = max(u.cached, usage.Get(at.cached).Int()), max(u.written, usage.Get(at.written).Int())
	}
	return u
}

// insert writes the prefill server's cache counts into each usage object of a response. A short response is buffered so
// that it keeps a Content-Length, and reaches the client in one write.
func (u prefillUsage) insert(r *http.Response) (*http.Response, error) {
	short := r.ContentLength > 0 && r.ContentLength <= body.Small && !sse.Compressed(r.Header)
	jsonrewrite.Response(r, u)
	if !short {
		return r, nil
	}
	defer r.Body.Close()
	data, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(data)), int64(len(data))
	r.Header.Set("Content-Length", strconv.Itoa(len(data)))
	return r, nil
}

// Field implements jsonrewrite.Editor. It selects the usage field, which stream events nest under "response" in the
// Responses API, and under "message" in Anthropic's API.
func (prefillUsage) Field(of jsonrewrite.Role, name []byte) jsonrewrite.Role {
	switch {
	case string(name) == "usage":
		return jsonrewrite.Object
	case of == jsonrewrite.Event && (string(name) == "response" || string(name) == "message"):
		return jsonrewrite.Document
	}
	return jsonrewrite.Other
}

// hints are byte patterns that mark the events whose usage may need editing. They do not match the running usage that
// accompanies each token, which has no cache counts. "[]" matches the empty choices in a chat's final usage event.
var hints = [][]byte{[]byte(`d_tokens"`), []byte(`put_tokens"`), []byte(`[]`)}

// Hints implements jsonrewrite.Editor.
func (prefillUsage) Hints() [][]byte { return hints }

// Edit implements jsonrewrite.Editor. It replaces the cache counts in a usage object with the prefill server's counts.
func (u prefillUsage) Edit(_ jsonrewrite.Role, fields string) string {
	usage := string(pythonjson.Mask([]byte("{" + fields + "}")))
	has := func(path string) bool { return gjson.Get(usage, path).Exists() }
	set := func(path string, count int64) {
		if edited, err := sjson.SetRaw(usage, path, strconv.FormatInt(count, 10)); err == nil {
			usage = edited
		}
	}
	for _, at := range cacheCounts {
		if has(at.cached) || has(at.sign) && u.cached > 0 {
			set(at.cached, u.cached)
		}
		// In text completions, vLLM sets this field to null.
		if gjson.Get(usage, at.written).Type == gjson.Number || has(at.sign) && u.written > 0 {
			set(at.written, u.written)
		}
	}
	if has("cache_read_input_tokens") && u.input+u.cached+u.written > 0 {
		set("input_tokens", u.input)
		set("cache_read_input_tokens", u.cached)
		if u.written > 0 || has("cache_creation_input_tokens") {
			set("cache_creation_input_tokens", u.written)
		}
	}
	return string(pythonjson.Unmask([]byte(usage[1 : len(usage)-1])))
}
