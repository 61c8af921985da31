// Package queueing is the middleware that triggers a cold start for a model that is scaled to zero, and makes a request
// wait until the model is ready and has a free slot. Package queue implements the queueing rules.
package queueing

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/coldstart"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// timeoutWithoutFallback is the minimum queue timeout for the remaining parts of a prompt list whose response has
// begun. It equals a queue's default timeout. Users set a shorter timeout to make requests fail over, but such a list
// can no longer fail over, so the shorter timeout would only break the response and discard the finished parts.
const timeoutWithoutFallback = 5 * time.Minute

// Middleware passes each request through its backend's queue.
type Middleware struct {
	queues     *queue.Queues
	coldStarts *coldstart.Models
	load       *load.Counts
}

// New returns the queueing middleware and registers its metrics. The registry can be nil.
func New(queues *queue.Queues, coldStarts *coldstart.Models, counts *load.Counts, registry prometheus.Registerer) *Middleware {
	if registry != nil {
		registry.MustRegister(collector{queues})
	}
	return &Middleware{queues, coldStarts, counts}
}

func hasQueue(c *routing.Cluster) bool { return c.Balancing.Queue.RequestsPerServer > 0 }

func scalesToZero(c *routing.Cluster) bool { return c.ScaleToZero.Model != "" }

// Configure implements middleware.Middleware.
func (m *Middleware) Configure(c *request.Config) middleware.Func {
	scalingToZero, queued := map[string]coldstart.Backend{}, map[string]queue.Backend{}
	for name, cluster := range c.Table.Clusters {
		if !scalesToZero(cluster) && !hasQueue(cluster) && !cluster.Balancing.ShortPromptsFirst {
			continue
		}
		ready := c.HasReadyServer(name)
		if scalesToZero(cluster) {
			scalingToZero[name] = coldstart.Backend{Settings: cluster.ScaleToZero, Ready: ready}
		}
		queued[name] = queue.Backend{
			Queue: cluster.Balancing.Queue, ScaleToZero: cluster.ScaleToZero, Ready: ready && !cluster.ScaleToZero.HoldsRequests,
			Servers: c.Clusters[name].Picker(), Names: c.Clusters[name].Names(), Load: m.load.Of(name), Owner: fairshare.OwnerOf(name),
			IsDown:            c.Clusters[name].IsSurelyDown,
			ShortPromptsFirst: cluster.Balancing.ShortPromptsFirst, HasPrefill: cluster.Balancing.PrefillDecode != nil,
		}
	}
	m.coldStarts.Configure(scalingToZero)
	m.queues.Configure(queued)
	return m.wrap
}

