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

// WithCache returns a request of the Messages API whose prompt is cached for a time, unless it has its own marks for that.
func WithCache(data []byte, ttl string) []byte {
	// Inside of a text, these quotes would be escaped.
	if ttl == "" || bytes.Contains(data, []byte(`"cache_control"`)) {
		return data
	}
	return parameters.Edits{"cache_control": cacheControl(ttl)}.Apply(data)
}

// WithoutOtherModels returns a request of the Messages API without what would run another model than that of the AIService
// on its account: fallbacks, and tools such as the advisor.
func WithoutOtherModels(data []byte) []byte {
	edits := parameters.Edits{}
	for name, value := range parameters.Parse(data).ForEach { // A name can be there twice.
		switch name.Str {
		case "fallbacks":
			edits[name.Str] = ""
		case "tools":
			maps.Copy(edits, without(name.Str, value, func(tool gjson.Result) bool { return tool.Get("model").Exists() }))
		}
	}
	return edits.Apply(data)
}

// RefusedThinking returns the Edits that remove earlier thinking from a request of the Messages API, if an error's message
// is about its signature. After a fallback, a conversation has the thinking of a model that Anthropic does not know.
func RefusedThinking(data []byte, message string) parameters.Edits {
	if !strings.Contains(message, "signature") || !strings.Contains(message, "thinking") {
		return nil
	}
	return parameters.EditItems("messages", parameters.Parse(data).Get("messages"), func(m gjson.Result) string {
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

// without returns the Edits that remove items from the array of a member.
func without(name string, array gjson.Result, unwanted func(gjson.Result) bool) parameters.Edits {
	return parameters.EditItems(name, array, func(item gjson.Result) string {
		if unwanted(item) {
			return ""
		}
		return item.Raw
	})
}
