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
	// current is the part of the prompt list whose response the joiner is reading, or nil. The failed field is the
	// response that caused errPartFailed.
	current *part
	failed  *http.Response

	// out holds the bytes that the client reads next, and err is returned after them.
	out bytes.Buffer
	err error
	// The buffered field accounts for the memory of the out buffer before the response has begun. The parsed field
	// accounts for the joiner's memory.
	buffered, parsed memory
}

// join starts sending the parts, and returns the merged response to the whole list.
func join(all *parts) (response *http.Response, err error) {
	budget := all.req.Body.Budget
	a := &joinedResponse{parts: all, buffered: memory{budget: budget}, parsed: memory{budget: budget}}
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
		err = a.bufferResponse()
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
func (j *joinedResponse) bufferResponse() error {
	for hasMemory := true; hasMemory && j.err == nil; {
		if err := j.advance(); err != nil {
			return err
		}
		hasMemory = j.buffered.growTo(int64(j.out.Cap())) == nil && int64(j.out.Len()) < bufferLimit(j.buffered.budget)
	}
	return nil
}

// advance makes one step of progress: it copies from the current part, starts the next part's response, finishes the
// merged response, or waits for an event. It may append to out.
func (j *joinedResponse) advance() error {
	all := j.parts
	switch {
	case j.current != nil:
		return j.copySome()
	case all.areJoined():
		j.finish()
		return nil
	case len(all.open) > 0 && all.open[0].response != nil:
		j.current = all.open[0]
		j.indexes.beginPart(j.current.prompts)
		j.joiner.begin(j.current)
		return nil
	}
	n, err := all.await()
	if err != nil {
		return err
	}
	return j.handleEvent(n)
}

// handleEvent applies a part's event to the merged response.
func (j *joinedResponse) handleEvent(n partEvent) error {
	p, call := n.part, j.parts.whole.Call
	if n.failure != nil && p.response == nil {
		call.Failure = n.failure
		j.parts.endAllBut(p) // This part's error event is the last event that the client gets.
	}
	switch {
	case n.kind == began:
		call.Begun = call.Begun || n.begun
		p.stream.indexes = &indexes{first: p.from.first * j.parts.list.perPrompt}
		return j.noteHead(n.response)
	case n.kind == streamed:
		return j.streams.copyBytes(&j.out, &p.stream, n.data)
	case p.stream.indexes != nil:
		return j.endPart(p, j.streams.endPart(&j.out, &p.stream, n.err))
	case n.err != nil:
		return n.err
	case !succeeds(n.response):
		call.Failure = n.failure
		j.failed = j.parts.detach(p)
		return errPartFailed
	}
	return j.noteHead(n.response)
}

// noteHead takes the status, the headers and the format (streaming or not) of the merged response from the first
// response. It returns an error if a later response has the other format.
func (j *joinedResponse) noteHead(r *http.Response) error {
	isStream := sse.Is(r.Header)
	switch {
	case j.head != nil && isStream != (j.streams != nil):
		return errOtherForm
	case j.head != nil:
		return nil
	case isStream:
		j.streams = &streamJoiner{indexes: &j.indexes}
		j.joiner = j.streams
	default:
		j.joiner = &documentJoiner{indexes: &j.indexes, memory: &j.parsed}
	}
	j.head = &http.Response{StatusCode: r.StatusCode, Header: r.Header.Clone()}
	for _, name := range [...]string{"Content-Length", "Content-Digest", "Content-Md5", "Etag"} {
		delete(j.head.Header, name)
	}
	return nil
}

func (j *joinedResponse) copySome() error {
	p := j.current
	partHasEnded, err := j.joiner.copySome(&j.out)
	if !partHasEnded && err == nil {
		return nil
	}
	j.current, j.parts.whole.Call.Failure = nil, p.attempt.StreamFailure()
	return j.endPart(p, err)
}

// endPart ends a part after its last bytes have been copied. err is the error from copying them, if any.
func (j *joinedResponse) endPart(p *part, err error) error {
	j.parts.end(p)
	if j.parts.whole.Call.Failure != nil && j.streams != nil {
		j.parts.close()
		j.err = io.EOF // The part's error event ends the stream.
		if ended, ok := errors.AsType[*responsewatch.StreamError](err); ok {
			j.err = ended
		}
		return nil
	}
	return err
}

func (j *joinedResponse) finish() {
	j.joiner.finish(&j.out)
	if call := j.parts.whole.Call; call.AbortStatus() == 0 {
		call.Quarantine.Succeeded()
	}
	j.err = io.EOF
}

func (j *joinedResponse) Read(p []byte) (int, error) {
	for j.out.Len() == 0 && j.err == nil {
		if err := j.advance(); err != nil {
			j.failInResponse(err)
		}
	}
	n := copy(p, j.out.Next(len(p)))
	if j.out.Len() > 0 {
		return n, nil
	}
	if j.buffered.size > 0 {
		j.out = bytes.Buffer{}
		j.buffered.release()
	}
	return n, j.err
}

// failInResponse ends a response with an error after that response has begun. A stream gets an error event, which tells
// the client more than a closed connection would.
func (j *joinedResponse) failInResponse(err error) {
	j.parts.close()
	failure := j.closeFailed()
	requestHasEnded := j.parts.message.Context().Err() != nil
	if j.streams == nil || requestHasEnded {
		// Copy only the message. The error can wrap io.EOF, which would look like the end of a complete response.
		j.err = errors.New(err.Error())
		return
	}
	if failure == nil {
		failure = j.parts.req.FailStream(err)
	}
	j.parts.whole.Call.Failure = failure
	j.err = &responsewatch.StreamError{Failure: *failure}
}

// closeFailed closes the response of a failed part and returns the error that it describes. It returns nil if there is
// no such response.
func (j *joinedResponse) closeFailed() *inference.Failure {
	if j.failed == nil {
		return nil
	}
	text, response := responsewatch.Refusal(j.failed)
	_ = response.Body.Close() // The remaining body is discarded.
	return inference.ReadError(response.StatusCode, text)
}

func (j *joinedResponse) Close() error {
	j.parts.close()
	j.buffered.release()
	j.parsed.release()
	return nil
}
