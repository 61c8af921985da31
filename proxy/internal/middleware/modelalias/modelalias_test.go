package modelalias

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func newBed(t *testing.T) *middlewaretest.Bed {
	bed := middlewaretest.New(t)
	bed.AddRules(routerules.Rules{Alias: "fast", Model: "meta/llama"})
	return bed
}

func TestTheServerGetsTheModelInTheBody(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{`{"prompt":"fast","model":"fast"}`, `{"prompt":"fast","model":"meta/llama"}`},
		{`{"model":"other"}`, `{"model":"other"}`},
		{"no JSON", "no JSON"},
	} {
		sent := newBed(t).Send(Resolve, middlewaretest.Post("/v1/completions", c.text)).Forwarded(t)
		if sent.Body != c.want {
			t.Errorf("%s becomes %s, want %s", c.text, sent.Body, c.want)
		}
	}
}

func TestTheServerGetsTheModelInTheQueryAndTheHeader(t *testing.T) {
	r := middlewaretest.Post("/v1/realtime?z=%41&model=fast&a=fast", "")
	r.Header.Set(routing.ModelHeader, "fast")
	sent := newBed(t).Send(Resolve, r).Forwarded(t)
	if sent.URI != "/v1/realtime?z=%41&model=meta%2Fllama&a=fast" || sent.Header.Get(routing.ModelHeader) != "meta/llama" {
		t.Errorf("the server gets %+v", sent)
	}
}

func TestTheClientGetsTheAliasInASuccessfulAnswer(t *testing.T) {
	for _, c := range []struct {
		status                    int
		contentType, format, want string
	}{
		{http.StatusOK, "application/json", `{"model":%q,"metadata":{"model":"mine"}}`, "fast"},
		{http.StatusOK, "text/event-stream", "data: {\"message\":{\"model\":%q}}\n\n", "fast"},
		{http.StatusOK, "text/plain", `{"model":%q}`, "meta/llama"},
		{http.StatusBadRequest, "application/json", `{"model":%q}`, "meta/llama"},
	} {
		bed := newBed(t)
		bed.Next = middlewaretest.Respond(c.status, http.Header{"Content-Type": {c.contentType}}, fmt.Sprintf(c.format, "meta/llama"))
		got := bed.Send(Restore, middlewaretest.Post("/v1/messages", `{"model":"fast"}`))
		if want := fmt.Sprintf(c.format, c.want); got.Body != want {
			t.Errorf("%d %s: the client gets %s, want %s", c.status, c.contentType, got.Body, want)
		}
	}
}
