package proxy

import (
	"fmt"
	"net/http"
	"sync/atomic"

	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/transport/readahead"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

var errSlowSender = &request.Error{
	Status: http.StatusRequestTimeout, Code: "request_timeout", Limit: request.LimitSlowClient,
	Message: "the client sent the request too slowly",
}

// limits holds the size limits and shared pools that keep clients from exhausting the proxy's memory. All listeners
// share them.
type limits struct {
	maxHeader int
	// maxBody is the maximum size of a request body in bytes, or 0 for no limit.
	maxBody int64
	bodies  body.Budget
	conns   connSet
	// queues can use at most half of the body memory and half of the connections, so that other routes and clients keep
	// working.
	queues *queue.Queues
	// readAhead buffers responses for slow clients. It has its own memory budget, so that slow readers cannot make
	// other requests fail.
	readAhead *readahead.Watcher
	// requestPool limits the number of open requests. It has the same limit as the connections, and is needed because
	// one HTTP/2 connection can carry many requests.
	requestPool *fairshare.Pool
	// requests counts all open requests, including any without a slot in requestPool.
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
	queues.MaxWaiting, queues.OldestFirst = o.MaxConnections/2, o.TestHooks.LacksRules
	return &limits{
		maxHeader:   o.MaxHeaderSize,
		maxBody:     o.MaxBodySize,
		bodies:      body.Budget{Each: o.MaxBufferedBodySize, Total: o.BodyBufferBudget},
		conns:       connSet{limit: o.MaxConnections, pool: newSlotPool(o.MaxConnections), minIdle: minIdleTime, headers: newHeaderBudget(o.MaxConnections)},
		queues:      queues,
		readAhead:   readahead.NewWatcher(o.BodyBufferBudget / 4),
		requestPool: newSlotPool(o.MaxConnections),

		headersTooLarge: &request.Error{Status: http.StatusRequestHeaderFieldsTooLarge, Code: "headers_too_large", Message: headers, Limit: request.LimitHeaderSize},
		bodyTooLarge:    request.TooLarge(o.MaxBodySize),
		tooManyConns:    tooMany(request.LimitConnections),
		tooManyRequests: tooMany(request.LimitRequests),
	}
}

// newSlotPool returns a fair-share pool with the given number of slots, for connections or requests. The last sixteenth
// of the slots is reserved for the owners (namespaces and models) that do not hold the most slots.
func newSlotPool(limit int) *fairshare.Pool {
	return fairshare.New(int64(limit), func(int64) int64 { return int64(limit / 16) })
}

// admit checks the size of a request's headers and body, and charges the headers to the header budget. It returns the
// error for the limit that is exceeded, or nil.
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

// maxParsedHeader returns the header size at which net/http stops reading. It is above the configured limit, so that an
// oversized request can usually still be parsed and identified in the log.
func (l *limits) maxParsedHeader() int { return l.maxHeader + 64<<10 }
