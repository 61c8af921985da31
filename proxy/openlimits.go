package proxy

import (
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
)

// handoverTime is how long a request waits before onLimit: reject refuses it. A client can have the end of its last answer
// before the data plane has ended that request.
const handoverTime = 100 * time.Millisecond

// withOpenLimits enforces maxOpenRequests. It comes before the other limits, so that a request that waits here reserves nothing.
func withOpenLimits(t target, next handler) handler {
	if len(t.filters(filter.TokenPolicy)) == 0 {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		for _, a := range e.accounts {
			limit := int(a.TermsOf(a.client).MaxOpenRequests)
			if limit == 0 || !e.mayUseModel(r) {
				continue
			}
			err := e.countOpen(r, a, limit)
			if refusal, refused := errors.AsType[*queue.Refusal](err); refused {
				return e.refuseOpen(a, limit, queueRefusal{refusal, errQueueStopped})
			}
			if err != nil {
				return nil, err
			}
		}
		return next(e, r)
	}
}

func (e *exchange) mayUseModel(r *http.Request) bool {
	return e.call(r).Work != inference.NoWork || e.webSockets && isWebSocket(r.Header)
}

// countOpen returns when the request is within the limit of an account.
func (e *exchange) countOpen(r *http.Request, a account, limit int) error {
	settings := balancing.Queue{RequestsPerServer: limit, MaxWaiting: limit, Timeout: handoverTime}
	if a.OnLimit == tokenpolicy.Queue {
		settings.MaxWaiting, settings.Timeout = int(a.QueueLength), time.Duration(a.QueueSeconds)*time.Second
	}
	key, request := e.quotaRequest(a).Key, e.queueRequest(r)
	request.Slot = true
	ticket := e.server.limits.queues.EnterLimit(key.Owner+"\n"+key.Part, settings, request)
	e.atEnd(ticket.Leave)
	switch {
	case ticket.Admitted():
		return nil
	case a.OnLimit == tokenpolicy.Warn:
		e.noteOpenLimit(a, limit, "warned")
		return nil
	case a.OnLimit == tokenpolicy.Queue:
		e.noteOpenLimit(a, limit, "queued")
	}
	defer e.useLatestServers()
	defer e.waiting("open_requests")()
	return e.wait(r, ticket)
}

func (e *exchange) refuseOpen(a account, limit int, r queueRefusal) (*http.Response, error) {
	if r.Reason == queue.Stopped {
		return nil, r
	}
	e.noteOpenLimit(a, limit, "rejected")
	return e.refuse(&failure{
		status: http.StatusTooManyRequests, code: "rate_limit_exceeded",
		message: fmt.Sprintf("the limit of %d open requests is reached; try again when one has ended", limit),
	}, http.Header{"Retry-After": {r.retryAfter()}}), nil
}

func (e *exchange) noteOpenLimit(a account, limit int, action string) {
	e.record.Limit = fmt.Sprintf("%s: %d open requests", a.name, limit)
	e.countAction(a, action)
}
