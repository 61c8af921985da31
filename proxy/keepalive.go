package proxy

import (
	"cmp"
	"io"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

var (
	errNoStream = &request.Error{
		Status: http.StatusBadGateway, Code: "no_stream", Message: "the request asked for a stream, but the backend did not respond with one",
	}
	errOriginNotAllowed = &request.Error{
		Status: http.StatusForbidden, Code: "origin_not_allowed",
		Message: "the backend does not allow web pages from this origin to read its response; allow the origin on the backend, or add a CORS filter to the route",
	}
)

// maxLateError is how many bytes of an error response are read to build an error event, when keep-alives have already
// started the stream.
const maxLateError = 64 << 10

// KeepAlive implements request.Connection.
func (e *exchange) KeepAlive(plan keepalive.Plan) {
	if e.keepAlives == nil {
		e.followStream()
		e.keepAlives = keepalive.Start(plan, e)
	}
}

// SendHeader implements keepalive.Client.
func (e *exchange) SendHeader(r *http.Response) { e.writeHeader(r) }

// Send implements keepalive.Client.
func (e *exchange) Send(p []byte, flush bool) error { return e.stream.Write(p, flush) }

// SendKeepAlive implements keepalive.Client.
func (e *exchange) SendKeepAlive(form keepalive.Form) (sent bool, err error) {
	if !e.stream.IsBetweenEvents() {
		return false, nil
	}
	return true, e.out.write(form.Text(e.stream.NextNumber()), true)
}

// write sends part of the response body to the client, through the keep-alive sender or the stream writer if there is
// one.
func (e *exchange) write(p []byte, flush bool) error {
	switch {
	case e.keepAlives != nil:
		return e.keepAlives.Send(p, flush)
	case e.stream != nil:
		return e.stream.Write(p, flush)
	}
	return e.out.write(p, flush)
}

// inform sends an informational (1xx) response, unless the final headers have already been sent.
func (e *exchange) inform(status int, h http.Header) {
	if e.keepAlives != nil {
		e.keepAlives.BeforeHeader(func() { e.out.inform(status, h) })
	} else {
		e.out.inform(status, h)
	}
}

func (e *exchange) stopKeepAlives() {
	if e.keepAlives != nil {
		e.req.Log.KeepAlives = e.keepAlives.Stop()
	}
}

// respondWithKeepAlives sends a response's headers and body. If a keep-alive has already sent status 200, any response
// other than a stream becomes an error event. Metrics and the access log record the status that the event represents.
func (e *exchange) respondWithKeepAlives(r *http.Response) error {
	if inTime := e.keepAlives.SendHeader(r); inTime {
		return e.endBody(e.copyBody(r))
	}
	if name := r.Header[modelrouting.RespondingModelHeader]; name != nil {
		// The headers went out before the responding model was known, so name it in a trailer. This is deferred because
		// reading the end of the body replaces the trailers.
		defer func() { r.Trailer = http.Header{modelrouting.RespondingModelHeader: name} }()
	}
	if failure := e.lateFailure(r); failure != nil {
		e.stopKeepAlives()
		return e.sendFailure(*failure)
	}
	r.Header, r.Request, r.ContentLength = nil, nil, -1 // Release the headers and the request, which a long stream would otherwise keep in memory.
	return e.endBody(e.copyBody(r))
}

// lateFailure returns the error event to send in place of a response that arrives after keep-alives have started a
// stream. It returns nil if the response can continue that stream.
func (e *exchange) lateFailure(r *http.Response) *inference.Failure {
	page, allowed := e.keepAlives.Page, r.Header.Get("Access-Control-Allow-Origin")
	switch {
	case page != "" && !e.req.Replied && allowed != "*" && allowed != page:
		return e.withhold(errOriginNotAllowed)
	case r.StatusCode >= http.StatusBadRequest:
		text, _ := io.ReadAll(io.LimitReader(&e.body, maxLateError)) // If the body cannot be read, the status is informative enough.
		return inference.ReadError(r.StatusCode, cmp.Or(strings.TrimSpace(string(text)), http.StatusText(r.StatusCode)))
	case !e.keepAlives.Form.Fits(r):
		return e.withhold(errNoStream)
	}
	return nil
}

// withhold records that the client gets an error instead of the backend's response, so that the client is not charged
// for that response. It returns the failure to send.
func (e *exchange) withhold(reason *request.Error) *inference.Failure {
	req := &e.req
	failure := req.FailStream(reason)
	req.Replied, req.Log.Status = true, failure.Status
	if call := req.Attempt.Call; call != nil {
		call.Failure = failure
	}
	return failure
}
