// Package queueing is the link that wakes a model that scales to zero, and lets a request wait until the model is awake and has
// a slot for it. Package queue has the rules.
package queueing

import (
	"errors"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/hold"
	"github.com/gangway-serving/gangway/proxy/internal/link"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Link connects requests with the queues of their backends.
type Link struct {
	queues   *queue.Queues
	sleepers *hold.Models
	load     *load.Counts
}

// New returns a Link. The registry can be nil.
func New(queues *queue.Queues, sleepers *hold.Models, counts *load.Counts, registry prometheus.Registerer) *Link {
	if registry != nil {
		registry.MustRegister(collector{queues})
	}
	return &Link{queues, sleepers, counts}
}

func hasQueue(c *routing.Cluster) bool { return c.Balancing.Queue.RequestsPerServer > 0 }

func sleeps(c *routing.Cluster) bool { return c.ScaleToZero.Model != "" }

// Configure implements link.Link.
func (l *Link) Configure(c *request.Config) link.Func {
	sleeping, queued := map[string]hold.Backend{}, map[string]queue.Backend{}
	for name, cluster := range c.Table.Clusters {
		if !sleeps(cluster) && !hasQueue(cluster) {
			continue
		}
		ready := c.HasReadyServer(name)
		if sleeps(cluster) {
			sleeping[name] = hold.Backend{Settings: cluster.ScaleToZero, Ready: ready}
		}
		queued[name] = queue.Backend{
			Queue: cluster.Balancing.Queue, Sleep: cluster.ScaleToZero, Ready: ready,
			Servers: c.Clusters[name].QueueServers(), Share: l.load.Of(name).Share,
		}
	}
	l.sleepers.Configure(sleeping)
	l.queues.Configure(queued)
	return l.wrap
}

func (l *Link) wrap(t link.Target, next link.Handler) link.Handler {
	cluster, isPinned := t.Cluster, t.Kind != link.Balanced
	if !t.IsQueued() {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		wanted := queue.Request{
			Client: req.Client.Name(), Priority: req.Client.Accounts.Priority(),
			// gRPC and WebSockets take no slot, since they do not show when they use the model.
			Slot:     attempt.Call != nil && attempt.Call.Work != inference.NoWork,
			Affinity: queue.Affinity{Pinned: affinity.Hash(attempt.Pinned), Session: attempt.SessionServer, Key: attempt.Key, Prompt: attempt.Prompt},
		}
		if awake := l.sleepers.Begin(cluster.Name); awake != nil {
			req.AtEnd(awake.End)
			wanted.NotBefore = awake.Trusted
		}
		if isPinned && !wanted.Slot {
			return next(req, attempt, r)
		}
		ticket, paired := l.queues.Enter(cluster.Name, wanted), attempt.Pair
		// Prefill goes on when its client leaves. Without the slot, impatient clients could give it any amount of work.
		leave := func() { paired.AfterCalls(ticket.Leave) }
		req.AtEnd(leave)
		attempt.Ticket = ticket
		if !ticket.Admitted() {
			if err := l.awaitTurn(cluster, req, attempt, r); err != nil {
				return nil, err
			}
		} else if wanted.Slot && hasQueue(cluster) {
			observeWait(req, wanted.Priority, 0)
		}
		if err := l.reserveTokens(cluster, req, attempt, r); err != nil {
			return nil, err
		}
		attempt.UseLatestServers(req.Config)
		response, err := next(req, attempt, r)
		// The engine is done with an answer that has a length. Neither a slow client nor a fallback may keep its slot.
		if engineWorks := err == nil && response.StatusCode/100 == 2 && response.ContentLength < 0; !engineWorks {
			leave()
		}
		return response, err
	}
}

// reserveTokens is for a request that has its slot. While it waits for its own limit, other requests get that slot.
func (l *Link) reserveTokens(cluster *routing.Cluster, req *request.Request, attempt *request.Attempt, r *http.Request) error {
	for !req.ReserveTokens() {
		attempt.Ticket.Yield()
		if err := req.Usage.Limits.Await(r); err != nil {
			return err
		}
		if err := l.awaitTurn(cluster, req, attempt, r); err != nil {
			return err
		}
	}
	return nil
}

func (l *Link) awaitTurn(cluster *routing.Cluster, req *request.Request, attempt *request.Attempt, r *http.Request) error {
	ticket, reason := attempt.Ticket, "queue"
	if ticket.Waking() {
		reason = "cold_start"
	}
	defer req.Waiting(reason)()
	defer l.load.Of(cluster.Name).Wait(demand.Main)()
	defer req.PauseTimeout()()
	defer func(start time.Time) { observeWait(req, ticket.Priority, time.Since(start)) }(time.Now())
	// With one server or none, nobody has needed the prompt so far. There can be more when it is the request's turn.
	mayPickByPrompt := cluster.Model || cluster.Balancing.Type == balancing.PrefixAware
	if mayPickByPrompt && !attempt.Cluster.UsesPrompts() {
		p, err := req.PeekPrompt(r)
		if err != nil {
			return err
		}
		if p != nil {
			attempt.Prompt = prefix.Of(req.Operation(), r.Header, p)
		}
		ticket.Prompt = attempt.Prompt
	}
	err := req.Await(ticket, attempt, r)
	if refusal, refused := errors.AsType[*queue.Refusal](err); refused {
		return forClient(refusal)
	}
	return err
}
