package request

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

// Error is a response that the proxy itself generates for a rejected or failed request.
type Error struct {
	// Status is the HTTP status. It is 0 if no response is sent, because the client has disconnected or its connection
	// is closed.
	Status int
	// Code and Message are shown to the client, so they must not name a server.
	Code, Message string
	Format        Format
	// Header holds optional headers to add to the response.
	Header http.Header
	// Limit is the reason label under which gangway_proxy_refused_total counts the error. It is empty if the error is
	// not counted.
	Limit string
	// ByPolicy is true if the backend is not to blame: the client has exceeded a limit or budget, or the audit log
	// cannot record the request. A fallback must not let the client bypass such an error.
	ByPolicy bool
	// Cause, if set, replaces Message in the access log.
	Cause error
}

// Format says how the body of an Error is written.
type Format int

const (
	// Negotiated selects the inference API's JSON error format for clients of a model, and plain text for other
	// clients.
	Negotiated Format = iota
	// API selects the inference API's JSON error format, regardless of what the client accepts.
	API
	// Verbatim uses Message unchanged as the response body.
	Verbatim
)

func (e *Error) Error() string {
	if e.Cause != nil {
		return e.Cause.Error()
	}
	return e.Message
}

func (e *Error) Unwrap() error { return e.Cause }

// Because wraps e together with a reason that appears in the access log but not in the response.
func (e *Error) Because(reason error) error { return fmt.Errorf("%w: %w", e, reason) }

// WithHeader returns a copy of e whose Header contains only the given header.
func (e *Error) WithHeader(name, value string) *Error {
	with := *e
	with.Header = http.Header{name: {value}}
	return &with
}

// These are the values of the reason label of gangway_proxy_refused_total.
const (
	LimitHeaderSize     = "header_size"
	LimitBodySize       = "body_size"
	LimitBodyBudget     = "body_budget"
	LimitConnections    = "connections"
	LimitRequests       = "requests"
	LimitSlowClient     = "slow_client"
	LimitProxyProtocol  = "proxy_protocol"
	LimitCircuitBreaker = "circuit_breaker"
	LimitColdStart      = "sleeping_model"
	LimitQueueFull      = "queue_full"
	LimitQueueTimeout   = "queue_timeout"
	LimitQuarantine     = "quarantine"
)

// Limits lists all values of the reason label of gangway_proxy_refused_total.
var Limits = []string{
	LimitHeaderSize, LimitBodySize, LimitBodyBudget, LimitConnections, LimitRequests, LimitSlowClient, LimitProxyProtocol,
	LimitCircuitBreaker, LimitColdStart, LimitQueueFull, LimitQueueTimeout, LimitQuarantine,
}

// These errors are returned or checked by more than one package.
var (
	ErrNoPath     = &Error{Status: http.StatusBadRequest, Code: "invalid_path", Message: "the request target is not a path"}
	ErrBadBody    = &Error{Status: http.StatusBadRequest, Code: "invalid_body", Message: "the request body is not valid HTTP"}
	ErrNoRoute    = &Error{Status: http.StatusNotFound, Code: "route_not_found", Message: "no route matches the request"}
	ErrClosed     = &Error{Status: http.StatusServiceUnavailable, Code: "policy_not_enforced", Message: "a policy of the route cannot be enforced"}
	ErrNoServer   = &Error{Status: http.StatusServiceUnavailable, Code: "no_server", Message: "the backend has no server that accepts connections"}
	ErrDown       = &Error{Status: http.StatusServiceUnavailable, Code: "no_server", Message: "all of the model's servers are unresponsive or failing"}
	ErrNoResponse = &Error{Status: http.StatusBadGateway, Code: "no_response", Message: "the backend closed the connection without a response"}
	ErrTimeout    = &Error{Status: http.StatusGatewayTimeout, Code: "timeout", Message: "the backend did not respond in time"}
	ErrNoMemory   = Overloaded(LimitBodyBudget, "the gateway has no memory left for the request body; try again")
	ErrStopping   = &Error{
		Status: http.StatusServiceUnavailable, Code: "gateway_stopping", Header: http.Header{"Retry-After": {"1"}},
		Message: "the gateway shut down while the request was waiting; try again",
	}

	ErrDisconnected = &Error{Message: "the client disconnected"}
	ErrSlowReader   = &Error{Message: "the client stopped reading the response", Limit: LimitSlowClient}
)

