package proxy

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/clientstream"
)

var brokenStream = inference.Failure{
	Status: http.StatusBadGateway, Code: "answer_cut", Message: "the backend's stream was interrupted before the response was complete; send the request again",
}

// followStream routes the response body through a clientstream.Writer, which tracks event boundaries and can end the
// stream with an error event.
func (e *exchange) followStream() {
	req := &e.req
	e.stream = clientstream.NewWriter(inference.Progress{Operation: req.Operation(), RequestID: req.Log.RequestID}, e.out.write)
}

// mayBeModelStream reports whether a response may be a model's stream, which needs an error event if it is interrupted.
// Streams from other backends follow no known API, so they get no such event.
func (e *exchange) mayBeModelStream(r *http.Response) bool {
	attempt := e.req.Attempt
	return r.ContentLength < 0 && (attempt.Call != nil || attempt.ToModel())
}

// endBody finishes the response body. err is the reason why the body is incomplete, or nil, and is sent as an error
// event where possible. endBody returns an error only if the connection must be aborted for the client to notice the
// failure.
func (e *exchange) endBody(err error) error {
	e.stopKeepAlives()
	if err == nil && e.stream != nil {
		err = e.stream.Finish()
	}
	if err == nil || !e.stream.Follows() {
		return err
	}
	if ended, ok := errors.AsType[*responsewatch.StreamError](err); ok {
		return e.sendFailure(ended.Failure)
	}
	failure := e.req.FailStream(err)
	switch {
	case failure.Status == 0:
		return err // The client is no longer waiting for an event.
	case failure.Code == request.ErrNoResponse.Code:
		failure = &brokenStream
	}
	// The connection is also aborted if the client could miss the error event. That can happen if the request's API is
	// unknown. It can also happen if the audit log has withheld the stream's final event, because no error event is
	// sent after that.
	isEventEnough := e.req.Operation().Known() && !errors.Is(err, request.ErrNotRecorded)
	if sendErr := e.sendFailure(*failure); sendErr != nil || isEventEnough {
		return sendErr
	}
	return err
}

// sendFailure ends the stream with an error event. The caller must stop the keep-alives first.
func (e *exchange) sendFailure(failure inference.Failure) error {
	size, err := e.stream.Fail(failure, e.req.ModelName())
	e.req.Log.Bytes += int64(size)
	return err
}
