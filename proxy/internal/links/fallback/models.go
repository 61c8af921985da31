package fallback

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/bymodel"
	"github.com/gangway-serving/gangway/internal/wire/naming"
	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/request/link"
	"github.com/gangway-serving/gangway/proxy/internal/routes/modelhost"
	"github.com/gangway-serving/gangway/proxy/internal/routes/xdsname"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// ToModels returns the link for the routes of models with a weight or a fallback.
func ToModels(policies *account.Policies) link.Link { return toModels{policies} }

type toModels struct{ policies *account.Policies }

// Configure implements link.Link.
func (l toModels) Configure(c *request.Config) link.Func {
	chooser := modelhost.NewChooser(c, l.policies)
	return func(t link.Target, next link.Handler) link.Handler {
		rules := request.Rules(t.Route)
		if !rules.Shares && rules.Fallback == "" {
			return next
		}
		m := &model{rules: rules, chooser: chooser, next: next, restart: t.Restart}
		return m.handle
	}
}

// model is the link on one route.
type model struct {
	rules         reach.Rules
	chooser       *modelhost.Chooser
	next, restart link.Handler
}

func (m *model) handle(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
	// The default of a host has no name but that of its object.
	req.Log.AnsweredBy = cmp.Or(m.rules.Model, req.NameOfRoute(), xdsname.Route(req.Route.Name))
	hasFallback := m.rules.Fallback != "" && !req.Model.IsFallback
	holder, isStored := m.chooser.StoredAt(req, r)
	if holder != nil && hasFallback {
		req.Reroute(holder, r)
		return m.sendToFallback(req, r).unpack()
	}
	// Other requests are about the model itself, such as those for its tokenizer or its adapters.
	runsModel := req.Operation().Known() && req.Operation().Work != inference.NoWork
	if isStored || !runsModel || !req.Model.SelectsRoute || body.Of(r) == nil {
		return m.next(req, attempt, r)
	}
	body.Of(r).Keep()
	req.HasFallback = hasFallback
	first := send(m.next, req, attempt, r)
	if !first.backendFailed() {
		return first.unpack()
	}
	return m.afterFailure(req, r.WithContext(req.Context), first).unpack() // The timeout of this route goes on.
}

func (m *model) afterFailure(req *request.Request, r *http.Request, first result) result {
	// A request in quarantine would end the servers of the other model too.
	isQuarantined := first.attempt.Call != nil && first.attempt.Call.Quarantine.IsRefused(r.Context())
	if isQuarantined || !first.mayGoElsewhere(r) {
		return first
	}
	var peer *routing.Route
	if first.foundNoServer(req.Config) {
		peer = m.chooser.Peer(req, r)
	}
	final, hasFallback := first, req.HasFallback
	switch {
	case peer != nil:
		first.giveUp(req)
		req.Reroute(peer, r)
		final = m.sendToNewRoute(req, r)
	case hasFallback:
		final = m.fallBack(req, r, first)
	}
	if hasFallback {
		noteDemand(req, r, first.attempt, final)
	}
	return final
}

// fallBack returns the answer of the fallback, or else the first failure. That is the failure of the model which the client has
// asked for, and a client would not retry after a refusal of the fallback.
func (m *model) fallBack(req *request.Request, r *http.Request, first result) result {
	route := m.chooser.Fallback(req, r)
	first = first.giveUp(req)
	if route == nil {
		req.Log.NoteFallback(fmt.Sprintf("no route of the namespace admits the request for %q", m.rules.Fallback))
		return first
	}
	takeBack := req.Reroute(route, r)
	second := m.sendToFallback(req, r)
	if second.err == nil && second.status() < http.StatusBadRequest || req.Context.Err() != nil {
		return second
	}
	second = second.giveUp(req)
	// A plugin can withhold an answer that the client has paid for. After the first failure, the client would retry and pay again.
	if wasBilled := req.Log.InputTokens+req.Log.OutputTokens > 0; wasBilled {
		return second
	}
	takeBack()
	return first
}

// sendToFallback passes a request that was rerouted through its new route, as if its client had asked for the fallback.
func (m *model) sendToFallback(req *request.Request, r *http.Request) result {
	name := m.rules.Fallback
	req.Model.IsFallback, req.Log.AnsweredBy = true, cmp.Or(request.Rules(req.Route).Model, name)
	naming.RenameOutsideBody(r, req.Model.Name, name)
	bymodel.Select(r, name)
	p, err := req.Body.Payload(r)
	if p != nil {
		err = req.Body.SetPayload(r, p.With(p.ModelEdit(name)))
	}
	if err != nil {
		return result{attempt: req.Attempt, err: err}
	}
	return m.sendToNewRoute(req, r)
}

func (m *model) sendToNewRoute(req *request.Request, r *http.Request) result {
	response, err := m.restart(req, req.Attempt, r)
	return result{req.Attempt, response, err}
}
