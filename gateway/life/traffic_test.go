package life_test

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/internal/scaletozero"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// This file simulates a team's clients, and their requests in two proxy Pods. Real code computes what each proxy Pod
// reports to the control plane.

// traffic holds a team's clients and their open requests.
type traffic struct {
	clients  []*caller
	requests []*request
	// sent counts the requests. Each request is a separate conversation, and the proxy Pods get them alternately.
	sent int
	// bouncedAt is the last time at which a request timed out in a way that keeps the models from coming to rest.
	// Either the fallback model had no server either, or it became idle during the wait, and will do so again before a
	// "rest" step completes.
	bouncedAt time.Time
	// offers caches the models that can get each name that was requested since the last translation.
	offers map[string][]offer
}

// caller is a simulated client that sends one request after another for a model name.
type caller struct {
	name string
	// pause is the time between the client's requests. If patience is set, the client cancels a request that has been
	// buffered for that long.
	pause, patience time.Duration
	// interval, if set, makes the client send at a fixed rate without waiting for responses. It replaces pause.
	interval  time.Duration
	isWaiting bool
	next      time.Time
}

type request struct {
	// left is the model from which the request was diverted to a fallback model. It gets the request back if it can
	// serve before the fallback does.
	left *teamMember
	*caller
	number int
	// at is the model that buffers or serves the request, and askedFor is the name under which the request reached that
	// model.
	at       *teamMember
	askedFor string
	// pod is the Pod that serves the request, or nil while the request is buffered. since is when the buffering or the
	// response began.
	pod   *corev1.Pod
	since time.Time
}

// offer describes how one model handles requests for a name: its route's destination, and the Pods that can serve them.
type offer struct {
	model *teamMember
	destination
	pods []*corev1.Pod
}

// proxyState is what one proxy Pod knows about a model: its request activity and its scale-to-zero settings.
type proxyState struct {
	*demand.Tracker
	settings demand.Settings
}

// configureProxies passes the model's scale-to-zero settings to both proxy Pods. The second proxy Pod gets them one
// round after the first.
func (m *teamMember) configureProxies() {
	m.proxies[0].settings, m.proxies[1].settings = m.scaleToZeroSettings(), m.proxies[0].settings
	for _, p := range m.proxies {
		if p.settings.Model != "" {
			p.Configure(p.settings, m.serves(), m.now)
		}
	}
}

// hasStaleProxy reports whether the second proxy Pod has yet to start or stop buffering requests. The next round is
// then a short one. A full round would be about as long as a light client's idle period, so both proxy Pods could
// hardly ever confirm that they buffer the model's requests.
func (m *teamMember) hasStaleProxy() bool {
	return m.proxies[0].settings.HoldsRequests != m.proxies[1].settings.HoldsRequests
}

func (m *teamMember) proxyReports() (list []scaletozero.ProxyReport) {
	for i, p := range m.proxies {
		s := p.Status()
		list = append(list, scaletozero.ProxyReport{Name: fmt.Sprint("llm-", i), State: s.State, Use: s.Use.Since(s.Since), Replica: "leader", Configured: true})
	}
	return list
}

func (m *teamMember) serves() bool { return len(m.offerFor(m.name).pods) > 0 && len(m.served) > 0 }

func (m *teamMember) proxyOf(r *request) proxyState { return m.proxies[r.number%len(m.proxies)] }

func (t *team) offersFor(name string) []offer {
	if t.offers[name] == nil {
		for _, m := range t.members {
			if to := m.match(name); to.backend != nil {
				t.offers[name] = append(t.offers[name], offer{m, to, m.ask(name).pods})
			}
		}
	}
	return t.offers[name]
}

func (m *teamMember) offerFor(name string) offer {
	for _, o := range m.team.offersFor(name) {
		if o.model == m {
			return o
		}
	}
	return offer{model: m}
}

func (o offer) readinessFor(r *request) modelrouting.Readiness {
	switch s := o.model.proxyOf(r).settings; {
	case len(o.pods) > 0 && o.model.serves() && !s.HoldsRequests:
		return modelrouting.Serving
	case s.Model != "":
		return modelrouting.ScaledToZero
	}
	return modelrouting.Down
}

// hasPausingClients reports whether any model gets only intermittent requests. That includes the clients of a shared
// alias, whose requests only occasionally reach a model with a small traffic weight.
func (t *team) hasPausingClients() bool {
	return slices.ContainsFunc(t.clients, func(c *caller) bool {
		return c.pause > 0 || c.interval > 0 || len(t.membersWhere(func(m *teamMember) bool { return m.lists(c.name) })) > 1
	})
}

