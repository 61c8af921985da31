package proxy

import (
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/testhooks"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/transport/readahead"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

var errSlowSender = &request.Error{
	Status: http.StatusRequestTimeout, Code: "request_timeout", Limit: request.LimitSlowClient,
	Message: "the client sent the request too slowly",
}

// limits keep the clients of all listeners from using up the memory.
type limits struct {
	maxHeader int
	// maxBody is 0 without a limit.
	maxBody int64
	bodies  body.Budget
	conns   connSet
	// queues can use half of the memory for bodies and of the connections, so that other routes and clients keep working.
	queues *queue.Queues
	// answers has memory of its own, so that slow readers cannot make requests fail.
	answers *readahead.Watcher
	// places is the pool of open requests. It has the same limit as connections, of which each can have many with HTTP/2.
	places *fairshare.Pool
	// requests counts the open ones, also those without a place.
	requests atomic.Int64

	headersTooLarge, bodyTooLarge, tooManyConns, tooManyRequests *request.Error
}

func newLimits(o *Options) *limits {
	tooMany := func(what string) *request.Error {
		message := fmt.Sprintf("the gateway is at its limit of %d open %s; try again", o.MaxConnections, what)
		return request.Overloaded(what, message)
	}
	headers := fmt.Sprintf("the request headers are larger than %d bytes; send smaller ones", o.MaxHeaderSize)
	queues := queue.New(o.BodyBufferBudget / 2)
	queues.MaxWaiting, queues.OldestFirst = o.MaxConnections/2, testhooks.Of(o).LacksRules
	return &limits{
		maxHeader: o.MaxHeaderSize,
		maxBody:   o.MaxBodySize,
		bodies:    body.Budget{Each: o.MaxBufferedBodySize, Total: o.BodyBufferBudget},
		conns:     connSet{limit: o.MaxConnections, pool: newPlaces(o.MaxConnections), minIdle: minIdleTime, headers: newHeaderBudget(o.MaxConnections)},
		queues:    queues,
		answers:   readahead.NewWatcher(o.BodyBufferBudget / 4),
		places:    newPlaces(o.MaxConnections),

		headersTooLarge: &request.Error{Status: http.StatusRequestHeaderFieldsTooLarge, Code: "headers_too_large", Message: headers, Limit: request.LimitHeaderSize},
		bodyTooLarge:    request.TooLarge(o.MaxBodySize),
		tooManyConns:    tooMany(request.LimitConnections),
		tooManyRequests: tooMany(request.LimitRequests),
	}
}

// newPlaces returns a pool of connections or requests. Its last sixteenth is for those who do not hold the most.
func newPlaces(limit int) *fairshare.Pool {
	return fairshare.New(int64(limit), func(int64) int64 { return int64(limit / 16) })
}

// admit returns the limit of size that a request exceeds, or nil.
func (l *limits) admit(e *exchange, r *http.Request) error {
	size, cost := headerSize(r)
	switch {
	case size > l.maxHeader:
		return l.headersTooLarge
	case !l.conns.headers.charge(&e.charged, cost):
		return errHeaderBudget
	case l.maxBody > 0 && r.ContentLength > l.maxBody:
		return l.bodyTooLarge
	}
	return nil
}

// maxParsedHeader is where net/http stops reading. It is above the limit, so that the log usually says whose request it was.
func (l *limits) maxParsedHeader() int { return l.maxHeader + 64<<10 }
