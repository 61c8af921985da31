package proxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wasm"
	"github.com/gangway-serving/gangway/proxy/internal/body"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/picker"
	"github.com/gangway-serving/gangway/proxy/internal/quarantine"
	"github.com/gangway-serving/gangway/proxy/internal/tcp"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

// failure is an error of the data plane itself as its client sees it. It names no server.
type failure struct {
	status        int
	code, message string
	// limit is the label of gangway_proxy_refused_total, or empty.
	limit string
}

func (f *failure) Error() string { return f.message }

var (
	errMisdirected = &failure{status: http.StatusMisdirectedRequest, code: "misdirected_request", message: "this connection is not for the host of the request"}
	errBadMethod   = &failure{status: http.StatusBadRequest, code: "invalid_method", message: "the method of the request is not a token, such as GET or POST"}
	errNoPath      = &failure{status: http.StatusBadRequest, code: "invalid_path", message: "the target of the request is not a path"}
	errNoRoute     = &failure{status: http.StatusNotFound, code: "route_not_found", message: "no route matches the request"}
	errBrokenRule  = &failure{status: http.StatusInternalServerError, code: "no_backend", message: "the route has no valid backend"}
	errBadBody     = &failure{status: http.StatusBadRequest, code: "invalid_body", message: "the body of the request is not valid HTTP"}
	errTimeout     = &failure{status: http.StatusGatewayTimeout, code: "timeout", message: "the backend did not respond in time"}
	errPicker      = &failure{status: http.StatusServiceUnavailable, code: "picker_unavailable", message: "the endpoint picker of the backend did not answer"}
	errNoServer    = &failure{status: http.StatusServiceUnavailable, code: "no_server", message: "the backend has no server that accepts connections"}
	errLost        = &failure{status: http.StatusBadGateway, code: "server_lost", message: "the server of the backend cannot be reached any more"}
	errNoResponse  = &failure{status: http.StatusBadGateway, code: "no_response", message: "the backend closed the connection without a response"}
	errQuarantined = &failure{
		status: http.StatusUnprocessableEntity, code: "request_quarantined", limit: limitQuarantine,
		message: fmt.Sprintf("two servers of the model have died while they had this request, so it may be what ends them, and is refused for %.0f minutes; "+
			"change the request, or send it again after that", quarantine.Duration.Minutes()),
	}

	errDisconnected = errors.New("the client disconnected")
	errIncomplete   = errors.New("the backend closed the connection before the end of the response")
)

// cause returns what has led to an error. When one side of an exchange ends, the other reports errors too.
func (e *exchange) cause(err error) error {
	ended := context.Cause(e.ctx)
	uploadErr := e.upload.stop()
	switch {
	case uploadErr != nil && !errors.Is(uploadErr, errBadBody):
		return uploadErr
	case errors.Is(err, errSlowReader):
		return err
	case errors.Is(ended, context.Canceled):
		return errDisconnected
	case ended != nil:
		return ended
	case uploadErr != nil:
		return uploadErr
	case errors.Is(err, body.ErrTooLarge):
		return e.server.limits.bufferTooLarge
	case errors.Is(err, body.ErrNoMemory):
		return errNoMemory
	case errors.Is(err, upstream.ErrOverloaded):
		return errOverloaded
	case errors.Is(err, quarantine.ErrRefused):
		return errQuarantined
	}
	return err
}

// fail returns the response for an error, or nil if nobody waits for one.
func (e *exchange) fail(err error) *http.Response {
	err = e.cause(err)
	e.err = err
	if r, ok := errors.AsType[*picker.Rejection](err); ok {
		return e.reply(r.Status, r.Header, r.Body)
	}
	f, known := errors.AsType[*failure](err)
	_, expired := errors.AsType[*timeoutError](err)
	_, noToken := errors.AsType[*engine.TimeoutError](err)
	switch {
	case known:
	case errors.Is(err, errDisconnected), errors.Is(err, errDrained), errors.Is(err, wasm.ErrClosed):
		return nil
	case expired, noToken:
		f = errTimeout
	case errors.Is(err, picker.ErrFailed):
		f = errPicker
	case errors.Is(err, upstream.ErrNoServer):
		f = errNoServer
	case tcp.IsLost(err):
		f = errLost
	default:
		f = errNoResponse
	}
	response := e.errorResponse(f)
	if r, refused := errors.AsType[queueRefusal](err); refused {
		response.Header.Set("Retry-After", r.retryAfter())
	}
	return response
}

// errorResponse returns a failure in the form that the client understands.
func (e *exchange) errorResponse(f *failure) *http.Response {
	h := http.Header{}
	if f.limit != "" && f.status == http.StatusServiceUnavailable {
		h.Set("Retry-After", "1")
	}
	if f == errQuarantined {
		h.Set("X-Should-Retry", "false") // The SDKs of OpenAI and Anthropic obey it.
	}
	if e.grpc || e.wantsDialect() {
		return e.apiError(f, h)
	}
	h.Set("Content-Type", "text/plain; charset=utf-8")
	h.Set("X-Content-Type-Options", "nosniff")
	return e.reply(f.status, h, f.message+"\n")
}

// wantsDialect reports whether the client is one of a model.
func (e *exchange) wantsDialect() bool {
	operation := e.operation(e.record.Method)
	ofModel := e.toModel() || e.cluster == nil && operation.Known() || e.route != nil && e.rules().Unlisted
	return e.host != nil || e.json && ofModel
}

// apiError returns a failure as an error of gRPC, or else in the dialect of the client.
func (e *exchange) apiError(f *failure, h http.Header) *http.Response {
	if e.grpc {
		return e.reply(f.status, h, f.message)
	}
	h.Set("Content-Type", "application/json")
	text := e.dialect().Error(inference.Failure{Status: f.status, Code: f.code, Message: f.message}, e.record.RequestID)
	return e.reply(f.status, h, string(text)+"\n")
}

// dialect returns that of the client. On paths that the APIs share, such as /v1/models, only a header shows it.
func (e *exchange) dialect() inference.Dialect {
	operation := e.operation(e.record.Method)
	if e.anthropic && !operation.Known() {
		return inference.Anthropic
	}
	return operation.Dialect
}

// usesJSON reports whether a request has or accepts JSON.
func usesJSON(r *http.Request) bool {
	for _, name := range [...]string{"Content-Type", "Accept"} {
		for _, value := range r.Header[name] {
			if value = strings.ToLower(value); strings.Contains(value, "application/json") || strings.Contains(value, "+json") {
				return true
			}
		}
	}
	return false
}

// reply returns a response that does not come from a backend. Metrics and the access log have its status for HTTP.
func (e *exchange) reply(status int, h http.Header, text string) *http.Response {
	e.replied, e.record.Status = true, status
	e.addRequestID(h)
	if e.grpc {
		setGRPCStatus(h, status, text)
		status, text = http.StatusOK, ""
	}
	return &http.Response{StatusCode: status, Header: h, ContentLength: int64(len(text)), Body: io.NopCloser(strings.NewReader(text))}
}
