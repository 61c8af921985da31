package prefix

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
)

func conversationAt(t *testing.T, path, members string, header http.Header) uint64 {
	t.Helper()
	p, err := payload.Scan([]byte("{"+members+"}"), "")
	if err != nil {
		t.Fatal(err)
	}
	return Conversation(new(inference.Of(http.MethodPost, path)), header, p)
}

func TestWhichRequestsAreOneConversation(t *testing.T) {
	const hello, other, reply = `{"role":"user","content":"Hello"}`, `{"role":"user","content":"Other"}`, `{"role":"assistant","content":"Yes?"}`
	long := strings.Repeat(`a \"role\":\"user\" `, 500)
	system := `{"content":"` + long + `","role":"system"}`
	messages := func(all ...string) string { return `"messages":[` + strings.Join(all, ", ") + `]` }
	image := func(url string) string {
		return messages(`{"role":"user","content":[{"type":"text","text":"What?"},{"type":"image_url","image_url":{"url":"` + url + `"}}]}`)
	}
	for name, tc := range map[string]struct {
		a, b   string
		isSame bool
	}{
		"a further turn":               {messages(system, hello), messages(system, hello, reply, other), true},
		"another system prompt":        {messages(system, hello), messages(`{"role":"system","content":"It is noon."}`, hello), true},
		"another spelling":             {messages(hello), messages("{ \"content\" : \"Hello\",\n\"role\" : \"user\" }"), true},
		"a mark for the cache":         {messages(hello), messages(`{"role":"user","content":[{"type":"text","text":"Hello","cache_control":{"type":"ephemeral","ttl":"1h"}}]}`), true},
		"a text and then a list":       {`"input":"Hello"`, `"input":[` + hello + "," + reply + "]", true},
		"a name and dropped messages":  {`"prompt_cache_key":"a",` + messages(hello), `"prompt_cache_key":"a",` + messages(other), true},
		"one system prompt":            {messages(system, hello), messages(system, other), false},
		"one greeting":                 {messages(reply, hello), messages(reply, other), false},
		"one document":                 {`"input":"` + long + `a"`, `"input":"` + long + `b"`, false},
		"one question on two images":   {image("a"), image("b"), false},
		"two users":                    {`"user":"a",` + messages(hello), `"user":"b",` + messages(hello), false},
		"one name for a system prompt": {`"prompt_cache_key":"a",` + messages(system, hello), `"prompt_cache_key":"a",` + messages(system, other), false},
	} {
		a, b := conversationAt(t, "/v1/responses", tc.a, nil), conversationAt(t, "/v1/responses", tc.b, nil)
		if a == 0 || (a == b) != tc.isSame {
			t.Errorf("%s: got %x and %x", name, a, b)
		}
	}
	named := http.Header{"X-Session-Id": {"1"}}
	if conversationAt(t, "/v1/messages", messages(hello), named) != conversationAt(t, "/v1/messages", messages(other), named) {
		t.Error("a header does not name the conversation")
	}
	for path, members := range map[string]string{"/v1/embeddings": `"input":"a"`, "/v1/completions": `"prompt":"a"`, "/v1/messages": `"messages":{"a":["b"]}`} {
		if got := conversationAt(t, path, members, nil); got != 0 {
			t.Errorf("%s is the conversation %x", path, got)
		}
	}
}
