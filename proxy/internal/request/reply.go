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

// IDHeader has the ID of a request.
const IDHeader = "X-Request-Id"

// Reply returns a response that does not come from a backend. Metrics and the access log have its status also for gRPC.
func (req *Request) Reply(status int, h http.Header, text string) *http.Response {
	req.Replied, req.Log.Status = true, status
	req.AddID(h)
	if req.Client.GRPC {
		setGRPCStatus(h, status, text)
		status, text = http.StatusOK, ""
	}
	return &http.Response{StatusCode: status, Header: h, ContentLength: int64(len(text)), Body: io.NopCloser(strings.NewReader(text))}
}

// ReplyJSON returns a successful response with a value that can be encoded.
func (req *Request) ReplyJSON(value any) *http.Response {
	text, _ := json.Marshal(value)
	return req.Reply(http.StatusOK, http.Header{"Content-Type": {"application/json"}}, string(text)+"\n")
}

// Fail records an error and returns its response, or nil if nobody waits for one.
func (req *Request) Fail(err error) *http.Response {
	req.Err = req.Cause(err)
	e := forClient(req.Err)
	if e.Status == 0 {
		return nil
	}
	return req.ReplyError(e)
}

// FailStream is Fail for a stream that has begun. It returns what its error event says.
func (req *Request) FailStream(err error) *inference.Failure {
	req.Err = req.Cause(err)
	e := forClient(req.Err)
	return &inference.Failure{Status: e.Status, Code: e.Code, Message: e.Message}
}

// ReplyError returns an Error in the form that the client understands.
func (req *Request) ReplyError(e *Error) *http.Response {
	if e == ErrNoRoute {
		// The host is added only now, because every request to a host with many models lacks a route until its body is read.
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

// ExpectsAPIErrors reports whether the client is one of a model, and so reads errors as its API defines them.
func (req *Request) ExpectsAPIErrors() bool {
	if req.Model.SelectsRoute {
		return true
	}
	missesItsModel := req.Attempt.Cluster == nil && req.Operation().Known()
	asksForClosedPath := req.Route != nil && req.Config.Rules(req.Route).Unlisted
	return req.Client.JSON && (req.Attempt.ToModel() || missesItsModel || asksForClosedPath)
}

// dialect returns the API of the client. On paths that the APIs share, such as /v1/models, only a header shows it.
func (req *Request) dialect() inference.Dialect {
	operation := req.Operation()
	if req.Client.Anthropic && !operation.Known() {
		return inference.Anthropic
	}
	return operation.Dialect
}

// AddID gives a response the ID of its request, unless its server has set one.
func (req *Request) AddID(h http.Header) {
	if h[IDHeader] == nil {
		h[IDHeader] = []string{req.Log.RequestID}
	}
	// Anthropic's clients look here.
	if req.Client.Anthropic && h["Request-Id"] == nil {
		h["Request-Id"] = []string{req.Log.RequestID}
	}
}

// ResponseHeaders returns headers that replace those of the response, wherever it comes from.
func (req *Request) ResponseHeaders() http.Header {
	if req.responseHeaders == nil {
		req.responseHeaders = http.Header{}
	}
	return req.responseHeaders
}

// Respond records the response that the client gets, and adds the ResponseHeaders to it.
func (req *Request) Respond(r *http.Response) {
	req.Log.Status = cmp.Or(req.Log.Status, r.StatusCode)
	maps.Copy(r.Header, req.responseHeaders)
	if req.Log.RespondingModel != "" {
		r.Header[modelrouting.RespondingModelHeader] = []string{req.Log.RespondingModel}
	}
	req.responseHeaders = nil // A stream would keep them for long.
}

// ErrorIncomplete is the ErrorType of a response that has begun well and was cut.
const ErrorIncomplete = "incomplete"

// CountedStatus returns the status for metrics and traces, in which an error event or an abort is no success.
func (req *Request) CountedStatus() int {
	if status := req.Attempt.Call.FailureStatus(); status != 0 && !req.Replied {
		return status
	}
	return req.Log.Status
}

// ErrorType says how a request has failed, for metrics and traces. It is empty for a success.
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
