package proxy

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errQueueFull    = &failure{http.StatusTooManyRequests, "queue_full", "the model is busy, and too many requests wait for it; try again", limitQueueFull}
	errQueueTimeout = &failure{http.StatusTooManyRequests, "queue_timeout", "the model is busy, and the request has waited for too long; try again", limitQueueTimeout}
	errQueueStopped = &failure{status: http.StatusServiceUnavailable, code: "gateway_stopping", message: "the gateway stopped while the request waited; try again"}

	errHoldFull      = &failure{http.StatusServiceUnavailable, "model_loading", "the model is waking up, and too many requests wait for it; try again", limitHold}
	errHoldTimeout   = &failure{http.StatusServiceUnavailable, "model_loading", "the model is waking up, and is not ready yet; try again", limitHold}
	errUnschedulable = &failure{http.StatusServiceUnavailable, "model_unschedulable", "the model cannot start, because its Pods cannot be scheduled; try again later", limitHold}
)

// queueRefusal is a refusal of package queue, with what its client is told.
type queueRefusal struct {
	*queue.Refusal
	failure *failure
}

func (r queueRefusal) Error() string { return r.failure.message }

func (r queueRefusal) Unwrap() error { return r.failure }

// retryAfter is the time in which each slot gets a new request. OpenAI's clients ignore more than a minute.
func (r queueRefusal) retryAfter() string {
	if r.Asleep || r.Reason == queue.Stopped {
		return "1"
	}
	return strconv.Itoa(min(int(r.SlotTime/time.Second)+1, 60))
}

// stopsWaiting reports whether a request was refused because the data plane stops. The answer of a reserve would be cut.
func stopsWaiting(err error) bool {
	r, refused := errors.AsType[queueRefusal](err)
	return refused && r.Reason == queue.Stopped
}

func hasQueue(c *routing.Cluster) bool { return c != nil && c.Balancing.Queue.RequestsPerServer > 0 }

func canWait(c *routing.Cluster) bool { return hasQueue(c) || c != nil && c.ScaleToZero.Model != "" }

func (p *Proxy) queuedBackends() map[string]queue.Backend {
	backends := map[string]queue.Backend{}
	for name, c := range p.table.Clusters {
		if canWait(c) {
			backends[name] = queue.Backend{
				Queue: c.Balancing.Queue, Sleep: c.ScaleToZero, Ready: hasReadyServer(p.table, c), Servers: p.clusters[name].QueueServers(),
				Share: p.limits.load.Of(name).Share,
			}
		}
	}
	return backends
}

// withQueue wakes a model that scales to zero, and lets a request wait until the model is awake and has a slot for it.
func withQueue(t target, next handler) handler {
	name := t.destination.Cluster
	c := t.table.Clusters[name]
	// The server of a stored response is then terminating, and a new one would not have it.
	if !canWait(c) || t.pin != notPinned && !hasReadyServer(t.table, c) {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		limits, request := e.server.limits, e.queueRequest(r)
		request.Slot = e.runsModel()
		if awake := limits.sleepers.Begin(name); awake != nil {
			e.atEnd(awake.End)
			request.NotBefore = awake.Trusted
		}
		if t.pin != notPinned && !request.Slot {
			return next(e, r)
		}
		ticket := limits.queues.Enter(name, request)
		// Prefill goes on when its client leaves. Without the slot, impatient clients could give it any amount of work.
		calls := e.attempts.Pair
		leave := func() { calls.AfterCalls(ticket.Leave) }
		e.atEnd(leave)
		if !ticket.Admitted() {
			if err := e.awaitTurn(r, ticket, c); err != nil {
				return nil, err
			}
		} else if request.Slot && hasQueue(c) {
			e.observeWait(request.Priority, 0)
		}
		e.useLatestServers()
		e.attempts.Ticket = ticket
		response, err := next(e, r)
		// The engine is done with an answer that has a length. Neither a slow client nor a reserve may keep its slot.
		if engineWorks := err == nil && response.StatusCode/100 == 2 && response.ContentLength < 0; !engineWorks {
			leave()
		}
		return response, err
	}
}

// runsModel is false for gRPC and WebSockets, which do not show when they use the model.
func (e *exchange) runsModel() bool {
	return e.inference != nil && e.inference.call.Work != inference.NoWork
}

// clientName returns the name of the API client that a policy has verified, or else the address of the client.
func (e *exchange) clientName() string {
	// As with limits, a policy further down can neither split a client nor give it more than one above it.
	if i := slices.IndexFunc(e.accounts, func(a account) bool { return a.client != "" }); i >= 0 {
		return e.accounts[i].issuer + ":" + e.accounts[i].client
	}
	return e.origin.client
}

// queueRequest takes the client and its priority only from what the policies have verified.
func (e *exchange) queueRequest(r *http.Request) queue.Request {
	request, hasPriority := queue.Request{Client: e.clientName()}, false
	for _, a := range e.accounts {
		if p := a.TermsOf(a.client).Priority; p != nil && (!hasPriority || int(*p) < request.Priority) {
			request.Priority, hasPriority = int(*p), true
		}
	}
	if a := e.attempts; a != nil {
		request.Affinity = queue.Affinity{Pinned: affinity.Hash(a.Pinned), Session: a.SessionServer, Key: a.Key, Prompt: a.Prompt}
	}
	return request
}

func (e *exchange) awaitTurn(r *http.Request, ticket *queue.Ticket, c *routing.Cluster) error {
	reason := "queue"
	if ticket.Waking() {
		reason = "cold_start"
	}
	defer e.waiting(reason)()
	defer e.server.limits.load.Of(c.Name).Wait(demand.Main)()
	defer e.pauseTimeout()()
	defer func(start time.Time) { e.observeWait(ticket.Priority, time.Since(start)) }(time.Now())
	// With one server or none, nobody has needed the prompt so far. There can be more when it is the request's turn.
	if mayPickByPrompt(c) && !e.cluster.UsesPrompts() {
		if err := e.readPrompt(r, true, false); err != nil {
			return err
		}
		ticket.Prompt = e.attempts.Prompt
	}
	err := e.wait(r, ticket)
	if refusal, refused := errors.AsType[*queue.Refusal](err); refused {
		return queueRefusal{refusal, describeRefusal(refusal)}
	}
	return err
}

// wait loads the body first, since only after that does net/http notice that a client has left. One that is too large waits
// in its connection.
func (e *exchange) wait(r *http.Request, ticket *queue.Ticket) error {
	if content := body.Of(r); content != nil && !e.toGRPC() {
		if err := content.Load(); err != nil && (r.ContentLength < 0 || !errors.Is(err, body.ErrTooLarge)) {
			return err
		}
	}
	return ticket.Wait(r.Context(), e.scan.memory())
}

func describeRefusal(r *queue.Refusal) *failure {
	switch {
	case r.Asleep && r.Unschedulable:
		return errUnschedulable
	case r.Asleep && r.Reason == queue.Full:
		return errHoldFull
	case r.Asleep:
		return errHoldTimeout
	}
	return [...]*failure{queue.Full: errQueueFull, queue.TimedOut: errQueueTimeout, queue.Stopped: errQueueStopped}[r.Reason]
}
