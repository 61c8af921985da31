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

// responseParameters are the query parameters that operations on a stored response accept. Other parameters are
// dropped, because they could be the client's credentials.
var responseParameters = []string{"stream", "starting_after", "include", "include[]", "include_obfuscation", "after", "before", "limit", "order"}

// NewCallForResponse returns the Call for a request whose path names a stored response. The caller must have checked
// that the response belongs to the client, because all clients share the provider's account. p can be nil. The only
// possible error is ErrLoop.
func (c *Client) NewCallForResponse(of *responsewatch.Call, r *http.Request, changes routing.HeaderChanges, p *payload.Request) (*Call, error) {
	call, err := c.newCall(of, r.Method, r.Header, changes)
	if err != nil {
		return nil, err
	}
	if p != nil && p.Bool(payload.Stream) {
		call.data = []byte(`{"stream":true}`) // OpenAI's Go SDK sends this option in the body of a GET request.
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
