// Package alias is the link that lets clients call a model by a name that its servers do not know.
package alias

import (
	"encoding/json"
	"net/http"
	"net/url"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/splice"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Request is what the link needs of a request.
type Request interface {
	Header() http.Header
	URL() *url.URL
	// Payload returns nil without a body.
	Payload() (*payload.Request, error)
	SetPayload(p *payload.Request) error
}

// Alias is the link for one name.
type Alias struct {
	name, model string
	// escaped is the name inside of a JSON string.
	escaped string
}

// New returns the link that gives servers model where clients say name.
func New(name, model string) *Alias {
	quoted, _ := json.Marshal(name) // It is a string.
	return &Alias{name: name, model: model, escaped: string(quoted[1 : len(quoted)-1])}
}

// Resolve puts the model wherever a request has the alias. Another name, as from a plugin, stays.
func (a *Alias) Resolve(r Request) error {
	header := r.Header()
	header.Set("Accept-Encoding", "identity")
	if header.Get(routing.ModelHeader) == a.name {
		header.Set(routing.ModelHeader, a.model)
	}
	if u := r.URL(); u.RawQuery != "" {
		u.RawQuery = a.inQuery(u.RawQuery)
	}
	p, err := r.Payload()
	if p == nil || p.Model != a.name {
		return err
	}
	return r.SetPayload(p.With(p.ModelEdit(a.model)))
}

// inQuery keeps the order and the escapes of the other parameters.
func (a *Alias) inQuery(query string) string {
	parameters := strings.Split(query, "&")
	for i, parameter := range parameters {
		if values, _ := url.ParseQuery(parameter); values.Get("model") == a.name {
			parameters[i] = "model=" + url.QueryEscape(a.model)
		}
	}
	return strings.Join(parameters, "&")
}

// Restore makes the alias the model of an answer, whatever name a server or a fallback has put there.
func (a *Alias) Restore(r *http.Response) {
	kind, _, _ := strings.Cut(strings.ToLower(r.Header.Get("Content-Type")), ";")
	isJSON := strings.HasSuffix(strings.TrimSpace(kind), "json") // Ollama streams application/x-ndjson.
	if r.StatusCode/100 == 2 && (isJSON || sse.Announced(r.Header)) {
		splice.Answer(r, a)
	}
}

// Member implements splice.Editor. The events of the Responses API wrap a response, and those of Anthropic a message.
func (*Alias) Member(of splice.Role, name []byte) splice.Role {
	switch {
	case string(name) == "model":
		return splice.Value
	case of == splice.Event && (string(name) == "response" || string(name) == "message"):
		return splice.Document
	}
	return splice.Other
}

var hints = [][]byte{[]byte(`model"`)}

// Hints implements splice.Editor.
func (*Alias) Hints() [][]byte { return hints }

// Edit implements splice.Editor.
func (a *Alias) Edit(role splice.Role, text string) string {
	if role == splice.Value {
		return a.escaped
	}
	return text
}
