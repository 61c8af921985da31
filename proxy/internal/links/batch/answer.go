package batch

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strconv"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/engine"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// maxHeld is the size up to which an answer that is no stream stays in memory until its last part has succeeded.
const maxHeld = 8 << 20

var (
	// errPartFailed says that the response to the current part has the status of an error.
	errPartFailed = errors.New("the server has failed a part of the list of prompts")
	errNotJoined  = &request.Error{
		Status: http.StatusBadGateway, Code: "answer_not_joined",
		Message: "the list of prompts ran in parts, and the answer to one is incomplete, too large or of an unknown form; try again, or send shorter lists",
	}
)

// joiner writes the responses to the parts as one.
type joiner interface {
	// begin turns to the response to the next part.
	begin(*http.Response) error
	// copySome writes a little more of that response, and reports whether it has ended.
	copySome(out *bytes.Buffer) (ended bool, err error)
	// finish writes what follows the last part.
	finish(out *bytes.Buffer)
}

// answer is the body of the response to a whole list. Reading it sends the further parts, so they stop when the client leaves,
// and cannot pile up for one that does not read.
type answer struct {
	parts *parts
	// current is nil between parts.
	current *part
	joiner  joiner
	indexes indexes
	streams bool

	// out has what the client gets next, and err follows that.
	out bytes.Buffer
	err error
	// held is the memory of out before the response has begun, and parsed that of the joiner.
	held, parsed memory
}

// join sends the first part, and returns the response to the whole list.
func join(all *parts) (*http.Response, error) {
	budget := all.req.Body.Budget
	a := &answer{parts: all, held: memory{budget: budget}, parsed: memory{budget: budget}}
	if err := a.beginPart(); err != nil {
		return a.failBeforeResponse(err)
	}
	first := a.current.response
	response := &http.Response{StatusCode: first.StatusCode, Header: first.Header.Clone(), ContentLength: -1, Body: a}
	for _, name := range [...]string{"Content-Length", "Content-Digest", "Content-Md5", "Etag"} {
		delete(response.Header, name)
	}
	if a.streams {
		return response, nil
	}
	// Without a stream, only the status can report a failure. So the response waits for all parts, as that of an engine does.
	if err := a.hold(); err != nil {
		return a.failBeforeResponse(err)
	}
	if errors.Is(a.err, io.EOF) {
		response.ContentLength = int64(a.out.Len())
		response.Header.Set("Content-Length", strconv.Itoa(a.out.Len()))
	}
	return response, nil
}

// hold joins parts until the answer is complete, or has no more memory.
func (a *answer) hold() error {
	limit := min(maxHeld, a.held.budget.Total/16)
	for hasMemory := true; hasMemory && a.err == nil; {
		if err := a.advance(); err != nil {
			return err
		}
		hasMemory = a.held.growTo(int64(a.out.Cap())) == nil && int64(a.out.Len()) < limit
	}
	return nil
}

// failBeforeResponse makes the failure of a part that of the list.
func (a *answer) failBeforeResponse(err error) (*http.Response, error) {
	defer a.Close()
	if !errors.Is(err, errPartFailed) {
		return nil, err
	}
	failed := a.current
	a.current = nil // The caller closes its response.
	return failed.response, nil
}

func (a *answer) beginPart() (err error) {
	a.current, err = a.parts.sendNext()
	if err != nil {
		return err
	}
	if !a.current.succeeds() {
		return errPartFailed
	}
	if a.joiner == nil {
		a.chooseJoiner()
	}
	a.indexes.beginPart(a.current.prompts)
	return a.joiner.begin(a.current.response)
}

func (a *answer) chooseJoiner() {
	a.streams = sse.Is(a.current.response.Header)
	if a.streams {
		a.joiner = &streamJoiner{indexes: &a.indexes}
	} else {
		a.joiner = &documentJoiner{indexes: &a.indexes, memory: &a.parsed}
	}
}

// advance takes one step, which can add to out.
func (a *answer) advance() error {
	if a.current == nil {
		return a.beginPart()
	}
	partHasEnded, err := a.joiner.copySome(&a.out)
	failure := a.current.attempt.StreamFailure()
	a.parts.whole.Call.Failure = failure
	switch {
	case !partHasEnded && err == nil:
		return nil
	case failure != nil && a.streams:
		a.err = io.EOF // The error event of the part ends the stream.
	case err != nil:
		return err
	case a.parts.left == 0:
		a.joiner.finish(&a.out)
		a.err = io.EOF
	}
	a.endPart()
	return nil
}

func (a *answer) Read(p []byte) (int, error) {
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

// failInResponse ends an answer that has begun. A stream gets an error event, which tells more than a closed connection.
func (a *answer) failInResponse(err error) {
	defer a.endPart()
	requestHasEnded := a.parts.message.Context().Err() != nil
	if !a.streams || requestHasEnded {
		// The error can wrap io.EOF, which would pass for the end of a complete answer.
		a.err = errors.New(err.Error())
		return
	}
	call := a.parts.whole.Call
	call.Failure = a.describe(err)
	a.out.Write(call.Dialect.ErrorEvent(*call.Failure))
	a.err = io.EOF
}

func (a *answer) describe(err error) *inference.Failure {
	if !errors.Is(err, errPartFailed) {
		return a.parts.req.FailStream(err)
	}
	text, response := engine.Refusal(a.current.response)
	a.current.response = response
	return inference.ReadError(response.StatusCode, text)
}

func (a *answer) endPart() {
	if a.current != nil {
		a.current.end()
		a.current = nil
	}
}

func (a *answer) Close() error {
	a.endPart()
	a.parts.release()
	a.held.release()
	a.parsed.release()
	return nil
}
