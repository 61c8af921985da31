package parameters

import (
	"crypto/sha256"
	"fmt"
	"regexp"

	"github.com/tidwall/gjson"
)

// maxCallID is the maximum length of a tool call ID that OpenAI accepts.
const maxCallID = 40

var rejectedToolCalls = regexp.MustCompile(`tool_calls\S*: (empty array|string too long)`)

// repairCalls returns the Edits that fix two things that OpenAI rejects in a conversation's earlier responses from an
// engine: empty tool call lists and long tool call IDs.
func repairCalls(request gjson.Result) Edits {
	return EditItems("messages", request.Get("messages"), func(message gjson.Result) string {
		calls := message.Get("tool_calls")
		edits := EditItems("tool_calls", calls, func(call gjson.Result) string { return shortenID(call, "id") })
		if Equal(calls, "[]") {
			edits["tool_calls"] = ""
		}
		if len(edits) == 0 {
			return shortenID(message, "tool_call_id")
		}
		return string(edits.Object(message))
	})
}

func shortenID(object gjson.Result, name string) string {
	id := object.Get(name).Str
	if len(id) <= maxCallID {
		return object.Raw
	}
	hash := sha256.Sum256([]byte(id))
	return string(Edits{name: fmt.Sprintf(`"%x"`, hash[:maxCallID/2])}.Object(object))
}
