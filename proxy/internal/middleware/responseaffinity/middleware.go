package responseaffinity

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/providers/providerclient"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errNoServer = &request.Error{Status: http.StatusServiceUnavailable, Code: "no_server", Message: "the server that stored the response is not accepting connections"}

// New returns the middleware that routes requests for stored responses. It handles the Responses API on routes to a
// model, and on routes that are selected by a model's name.
func New(providers *providerclient.Clients) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if t.Config.ResponseKey == nil {
			return next
		}
		toModel := slices.ContainsFunc(t.Route.Forward.Destinations(), func(d routing.Destination) bool {
			cluster := t.Config.Table.Clusters[d.Cluster]
			return cluster != nil && cluster.Model
		})
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			isForModel := (toModel || req.Model.SelectsRoute) && !attempt.GRPC
			if !isForModel || !request.ConcernsStoredResponse(r.Method, req.Operation()) {
				return next(req, attempt, r)
			}
			req.Client.JSON = true // OpenAI's SDKs do not indicate that they expect JSON when they delete a response.
			attempt.NeedPlainResponse(r)
			c := &call{providers: providers, target: t, next: next, req: req, r: r}
			return c.handle()
		}
	}
}

// call holds the state of one request that creates or refers to a stored response.
type call struct {
	providers *providerclient.Clients
	target    middleware.Target
	next      middleware.Handler
	req       *request.Request
	r         *http.Request
}

// client returns a string that identifies the API client, or "" if the route does not use API keys. It includes the
// policy names, because two policies can have different clients with the same name.
func (c *call) client() (client string) {
	for _, a := range c.req.Client.Accounts {
		if a.APIKeys {
			client += fmt.Sprintf("%q%q", a.FoundBy, a.Client)
		}
	}
	return client
}

// model returns the model name that selected the route, or "". pattern is true if the route also matches other names.
func (c *call) model() (name string, pattern bool) {
	for _, m := range c.req.Model.Offered {
		if m.Route == c.req.Route {
			return cmp.Or(m.Name, c.req.Model.Name), m.Name == ""
		}
	}
	return "", false
}

// addresses returns the places where a backend can store responses: the addresses of its servers, regardless of their
// health, or its provider's URL.
func (c *call) addresses(cluster string) (addresses []string) {
	if url := c.providerURL(cluster); url != "" {
		return []string{url}
	}
	for _, server := range c.req.Config.Latest().Servers(cluster) {
		addresses = append(addresses, server.Address)
	}
	return addresses
}

// providerURL returns the URL of a backend cluster's provider, or "" if the cluster has its own servers.
func (c *call) providerURL(cluster string) string {
	if f := c.req.Config.Provider(cluster); f != nil {
		if client := c.providers.Get(f); client != nil {
			return client.URL
		}
	}
	return ""
}

// payload returns the parsed request body. It returns nil for a body that is unparsable or too large, which leaves the
// decision to the server. If memory is only temporarily short, it returns an error, because the client can retry.
func (c *call) payload() (*payload.Request, error) {
	content := body.Of(c.r)
	if content == nil {
		return nil, nil
	}
	if !content.TryLoad() {
		budget := c.req.Body.Budget
		wouldFit := c.r.ContentLength > 0 && c.r.ContentLength <= min(budget.Each, budget.Total)
		if content.Err() == nil && wouldFit {
			return nil, body.ErrNoMemory
		}
		return nil, content.Err()
	}
	p, _ := c.req.Body.Payload(c.r)
	return p, nil
}

// send forwards the request with normal load balancing, and also returns the server that responded.
func (c *call) send() (*http.Response, server, error) {
	response, err := c.next(c.req, c.req.Attempt, c.r)
	lastAttempt := c.req.Attempt // A fallback may have replaced the attempt.
	return response, server{lastAttempt.Destination, cmp.Or(c.providerURL(lastAttempt.Backend()), lastAttempt.Server())}, err
}

// sendTo forwards the request to the server s, which stores the response with the given ID. No other server is tried if
// that fails.
func (c *call) sendTo(s server, kind middleware.Kind, id string) (*http.Response, error) {
	attempt := c.req.NewAttempt(c.req.Attempt, s.backend)
	attempt.Pinned, attempt.Response = affinity.Hash(s.address), affinity.Hash(id)
	c.req.Attempt = attempt
	response, err := c.target.Rest(kind, s.backend)(c.req, attempt, c.r)
	if errors.Is(err, upstream.ErrNoServer) && !errors.Is(err, upstream.ErrOverloaded) {
		err = errNoServer.Because(err)
	}
	return response, err
}
