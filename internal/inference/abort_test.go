package inference

import (
	"net/http"
	"slices"
	"testing"
)

func TestWhichAnswersWereAborted(t *testing.T) {
	const chat, generate, responses = "/v1/chat/completions", "/generate", "/v1/responses"
	for name, c := range map[string]struct {
		path, answer string
		want         bool
	}{
		"a chat":              {chat, `{"choices":[{"message":{"content":"a"},"finish_reason":"abort"}],"usage":{}}`, true},
		"its second choice":   {chat, `{"choices":[{"finish_reason":"stop"},{"finish_reason" :` + "\n" + `  "abort"}]}`, true},
		"SGLang's own path":   {generate, `[{"meta_info": {"finish_reason": {"type": "abort", "message": "Aborted"}}}]`, true},
		"a response of vLLM":  {responses, `{"instructions":"\\","output":[{"status":"completed"}],"status": "cancelled"}`, true},
		"one of SGLang":       {responses, `{"status":"failed","error":{"code":"server_error","message":"Aborted"}}`, true},
		"a complete chat":     {chat, `{"choices":[{"finish_reason":"stop","stop_reason":"abort"}]}`, false},
		"a text about aborts": {chat, `{"choices":[{"message":{"content":"{\"finish_reason\":\"abort\"}"},"finish_reason":"stop"}]}`, false},
		"such a token":        {chat, `{"choices":[{"logprobs":{"content":[{"token":"abort"}]},"finish_reason":"length"}]}`, false},
		"the input of a tool": {"/v1/messages", `{"content":[{"type":"tool_use","input":{"finish_reason":"abort"}}]}`, false},
		"a client's metadata": {responses, `{"instructions":"\"}","metadata":{"status":"cancelled","finish_reason":"abort"},"status":"completed"}`, false},
	} {
		o := Of(http.MethodPost, c.path)
		for size := 1; size <= len(c.answer); size++ {
			finder, got := AbortFinder{}, false
			for part := range slices.Chunk([]byte(c.answer), size) {
				got = finder.Find(&o, part) || got
			}
			if got != c.want {
				t.Errorf("%s in parts of %d bytes: got %t", name, size, got)
			}
		}
		event := c.answer
		if c.path == responses {
			event = `{"type":"response.completed","response":` + event + `}`
		}
		// SGLang ends the stream of a response with an error event.
		want := c.want && name != "one of SGLang"
		if got := o.ShowsAbort([]byte(event)); got != want {
			t.Errorf("%s as an event: got %t", name, got)
		}
	}
}