func (m *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	cluster, isPinned := t.Cluster, t.Kind != middleware.Balanced
	ordersPrompts := cluster.Balancing.ShortPromptsFirst && !isPinned
	if !t.IsQueued() && !ordersPrompts {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (response *http.Response, _ error) {
		if err := req.NoteName(attempt, r); err != nil {
			return nil, err
		}
		wanted := describe(req, attempt, r)
		coldStart := m.coldStarts.Begin(cluster.Name)
		if coldStart != nil {
			wanted.NotBefore = coldStart.ServersStableAt
		}
		if isPinned && !wanted.Slot {
			req.AtEnd(coldStart.End)
			return next(req, attempt, r)
		}
		attempt.Ticket = m.queues.Enter(cluster.Name, wanted)
		admitted := &admission{ticket: attempt.Ticket, coldStart: coldStart, pair: attempt.Pair}
		if wanted.Slot {
			defer func() { admitted.endWith(response) }()
		} else {
			req.AtEnd(admitted.end) // A WebSocket keeps its model from scaling to zero for as long as it is open.
		}
		if err := m.awaitSlots(cluster, req, attempt, r); err != nil {
			if req.HasAlternativeBackend && r.Context().Err() == nil {
				coldStart.Divert()
			}
			return nil, err
		}
		if err := m.followPort(cluster, admitted, req, attempt, r); err != nil {
			return nil, err
		}
		if err := m.reserveTokens(req, attempt, r); err != nil {
			return nil, err
		}
		req.NoteAdmitted()
		attempt.UseLatestServers(req.Config)
		return next(req, attempt, r)
	}
}

func describe(req *request.Request, attempt *request.Attempt, r *http.Request) queue.Request {
	// Only a fallback to another model counts as overflow. A rule's AIServices cost money, so they do not get a request
	// for which a slot is free.
	fallsBackByName := req.HasFallback && len(req.Route.Forward.Reserves()) == 0
	wanted := queue.Request{
		Client: req.Client.Name(), Priority: req.Client.Accounts.Priority(), Weight: attempt.Weight,
		Slot: attempt.RunsModel(), Affinity: attempt.Affinity, Overflows: fallsBackByName || req.Model.IsFallback,
		LeavesIfDown: attempt.RunsModel() && attempt.Call.HasFallback && !req.IsProbe, CanShrink: attempt.CanShrink,
	}
	if req.MissedFallback {
		wanted.MinTimeout = timeoutWithoutFallback
	}
	if wanted.LeavesIfDown {
		wanted.Alternatives = req.Model.ScaledToZeroPeers
	}
	if req.Model.ActivatingBackend != "" {
		wanted.Alternatives = append([]string{req.Model.ActivatingBackend}, wanted.Alternatives...)
	}
	if attempt.Prompt == nil && attempt.Cluster.Picker().QueueCountsPrompts() {
		wanted.TextSize = textSize(req, r)
	}
	return wanted
}

// textSize estimates the prompt size of a request that has no prefix hashes, such as a short chat or a batch of
// embeddings. It returns 0 for an uploaded file, whose size says nothing about the work that it causes.
func textSize(req *request.Request, r *http.Request) int {
	switch p := req.Body.Scanned(); {
	case p != nil && !p.Form:
		return prefix.TextSize(p)
	case strings.HasPrefix(r.Header.Get("Content-Type"), "application/json"):
		return int(max(0, r.ContentLength))
	}
	return 0
}

func (m *Middleware) awaitSlots(cluster *routing.Cluster, req *request.Request, attempt *request.Attempt, r *http.Request) error {
	ticket := attempt.Ticket
	if !ticket.Admitted() {
		return m.waitInQueue(req, attempt, r)
	}
	if ticket.Slot && hasQueue(cluster) {
		observeWait(req, ticket.Priority, 0)
	}
	return nil
}

// followPort moves a request to a new queue and waits there, if the model's port changed during the wait. A new port
// means a new backend cluster, which ends the old queue.
func (m *Middleware) followPort(entered *routing.Cluster, admitted *admission, req *request.Request, attempt *request.Attempt, r *http.Request) error {
	attempt.UseLatestServers(req.Config)
	if attempt.Cluster.Name() == entered.Name {
		return nil
	}
	attempt.Ticket.Leave()
	attempt.Ticket = m.queues.Enter(attempt.Cluster.Name(), attempt.Ticket.Request)
	admitted.ticket = attempt.Ticket
	if attempt.Ticket.Admitted() {
		return nil
	}
	return m.waitInQueue(req, attempt, r)
}

// reserveTokens reserves rate limit tokens for a request that has been given its slot. If the request must wait for its
// rate limit, it yields the slot to other requests and then queues again.
func (m *Middleware) reserveTokens(req *request.Request, attempt *request.Attempt, r *http.Request) error {
	for !req.ReserveTokens() {
		attempt.Ticket.Yield()
		if err := req.Usage.Limits.Await(r); err != nil {
			return err
		}
		if err := m.waitInQueue(req, attempt, r); err != nil {
			return err
		}
	}
	return nil
}

func (m *Middleware) waitInQueue(req *request.Request, attempt *request.Attempt, r *http.Request) error {
	ticket, reason := attempt.Ticket, "queue"
	if ticket.Activating() {
		reason = "cold_start"
		// The servers that come up after a cold start can belong to several revisions.
		if err := req.ReadName(attempt, r); err != nil {
			return err
		}
		ticket.Name = attempt.Name
	}
	// Read the prompt now, because there may be several servers to choose from when the request is admitted, even if
	// there is no choice yet.
	isPicked := attempt.Destination.Picker != nil || attempt.Pinned != 0
	if attempt.Prompt == nil && attempt.Cluster.Picker().IsPrefixAware() && !isPicked {
		if err := req.ReadPrompt(attempt, r, true); err != nil {
			return err
		}
		ticket.Prompt = attempt.Prompt
	}
	defer req.Waiting(reason)()
	defer req.PauseTimeout()()
	// Keep-alives would otherwise hide a frozen model from the client until the queue's timeout.
	defer req.Client.KeepAlives.CloseWhile(attempt.Cluster.IsFrozen)()
	defer func(start time.Time) { observeWait(req, ticket.Priority, time.Since(start)) }(time.Now())
	if p := req.Body.Scanned(); p != nil && ticket.Prompt != nil && attempt.Cluster.Picker().IsPrefixAware() {
		ticket.TextSize = prefix.TextSize(p)
	}
	err := req.Await(ticket, attempt, r)
	noteDemand(req, attempt, r, err)
	if refusal, refused := errors.AsType[*queue.Refusal](err); refused {
		return forClient(refusal)
	}
	return err
}
