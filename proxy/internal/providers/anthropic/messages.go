package anthropic

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/tidwall/gjson"
)

// addMessages translates the chat messages, and adds the "system" and "messages" fields to out. It merges consecutive
// messages with the same role, because the results of parallel tool calls must be in one message. System messages move
// to the "system" field, the only place where Anthropic accepts them. The instruction argument is appended to them. The
// cache argument is the value of cache_control. Both arguments can be empty.
func addMessages(out *list, messages value, instruction, cache string) {
	var system, turns, blocks list
	current := ""
	endTurn := func() {
		if len(blocks) > 0 {
			turns.addf(`{"role":%q,"content":[%s]}`, current, blocks)
		}
	}
	messages.each(func(m value) {
		switch role, content := message(m); {
		case len(content) == 0:
		case role == "system":
			system.addf("%s", content)
		case role == current:
			blocks.addf("%s", content)
		default:
			endTurn()
			current, blocks = role, content
		}
	})
	endTurn()
	if len(turns) == 0 {
		messages.fail("has no content from a user; add such a message")
	}
	if instruction != "" {
		system.addf(`{"type":"text","text":%s}`, encode(instruction))
	}
	if len(system) > 0 {
		if cache != "" { // Cache the system prompt separately, because other conversations begin with the same tools and instructions.
			system = fmt.Appendf(system[:len(system)-1], `,"cache_control":%s}`, cache)
		}
		out.addf(`"system":[%s]`, system)
	}
	out.addf(`"messages":[%s]`, turns)
}

func message(m value) (role string, blocks list) {
	role = m.field("role").oneOf("system", "developer", "user", "assistant", "tool")
	switch role {
	case "user":
		return role, content(m.object("role", "content")["content"], "text", "image_url", "file")
	case "assistant":
		in := m.object("role", "content", "refusal", "tool_calls")
		blocks = content(either(in["content"], in["refusal"]), "text", "refusal")
		in["tool_calls"].each(func(call value) { addToolUse(&blocks, call) })
		return role, blocks
	case "tool":
		in := m.object("role", "content", "tool_call_id")
		blocks.addf(`{"type":"tool_result","tool_use_id":%q,"content":[%s]}`, callID(in["tool_call_id"]), content(in["content"], "text", "image_url"))
		return "user", blocks
	}
	return "system", content(m.object("role", "content")["content"], "text")
}

// content translates a message's content into Anthropic content blocks. The content is either a string or an array of
// parts, which must be of the given types.
func content(v value, types ...string) (blocks list) {
	addText := func(v value) {
		// Anthropic rejects blank text blocks.
		if text := v.text(); strings.TrimSpace(v.Str) != "" {
			blocks.addf(`{"type":"text","text":%s}`, text)
		}
	}
	if v.Type == gjson.String {
		addText(v)
		return blocks
	}
	v.each(func(part value) {
		kind := part.field("type").oneOf(types...)
		switch body := part.object("type", kind)[kind]; kind {
		case "image_url":
			blocks.addf(`{"type":"image","source":%s}`, source(body.object("url")["url"]))
		case "file":
			blocks.addf(`{"type":"document","source":%s}`, source(body.object("file_data")["file_data"]))
		default:
			addText(body)
		}
	})
	return blocks
}

func source(url value) string {
	if strings.HasPrefix(url.Str, "https://") || strings.HasPrefix(url.Str, "http://") {
		return `{"type":"url","url":` + url.Raw + "}"
	}
	head, data, isBase64 := strings.Cut(url.Str, ";base64,")
	mediaType, isData := strings.CutPrefix(head, "data:")
	url.require(isData && isBase64, "an https URL, or have the form data:TYPE;base64,DATA")
	return fmt.Sprintf(`{"type":"base64","media_type":%s,"data":%s}`, encode(mediaType), encode(data))
}

func addToolUse(blocks *list, call value) {
	f := function(call, "id").object("name", "arguments")
	arguments := f["arguments"]
	input := cmp.Or(strings.TrimSpace(arguments.Str), "{}")
	arguments.require(arguments.Type == gjson.String && input[0] == '{' && json.Valid([]byte(input)), "a string with a JSON object")
	blocks.addf(`{"type":"tool_use","id":%q,"name":%s,"input":%s}`, callID(call.field("id")), f["name"].text(), input)
}

var notInIDs = regexp.MustCompile(`[^a-zA-Z0-9_-]`)

// callID returns a tool call ID in a form that Anthropic accepts. After a fallback, a conversation contains IDs that
// another model generated.
func callID(v value) string {
	v.require(v.Str != "" && len(v.Str) <= 4096, "a string of 1 to 4096 bytes")
	return notInIDs.ReplaceAllStringFunc(fmt.Sprintf("%.4096s", v.Str), func(s string) string { return fmt.Sprintf("_%x", s) })
}
