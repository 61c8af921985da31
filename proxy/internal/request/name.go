package request

import (
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// Entrance is the way by which a request has come to its routes.
type Entrance struct {
	// Listener is the key in routing.Table.Listeners, and ServerName that of the TLS handshake.
	Listener, ServerName string
}

// NoteName gives an attempt the model of its request. It reads the body for that only while the servers differ in their names.
func (req *Request) NoteName(attempt *Attempt, r *http.Request) error {
	if attempt.Cluster != nil && attempt.Cluster.Names() != nil {
		err := req.ReadName(attempt, r)
		attempt.RestrictedTo = attempt.Cluster.Names().Restriction(attempt.Name)
		return err
	}
	if p := req.Body.Scanned(); p != nil && attempt.Name.Model == "" {
		attempt.Name.Model = p.Model
	}
	return nil
}

// ReadName is NoteName for a request that needs its name in any case. One whose body cannot be read goes to any server.
func (req *Request) ReadName(attempt *Attempt, r *http.Request) error {
	if attempt.Name.Model != "" || attempt.GRPC {
		return nil
	}
	if r.Body == nil {
		attempt.Name.Model = r.URL.Query().Get("model")
		return nil
	}
	p, err := req.Body.Peek(r)
	if p != nil {
		attempt.Name.Model = p.Model
	}
	return err
}

// FollowAlias gives an attempt that has waited what its alias stands for now. The servers with the earlier name can be gone.
func (req *Request) FollowAlias(attempt *Attempt, r *http.Request) {
	if attempt.Name.Alias == "" {
		return
	}
	latest := req.Config.Latest()
	if latest == req.Config {
		return
	}
	leadsToBackend := func(d routing.Destination) bool { return d.Cluster == attempt.Cluster.Name() }
	for _, m := range req.modelsUnder(latest, r) {
		if m.Name != attempt.Name.Alias || m.Route.Forward == nil || !slices.ContainsFunc(m.Route.Forward.Destinations(), leadsToBackend) {
			continue
		}
		if rules := latest.Rules(m.Route); rules.Alias == m.Name {
			attempt.Name.Model = rules.Model
		}
		return
	}
}

// modelsUnder returns the models that the host of the request has in some configuration.
func (req *Request) modelsUnder(c *Config, r *http.Request) []*routing.Model {
	listener := c.Table.Listeners[req.Entrance.Listener]
	if listener == nil {
		return nil
	}
	chain := listener.Chain(req.Entrance.ServerName)
	if chain == nil || chain.Routes == nil {
		return nil
	}
	asReceived := *r
	asReceived.Host = req.Log.Host // The route can have rewritten it.
	models, _ := chain.Routes.Models(&asReceived, req.Path())
	return models
}
