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

// followStream lets the body of the response pass through a clientstream.Writer.
func (e *exchange) followStream() {
	req := &e.req
	e.stream = clientstream.NewWriter(inference.Progress{Operation: req.Operation(), RequestID: req.Log.RequestID}, e.out.write)
}

// mayBeStreamOfModel reports whether a response can need an error event. The streams of other backends have no API that is known.
func (e *exchange) mayBeStreamOfModel(r *http.Response) bool {
	attempt := e.req.Attempt
	return r.ContentLength < 0 && (attempt.Call != nil || attempt.ToModel())
}

// endBody follows the last part of the body. err says why the body is incomplete, or is nil. The result is nil unless the client
// has to learn of that from its connection.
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
		return err // Nobody waits for an event.
	case failure.Code == request.ErrNoResponse.Code:
		failure = &brokenStream
	}
	// The connection is also aborted if the client could miss the error event: its API is unknown, or the audit log may have
	// withheld the final event, after which no error event is sent.
	isEventEnough := e.req.Operation().Known() && !errors.Is(err, request.ErrNotRecorded)
	if sendErr := e.sendFailure(*failure); sendErr != nil || isEventEnough {
		return sendErr
	}
	return err
}

// sendFailure ends the stream with an error event. The keep-alives must have stopped.
func (e *exchange) sendFailure(failure inference.Failure) error {
	size, err := e.stream.Fail(failure, e.req.ModelName())
	e.req.Log.Bytes += int64(size)
	return err
}
