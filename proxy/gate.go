package proxy

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/proxy/internal/gate"
)

// withGate follows the plugins, which can change the path. It precedes all that counts a request, wakes a model or sends a copy.
func withGate(t target, next handler) handler {
	g := gate.Gate{Rules: t.rules(), Engine: t.destination != nil && t.isEngine(t.destination.Cluster)}
	if t.destination != nil && t.prefillDecode(t.destination.Cluster) != nil {
		g.RemoveTransferParams = true // Here they are the data plane's.
	}
	if !g.Needed() {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		if e.host != nil && e.host.answer != nil {
			return next(e, r) // The route only lends its access rules to an answer for the host.
		}
		err := g.Pass(&outgoing{e, r})
		if refusal, ok := errors.AsType[*gate.Refusal](err); ok {
			return nil, &failure{status: refusal.Status, code: refusal.Code, message: refusal.Message}
		}
		if err != nil {
			return nil, err
		}
		return next(e, r)
	}
}

func (t target) rules() reach.Rules {
	for _, ref := range t.route.Filters {
		if rules, ok := reach.Decode(ref.ID); ok {
			return rules
		}
	}
	return reach.Rules{}
}

// isEngine is false for a provider, which gets nothing but the operations of its API.
func (t target) isEngine(cluster string) bool {
	c := t.table.Clusters[cluster]
	return c != nil && c.Model && t.providerFilter(cluster) == nil
}

// outgoing is a request as its server will get it.
type outgoing struct {
	e *exchange
	r *http.Request
}

func (o *outgoing) Target() (method, path string) {
	if f := o.e.route.Forward; f != nil {
		return o.r.Method, escapePath(f.Path.Apply(o.e.path))
	}
	return o.r.Method, o.e.path
}

func (o *outgoing) Header() http.Header { return o.r.Header }

func (o *outgoing) Payload() (*payload.Request, error) {
	if o.r.Body == nil {
		return nil, nil
	}
	return o.e.payload(o.r)
}

func (o *outgoing) SetPayload(p *payload.Request) error { return o.e.setPayload(o.r, p) }
