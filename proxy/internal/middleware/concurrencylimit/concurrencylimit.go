// Package concurrencylimit is the middleware that enforces a TokenPolicy's maxOpenRequests. It runs before the rate
// limits and the queue, so that a request that waits here has not reserved anything.
package concurrencylimit

import (
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// graceTime is how long a request waits for a free slot before "onLimit: reject" rejects it. A client can receive the
// end of its previous response before the proxy has finished that request.
const graceTime = 100 * time.Millisecond

// New returns the middleware that limits each client's concurrent requests.
func New(queues *queue.Queues) middleware.Func {
	return func(t middleware.Target, next middleware.Handler) middleware.Handler {
		if len(t.Filters(knownfilters.TokenPolicy)) == 0 {
			return next
		}
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			for _, a := range req.Client.Accounts {
				if a.MaxOpen() == 0 || !mayUseModel(req, r) || req.WasCountedBy(a) {
					continue
				}
				if err := admit(queues, a, req, attempt, r); err != nil {
					return nil, err
				}
			}
			return next(req, attempt, r)
		}
	}
}

func mayUseModel(req *request.Request, r *http.Request) bool {
	return req.Operation().Work != inference.NoWork || req.Client.MayUpgrade && request.IsWebSocket(r.Header)
}

// admit waits until the request is within the account's limit of open requests, or returns an error if the request is
// rejected. The request then counts toward the limit until the engines have finished working on it.
func admit(queues *queue.Queues, a account.Account, req *request.Request, attempt *request.Attempt, r *http.Request) error {
	// Allow twice as many waiting requests as the limit on open requests. A client can also cancel a waiting request
	// and send a new one before the proxy notices the cancellation.
	limit := balancing.Queue{RequestsPerServer: a.MaxOpen(), MaxWaiting: 2 * a.MaxOpen(), Timeout: graceTime}
	if a.OnLimit == tokenpolicy.Queue {
		limit.MaxWaiting, limit.Timeout = int(a.QueueLength), time.Duration(a.QueueSeconds)*time.Second
	}
	key := a.Counter(attempt.Backend(), attempt.ToModel(), req.Body.Scanned())
	counter := queue.Limit{Name: key.Owner + "\n" + key.Part, Queue: limit, Owner: fairshare.OwnerOf(attempt.Backend())}
	ticket := queues.EnterLimit(counter, queue.Request{Client: req.Client.Name(), Priority: req.Client.Accounts.Priority(), Ended: req.Context.Done()})
	if a.OnLimit == tokenpolicy.Warn {
		req.AtEnd(ticket.Leave) // Warn mode counts a request only until it ends. Abandoned work is no reason to reject a request, so it is no reason to warn either.
	} else {
		req.AfterWork(ticket.Leave)
	}
	if a.Scope == tokenpolicy.ScopeModel {
		req.AtReroute(ticket.Leave)
	}
	switch {
	case ticket.Admitted():
		return nil
	case a.OnLimit == tokenpolicy.Warn:
		report(req, a, account.Warned)
		return nil
	case a.OnLimit == tokenpolicy.Queue:
		report(req, a, account.Queued)
	}
	done := req.Waiting("open_requests")
	err := req.Await(ticket, attempt, r)
	done()
	attempt.UseLatestServers(req.Config)
	if refusal, refused := errors.AsType[*queue.Refusal](err); refused {
		return reject(req, a, refusal)
	}
	return err
}

func reject(req *request.Request, a account.Account, refusal *queue.Refusal) error {
	if refusal.Reason == queue.Stopped {
		return request.ErrStopping
	}
	report(req, a, account.Rejected)
	return &request.Error{
		Status: http.StatusTooManyRequests, Code: "rate_limit_exceeded", Format: request.API, ByPolicy: true,
		Message: fmt.Sprintf("the limit of %s is reached; try again when one has finished", words.Count(a.MaxOpen(), "open request")),
		Header:  http.Header{"Retry-After": {request.RetryAfter(refusal)}},
	}
}

func report(req *request.Request, a account.Account, action account.Action) {
	req.Log.Limit = a.Name + ": " + words.Count(a.MaxOpen(), "open request")
	a.Count(action)
}
