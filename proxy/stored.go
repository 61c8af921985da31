package proxy

import (
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/stored"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errPinnedServer = &failure{status: http.StatusServiceUnavailable, code: "no_server", message: "the server that stored the response accepts no connections"}

// pin says where a request names the stored response that ties it to one server.
type pin int

const (
	notPinned pin = iota
	pinnedByBody
	pinnedByPath
)

// unlessPinned is for a link that selects servers, or sends a request to further ones.
func unlessPinned(wrap func(target, handler) handler) func(target, handler) handler {
	return func(t target, next handler) handler {
		if t.pin != notPinned {
			return next
		}
		return wrap(t, next)
	}
}

// responseKey returns nil if the Table has none.
func responseKey(t *routing.Table) *stored.Key {
	for _, f := range t.Filters {
		if f.Name == filter.StoredResponses {
			return stored.NewKey(f.Secret)
		}
	}
	return nil
}

// withStoredResponses lets package stored handle the Responses API, on routes to a model and those that a model selects.
func withStoredResponses(t target, next handler) handler {
	toModel := slices.ContainsFunc(t.route.Forward.Destinations(), func(d routing.Destination) bool {
		c := t.table.Clusters[d.Cluster]
		return c != nil && c.Model
	})
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		key := e.config.responseKey
		if !toModel && e.host == nil || key == nil || e.toGRPC() {
			return next(e, r)
		}
		o := e.operation(r.Method)
		if !stored.Concerns(r.Method, o) {
			return next(e, r)
		}
		e.json = true // OpenAI's SDKs do not say so when they delete a response.
		r.Header.Set("Accept-Encoding", "identity")
		e.readsAnswer = true
		request := &storedRequest{e: e, r: r, next: next, pin: pinnedByBody}
		if o.ResponseID != "" {
			request.pin = pinnedByPath
		}
		response, err := key.Handle(o, request)
		if missing, ok := errors.AsType[*stored.NotFoundError](err); ok {
			return nil, notFound(missing)
		}
		return response, err
	}
}

func notFound(err *stored.NotFoundError) error {
	f := &failure{status: http.StatusNotFound, code: "response_not_found", message: err.Error()}
	if err.Previous {
		f.code = "previous_response_not_found" // That of OpenAI, after which some clients send the whole conversation.
	}
	return f
}

// storedRequest implements stored.Request.
type storedRequest struct {
	e    *exchange
	r    *http.Request
	next handler
	pin  pin
}

// Client has the policies too, since two of them can have different clients of one name.
func (s *storedRequest) Client() (client string) {
	for _, a := range s.e.accounts {
		if a.APIKeys {
			client += fmt.Sprintf("%q%q", a.issuer, a.client)
		}
	}
	return client
}

func (s *storedRequest) Model() (name string, pattern bool) {
	if host := s.e.host; host != nil {
		if i := slices.IndexFunc(host.models, func(m *routing.Model) bool { return m.Route == s.e.route }); i >= 0 {
			return host.name, host.models[i].Name == ""
		}
	}
	return "", false
}

func (s *storedRequest) Backends() iter.Seq2[string, []string] {
	return func(yield func(string, []string) bool) {
		table := s.e.config.table
		for _, d := range s.e.route.Forward.Destinations() {
			var addresses []string
			if url := s.providerURL(d.Cluster); url != "" {
				addresses = []string{url}
			} else if c := table.Clusters[d.Cluster]; c != nil && table.Endpoints[c.Service] != nil {
				for _, server := range table.Endpoints[c.Service].Servers {
					addresses = append(addresses, server.Address)
				}
			}
			if !yield(d.Cluster, addresses) {
				return
			}
		}
	}
}

// providerURL returns "" for a cluster with servers of its own.
func (s *storedRequest) providerURL(cluster string) string {
	if f := (target{table: s.e.config.table}).providerFilter(cluster); f != nil {
		if client := s.e.server.providers.Get(f); client != nil {
			return client.URL
		}
	}
	return ""
}

// Payload leaves a body that is too large to its server. One for which memory is lacking now can be sent again.
func (s *storedRequest) Payload() (*payload.Request, error) {
	content := body.Of(s.r)
	if content == nil {
		return nil, nil
	}
	if !content.TryLoad() {
		if budget := &s.e.server.limits.bodies; content.Err() == nil && s.r.ContentLength > 0 && s.r.ContentLength <= min(budget.Each, budget.Total) {
			return nil, body.ErrNoMemory
		}
		return nil, content.Err()
	}
	p, _ := s.e.payload(s.r) // The server reports what is wrong with it.
	return p, nil
}

func (s *storedRequest) SetPayload(p *payload.Request) error { return s.e.setPayload(s.r, p) }

func (s *storedRequest) ReplaceInPath(old, replacement string) {
	s.e.path = strings.ReplaceAll(s.e.path, old, replacement)
}

func (s *storedRequest) Send() (*http.Response, stored.Server, error) {
	response, err := s.next(s.e, s.r)
	// After a fallback, the destination is the reserve.
	server := stored.Server{Backend: s.e.destination.Cluster, Address: s.providerURL(s.e.destination.Cluster)}
	if server.Address == "" && s.e.attempts != nil {
		_, server.Address = s.e.attempts.Made()
	}
	return response, server, err
}

func (s *storedRequest) SendTo(server stored.Server) (*http.Response, error) {
	e, all := s.e, s.e.route.Forward.Destinations()
	e.setDestination(&all[slices.IndexFunc(all, func(d routing.Destination) bool { return d.Cluster == server.Backend })], s.r)
	rest := e.config.handler(target{route: e.route, destination: e.destination, pin: s.pin})
	if e.attempts != nil {
		e.attempts.Pinned = server.Address
	}
	response, err := rest(e, s.r)
	if errors.Is(err, upstream.ErrNoServer) && !errors.Is(err, upstream.ErrOverloaded) {
		err = fmt.Errorf("%w: %w", errPinnedServer, err)
	}
	return response, err
}