// lightTrafficEvents returns when the requests of pausing clients begin and end, and when their models become idle.
func (t *team) lightTrafficEvents() (events []time.Time) {
	for _, c := range t.clients {
		m := t.member(c.name)
		if m == nil || c.pause == 0 && c.interval == 0 {
			continue
		}
		events = append(events, c.next, m.now.Add(m.proxies[0].NextReview(t.now)), m.now.Add(m.proxies[1].NextReview(t.now)))
		for _, r := range t.requests {
			if r.at == m && r.pod != nil {
				events = append(events, r.since.Add(responseTime))
			}
		}
	}
	return events
}

func (t *team) runRequests() {
	for _, m := range t.members {
		m.configureProxies()
	}
	for _, r := range slices.Clone(t.requests) {
		t.advance(r)
	}
	for _, c := range t.clients {
		switch {
		case t.now.Before(c.next):
		case c.interval > 0:
			c.next = c.next.Add(c.interval)
			t.send(&caller{name: c.name})
		case !c.isWaiting:
			t.send(c)
		}
	}
	for _, m := range t.members {
		m.countRequests()
	}
}

// countRequests updates the model's open requests, which the autoscaler and the drain reports read.
func (m *teamMember) countRequests() {
	clear(m.load)
	clear(m.openUntil)
	for _, r := range m.team.requests {
		if r.at != m {
			continue
		}
		m.load[r.askedFor]++
		m.noteRequest(r)
		if r.pod != nil {
			m.openUntil[r.pod.UID] = r.since.Add(responseTime)
		}
	}
	if len(m.report().Draining) > 0 {
		m.writeRouteStatus()
	}
}

func (t *team) send(c *caller) {
	t.sent++
	r := &request{caller: c, number: t.sent}
	t.requests, c.isWaiting = append(t.requests, r), true
	t.route(r, c.name)
}

func (t *team) route(r *request, name string) {
	offers := t.offersFor(name)
	if len(offers) == 0 {
		t.finish(r)
		return
	}
	var shares []modelrouting.WeightedModel
	for _, o := range offers {
		shares = append(shares, modelrouting.WeightedModel{Route: namespace + "/" + o.model.name, Weight: o.rules.Weight, Readiness: o.readinessFor(r)})
	}
	chosenIndex, due := modelrouting.Choose(uint64(r.number), shares)
	if due != chosenIndex && shares[due].Readiness == modelrouting.ScaledToZero {
		offers[due].model.proxyOf(r).Begin(t.now)
		offers[due].model.divert(r)
	}
	r.at, r.askedFor, r.since = offers[chosenIndex].model, name, t.now
	r.at.proxyOf(r).Begin(t.now)
	t.advance(r)
}

func (m *teamMember) divert(r *request) {
	m.proxyOf(r).Divert(m.now)
	m.divertedAt = m.now
}

func (t *team) advance(r *request) {
	o, p, age := r.at.offerFor(r.askedFor), r.at.proxyOf(r), t.Since(r.since)
	isOver := false
	switch {
	case r.pod != nil:
		isOver = age >= responseTime || r.at.affectedByFailure.Has(r.pod.UID)
		if !isOver && t.find(r.pod, r.pod.Name) == nil {
			t.violate("request cut: Pod %s has stopped while it answered", r.pod.Name)
		}
	case o.readinessFor(r) == modelrouting.Serving:
		r.pod, r.since = o.pods[r.number%len(o.pods)], t.now
		r.at.servedRequests++
	case r.left != nil && r.left.offerFor(r.name).readinessFor(r) == modelrouting.Serving:
		p.End(t.now)
		r.at, r.left, r.askedFor = r.left, nil, r.name
		r.at.proxyOf(r).Begin(t.now)
		t.advance(r)
	case age < p.settings.Hold:
		isOver = r.patience > 0 && age >= r.patience
	case o.rules.Fallback != "" && r.askedFor == r.name && len(t.offersFor(o.rules.Fallback)) > 0:
		r.at.checkTimeout(r)
		if age > yieldTime {
			t.bouncedAt = t.now
		}
		r.at.divert(r)
		r.left = r.at
		t.route(r, o.rules.Fallback)
	default:
		r.at.checkTimeout(r)
		isOver = true // The client gets 503.
		if r.askedFor != r.name {
			t.bouncedAt = t.now
		}
	}
	if isOver {
		p.End(t.now)
		t.finish(r)
	}
}

func (t *team) finish(r *request) {
	switch {
	case r.pod != nil:
		r.at.usedAt = t.now
	case r.at != nil:
		r.at.gaveUpAt = t.now
	}
	t.requests = slices.DeleteFunc(t.requests, func(other *request) bool { return other == r })
	r.isWaiting, r.next = false, t.now.Add(r.pause)
}
