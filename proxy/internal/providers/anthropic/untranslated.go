package anthropic

import (
	"bytes"
	"fmt"
	"maps"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
)

func cacheControl(ttl string) string {
	return fmt.Sprintf(`{"type":"ephemeral","ttl":%s}`, encode(ttl))
}

// WithCache enables prompt caching with the given TTL in a Messages API request. It returns the request unchanged if
// ttl is empty or the request already uses cache_control.
func WithCache(data []byte, ttl string) []byte {
	// A plain search is enough, because these quotes would be escaped inside a JSON string.
	if ttl == "" || bytes.Contains(data, []byte(`"cache_control"`)) {
		return data
	}
	return parameters.Edits{"cache_control": cacheControl(ttl)}.Apply(data)
}

// WithoutOtherModels removes the parts of a Messages API request that would run a model other than the AIService's at
// the AIService's expense: fallbacks, and tools that name a model, such as the advisor.
func WithoutOtherModels(data []byte) []byte {
	edits := parameters.Edits{}
	for name, value := range gjson.ParseBytes(data).ForEach { // Iterate over all fields, because a name can occur twice.
		switch name.Str {
		case "fallbacks":
			edits[name.Str] = ""
		case "tools":
			maps.Copy(edits, without(name.Str, value, func(tool gjson.Result) bool { return tool.Get("model").Exists() }))
		}
	}
	return edits.Apply(data)
}

// RefusedThinking returns the Edits that remove earlier thinking blocks from a Messages API request, if the provider's
// error message is about their signature. This happens after a fallback, when a conversation contains thinking from a
// model that Anthropic does not know.
func RefusedThinking(data []byte, message string) parameters.Edits {
	if !strings.Contains(message, "signature") || !strings.Contains(message, "thinking") {
		return nil
	}
	return parameters.EditItems("messages", gjson.ParseBytes(data).Get("messages"), func(m gjson.Result) string {
		switch edits := without("content", m.Get("content"), isThinking); edits["content"] {
		case "":
			return m.Raw
		case "[]":
			return ""
		default:
			return string(edits.Object(m))
		}
	})
}

func isThinking(block gjson.Result) bool {
	kind := block.Get("type").Str
	return kind == "thinking" || kind == "redacted_thinking"
}

// without returns the Edits that remove the unwanted items from the array in the named field.
func without(name string, array gjson.Result, unwanted func(gjson.Result) bool) parameters.Edits {
	return parameters.EditItems(name, array, func(item gjson.Result) string {
		if unwanted(item) {
			return ""
		}
		return item.Raw
	})
}
