// Package modelalias has the links that let clients call a model by a name that its servers do not know.
package modelalias

import (
	"encoding/json"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/jsonrewrite"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// Resolve gives servers the name of the model where a client says the alias. A server that has another name during a rollout gets
// that one from package upstream.
func Resolve(t middleware.Target, next middleware.Handler) middleware.Handler {
	a := aliasOf(t)
	if a == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if attempt.GRPC {
			return next(req, attempt, r)
		}
		if err := a.resolve(&req.Body, attempt, r); err != nil && !request.IsUnreadable(err) {
			return nil, err
		}
		return next(req, attempt, r)
	}
}

// Restore gives the client the alias in the answer.
func Restore(t middleware.Target, next middleware.Handler) middleware.Handler {
	a := aliasOf(t)
	if a == nil {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if attempt.GRPC {
			return next(req, attempt, r)
		}
		attempt.NeedPlainResponse(r)
		response, err := next(req, attempt, r)
		if err == nil {
			a.restore(response)
		}
		return response, err
	}
}

// aliasOf returns nil if the route matches no alias.
func aliasOf(t middleware.Target) *alias {
	rules := t.Config.Rules(t.Route)
	if rules.Alias == "" {
		return nil
	}
	quoted, _ := json.Marshal(rules.Alias) // It is a string.
	return &alias{name: rules.Alias, model: rules.Model, escaped: string(quoted[1 : len(quoted)-1])}
}

type alias struct {
	name, model string
	// escaped is the name inside of a JSON string.
	escaped string
}

// resolve puts the model wherever a request has the alias. Another name, as from a plugin, stays.
func (a *alias) resolve(body *request.Body, attempt *request.Attempt, r *http.Request) error {
	modelrenames.RenameOutsideBody(r, a.name, a.model)
	p, err := body.Payload(r)
	if p == nil || p.Model == a.name {
		attempt.Name = modelrenames.Name{Model: a.model, Alias: a.name, Written: a.model}
	}
	if p == nil || p.Model != a.name {
		return err
	}
	return body.SetPayload(r, p.With(p.ModelEdit(a.model)))
}

// restore makes the alias the model of an answer, whatever name a server or a fallback has put there.
func (a *alias) restore(r *http.Response) {
	kind, _, _ := strings.Cut(strings.ToLower(r.Header.Get("Content-Type")), ";")
	isJSON := strings.HasSuffix(strings.TrimSpace(kind), "json") // Ollama streams application/x-ndjson.
	if r.StatusCode/100 == 2 && (isJSON || sse.Announced(r.Header)) {
		jsonrewrite.Response(r, a)
	}
}

// Field implements jsonrewrite.Editor. The events of the Responses API wrap a response, and those of Anthropic a message.
func (*alias) Field(of jsonrewrite.Role, name []byte) jsonrewrite.Role {
	switch {
	case string(name) == "model":
		return jsonrewrite.Value
	case of == jsonrewrite.Event && (string(name) == "response" || string(name) == "message"):
		return jsonrewrite.Document
	}
	return jsonrewrite.Other
}

var hints = [][]byte{[]byte(`model"`)}

// Hints implements jsonrewrite.Editor.
func (*alias) Hints() [][]byte { return hints }

// Edit implements jsonrewrite.Editor.
func (a *alias) Edit(role jsonrewrite.Role, text string) string {
	if role == jsonrewrite.Value {
		return a.escaped
	}
	return text
}
