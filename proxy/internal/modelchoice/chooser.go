// Package modelchoice reads which model a request asks for, and chooses the route when several models can serve that name: the models
// that share an alias, or a model and its fallback. Both the model router and the middleware use it.
package modelchoice

import (
	"math/rand/v2"
	"net/http"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Chooser says which of the models behind a name gets a request: a model of a shared alias, or a fallback. It chooses routes and
// not backends, so that a request passes all guards of the model that answers it. It never leaves the namespace of the request's
// route, since any team can claim a name that is free.
type Chooser struct {
	config   *request.Config
	policies *account.Policies
	random   *rand.Rand
}

// NewChooser returns the Chooser for one configuration.
func NewChooser(c *request.Config, policies *account.Policies) *Chooser {
	return &Chooser{config: c, policies: policies, random: c.Seed.For("shares")}
}

// candidate is the rule of a model that a request would take. It implements modelrouting.Rule.
type candidate struct {
	*routing.Model
	rules *routerules.Rules
	// client is a hash of who the client is on the route, or 0. It is set once the route is known to admit the request.
	client uint64
}

func (m candidate) Object() string { return xdsname.Route(m.Route.Name) }

func (m candidate) SharesName() bool { return m.rules.SharesAlias }

// backend returns the cluster of the model. A model's route has exactly one backend.
func (m candidate) backend() string { return m.Route.Forward.Destinations()[0].Cluster }

// ChooseRoute replaces the route that a name has matched, if several models share that name.
func (c *Chooser) ChooseRoute(req *request.Request, r *http.Request) {
	rules := c.config.Rules(req.Route)
	if rules.Fallback != "" {
		req.Client.ReadCredentials(r) // The fallback can need them, after this route has removed or replaced them.
	}
	if rules.SharesAlias {
		req.SetRoute(c.share(req, r), r)
	}
}

// share returns the route for a request whose own route shares its alias.
func (c *Chooser) share(req *request.Request, r *http.Request) *routing.Route {
	admitting := c.admitting(req, r, c.behind(req, r, req.Model.Name), req.Model.Name)
	if len(admitting) == 0 {
		// The client gets the refusal that it would get without the private models.
		for _, m := range c.behind(req, r, req.Model.Name) {
			if !c.IsPrivate(m.Route) {
				return m.Route
			}
		}
		return req.Route
	}
	if slices.ContainsFunc(admitting, func(m candidate) bool { return m.rules.Fallback != "" }) {
		req.Client.ReadCredentials(r)
	}
	if route := c.wayToStored(req, r, admitting); route != nil {
		return route
	}
	return c.byWeight(req, r, admitting)
}

// Peer returns the route of another model that shares the alias of a request and has a server, or nil.
func (c *Chooser) Peer(req *request.Request, r *http.Request) *routing.Route {
	return c.peer(req, r, func(m candidate) bool { return c.readiness(m) == modelrouting.Serving })
}

// PeerWithoutServer returns the route of another model that shares the alias of a request, and that sleeps, or is down and
// has a fallback for the request. It returns nil if there is none. A model with the weight 0 is woken
// only for an outage of the request's model.
func (c *Chooser) PeerWithoutServer(req *request.Request, r *http.Request, isOutage bool) *routing.Route {
	return c.peer(req, r, func(m candidate) bool {
		readiness := c.readiness(m)
		if readiness == modelrouting.ScaledToZero {
			return m.rules.Weight > 0 || isOutage
		}
		isDown := readiness != modelrouting.Serving || c.config.Clusters[m.backend()].FailsEverywhere()
		return isDown && !req.Model.IsFallback && len(untried(req, c.fallbacksOf(req, r, m.Route))) > 0
	})
}

func (c *Chooser) peer(req *request.Request, r *http.Request, isFit func(candidate) bool) *routing.Route {
	rules := c.config.Rules(req.Route)
	if !rules.SharesAlias {
		return nil
	}
	all := untried(req, c.admitting(req, r, c.behind(req, r, rules.Alias), req.Model.Name))
	return c.byWeight(req, r, slices.DeleteFunc(all, func(m candidate) bool { return !isFit(m) }))
}

// WasAskedFor reports whether the model of a request's route has the name that the client has asked for. For example, a
// canary can fall back to the stable model of its own alias.
func (c *Chooser) WasAskedFor(req *request.Request, r *http.Request) bool {
	all := c.admitting(req, r, c.behind(req, r, req.Model.Name), req.Model.Name)
	return slices.ContainsFunc(all, func(m candidate) bool { return m.Object() == xdsname.Route(req.Route.Name) })
}

func untried(req *request.Request, all []candidate) []candidate {
	return slices.DeleteFunc(all, func(m candidate) bool { return req.HasTried(m.Route) })
}

// Fallback returns the route of the fallback of a request's model, or nil if no fallback can take the request.
func (c *Chooser) Fallback(req *request.Request, r *http.Request) *routing.Route {
	return c.byWeight(req, r, untried(req, c.fallbacksOf(req, r, req.Route)))
}

// fallbacksOf returns several candidates if the fallback of a route is a shared alias.
func (c *Chooser) fallbacksOf(req *request.Request, r *http.Request, route *routing.Route) []candidate {
	return c.admitting(req, r, c.behind(req, r, c.config.Rules(route).Fallback), "")
}

// behind returns the rules that answer a request for a name.
func (c *Chooser) behind(req *request.Request, r *http.Request, name string) []candidate {
	if name == "" {
		return nil
	}
	namespace := xdsname.RouteNamespace(req.Route.Name)
	matching := make([]candidate, 0, 2)
	for _, m := range req.Model.Offered {
		if m.Name == name && xdsname.RouteNamespace(m.Route.Name) == namespace && m.Matches(r, req.Path()) {
			matching = append(matching, candidate{Model: m, rules: c.config.Rules(m.Route)})
		}
	}
	return modelrouting.RulesForName(matching)
}

// admitting keeps the candidates that accept the client and the path of the request. If name is not empty, the client must also
// be allowed to use that name.
func (c *Chooser) admitting(req *request.Request, r *http.Request, all []candidate, name string) []candidate {
	found := all[:0]
	for _, m := range all {
		accounts, err := c.Accounts(req, m.Route, r)
		servesPath := m.Route.Forward != nil && m.rules.Refusal(r.Method, req.Path()) == ""
		if err != nil || name != "" && !accounts.MayUse(name) || !servesPath {
			continue
		}
		if who := accounts.Verified(); who.Client != "" {
			m.client = xxhash.Sum64String(who.Client) + xxhash.Sum64String(who.Subject)
		}
		found = append(found, m)
	}
	return found
}

// byWeight chooses the route of a candidate by the weights, or returns nil without candidates. It sets Model.BackendToActivate,
// Model.ScaledToZeroPeers and Model.HasPeer in the request.
func (c *Chooser) byWeight(req *request.Request, r *http.Request, all []candidate) *routing.Route {
	if len(all) == 0 {
		return nil
	}
	shares := make([]modelrouting.WeightedModel, 0, 4)
	for _, m := range all {
		shares = append(shares, modelrouting.WeightedModel{Route: m.Object(), Weight: m.rules.Weight, Readiness: c.readiness(m)})
	}
	answers, due := modelrouting.Choose(c.conversationOf(req, r, all), shares)
	if due != answers && shares[due].Readiness == modelrouting.ScaledToZero {
		req.Model.BackendToActivate = all[due].backend()
	}
	req.Model.ScaledToZeroPeers = nil
	for i, s := range shares {
		if i != answers && s.Readiness == modelrouting.ScaledToZero && shares[answers].Readiness == modelrouting.ScaledToZero {
			req.Model.ScaledToZeroPeers = append(req.Model.ScaledToZeroPeers, all[i].backend())
		}
	}
	req.Model.HasPeer = slices.ContainsFunc(shares, func(s modelrouting.WeightedModel) bool {
		return s != shares[answers] && s.Readiness != modelrouting.Down
	})
	return all[answers].Route
}

// conversationOf returns a hash that keeps a conversation with one model. The hash includes the client, since the conversations
// of different clients can begin alike.
func (c *Chooser) conversationOf(req *request.Request, r *http.Request, all []candidate) uint64 {
	conversation := prefix.Conversation(req.Operation(), r.Header, req.Body.Scanned())
	if conversation == 0 {
		return c.random.Uint64()
	}
	// Routes with their own keys can know the client by different names, and the order of the routes changes with their weights.
	var client uint64
	for _, m := range all {
		client = max(client, m.client)
	}
	return conversation + client
}

func (c *Chooser) readiness(m candidate) modelrouting.Readiness {
	readiness := c.config.Readiness(m.backend())
	if readiness == modelrouting.Down && m.rules.Fallback != "" {
		return modelrouting.FallsBack
	}
	return readiness
}

// Accounts returns the accounts that the client would have on a route, or why the route would refuse the client. It counts nothing.
func (c *Chooser) Accounts(req *request.Request, route *routing.Route, r *http.Request) (account.Accounts, error) {
	if knownfilters.Unenforced(route, c.config.Table) != nil {
		return nil, request.ErrClosed
	}
	return req.AccountsUnder(c.policies.OfAll(c.config.Filters(route, knownfilters.TokenPolicy)), r)
}

// IsPrivate reports whether a route has a policy with allowedClients, which hides it from all other clients.
func (c *Chooser) IsPrivate(route *routing.Route) bool {
	return c.config.Filters(route, tokenpolicy.AllowedClientsFilter) != nil
}
