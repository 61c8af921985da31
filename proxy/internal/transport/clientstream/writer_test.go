package clientstream

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

const chat, messages, ollama, unknown = "/v1/chat/completions", "/v1/messages", "/api/chat", "/mine"

// written returns a Writer that has got the parts, which are separated by |, and what its client has.
func written(path, parts string) (*Writer, *strings.Builder) {
	return writtenOf(http.Response{TransferEncoding: []string{"chunked"}}, path, parts)
}

// writtenOf is written for a body with the framing of a response.
func writtenOf(response http.Response, path, parts string) (*Writer, *strings.Builder) {
	operation, client := inference.Of(http.MethodPost, path), &strings.Builder{}
	w := NewWriter(inference.Progress{Operation: &operation, RequestID: "7"}, func(p []byte, _ bool) error {
		client.Write(p)
		return nil
	})
	contentType := Events
	if path == ollama {
		contentType = JSONLines
	}
	response.StatusCode, response.ContentLength, response.Header = http.StatusOK, -1, http.Header{"Content-Type": {contentType}}
	w.Begin(&response)
	for part := range strings.SplitSeq(parts, "|") {
		_ = w.Write([]byte(part), true)
	}
	return w, client
}

func TestAKeepAliveHasRoomOnlyBetweenEvents(t *testing.T) {
	for _, tc := range []struct {
		path, parts string
		want        bool
	}{
		{chat, "", true},
		{chat, "data: 1\n\n", true},
		{chat, "data: 1\n|\n", true},
		{chat, "data: 1\r\n\r\n", true},
		{chat, "data: 1\r|\n\r|\n", true},
		{chat, "data: 1\n\n: a\n", true},
		{chat, "da|ta: 1|\n\n", true},
		{chat, "data: 1\n\ndata: 2", true},
		{messages, "event: a\n", true},
		{ollama, "{}\n|{\"response\":\"a", true},
		{chat, "data: 1\r\n\r", false},
		{chat, "data: 1\r|\n", false},
		{unknown, "data: 1", false},
		{unknown, ": a", false},
		{messages, "data: 1\n\n|event: a\ndata: 2\n", false},
		{messages, "event: a\n|: b\n", false},
		{messages, "data: " + strings.Repeat("x", sse.MaxEvent) + "|\n", false},
		{chat, "\n|Plain text.\n\n", false},
		{chat, "data: 1\n\n|data: [DONE]\n\n", false},
		{chat, `data: {"error":{}}` + "\n\n", false},
		{messages, `data: {"type":"message_stop"}` + "\n\n", false},
		{"/v1/responses", `data: {"type":"response.completed"}` + "\n\n", false},
		{ollama, `{"done":true}` + "\n", false},
		{unknown, `data: {"error":{}}` + "\n\n", true},
	} {
		if w, _ := written(tc.path, tc.parts); w.IsBetweenEvents() != tc.want {
			t.Errorf("after %.40q at %s: want %t", tc.parts, tc.path, tc.want)
		}
	}
}

func TestAnErrorEventFollowsWholeEvents(t *testing.T) {
	const (
		ofChat     = `data: {"error":{"code":"c","message":"m","param":null,"type":"server_error"}}` + "\n\n"
		ofMessages = "event: error\n" + `data: {"error":{"code":"c","message":"m","type":"api_error"},"request_id":"7","type":"error"}` + "\n\n"
		stop       = "event: message_stop\n" + `data: {"type":"message_stop"}` + "\n\n"
	)
	for _, tc := range []struct{ path, parts, want string }{
		{chat, "data: 1\n\nda|ta: {", "data: 1\n\n" + ofChat},
		{chat, "data: 1\n", "data: 1\n\n" + ofChat},
		{chat, "data: 1\r\r", "data: 1\r\r\n\n" + ofChat},
		{chat, "data: [DO|NE]\n\n", "data: [DONE]\n\n"},
		{chat, ofChat, ofChat},
		{chat, `data: {"error":null}` + "\n\n", `data: {"error":null}` + "\n\n" + ofChat},
		{messages, "eve|nt: content_block_delta\n|data: {", ofMessages},
		{messages, stop, stop},
		{ollama, "{}\n{\"resp", "{}\n" + `{"error":"m"}` + "\n"},
		{ollama, `{"done":true}` + "\n", `{"done":true}` + "\n"},
		{unknown, "data: a", "data: a\n\n" + ofChat},
	} {
		w, client := written(tc.path, tc.parts)
		if _, err := w.Fail(inference.Failure{Status: http.StatusBadGateway, Code: "c", Message: "m"}, ""); err != nil || client.String() != tc.want {
			t.Errorf("after %q at %s: got %q with the error %v", tc.parts, tc.path, client, err)
		}
	}
}

func TestAnEndInsideJSONIsACut(t *testing.T) {
	for last, want := range map[string]error{`data: {"a":`: ErrCut, "event: a\ndata: {": ErrCut, `data: {"a":1}`: nil, "data: [DONE]": nil} {
		if w, _ := written(chat, "data: 1\n\n"+last); !errors.Is(w.Finish(), want) {
			t.Errorf("%q: want the error %v", last, want)
		}
	}
}

func TestAClosedConnectionIsACutBeforeTheLastEvent(t *testing.T) {
	const token = `data: {"choices":[{"text":"a","finish_reason":null}]}` + "\n\n"
	for _, tc := range []struct {
		path, parts string
		want        error
	}{
		{chat, token, ErrCut},
		{chat, token + "|data: [DONE]", nil},
		{chat, token + `|data: {"choices": [{"finish_reason": "stop"}]}` + "\n\n", nil},
		{chat, token + `|data: {"choices":[],"usage":{}}` + "\n\n", nil},
		{messages, `data: {"type":"content_block_delta"}` + "\n\n", ErrCut},
		{messages, `data: {"type":"message_stop"}` + "\n\n", nil},
		{"/v1/responses", `data: {"type":"response.created"}` + "\n\n", ErrCut},
		{ollama, `{"done":false}` + "\n", ErrCut},
		{ollama, `{"done":true}`, nil},
		{unknown, "data: a\n\n", nil},
	} {
		if w, _ := writtenOf(http.Response{Close: true}, tc.path, tc.parts); !errors.Is(w.Finish(), tc.want) {
			t.Errorf("after %q at %s: want the error %v", tc.parts, tc.path, tc.want)
		}
		if w, _ := written(tc.path, tc.parts); w.Finish() != nil {
			t.Errorf("after %q at %s: a body with its last chunk counts as cut", tc.parts, tc.path)
		}
	}
}

// FuzzWriter checks that a whole body passes unchanged, however it arrives.
func FuzzWriter(f *testing.F) {
	for _, parts := range []string{"event: a\n|data: 1|\n\nev|ent: b\ndata: 2", " |Plain| text", "data: 1\r|\r|data: 2\r\n|\r\n", `data: {"response":|{}}` + "\n"} {
		f.Add(parts)
	}
	f.Fuzz(func(t *testing.T, parts string) {
		w, client := written("/v1/responses", parts)
		if err := w.Finish(); err == nil && client.String() != strings.ReplaceAll(parts, "|", "") {
			t.Errorf("got %q of %q", client, parts)
		}
	})
}
