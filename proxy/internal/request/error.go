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

// Error is an answer of the data plane itself to a request that it refuses, or that has failed.
type Error struct {
	// Status is 0 if the client gets no response, because it has left or its connection is closed.
	Status int
	// Code and Message are for the client, and name no server.
	Code, Message string
	Format        Format
	// Header is added to the response. Optional.
	Header http.Header
	// Limit is the label of gangway_proxy_refused_total, or empty.
	Limit string
	// ByPolicy says that the backend is not at fault: the client is over a limit or a budget, or the audit log cannot record the
	// request. No fallback may get the client around that.
	ByPolicy bool
	// Cause takes the place of the Message in the access log. Optional.
	Cause error
}

// Format says how the body of an Error is written.
type Format int

const (
	// Negotiated is the JSON of the API for the client of a model, and plain text for others.
	Negotiated Format = iota
	// API is the JSON of the API, whatever the client accepts.
	API
	// Verbatim says that the Message is the body.
	Verbatim
)

func (e *Error) Error() string {
	if e.Cause != nil {
		return e.Cause.Error()
	}
	return e.Message
}

func (e *Error) Unwrap() error { return e.Cause }

// Because returns the Error with a reason that only the access log shows.
func (e *Error) Because(reason error) error { return fmt.Errorf("%w: %w", e, reason) }

// WithHeader returns a copy of the Error with one header.
func (e *Error) WithHeader(name, value string) *Error {
	with := *e
	with.Header = http.Header{name: {value}}
	return &with
}

// The values of the label reason of gangway_proxy_refused_total.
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

// Limits are all these values.
var Limits = []string{
	LimitHeaderSize, LimitBodySize, LimitBodyBudget, LimitConnections, LimitRequests, LimitSlowClient, LimitProxyProtocol,
	LimitCircuitBreaker, LimitColdStart, LimitQueueFull, LimitQueueTimeout, LimitQuarantine,
}

// The errors that more than one package returns or looks for.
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
		Header: http.Header{"X-Should-Retry": {"false"}}, // The SDKs of OpenAI and Anthropic obey it.
		Message: fmt.Sprintf("several of the model's servers crashed while processing this request, so it may be the cause and is blocked for %.0f minutes; "+
			"change the request, send it again after that time, or ask the model's operator to clear the quarantine", requestquarantine.Duration.Minutes()),
	}
)

// Overloaded returns the Error for a limit that will soon have room again.
func Overloaded(limit, message string) *Error {
	return &Error{Status: http.StatusServiceUnavailable, Code: "overloaded", Message: message, Limit: limit, Header: http.Header{"Retry-After": {"1"}}}
}

// TooLarge returns the Error for a body with more than this many bytes.
func TooLarge(limit int64) *Error {
	return &Error{
		Status: http.StatusRequestEntityTooLarge, Code: "request_too_large", Limit: LimitBodySize,
		Message: fmt.Sprintf("the request body is larger than %d bytes; send a smaller one", limit),
	}
}

// RouteTimeout returns the cause with which one of the timeouts of a route ends a request.
func RouteTimeout(field string, limit time.Duration) error { return &routeTimeoutError{field, limit} }

type routeTimeoutError struct {
	field string
	limit time.Duration
}

func (e *routeTimeoutError) Error() string {
	return fmt.Sprintf("timeouts.%s of the route (%s) has expired", e.field, e.limit)
}

func (*routeTimeoutError) Unwrap() error { return context.DeadlineExceeded }

// Cause returns what has led to an error. When the client leaves, the call to the server fails too, and the other way round,
// so the first error that shows is often not the reason.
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

// StatusOf returns the status for the error of an attempt.
func StatusOf(err error) int { return forClient(err).Status }

// forClient returns what the client is told of an error, which may name a server.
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
