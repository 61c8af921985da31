package providerclient

import (
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/providers/anthropic"
	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/spans"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
	"github.com/gangway-serving/gangway/proxy/routing"
)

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
	// Budget is that of the request, for the copies of its body and of its answer. The caller must set it.
	Budget *body.Budget
	// Span gets a child for each attempt. Optional.
	Span *spans.Request
	// Decompress says that the caller reads or edits the answer, and so needs it plain even if it arrives compressed.
	Decompress bool

	client *Client
	call   *responsewatch.Call
	method string
	path   string
	// query is added to that of the endpoint.
	query  url.Values
	header http.Header
	data   []byte
	// translated says that a chat goes to Anthropic.
	translated bool
	wanted     anthropic.Wanted
	// set has what the AIService has set in data.
	set parameters.Edits
	// correctable says that data is JSON. corrections counts the attempts that were refused for a part of it.
	correctable bool
	corrections int
}

const (
	// via marks a request each time it leaves for a provider, which can be another Gateway or by mistake this one.
	via     = "1.1 gangway"
	maxHops = 3
)

// ErrLoop says that a request has passed too many AIServices.
var ErrLoop = errors.New("the request passed through three AIServices; one of their endpoints probably loops back to its Gateway")

// NewCall adapts a request to the provider. changes are those of its route. The error is ErrLoop or an *anthropic.FieldError.
func (c *Client) NewCall(of *responsewatch.Call, r *http.Request, changes routing.HeaderChanges, p *payload.Request) (*Call, error) {
	call, err := c.newCall(of, http.MethodPost, r.Header, changes)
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
	if c.Format == aiservice.Anthropic {
		call.useAnthropic(r)
	}
	switch {
	case !p.Form || call.translated:
		err = call.setJSON(p)
		call.wanted.Ping = string(keepalive.CommentFor(r.Header))
	case p.Model == "":
		err = &anthropic.FieldError{Field: "model", Rule: "is missing; add it to the form"}
	default:
		call.header["Content-Type"] = r.Header["Content-Type"]
		call.data = p.With(p.ModelEdit(c.Model)).Data
	}
	return call, err
}

func (c *Client) newCall(of *responsewatch.Call, method string, h http.Header, changes routing.HeaderChanges) (*Call, error) {
	hops := strings.Count(strings.Join(h["Via"], ","), via)
	if hops >= maxHops {
		return nil, ErrLoop
	}
	call := &Call{client: c, call: of, method: method, path: strings.Replace(of.Name, "{id}", of.ResponseID, 1), header: c.header(h, changes)}
	call.header["Via"] = slices.Repeat([]string{via}, hops+1)
	return call, nil
}

// useAnthropic prepares for the Messages API. A client of that API selects its version and its betas itself.
func (c *Call) useAnthropic(r *http.Request) {
	c.header.Set("Anthropic-Version", anthropic.Version)
	c.translated = c.call.Dialect != inference.Anthropic
	if c.translated {
		c.path = inference.Messages
		return
	}
	// These have the changes of the route already.
	maps.Copy(c.header, only(r.Header, "Anthropic-Version", "Anthropic-Beta"))
	if r.URL.Query().Get("beta") == "true" {
		c.query = url.Values{"beta": {"true"}}
	}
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
