package proxy

import (
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/hold"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/queue"
)

// The values of the label reason of gangway_proxy_refused_total.
const (
	limitHeaderSize     = "header_size"
	limitBodySize       = "body_size"
	limitBodyBudget     = "body_budget"
	limitConnections    = "connections"
	limitRequests       = "requests"
	limitSlowClient     = "slow_client"
	limitProxyProtocol  = "proxy_protocol"
	limitHold           = "sleeping_model"
	limitQueueFull      = "queue_full"
	limitQueueTimeout   = "queue_timeout"
	limitCircuitBreaker = "circuit_breaker"
	limitQuarantine     = "quarantine"
)

var allLimits = []string{
	limitHeaderSize, limitBodySize, limitBodyBudget, limitConnections, limitRequests, limitSlowClient, limitProxyProtocol, limitCircuitBreaker, limitHold,
	limitQueueFull, limitQueueTimeout, limitQuarantine,
}

var (
	errNoMemory   = &failure{http.StatusServiceUnavailable, "overloaded", "the gateway has no memory left for the body of the request; try again", limitBodyBudget}
	errOverloaded = &failure{http.StatusServiceUnavailable, "overloaded", "the backend has as many open requests as its policy allows; try again", limitCircuitBreaker}
	errSlowSender = &failure{http.StatusRequestTimeout, "request_timeout", "the client sent the request too slowly", limitSlowClient}
	errSlowReader = &failure{message: "the client stopped reading the response", limit: limitSlowClient}
)

// limits keep the clients of all listeners from using up the memory.
type limits struct {
	maxHeader int
	// maxBody is 0 without a limit.
	maxBody int64
	bodies  body.Budget
	conns   connSet
	// queues can use half of the memory for bodies and of the connections, so that other routes and clients keep working.
	queues   *queue.Queues
	sleepers *hold.Models
	load     *load.Counts
	// requests are the open ones. They have the same limit as connections, of which each can have many with HTTP/2.
	requests atomic.Int64

	headersTooLarge, bodyTooLarge, bufferTooLarge, tooManyConns, tooManyRequests *failure
}

func newLimits(o *Options) *limits {
	tooLarge := func(limit int64) *failure {
		message := fmt.Sprintf("the body of the request has more than %d bytes; send a smaller one", limit)
		return &failure{http.StatusRequestEntityTooLarge, "request_too_large", message, limitBodySize}
	}
	tooMany := func(what string) *failure {
		message := fmt.Sprintf("the gateway is at its limit of %d open %s; try again", o.MaxConnections, what)
		return &failure{http.StatusServiceUnavailable, "overloaded", message, what}
	}
	headers := fmt.Sprintf("the headers of the request have more than %d bytes; send smaller ones", o.MaxHeaderSize)
	queues := queue.New(o.BodyBufferBudget / 2)
	queues.MaxWaiting = o.MaxConnections / 2
	return &limits{
		maxHeader: o.MaxHeaderSize,
		maxBody:   o.MaxBodySize,
		bodies:    body.Budget{Each: o.MaxBufferedBodySize, Total: o.BodyBufferBudget},
		conns:     connSet{limit: o.MaxConnections, minIdle: minIdleTime, headers: newHeaderBudget(o.MaxConnections)},
		sleepers:  hold.New(),
		queues:    queues,

		headersTooLarge: &failure{http.StatusRequestHeaderFieldsTooLarge, "headers_too_large", headers, limitHeaderSize},
		bodyTooLarge:    tooLarge(o.MaxBodySize),
		bufferTooLarge:  tooLarge(min(o.MaxBufferedBodySize, o.BodyBufferBudget)),
		tooManyConns:    tooMany(limitConnections),
		tooManyRequests: tooMany(limitRequests),
	}
}

// admit returns the limit that a request exceeds, or nil.
func (l *limits) admit(e *exchange, r *http.Request) error {
	size, cost := headerSize(r)
	switch {
	case e.conn.surplus:
		return l.tooManyConns
	case size > l.maxHeader:
		return l.headersTooLarge
	case !l.conns.headers.charge(&e.charged, cost):
		return errHeaderBudget
	case l.maxBody > 0 && r.ContentLength > l.maxBody:
		return l.bodyTooLarge
	case l.requests.Load() > int64(l.conns.limit):
		return l.tooManyRequests
	}
	return nil
}

// maxParsedHeader is where net/http stops reading. It is above the limit, so that the log usually says whose request it was.
func (l *limits) maxParsedHeader() int { return l.maxHeader + 64<<10 }
