package prefilldecode

import (
	"bytes"
	"io"
	"net/http"
	"strconv"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// prefillUsage is what prefill has found in its cache, and written to it. For vLLM's decode server, all that it has read from
// there is cached, and so it has written nothing.
type prefillUsage struct {
	// cached is also Anthropic's count of what was read. Its input and written are the other parts of the prompt.
	cached, input, written int64
}

// cacheCounts has the places of the counts in a usage of OpenAI's APIs. sign is a member that tells these apart.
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

// insert puts the counts into each usage of a response. A short one keeps a length, and so reaches the client in one write.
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

// Field implements jsonrewrite.Editor. The events of the Responses API wrap a response, and those of Anthropic a message.
func (prefillUsage) Field(of jsonrewrite.Role, name []byte) jsonrewrite.Role {
	switch {
	case string(name) == "usage":
		return jsonrewrite.Object
	case of == jsonrewrite.Event && (string(name) == "response" || string(name) == "message"):
		return jsonrewrite.Document
	}
	return jsonrewrite.Other
}

// hints leave out the running usage beside each token, which has no counts of the cache. The final usage of a chat has empty choices.
var hints = [][]byte{[]byte(`d_tokens"`), []byte(`put_tokens"`), []byte(`[]`)}

// Hints implements jsonrewrite.Editor.
func (prefillUsage) Hints() [][]byte { return hints }

// Edit implements jsonrewrite.Editor.
func (u prefillUsage) Edit(_ jsonrewrite.Role, members string) string {
	usage := "{" + members + "}"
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
		// vLLM has null there for completions.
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
	return usage[1 : len(usage)-1]
}
