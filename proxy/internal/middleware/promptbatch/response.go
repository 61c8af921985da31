package promptbatch

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strconv"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

var (
	// errPartFailed means that the response to a part has an error status.
	errPartFailed = errors.New("part of the list of prompts failed on the server")
	errNotJoined  = &request.Error{
		Status: http.StatusBadGateway, Code: "answer_not_joined",
		Message: "the list of prompts was split into parts, and the response to one part is incomplete, too large or in an unknown format; try again, or send shorter lists",
	}
	errOtherForm = errNotJoined.Because(errors.New("its format differs from the first response"))
)

// joiner merges the responses to the parts of a prompt list into one response, in list order.
type joiner interface {
	// begin starts reading the response to the next part.
	begin(*part)
	// copySome copies the next piece of the current part's response to out, and reports whether that response has
	// ended.
	copySome(out *bytes.Buffer) (ended bool, err error)
	// finish writes the end of the merged response, after the last part.
	finish(out *bytes.Buffer)
}

// joinedResponse is the body of the merged response to a whole prompt list. Reading it causes the remaining parts to be
// sent.
//
// Stream events are forwarded as they arrive, as an engine would send them. Everything else is merged in the order of
// the parts.
type joinedResponse struct {
	parts *parts
	// head holds the status and headers of the first response. head and joiner are nil until that response arrives.
	// streams is the same value as joiner for a streaming response, and nil otherwise.
	head    *http.Response
	joiner  joiner
	streams *streamJoiner
	indexes indexes
	// current is the part that the joiner is reading, or nil. failed is the response that caused errPartFailed.
	current *part
	failed  *http.Response

	// out holds the bytes that the client reads next, and err is returned after them.
	out bytes.Buffer
	err error
	// buffered accounts for the memory of out before the response has begun, and parsed accounts for the joiner's
	// memory.
	held, parsed memory
}

// join starts sending the parts, and returns the merged response to the whole list.
func join(all *parts) (response *http.Response, err error) {
	budget := all.req.Body.Budget
	a := &joinedResponse{parts: all, held: memory{budget: budget}, parsed: memory{budget: budget}}
	defer func() {
		if response == nil || response.Body != io.ReadCloser(a) {
			a.Close()
		}
	}()
	for a.head == nil && err == nil {
		err = a.advance()
	}
	// Without streaming, only the status code can report a failure. So the response waits for all parts, just as an
	// engine's response would.
	if err == nil && a.streams == nil {
		err = a.hold()
	}
	switch {
	case errors.Is(err, errPartFailed):
		return a.failed, nil
	case err != nil:
		return nil, err
	}
	all.missedFallback = all.req.HasFallback || all.req.HasAlternativeBackend || all.req.WasRerouted()
	response = a.head
	response.ContentLength, response.Body = -1, a
	if a.streams == nil && errors.Is(a.err, io.EOF) {
		response.ContentLength = int64(a.out.Len())
		response.Header.Set("Content-Length", strconv.Itoa(a.out.Len()))
	}
	return response, nil
}

// bufferResponse merges parts into out until the response is complete or its memory limit is reached.
func (a *joinedResponse) hold() error {
	for hasMemory := true; hasMemory && a.err == nil; {
		if err := a.advance(); err != nil {
			return err
		}
		hasMemory = a.held.growTo(int64(a.out.Cap())) == nil && int64(a.out.Len()) < heldLimit(a.held.budget)
	}
	return nil
}

// advance makes one step of progress: it copies from the current part, starts the next part's response, finishes the
// merged response, or waits for an event. It may append to out.
func (a *joinedResponse) advance() error {
	all := a.parts
	switch {
	case a.current != nil:
		return a.copySome()
	case all.areJoined():
		a.finish()
		return nil
	case len(all.open) > 0 && all.open[0].response != nil:
		a.current = all.open[0]
		a.indexes.beginPart(a.current.prompts)
		a.joiner.begin(a.current)
		return nil
	}
	n, err := all.await()
	if err != nil {
		return err
	}
	return a.take(n)
}

