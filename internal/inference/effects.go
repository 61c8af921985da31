package inference

import (
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Effects describes the side effects that a Responses API request can have besides generating a response. Greater
// values restrict retries more.
//
// The store field does not count as a side effect. vLLM ignores it by default, and with its store enabled, a failed
// request leaves only an entry whose ID the client never receives.
type Effects uint8

const (
	// NoEffects means that the request can safely be sent to a second server.
	NoEffects Effects = iota
	// UsesState means that the request starts a background job, or continues a stored response or conversation.
	UsesState
	// RunsTools means that the server can execute a tool, which can do anything.
	RunsTools
)

// EffectsOf returns the Effects of a Responses request. It assumes the worst if p is nil, because a server may accept a body that
// the proxy cannot parse.
//
// Servers differ in how they treat duplicate keys and keys with different capitalization, so every occurrence counts. This scans the body
// again, so call it only when a decision depends on the result.
func EffectsOf(p *payload.Request) Effects {
	if p == nil || p.Form {
		return RunsTools
	}
	effects := NoEffects
	for key, value := range gjson.ParseBytes(p.Data).ForEach {
		switch {
		case isKey(key, "tools") && hasServerTool(value), isKey(key, "input") && addsServerTool(value):
			return RunsTools
		case isKey(key, "background"), isKey(key, "previous_response_id"), isKey(key, "conversation"):
			if isSet(value) {
				effects = UsesState
			}
		}
	}
	return effects
}

func isKey(key gjson.Result, name string) bool { return strings.EqualFold(key.Str, name) }

func isSet(value gjson.Result) bool {
	return value.Type != gjson.Null && value.Type != gjson.False && value.Raw != `""`
}

// addsServerTool reports whether an input item declares a tool that the server may execute. vLLM adds the tools of
// additional_tools and tool_search_output items to the request's tools. Codex declares all of its tools this way for
// some models.
func addsServerTool(input gjson.Result) bool {
	if !input.IsArray() {
		return false
	}
	for _, item := range input.ForEach {
		// An mcp_list_tools item only records an earlier listing, and its entries have no type.
		if !allFields(item, "type", equals("mcp_list_tools")) && anyField(item, "tools", hasServerTool) {
			return true
		}
	}
	return false
}

func hasServerTool(tools gjson.Result) bool {
	return tools.Type != gjson.Null && !allElements(tools, isClientTool)
}

// isClientTool reports whether the server leaves the execution of a tool to the client. It is false for unknown types.
func isClientTool(tool gjson.Result) bool {
	return allFields(tool, "type", func(kind gjson.Result) bool {
		switch kind.Str {
		case "function", "custom", "local_shell", "apply_patch", "computer", "computer_use_preview":
			return true
		case "namespace":
			return allFields(tool, "tools", func(tools gjson.Result) bool { return allElements(tools, isNamespacedClientTool) })
		case "tool_search":
			return allFields(tool, "execution", equals("client"))
		case "shell":
			return allFields(tool, "environment", func(e gjson.Result) bool { return allFields(e, "type", equals("local")) })
		case "web_search":
			// Codex declares this tool by default. vLLM never executes it, and without web access it could only read a cache.
			return allFields(tool, "external_web_access", func(access gjson.Result) bool { return access.Type == gjson.False })
		}
		return false
	})
}

func isNamespacedClientTool(tool gjson.Result) bool {
	return allFields(tool, "type", func(kind gjson.Result) bool { return kind.Str == "function" || kind.Str == "custom" })
}

func equals(text string) func(gjson.Result) bool {
	return func(value gjson.Result) bool { return value.Str == text }
}

// allElements reports whether a value is an array whose elements all meet a condition.
func allElements(array gjson.Result, condition func(gjson.Result) bool) bool {
	for _, element := range array.ForEach {
		if !condition(element) {
			return false
		}
	}
	return array.IsArray()
}

// allFields reports whether an object has the named field, and every occurrence of that field, in any capitalization,
// meets the condition.
func allFields(object gjson.Result, name string, condition func(gjson.Result) bool) (found bool) {
	for key, value := range object.ForEach {
		if isKey(key, name) && !condition(value) {
			return false
		}
		found = found || key.Str == name
	}
	return found
}

func anyField(object gjson.Result, name string, condition func(gjson.Result) bool) bool {
	for key, value := range object.ForEach {
		if isKey(key, name) && condition(value) {
			return true
		}
	}
	return false
}
