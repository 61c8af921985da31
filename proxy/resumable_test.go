package proxy

import (
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// replaying is llama.cpp with one kept stream, which anybody gets who names its ID.
func replaying(kept *atomic.Value) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		text, _ := io.ReadAll(r.Body)
		if id := r.Header.Get("X-Conversation-Id"); id != "" {
			kept.Store(id)
			return
		}
		switch kept.Load() {
		case r.URL.Query().Get("conv_id"), path.Base(r.URL.Path):
			fmt.Fprint(w, "the answer from ", r.URL.Query().Get("from"))
		case gjson.GetBytes(text, "conversation_ids.0").Str:
			fmt.Fprintf(w, `[{"conversation_id":%q}]`, kept.Load())
		default:
			w.WriteHeader(http.StatusNotFound)
		}
	}
}

// The engine has a prefix, below which no path is closed.
func TestAStreamIsReplayedOnlyToItsClient(t *testing.T) {
	var kept atomic.Value
	servers := []ir.Endpoint{backend(t, replaying(&kept))}
	guarded := modelWith("", servers)
	withClients(guarded)
	withKeys, withoutKeys := newBed(t, guarded), newBed(t, modelWith("", servers))

	for _, b := range []*bed{withoutKeys, withKeys} {
		b.answer(t, "POST /llm/v1/chat/completions {}", asAlice, "X-Conversation-Id: chat-1")
		if isUnchanged := kept.Load() == "chat-1"; isUnchanged != (b == withoutKeys) {
			t.Errorf("the engine got the ID %q", kept.Load())
		}
		b.expectAnswers(t, map[string]string{
			"GET /llm/v1/stream?conv_id=chat-1&from=7":                    "the answer from 7",
			`POST /llm/v1/streams/lookup {"conversation_ids":["chat-1"]}`: `"conversation_id":"chat-1"`,
			`POST /llm/v1/streams/lookup {"conversation_ids":"chat-1"}`:   "must be a list",
		}, asAlice)
	}
	for _, form := range []string{
		"GET /llm/v1/stream?conv_id=%s", "DELETE /llm/v1/stream?conv%%5Fid=%s", "GET /llm/v1/%%73tream?conv_id=%s", "GET /llm/v1/stream/%s",
		`POST /llm/v1/streams/lookup {"conversation_ids":[%q]}`,
	} {
		for _, id := range []any{"chat-1", kept.Load()} {
			for _, b := range []*bed{withoutKeys, withKeys} {
				if got := b.answer(t, fmt.Sprintf(form, id), "Authorization: Bearer sk-bob"); !strings.HasPrefix(got, "404") {
					t.Errorf("%s: another client got %s", fmt.Sprintf(form, id), got)
				}
			}
		}
	}
}
