package responsewatch

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"time"
)

const (
	// holdTime is how long headers wait for what follows them. Clients and load balancers have timeouts for them.
	holdTime = 2 * time.Second
	// maxHeld limits the bytes that are kept meanwhile.
	maxHeld = 256 << 10
	// maxRefusal is enough for the text of an error.
	maxRefusal = 4 << 10
)

// ahead is a body whose start can be looked at for a limited time, and is then read again.
type ahead struct {
	io.ReadCloser
	// held has not been read yet, and err comes after it.
	held []byte
	err  error
	// pending has the result of a read that is under way, or is nil.
	pending chan part
	// The transport sets the trailers of original during a read. Others see them in response, and only after that read.
	original, response *http.Response
}

type part struct {
	data []byte
	err  error
}

// readAhead returns a body for r, and the response that takes the place of r.
func readAhead(r *http.Response) *ahead {
	a := &ahead{ReadCloser: r.Body, original: r, response: new(*r)}
	a.response.Body, a.response.Trailer = a, r.Trailer.Clone()
	r.Header, r.Request = nil, nil // A stream would keep them for long.
	return a
}

// more holds the next bytes and returns them. ok is false if the time is up, which a nil channel never is.
func (a *ahead) more(timeUp <-chan time.Time) (data []byte, ok bool) {
	if a.pending == nil {
		a.pending = make(chan part, 1)
		go func(results chan<- part, buffer []byte) {
			n, err := a.ReadCloser.Read(buffer)
			results <- part{buffer[:n], err}
		}(a.pending, make([]byte, max(512, len(a.held))))
	}
	select {
	case p := <-a.pending:
		a.pending, a.held, a.err = nil, append(a.held, p.data...), p.err
		return p.data, true
	case <-timeUp:
		return nil, false
	}
}

func (a *ahead) Read(p []byte) (n int, err error) {
	if len(a.held) == 0 && a.pending != nil {
		a.more(nil)
	}
	switch {
	case len(a.held) > len(p):
		n = copy(p, a.held)
		a.held = a.held[n:]
	case len(a.held) > 0, a.err != nil:
		n, err, a.held = copy(p, a.held), a.err, nil
	default:
		n, err = a.ReadCloser.Read(p)
	}
	if err != nil {
		a.response.Trailer = a.original.Trailer
	}
	return n, err
}

// Refusal returns the start of the body of an error, and the response that takes the place of r, with the whole body.
func Refusal(r *http.Response) (text string, _ *http.Response) {
	a := readUpTo(r, maxRefusal)
	return string(a.held), a.response
}

// Keep closes the response of an error and returns a copy in memory, or nil if its body is too long, slow or incomplete.
func Keep(r *http.Response) *http.Response {
	a := readUpTo(r, maxHeld)
	_ = a.Close()
	if !errors.Is(a.err, io.EOF) {
		return nil
	}
	a.response.Body, a.response.Trailer = io.NopCloser(bytes.NewReader(a.held)), nil
	return a.response
}

func readUpTo(r *http.Response, size int) *ahead {
	a, timer := readAhead(r), time.NewTimer(holdTime)
	defer timer.Stop()
	for ok := true; ok && a.err == nil && len(a.held) < size; {
		_, ok = a.more(timer.C)
	}
	return a
}
