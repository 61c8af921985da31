// Package modelalias contains the middleware that lets clients call a model by an alias, a name that the model's
// servers do not know.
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

// Resolve is the middleware that replaces the alias in a request with the model's name. If a server uses a different
// name during a rollout, package upstream substitutes that name.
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

// Restore is the middleware that replaces the model name in a response with the alias that the client used.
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

// aliasOf returns the alias that the target's route matches, or nil if the route does not match an alias.
func aliasOf(t middleware.Target) *alias {
	rules := t.Config.Rules(t.Route)
	if rules.Alias == "" {
		return nil
	}
	quoted, _ := json.Marshal(rules.Alias) // Marshaling a string cannot fail.
	return &alias{name: rules.Alias, model: rules.Model, escaped: string(quoted[1 : len(quoted)-1])}
}

type alias struct {
	name, model string
	// escaped is name with JSON escapes applied, without the surrounding quotes.
	escaped string
}

// resolve replaces the alias with the model's name wherever the request contains it. Any other name, such as one that a
// plugin has set, is left unchanged.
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

// restore sets the model field of a successful response to the alias, whichever name the server or a fallback has put
// there.
func (a *alias) restore(r *http.Response) {
	kind, _, _ := strings.Cut(strings.ToLower(r.Header.Get("Content-Type")), ";")
	isJSON := strings.HasSuffix(strings.TrimSpace(kind), "json") // Ollama streams application/x-ndjson.
	if r.StatusCode/100 == 2 && (isJSON || sse.Announced(r.Header)) {
		jsonrewrite.Response(r, a)
	}
}

// Field implements jsonrewrite.Editor, and selects the "model" field. It also descends into stream events, which wrap a
// "response" in the Responses API and a "message" in Anthropic's API.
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
