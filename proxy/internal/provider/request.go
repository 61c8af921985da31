package provider

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/anthropic"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Serves reports whether the provider has an operation.
func (c *Client) Serves(method string, o *inference.Operation) bool {
	return method == http.MethodPost && o.AtProviders && (c.Format != aiservice.Anthropic || o.Name == anthropic.Operation)
}

// Operations returns the names of those that it Serves.
func (c *Client) Operations() (names []string) {
	for _, o := range inference.Operations() {
		if c.Serves(http.MethodPost, &o) {
			names = append(names, o.Name)
		}
	}
	return names
}

// Call is a request as the provider gets it.
type Call struct {
	// Attempts is how often it was sent.
	Attempts int

	client *Client
	call   *engine.Call
	method string
	path   string
	// query is added to that of the endpoint.
	query  url.Values
	header http.Header
	data   []byte
	// usage says that a translated stream ends with it.
	usage bool
}

const (
	// via marks a request each time it leaves for a provider, which can be another Gateway or by mistake this one.
	via     = "1.1 gangway"
	maxHops = 3
)

// ErrLoop says that a request has passed too many AIServices.
var ErrLoop = errors.New("the request has passed three AIServices; the endpoint of one probably leads back to its Gateway")

// NewCall translates a request. changes are those of its route. The error is ErrLoop or an *anthropic.FieldError.
func (c *Client) NewCall(of *engine.Call, h http.Header, changes routing.HeaderChanges, p *payload.Request) (*Call, error) {
	call, err := c.newCall(of, http.MethodPost, h, changes)
	if err != nil {
		return nil, err
	}
	if !of.Stores {
		// With this, net/http repeats a request if a kept-alive connection was closed. The header is not sent.
		call.header["X-Idempotency-Key"] = nil
	}
	// The transport can still read the data when the memory of the request is reused.
	p = new(*p)
	p.Concat = slices.Concat[[]byte]
	switch {
	case c.Format == aiservice.Anthropic:
		call.path = "messages"
		call.header.Set("Anthropic-Version", anthropic.Version)
		call.data, call.usage, err = anthropic.Request(p.Data, c.Model, c.MaxTokens)
	case !p.Form:
		call.data = p.With(c.edits(p)...).Data
	case p.Model == "":
		err = &anthropic.FieldError{Field: "model", Rule: "is missing; add it to the form"}
	default:
		call.header["Content-Type"] = h["Content-Type"]
		call.data = p.With(payload.Edit{Member: payload.Model, Value: []byte(c.Model)}).Data
	}
	return call, err
}

func (c *Client) newCall(of *engine.Call, method string, h http.Header, changes routing.HeaderChanges) (*Call, error) {
	hops := strings.Count(strings.Join(h["Via"], ","), via)
	if hops >= maxHops {
		return nil, ErrLoop
	}
	call := &Call{client: c, call: of, method: method, path: strings.Replace(of.Name, "{id}", of.ResponseID, 1), header: c.header(h, changes)}
	call.header["Via"] = slices.Repeat([]string{via}, hops+1)
	return call, nil
}

func (c *Client) edits(p *payload.Request) []payload.Edit {
	model, _ := json.Marshal(c.Model) // It is a string.
	edits := []payload.Edit{{Member: payload.Model, Value: model}}
	if _, limited := p.Int(payload.MaxCompletionTokens); limited && c.Format == aiservice.Ollama {
		// Ollama documents only the older field.
		edits = append(edits, payload.Edit{Member: payload.MaxTokens, Value: p.Raw(payload.MaxCompletionTokens)})
	}
	return edits
}

// header starts from nothing, because any header of a client can be a credential.
func (c *Client) header(client http.Header, changes routing.HeaderChanges) http.Header {
	h := only(client, "Accept", "X-Request-Id")
	h.Set("User-Agent", "gangway")
	changes.Apply(h)
	// A rule can set these for its other backends.
	for _, name := range []string{"Authorization", "X-Api-Key", "Api-Key", "Cookie"} {
		delete(h, name)
	}
	h.Set("Content-Type", "application/json")
	h.Set("Accept-Encoding", "identity")
	if c.Header != "" {
		h.Set(c.Header, string(c.filter.Secret))
	}
	return h
}

func only(h http.Header, names ...string) http.Header {
	kept := http.Header{}
	for _, name := range names {
		if values := h[name]; values != nil {
			kept[name] = slices.Clip(values)
		}
	}
	return kept
}
