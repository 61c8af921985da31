package request

import (
	"cmp"
	"compress/gzip"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/pythonjson"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const codeUnreadable = "unreadable_body"

// maxModelName is the length in bytes at which a model name is truncated. A client can send any text as the name, and a
// long-running stream would keep it in memory.
const maxModelName = 256

var (
	// ErrNoBody is returned by middleware that needs a request body, if the body is empty.
	ErrNoBody = &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: payload.ErrSyntax.Error() + ": it is empty"}

	errEncoding       = &Error{Status: http.StatusUnsupportedMediaType, Code: codeUnreadable, Message: "the request's Content-Encoding must be gzip or absent"}
	errBadGzip        = &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: "the request's Content-Encoding is gzip, but its body is not valid gzip"}
	errAmbiguousModel = &Error{Status: http.StatusBadRequest, Code: "ambiguous_model", Message: payload.ErrAmbiguousModel.Error()}
)

// Unreadable returns the Error for a request body that package payload has rejected with err.
func Unreadable(err error) *Error {
	return &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: err.Error(), Format: API, Cause: err}
}

// IsUnreadable reports whether err only means that the request body is in a format that the proxy cannot parse. Such a
// body can still be forwarded.
func IsUnreadable(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == codeUnreadable
}

// Body holds all versions of a request body: the one that the client sent, and the edited ones that middleware created.
// Each version is scanned at most once. The methods take the http.Request whose body they read or replace.
//
// All versions are released when the middleware chain returns, so that a prompt occupies no memory while its response
// is streamed.
type Body struct {
	Budget *body.Budget
	// Upload and Received are nil if the client has sent no body.
	Upload   Upload
	Received *body.Body

	versions []version
	scanned  *payload.Request
	// model is the model name that the client sent, before any middleware changed it. It remains valid after Release.
	model string
}

// Upload reads a body from its client.
type Upload interface {
	// Check passes each chunk to a function before anyone else reads it. An error ends the upload and the request. Check
	// returns false, and does nothing, if a part of the body has already been read.
	Check(next func(chunk []byte) error) bool
	// Stop stops reading the body, and returns the error that occurred during the upload, if any.
	Stop() error
}

// version is one in-memory version of a request body. After it has been scanned, either payload or err is set.
type version struct {
	content *body.Body
	payload *payload.Request
	err     error
}

// Payload loads, decompresses and scans the body. It returns nil and no error for a request without a body.
func (b *Body) Payload(r *http.Request) (*payload.Request, error) {
	content := body.Of(r)
	if content == nil {
		return nil, nil
	}
	for _, v := range b.versions {
		if isScanned := v.payload != nil || v.err != nil; isScanned && content.Same(v.content) {
			return v.payload, v.err
		}
	}
	p, err := b.scan(r)
	b.versions = append(b.versions, version{body.Of(r).Clone(), p, err})
	b.scanned = p
	return p, err
}

// Peek is like Payload, but for middleware that can work without the payload. It does not change the request. If the
// body is too large, compressed or in an unknown format, Peek returns a nil payload instead of an error.
func (b *Body) Peek(r *http.Request) (*payload.Request, error) {
	content := body.Of(r)
	if content == nil || r.Header["Content-Encoding"] != nil {
		return nil, nil
	}
	if !content.TryLoad() {
		return nil, content.Err()
	}
	p, _ := b.Payload(r) // If the body is invalid, the server will report that.
	return p, nil
}

// RejectHiddenFields returns an error if the body is a JSON object that an engine may accept, but whose fields the proxy
// cannot read. Such a body has NaN or very deep nesting, or headers that claim a form or a compression. A body that is not
// in memory passes, and so does an ordinary syntax error, which the engine reports.
func (b *Body) RejectHiddenFields(r *http.Request) error {
	data, isLoaded := body.Of(r).Borrow()
	if !isLoaded || !payload.BeginsWithObject(data) {
		return nil
	}
	_, err := b.Payload(r)
	if isMalformed := errors.Is(err, payload.ErrSyntax) && !payload.IsForm(r.Header.Get("Content-Type")); isMalformed || !IsUnreadable(err) {
		return nil
	}
	return err
}

// Scanned returns the most recent payload, or nil if no middleware has needed one.
func (b *Body) Scanned() *payload.Request { return b.scanned }

func (b *Body) scan(r *http.Request) (*payload.Request, error) {
	if err := b.Decompress(r); err != nil {
		return nil, err
	}
	data, _ := body.Of(r).Borrow()
	p, err := payload.Scan(data, strings.Join(r.Header["Content-Type"], ","))
	switch {
	case errors.Is(err, payload.ErrAmbiguousModel):
		return nil, errAmbiguousModel
	case errors.Is(err, payload.ErrSyntax) && payload.IsWideJSON(data):
		return nil, Unreadable(payload.ErrEncoding)
	case err != nil:
		return nil, Unreadable(err)
	}
	p.Concat = b.concat
	b.noteModel(p.Model)
	return p, nil
}

