package anthropic

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/parameters"
)

func cacheControl(ttl string) string {
	return fmt.Sprintf(`{"type":"ephemeral","ttl":%s}`, encode(ttl))
}

// WithCache returns a request of the Messages API whose prompt is cached for a time, unless it has its own marks for that.
func WithCache(data []byte, ttl string) []byte {
	// Inside of a text, these quotes would be escaped.
	if ttl == "" || bytes.Contains(data, []byte(`"cache_control"`)) {
		return data
	}
	return parameters.Edits{"cache_control": cacheControl(ttl)}.Apply(data)
}

// RefusedThinking returns the Edits that remove earlier thinking from a request of the Messages API, if an error's message
// is about its signature. After a fallback, a conversation has the thinking of a model that Anthropic does not know.
func RefusedThinking(data []byte, message string) parameters.Edits {
	if !strings.Contains(message, "signature") || !strings.Contains(message, "thinking") {
		return nil
	}
	var messages list
	found := false
	for _, m := range parameters.Parse(data).Get("messages").ForEach {
		switch blocks, removed := withoutThinking(m.Get("content")); {
		case !removed:
			messages.addf("%s", m.Raw)
		case len(blocks) > 0:
			messages.addf("%s", parameters.Edits{"content": "[" + string(blocks) + "]"}.Object(m))
			fallthrough
		default:
			found = true
		}
	}
	if !found {
		return nil
	}
	return parameters.Edits{"messages": "[" + string(messages) + "]"}
}

func withoutThinking(content gjson.Result) (blocks list, removed bool) {
	if !content.IsArray() {
		return nil, false
	}
	for _, block := range content.ForEach {
		if kind := block.Get("type").Str; kind == "thinking" || kind == "redacted_thinking" {
			removed = true
		} else {
			blocks.addf("%s", block.Raw)
		}
	}
	return blocks, removed
}
