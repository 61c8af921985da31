package proxy

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// sharing adds the models a and b, which have the names old and new, and share the alias chat.
func (h *host) sharing(fieldsOfOld, fieldsOfNew string) *host {
	return h.modelServing("a", "models: [old], aliases: [chat], "+fieldsOfOld).model("b", "models: [new], aliases: [chat], "+fieldsOfNew)
}

// fallingBack adds the model a, whose name is big, and its fallback b, whose name is small.
func (h *host) fallingBack(fieldsOfBig, fieldsOfSmall string) *host {
	return h.model("a", "models: [big], fallback: small, "+fieldsOfBig).model("b", "models: [small], "+fieldsOfSmall)
}

// served gives the models a and b their servers. A model whose handler is nil has no server.
func (h *host) served(a, b http.HandlerFunc) *ir.Snapshot {
	s := h.snapshot()
	for i, handler := range []http.HandlerFunc{a, b} {
		isOfModel := func(e ir.Endpoints) bool { return e.Backend == s.Backends[i].Name }
		e := &s.Endpoints[slices.IndexFunc(s.Endpoints, isOfModel)]
		e.Addresses = nil
		if handler != nil {
			e.Addresses = []ir.Endpoint{backend(h.t, handler)}
		}
	}
	return s
}

// forSDK moves the models to the host that the clients of bed.responses call.
func forSDK(s *ir.Snapshot) *ir.Snapshot {
	s.Tables[0].Hosts[slices.IndexFunc(s.Tables[0].Hosts, func(h ir.Host) bool { return h.Domain == "llm" })].Domain = "llm.example.com"
	return storing(s)
}

// addProbe attaches a plugin to the routes whose names have one of the prefixes.
func addProbe(t *testing.T, s *ir.Snapshot, name string, prefixes ...string) {
	f := addPlugin(t, snapshot(), wasmtest.Module(t, "probe"), probePlugin(name)).Filters[0]
	s.Filters = append(s.Filters, f)
	for _, h := range s.Tables[0].Hosts {
		for _, r := range h.Routes {
			if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(r.Name, prefix) }) {
				r.Filters = append(slices.Clip(r.Filters), ir.FilterRef{Name: f.Name, Policy: f.Policy})
			}
		}
	}
}

// turnOf returns the body for a turn of a conversation.
func turnOf(model string, conversation, turn int) string {
	return fmt.Sprintf(`{"model":%q,"messages":[{"role":"system","content":"Be brief."},{"role":"user","content":"Topic %d"}%s]}`,
		model, conversation, strings.Repeat(`,{"role":"assistant","content":"Yes."},{"role":"user","content":"More."}`, turn))
}

// startChat sends a chat to the host llm, and returns when its response begins.
func (b *bed) startChat(t *testing.T, text string, headers ...string) *http.Response {
	t.Helper()
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm/v1/chat/completions", strings.NewReader(text))
	r.Close = true
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	response, err := b.client(t).Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { response.Body.Close() })
	return response
}

// whoAnswers returns the status of a chat, and the model that its response names.
func (b *bed) whoAnswers(t *testing.T, text string, headers ...string) string {
	t.Helper()
	r := b.startChat(t, text, headers...)
	if _, err := io.Copy(io.Discard, r.Body); err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(fmt.Sprint(r.StatusCode, " ", r.Header.Get(modelrouting.RespondingModelHeader)))
}

func (b *bed) expectAnswerer(t *testing.T, model, want string, headers ...string) {
	t.Helper()
	if got := b.whoAnswers(t, turnOf(model, 0, 0), headers...); got != want {
		t.Errorf("a chat with %s got %q, want %q", model, got, want)
	}
}

// expectAnswerers compares the different results of whoAnswers in many conversations with the alias chat.
func (b *bed) expectAnswerers(t *testing.T, want string, headers ...string) {
	t.Helper()
	seen := map[string]bool{}
	for conversation := range 24 {
		seen[b.whoAnswers(t, turnOf("chat", conversation, 0), headers...)] = true
	}
	if got := strings.Join(slices.Sorted(maps.Keys(seen)), ", "); got != want {
		t.Errorf("the conversations got %q, want %q", got, want)
	}
}

func failsWith(status int) http.HandlerFunc {
	return inTurn(readsBody, answerWith(status, `{"error":{"message":"no"}}`, "Content-Type", "application/json"))
}