var (
	errLost        = &Error{Status: http.StatusBadGateway, Code: "server_lost", Message: "the backend server is no longer reachable"}
	errCircuitOpen = Overloaded(LimitCircuitBreaker, "the backend has as many open requests as its policy allows; try again")
	errQuarantined = &Error{
		Status: http.StatusUnprocessableEntity, Code: "request_quarantined", Limit: LimitQuarantine,
		Header: http.Header{"X-Should-Retry": {"false"}}, // OpenAI's and Anthropic's SDKs obey this header.
		Message: fmt.Sprintf("several of the model's servers crashed while processing this request, so it may be the cause and is blocked for %.0f minutes; "+
			"change the request, send it again after that time, or ask the model's operator to clear the quarantine", requestquarantine.Duration.Minutes()),
	}
)

// Overloaded returns the 503 Error for a request that has hit a temporary capacity limit. It tells the client to retry
// in one second.
func Overloaded(limit, message string) *Error {
	return &Error{Status: http.StatusServiceUnavailable, Code: "overloaded", Message: message, Limit: limit, Header: http.Header{"Retry-After": {"1"}}}
}

// TooLarge returns the Error for a request body that is larger than limit bytes.
func TooLarge(limit int64) *Error {
	return &Error{
		Status: http.StatusRequestEntityTooLarge, Code: "request_too_large", Limit: LimitBodySize,
		Message: fmt.Sprintf("the request body is larger than %d bytes; send a smaller one", limit),
	}
}

// RouteTimeout returns the cancellation cause for a request that has exceeded one of its route's timeouts. field is the
// timeout's name in the route.
func RouteTimeout(field string, limit time.Duration) error { return &routeTimeoutError{field, limit} }

type routeTimeoutError struct {
	field string
	limit time.Duration
}

func (e *routeTimeoutError) Error() string {
	return fmt.Sprintf("timeouts.%s of the route (%s) has expired", e.field, e.limit)
}

func (*routeTimeoutError) Unwrap() error { return context.DeadlineExceeded }

// Cause returns the root cause of err. A client disconnect also fails the call to the server, and vice versa, so the
// first error to surface is often not the real reason.
func (req *Request) Cause(err error) error {
	ended := context.Cause(req.Context)
	var uploadErr error
	if req.Body.Upload != nil {
		uploadErr = req.Body.Upload.Stop()
	}
	switch {
	case uploadErr != nil && !errors.Is(uploadErr, ErrBadBody):
		return uploadErr
	case errors.Is(err, ErrSlowReader):
		return err
	case errors.Is(ended, context.Canceled):
		return ErrDisconnected
	case ended != nil:
		return ended
	case uploadErr != nil:
		return uploadErr
	case errors.Is(err, body.ErrTooLarge):
		return TooLarge(min(req.Body.Budget.Each, req.Body.Budget.Total))
	case errors.Is(err, body.ErrNoMemory):
		return ErrNoMemory
	case errors.Is(err, upstream.ErrOverloaded):
		return errCircuitOpen
	case errors.Is(err, requestquarantine.ErrRefused):
		return errQuarantined
	}
	return err
}

var errNoServerForName = &Error{
	Status: http.StatusServiceUnavailable, Code: "no_server",
	Message: "the model is being updated, and none of its ready servers serves this name; try again",
}

// StatusOf returns the HTTP status that the client would receive for an attempt's error.
func StatusOf(err error) int { return forClient(err).Status }

// forClient converts err into the Error that the client sees. The original message is not passed on, because it may
// name a server.
func forClient(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	_, routeTimedOut := errors.AsType[*routeTimeoutError](err)
	_, engineTimedOut := errors.AsType[*responsewatch.TimeoutError](err)
	switch {
	case routeTimedOut, engineTimedOut:
		return ErrTimeout
	case errors.Is(err, upstream.ErrNoServerForName):
		return errNoServerForName
	case errors.Is(err, upstream.ErrNoServer):
		return ErrNoServer
	case tcpconn.IsLost(err):
		return errLost
	}
	return ErrNoResponse
}