// handleEvent applies a part's event to the merged response.
func (a *joinedResponse) take(n partEvent) error {
	p, call := n.part, a.parts.whole.Call
	if n.failure != nil && p.response == nil {
		call.Failure = n.failure
		a.parts.endAllBut(p) // This part's error event is the last event that the client gets.
	}
	switch {
	case n.kind == began:
		call.Begun = call.Begun || n.begun
		p.stream.indexes = &indexes{first: p.from.first * a.parts.list.perPrompt}
		return a.noteHead(n.response)
	case n.kind == streamed:
		return a.streams.copyBytes(&a.out, &p.stream, n.data)
	case p.stream.indexes != nil:
		return a.endPart(p, a.streams.endPart(&a.out, &p.stream, n.err))
	case n.err != nil:
		return n.err
	case !succeeds(n.response):
		call.Failure = n.failure
		a.failed = a.parts.detach(p)
		return errPartFailed
	}
	return a.noteHead(n.response)
}

// noteHead takes the status, the headers and the format (streaming or not) of the merged response from the first
// response. It returns an error if a later response has the other format.
func (a *joinedResponse) noteHead(r *http.Response) error {
	isStream := sse.Is(r.Header)
	switch {
	case a.head != nil && isStream != (a.streams != nil):
		return errOtherForm
	case a.head != nil:
		return nil
	case isStream:
		a.streams = &streamJoiner{indexes: &a.indexes}
		a.joiner = a.streams
	default:
		a.joiner = &documentJoiner{indexes: &a.indexes, memory: &a.parsed}
	}
	a.head = &http.Response{StatusCode: r.StatusCode, Header: r.Header.Clone()}
	for _, name := range [...]string{"Content-Length", "Content-Digest", "Content-Md5", "Etag"} {
		delete(a.head.Header, name)
	}
	return nil
}

func (a *joinedResponse) copySome() error {
	p := a.current
	partHasEnded, err := a.joiner.copySome(&a.out)
	if !partHasEnded && err == nil {
		return nil
	}
	a.current, a.parts.whole.Call.Failure = nil, p.attempt.StreamFailure()
	return a.endPart(p, err)
}

// endPart ends a part after its last bytes have been copied. err is the error from copying them, if any.
func (a *joinedResponse) endPart(p *part, err error) error {
	a.parts.end(p)
	if a.parts.whole.Call.Failure != nil && a.streams != nil {
		a.parts.close()
		a.err = io.EOF // The part's error event ends the stream.
		if ended, ok := errors.AsType[*responsewatch.StreamError](err); ok {
			a.err = ended
		}
		return nil
	}
	return err
}

func (a *joinedResponse) finish() {
	a.joiner.finish(&a.out)
	if call := a.parts.whole.Call; call.AbortStatus() == 0 {
		call.Quarantine.Succeeded()
	}
	a.err = io.EOF
}

func (a *joinedResponse) Read(p []byte) (int, error) {
	for a.out.Len() == 0 && a.err == nil {
		if err := a.advance(); err != nil {
			a.failInResponse(err)
		}
	}
	n := copy(p, a.out.Next(len(p)))
	if a.out.Len() > 0 {
		return n, nil
	}
	if a.held.size > 0 {
		a.out = bytes.Buffer{}
		a.held.release()
	}
	return n, a.err
}

// failInResponse ends a response that has already begun with an error. A stream gets an error event, which tells the
// client more than a closed connection would.
func (a *joinedResponse) failInResponse(err error) {
	a.parts.close()
	failure := a.closeFailed()
	requestHasEnded := a.parts.message.Context().Err() != nil
	if a.streams == nil || requestHasEnded {
		// Copy only the message. The error can wrap io.EOF, which would look like the end of a complete response.
		a.err = errors.New(err.Error())
		return
	}
	if failure == nil {
		failure = a.parts.req.FailStream(err)
	}
	a.parts.whole.Call.Failure = failure
	a.err = &responsewatch.StreamError{Failure: *failure}
}

// closeFailed closes the response of a failed part and returns the error that it describes. It returns nil if there is
// no such response.
func (a *joinedResponse) closeFailed() *inference.Failure {
	if a.failed == nil {
		return nil
	}
	text, response := responsewatch.Refusal(a.failed)
	_ = response.Body.Close() // The remaining body is discarded.
	return inference.ReadError(response.StatusCode, text)
}

func (a *joinedResponse) Close() error {
	a.parts.close()
	a.held.release()
	a.parsed.release()
	return nil
}
