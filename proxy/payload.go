package proxy

import (
	"compress/gzip"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/body"
)

const codeUnreadable = "unreadable_body"

var (
	errNoBody         = &failure{status: http.StatusBadRequest, code: codeUnreadable, message: payload.ErrSyntax.Error() + ": it is empty"}
	errEncoding       = &failure{status: http.StatusUnsupportedMediaType, code: codeUnreadable, message: "the Content-Encoding of the request must be gzip or absent"}
	errBadGzip        = &failure{status: http.StatusBadRequest, code: codeUnreadable, message: "the body of the request is not gzip, as its Content-Encoding says"}
	errAmbiguousModel = &failure{status: http.StatusBadRequest, code: "ambiguous_model", message: payload.ErrAmbiguousModel.Error()}
)

// scan is what the filters know of the body of a request. It is released when the chain returns.
type scan struct {
	// of is the body that request and err describe.
	of      *body.Body
	request *payload.Request
	err     error
	// held are the bodies that were scanned, and those that filters have made.
	held []*body.Body
	// received is that of the client, or nil.
	received *body.Body
}

// memory returns what all versions of the body occupy.
func (s *scan) memory() (size int64) {
	all := append([]*body.Body{s.received}, s.held...)
	for i, b := range all {
		if b != nil && !slices.ContainsFunc(all[:i], b.Same) {
			size += b.Memory()
		}
	}
	return size
}

func (s *scan) release() {
	for _, b := range s.held {
		b.Close()
	}
	*s = scan{}
}

// unreadable reports whether an error of exchange.payload is about the format of a body, which can still be forwarded.
func unreadable(err error) bool {
	f, ok := errors.AsType[*failure](err)
	return ok && f.code == codeUnreadable
}

// payload loads and scans the body of a request, once for all filters. The result is valid until the caller returns.
func (e *exchange) payload(r *http.Request) (*payload.Request, error) {
	content := body.Of(r)
	if content == nil {
		return nil, errNoBody
	}
	if !content.Same(e.scan.of) {
		e.scan.request, e.scan.err = e.scanBody(r)
		e.scan.of = body.Of(r)
	}
	return e.scan.request, e.scan.err
}

func (e *exchange) scanBody(r *http.Request) (*payload.Request, error) {
	if err := body.Of(r).Load(); err != nil {
		return nil, err
	}
	if err := e.decompress(r); err != nil {
		return nil, err
	}
	content := body.Of(r).Clone()
	e.scan.held = append(e.scan.held, content)
	data, _ := content.Borrow()
	p, err := payload.Scan(data, strings.Join(r.Header["Content-Type"], ","))
	switch {
	case errors.Is(err, payload.ErrAmbiguousModel):
		return nil, errAmbiguousModel
	case err != nil:
		return nil, &failure{status: http.StatusBadRequest, code: codeUnreadable, message: err.Error()}
	}
	p.Concat = e.concat
	return p, nil
}

// decompress replaces a compressed body, so that the server gets the bytes that the filters have read.
func (e *exchange) decompress(r *http.Request) error {
	switch strings.ToLower(strings.Join(r.Header["Content-Encoding"], ",")) {
	case "", "identity":
		return nil
	case "gzip", "x-gzip":
	default:
		return errEncoding
	}
	compressed := body.Of(r).Clone()
	defer compressed.Close()
	reader, err := gzip.NewReader(compressed)
	if err != nil {
		return errBadGzip
	}
	plain := body.New(reader, -1, &e.server.limits.bodies)
	if err := plain.Load(); err != nil {
		plain.Close()
		if plain.Err() != nil {
			return errBadGzip
		}
		return err
	}
	e.replaceBody(r, plain)
	return nil
}

// concat puts an edited payload into the memory for bodies, where setBody finds it without another copy.
func (e *exchange) concat(parts ...[]byte) []byte {
	content, err := body.Concat(&e.server.limits.bodies, parts...)
	if err != nil {
		return slices.Concat(parts...) // setBody will report it.
	}
	e.scan.held = append(e.scan.held, content)
	data, _ := content.Borrow()
	return data
}

// setBody gives a request another body.
func (e *exchange) setBody(r *http.Request, data []byte) error {
	for _, b := range e.scan.held {
		if own, _ := b.Borrow(); len(data) > 0 && len(own) == len(data) && &own[0] == &data[0] {
			e.replaceBody(r, b.Clone())
			return nil
		}
	}
	content, err := body.Concat(&e.server.limits.bodies, data)
	if err == nil {
		e.replaceBody(r, content)
	}
	return err
}

// setPayload is setBody for an edited payload, which needs no further scan.
func (e *exchange) setPayload(r *http.Request, p *payload.Request) error {
	err := e.setBody(r, p.Data)
	if err == nil {
		e.scan.of, e.scan.request, e.scan.err = body.Of(r), p, nil
	}
	return err
}

func (e *exchange) replaceBody(r *http.Request, content *body.Body) {
	e.scan.held = append(e.scan.held, content)
	data, _ := content.Borrow()
	r.Body, r.ContentLength, r.TransferEncoding = content, int64(len(data)), nil
	for _, name := range [...]string{"Content-Encoding", "Content-Length", "Content-Digest", "Content-Md5"} {
		delete(r.Header, name)
	}
}
