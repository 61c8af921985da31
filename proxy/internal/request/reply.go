package request

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// IDHeader is the name of the header that carries the request ID.
const IDHeader = "X-Request-Id"

// Reply returns a response that the proxy generates itself. Metrics and the access log record the given status even for
// a gRPC client, which receives HTTP 200 and a gRPC status.
func (req *Request) Reply(status int, h http.Header, text string) *http.Response {
	req.Replied, req.Log.Status = true, status
	req.AddID(h)
	if req.Client.GRPC {
		setGRPCStatus(h, status, text)
		status, text = http.StatusOK, ""
	}
	return &http.Response{StatusCode: status, Header: h, ContentLength: int64(len(text)), Body: io.NopCloser(strings.NewReader(text))}
}

// ReplyJSON returns a 200 response whose body is value as JSON. value must be encodable.
func (req *Request) ReplyJSON(value any) *http.Response {
	text, _ := json.Marshal(value)
	return req.Reply(http.StatusOK, http.Header{"Content-Type": {"application/json"}}, string(text)+"\n")
}

// Fail records err as the request's failure, and returns the error response. It returns nil if the client is no longer
// waiting for a response.
func (req *Request) Fail(err error) *http.Response {
	req.Err = req.Cause(err)
	e := forClient(req.Err)
	if e.Status == 0 {
		return nil
	}
	return req.ReplyError(e)
}

// FailStream records err as the failure of a stream that has already begun, and returns the content of the error event
// for the client.
func (req *Request) FailStream(err error) *inference.Failure {
	req.Err = req.Cause(err)
	e := forClient(req.Err)
	return &inference.Failure{Status: e.Status, Code: e.Code, Message: e.Message}
}

// ReplyError returns the response for e, in the error format that the client understands.
func (req *Request) ReplyError(e *Error) *http.Response {
	if e == ErrNoRoute {
		// Add the host to the message only here, because every request to a multi-model host lacks a route until its
		// body has been read.
		e = &Error{Status: e.Status, Code: e.Code, Message: fmt.Sprintf("%s for the host %.256q", e.Message, req.Log.Host)}
	}
	h := http.Header{}
	maps.Copy(h, e.Header.Clone())
	switch {
	case e.Format == Verbatim, req.Client.GRPC:
		return req.Reply(e.Status, h, e.Message)
	case e.Format == API, req.ExpectsAPIErrors():
		h.Set("Content-Type", "application/json")
		text := req.dialect().Error(inference.Failure{Status: e.Status, Code: e.Code, Message: e.Message}, req.Log.RequestID)
		return req.Reply(e.Status, h, string(text)+"\n")
	}
	h.Set("Content-Type", "text/plain; charset=utf-8")
	h.Set("X-Content-Type-Options", "nosniff")
	return req.Reply(e.Status, h, e.Message+"\n")
}

// ExpectsAPIErrors reports whether the client is calling a model, and therefore expects errors in the inference API's
// JSON format.
func (req *Request) ExpectsAPIErrors() bool {
	if req.Model.SelectsRoute {
		return true
	}
	missesItsModel := req.Attempt.Cluster == nil && req.Operation().Known()
	asksForClosedPath := req.Route != nil && req.Config.Rules(req.Route).Unlisted
	return req.Client.JSON && (req.Attempt.ToModel() || missesItsModel || asksForClosedPath)
}

// dialect returns the API that the client uses. On paths that the APIs share, such as /v1/models, only the
// Anthropic-Version header reveals it.
func (req *Request) dialect() inference.Dialect {
	operation := req.Operation()
	if req.Client.Anthropic && !operation.Known() {
		return inference.Anthropic
	}
	return operation.Dialect
}

// AddID adds the request ID to the response headers h, unless the server has already set one.
func (req *Request) AddID(h http.Header) {
	if h[IDHeader] == nil {
		h[IDHeader] = []string{req.Log.RequestID}
	}
	// Anthropic's clients read the ID from this header.
	if req.Client.Anthropic && h["Request-Id"] == nil {
		h["Request-Id"] = []string{req.Log.RequestID}
	}
}

// ResponseHeaders returns a header map that middleware can add to. These headers override the response's own, whether
// the response comes from a backend or from the proxy.
func (req *Request) ResponseHeaders() http.Header {
	if req.responseHeaders == nil {
		req.responseHeaders = http.Header{}
	}
	return req.responseHeaders
}

// Respond records the status of the client's response in the access log, and adds the ResponseHeaders to that response.
func (req *Request) Respond(r *http.Response) {
	req.Log.Status = cmp.Or(req.Log.Status, r.StatusCode)
	maps.Copy(r.Header, req.responseHeaders)
	if req.Log.RespondingModel != "" {
		r.Header[modelrouting.RespondingModelHeader] = []string{req.Log.RespondingModel}
	}
	req.responseHeaders = nil // Free the map, which a long stream would otherwise keep in memory.
}

// ErrorIncomplete is the ErrorType of a response that began successfully but was cut off.
const ErrorIncomplete = "incomplete"

// CountedStatus returns the status to report in metrics and traces. If the response contained an error event or was
// aborted, that failure's status replaces the status that was sent.
func (req *Request) CountedStatus() int {
	if status := req.Attempt.Call.FailureStatus(); status != 0 && !req.Replied {
		return status
	}
	return req.Log.Status
}

// ErrorType classifies the request's failure for metrics and traces. It returns "" for a successful request.
func (req *Request) ErrorType() string {
	switch status := req.CountedStatus(); {
	case status >= http.StatusBadRequest:
		return responsewatch.ErrorType(status)
	case errors.Is(req.Err, ErrDisconnected):
		return "499"
	case req.Err != nil:
		return ErrorIncomplete
	}
	return ""
}
