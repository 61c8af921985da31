package providerclient

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// responseParameters are those of the operations on a stored response. Any other one can be a credential of the client.
var responseParameters = []string{"stream", "starting_after", "include", "include[]", "include_obfuscation", "after", "before", "limit", "order"}

// NewCallForResponse returns the call for a request whose path names a stored response. The caller has checked that it
// belongs to the client: all clients share the provider's account. Its body can be nil. The error is ErrLoop.
func (c *Client) NewCallForResponse(of *responsewatch.Call, r *http.Request, changes routing.HeaderChanges, p *payload.Request) (*Call, error) {
	call, err := c.newCall(of, r.Method, r.Header, changes)
	if err != nil {
		return nil, err
	}
	if p != nil && p.Bool(payload.Stream) {
		call.data = []byte(`{"stream":true}`) // OpenAI's SDK for Go has this in the body of a GET.
	}
	call.query = r.URL.Query()
	for name := range call.query {
		if !slices.Contains(responseParameters, name) {
			delete(call.query, name)
		}
	}
	return call, nil
}

func (c *Call) url() *url.URL {
	u := c.client.base.JoinPath(c.path)
	if len(c.query) > 0 {
		u.RawQuery = strings.TrimPrefix(u.RawQuery+"&"+c.query.Encode(), "&")
	}
	return u
}
