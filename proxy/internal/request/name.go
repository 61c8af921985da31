package request

import (
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// Entrance identifies the listener and TLS server name through which a request arrived. Together they determine its
// routes.
type Entrance struct {
	// Listener is the key in routing.Table.Listeners, and ServerName is the server name (SNI) from the TLS handshake.
	Listener, ServerName string
}

// NoteName records the requested model name in the attempt. It reads the body for this purpose only while the backend's
// servers differ in the names that they serve. In all other cases, it takes the name from the body only if the body has
// already been scanned.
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

// ReadName records the requested model name in the attempt. Unlike NoteName, it reads the body even if all servers
// serve the same names. If the body cannot be parsed, the name stays empty and the request may go to any server.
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

// FollowAlias updates the attempt's model name to the current target of its alias. It is needed after a wait, because
// the servers with the earlier name may be gone.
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

// modelsUnder returns the models that the request's host offers in the configuration c.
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
	asReceived.Host = req.Log.Host // The route may have rewritten r.Host.
	models, _ := chain.Routes.Models(&asReceived, req.Path())
	return models
}
