package pair

import (
	"bytes"
	"io"
	"net/http"
	"strconv"

	"github.com/tidwall/gjson"
	"github.com/tidwall/sjson"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/splice"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// prefillUsage is what prefill has found in its cache. For vLLM's decode server, all that it has read from there is cached.
type prefillUsage struct {
	// cached is also Anthropic's count of what was read. Its input and written are the other parts of the prompt.
	cached, input, written int64
}

// cachedAt has the places of the count in a usage of OpenAI's APIs, by a member that tells them apart.
var cachedAt = map[string]string{"prompt_tokens": "prompt_tokens_details", "input_tokens_details": "input_tokens_details"}

func usageOf(usage gjson.Result) prefillUsage {
	u := prefillUsage{
		cached: usage.Get("cache_read_input_tokens").Int(), input: usage.Get("input_tokens").Int(), written: usage.Get("cache_creation_input_tokens").Int(),
	}
	for _, details := range cachedAt {
		u.cached = max(u.cached, usage.Get(details+".cached_tokens").Int())
	}
	return u
}

// insert puts the counts into each usage of a response. A short one keeps a length, and so reaches the client in one write.
func (u prefillUsage) insert(r *http.Response) (*http.Response, error) {
	short := r.ContentLength > 0 && r.ContentLength <= body.Small && !sse.Compressed(r.Header)
	if splice.Answer(r, u); !short {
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

// Member implements splice.Editor. The events of the Responses API wrap a response, and those of Anthropic a message.
func (prefillUsage) Member(of splice.Role, name []byte) splice.Role {
	switch {
	case string(name) == "usage":
		return splice.Object
	case of == splice.Event && (string(name) == "response" || string(name) == "message"):
		return splice.Document
	}
	return splice.Other
}

var hints = [][]byte{[]byte(`_tokens"`)}

// Hints implements splice.Editor.
func (prefillUsage) Hints() [][]byte { return hints }

// Edit implements splice.Editor.
func (u prefillUsage) Edit(_ splice.Role, members string) string {
	usage := "{" + members + "}"
	has := func(path string) bool { return gjson.Get(usage, path).Exists() }
	set := func(path string, count int64) {
		if edited, err := sjson.SetRaw(usage, path, strconv.FormatInt(count, 10)); err == nil {
			usage = edited
		}
	}
	for sign, details := range cachedAt {
		if path := details + ".cached_tokens"; has(path) || has(sign) && u.cached > 0 {
			set(path, u.cached)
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
