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

// Operations returns the names of the inference operations that the provider accepts as POST requests.
func (c *Client) Operations() (names []string) {
	for _, o := range inference.Operations() {
		if c.Serves(http.MethodPost, &o) {
			names = append(names, o.Name)
		}
	}
	return names
}

// Call is a client's request, adapted for a provider and ready to be sent with Do.
type Call struct {
	// Attempts is the number of times that the request has been sent.
	Attempts int
	// Budget is the request's memory budget, which covers the copies of its body and its response. The caller must set
	// it.
	Budget *body.Budget
	// Span gets a child span for each attempt. It is optional.
	Span *spans.Request
	// Decompress is true if the caller reads or edits the response, which must then be decompressed if it arrives
	// compressed.
	Decompress bool

	client *Client
	call   *responsewatch.Call
	method string
	path   string
	// query is appended to the query of the provider's endpoint URL.
	query  url.Values
	header http.Header
	data   []byte
	// translated is true if the request is a chat completion that is translated to Anthropic's Messages API.
	translated bool
	wanted     anthropic.Wanted
	// set holds the edits from the AIService's spec.parameters.set that were applied to data.
	set parameters.Edits
	// correctable is true if data is JSON, and can therefore be edited after a rejection. corrections counts the
	// attempts that were rejected because of a field and then corrected.
	correctable bool
	corrections int
}

const (
	// via is added to the Via header each time a request is sent to a provider, in order to detect loops. The provider
	// can be another Gateway or, by mistake, this one.
	via     = "1.1 gangway"
	maxHops = 3
)

// ErrLoop is returned for a request that has passed through too many AIServices.
var ErrLoop = errors.New("the request passed through three AIServices; one of their endpoints probably loops back to its Gateway")

// NewCall adapts a client's request to the provider. changes are the route's request header changes. The error is
// ErrLoop or an *anthropic.FieldError.
func (c *Client) NewCall(of *responsewatch.Call, r *http.Request, changes routing.HeaderChanges, p *payload.Request) (*Call, error) {
	call, err := c.newCall(of, http.MethodPost, r.Header, changes)
	if err != nil {
		return nil, err
	}
	if !of.Stores {
		// This key makes net/http retry the request if a kept-alive connection turns out to be closed. A nil header is
		// not sent.
		call.header["X-Idempotency-Key"] = nil
	}
	// Allocate edited bodies on the heap, because the transport may still be reading them after the request's pooled
	// memory has been reused.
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

// useAnthropic prepares the call for Anthropic's Messages API. A client that uses this API itself chooses its own API
// version and beta features.
func (c *Call) useAnthropic(r *http.Request) {
	c.header.Set("Anthropic-Version", anthropic.Version)
	c.translated = c.call.Dialect != inference.Anthropic
	if c.translated {
		c.path = inference.Messages
		return
	}
	// The route's header changes have already been applied to r.Header.
	maps.Copy(c.header, only(r.Header, "Anthropic-Version", "Anthropic-Beta"))
	if r.URL.Query().Get("beta") == "true" {
		c.query = url.Values{"beta": {"true"}}
	}
}

// header builds the headers of the request to the provider. It copies only an allowlist of the client's headers,
// because any other header could be a credential.
func (c *Client) header(client http.Header, changes routing.HeaderChanges) http.Header {
	h := only(client, "Accept", "X-Request-Id")
	h.Set("User-Agent", "gangway")
	changes.Apply(h)
	// A route rule may set these credentials for its other backends, and the provider must not receive them.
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