// FindModel extracts the model name for the access log from a body that no middleware has scanned. It does nothing
// unless the body is already in memory.
func (b *Body) FindModel() {
	if b.scanned != nil || b.Received == nil {
		return
	}
	if data, isInMemory := b.Received.Borrow(); isInMemory {
		b.noteModel(pythonjson.Get(payload.TrimMark(data), "model").Str)
	}
}

func (b *Body) noteModel(name string) {
	if len(name) > maxModelName {
		name = name[:maxModelName] + "..."
	}
	b.model = cmp.Or(b.model, name)
}

// Decompress loads the body and, if it is compressed, replaces it with the decompressed data. This ensures that the
// server receives the same bytes that the middleware has read.
func (b *Body) Decompress(r *http.Request) error {
	if err := body.Of(r).Load(); err != nil {
		return err
	}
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
	plain := body.New(reader, -1, b.Budget)
	if err := plain.Load(); err != nil {
		plain.Close()
		if plain.Err() != nil {
			return errBadGzip
		}
		return err
	}
	b.replace(r, version{content: plain})
	return nil
}

// Set replaces the request's body with data.
func (b *Body) Set(r *http.Request, data []byte) error {
	content, err := b.store(data)
	if err == nil {
		b.replace(r, version{content: content})
	}
	return err
}

// SetPayload replaces the request's body with an edited payload. Unlike after Set, the new body does not have to be
// scanned again.
func (b *Body) SetPayload(r *http.Request, p *payload.Request) error {
	content, err := b.store(p.Data)
	if err == nil {
		b.replace(r, version{content: content, payload: p})
		b.scanned = p
	}
	return err
}

// SetEdited applies edit to p, and makes the result the request's body. p belongs to another Request, and the caller
// must keep its memory from being released.
func (b *Body) SetEdited(r *http.Request, p payload.Request, edit payload.Edit) error {
	p.Concat = b.concat
	return b.SetPayload(r, p.With(edit))
}

// CloseOnRelease registers content to be closed by Release, together with the other versions of the body.
func (b *Body) CloseOnRelease(content *body.Body) {
	b.versions = append(b.versions, version{content: content})
}

// concat joins the parts of an edited payload in memory from the body budget, so that store does not have to copy the
// result again.
func (b *Body) concat(parts ...[]byte) []byte {
	content, err := body.Concat(b.Budget, parts...)
	if err != nil {
		return slices.Concat(parts...) // Body.store will report the error.
	}
	b.CloseOnRelease(content)
	data, _ := content.Borrow()
	return data
}

// store returns a body that contains the bytes in data. It copies them, unless data is the same memory as an existing
// version of the body.
func (b *Body) store(data []byte) (*body.Body, error) {
	for _, v := range b.versions {
		own, _ := v.content.Borrow()
		if isSameMemory := len(data) > 0 && len(own) == len(data) && &own[0] == &data[0]; isSameMemory {
			return v.content.Clone(), nil
		}
	}
	return body.Concat(b.Budget, data)
}

func (b *Body) replace(r *http.Request, v version) {
	b.versions = append(b.versions, v)
	data, _ := v.content.Borrow()
	r.Body, r.ContentLength, r.TransferEncoding = v.content, int64(len(data)), nil
	for _, name := range [...]string{"Content-Encoding", "Content-Length", "Content-Digest", "Content-Md5"} {
		delete(r.Header, name)
	}
}

// Memory returns the number of bytes that all versions of the body occupy.
func (b *Body) Memory() (size int64) {
	all := []*body.Body{b.Received}
	for _, v := range b.versions {
		all = append(all, v.content)
	}
	for i, content := range all {
		if content != nil && !slices.ContainsFunc(all[:i], content.Same) {
			size += content.Memory()
		}
	}
	return size
}

// Release frees all versions. Their payloads must not be used after that.
func (b *Body) Release() {
	if b.Received != nil {
		b.Received.Close()
	}
	for _, v := range b.versions {
		v.content.Close()
	}
	b.Received, b.versions, b.scanned = nil, nil, nil
}

// ReadPrompt reads the request's response options, such as streaming, into the attempt. If hashes is true, it also
// stores the prompt that prefix-aware load balancing needs.
func (req *Request) ReadPrompt(attempt *Attempt, r *http.Request, hashes bool) error {
	p, err := req.PeekPrompt(r)
	if p != nil && attempt.Call != nil {
		attempt.Call.ReadBody(p)
	}
	if p != nil && hashes {
		attempt.Prompt = prefix.Of(req.Operation(), r.Header, p)
	}
	return err
}

// PeekPrompt calls Body.Peek if the request's operation has a prompt. It returns nil for other operations and for gRPC,
// whose bodies need not be loaded into memory.
func (req *Request) PeekPrompt(r *http.Request) (*payload.Request, error) {
	if req.Client.GRPC || req.Operation().Prompt == nil {
		return nil, nil
	}
	return req.Body.Peek(r)
}
