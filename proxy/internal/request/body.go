package request

import (
	"cmp"
	"compress/gzip"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

const codeUnreadable = "unreadable_body"

// maxModelName is where the name of a model is cut. A client can send any text, and a stream keeps it for long.
const maxModelName = 256

var (
	// ErrNoBody is for a link that cannot do without a payload.
	ErrNoBody = &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: payload.ErrSyntax.Error() + ": it is empty"}

	errEncoding       = &Error{Status: http.StatusUnsupportedMediaType, Code: codeUnreadable, Message: "the request's Content-Encoding must be gzip or absent"}
	errBadGzip        = &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: "the request's Content-Encoding is gzip, but its body is not valid gzip"}
	errAmbiguousModel = &Error{Status: http.StatusBadRequest, Code: "ambiguous_model", Message: payload.ErrAmbiguousModel.Error()}
)

// IsUnreadable reports whether an error is only about the format of a body. Such a body can still be forwarded.
func IsUnreadable(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == codeUnreadable
}

// Body has the versions of a request's body: the one that the client has sent, and those that links have made of it. Each is
// scanned at most once. Its methods take the http.Request whose version they read or replace.
//
// All versions are released when the chain returns, so that a prompt occupies no memory while its answer is streamed.
type Body struct {
	Budget *body.Budget
	// Upload and Received are nil if the client has sent no body.
	Upload   Upload
	Received *body.Body

	versions []version
	scanned  *payload.Request
	// model is the one that the client has named, before a link has changed it. It outlasts Release.
	model string
}

// Upload reads a body from its client.
type Upload interface {
	// Stop ends the reading, and returns what was wrong with the body, or nil.
	Stop() error
}

// version is a body that is held in memory. After a scan, it has a payload or an error.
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

// Peek is Payload for a link that can do without it. It neither changes the request, nor fails for a body that is too large
// or has another format: the payload is nil then.
func (b *Body) Peek(r *http.Request) (*payload.Request, error) {
	content := body.Of(r)
	if content == nil || r.Header["Content-Encoding"] != nil {
		return nil, nil
	}
	if !content.TryLoad() {
		return nil, content.Err()
	}
	p, _ := b.Payload(r) // The server reports what is wrong with it.
	return p, nil
}

// Scanned returns the newest payload, or nil if no link has needed one.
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
	case err != nil:
		return nil, &Error{Status: http.StatusBadRequest, Code: codeUnreadable, Message: err.Error()}
	}
	p.Concat = b.concat
	b.noteModel(p.Model)
	return p, nil
}

// FindModel looks for the model in a body that no link has scanned, for the access log. It loads nothing.
func (b *Body) FindModel() {
	if b.scanned != nil || b.Received == nil {
		return
	}
	if data, isInMemory := b.Received.Borrow(); isInMemory {
		b.noteModel(gjson.GetBytes(data, "model").Str)
	}
}

func (b *Body) noteModel(name string) {
	if len(name) > maxModelName {
		name = name[:maxModelName] + "..."
	}
	b.model = cmp.Or(b.model, name)
}

// Decompress loads the body, and replaces it if it is compressed. So the server gets the bytes that the links have read.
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

// Set gives the request another body.
func (b *Body) Set(r *http.Request, data []byte) error {
	content, err := b.store(data)
	if err == nil {
		b.replace(r, version{content: content})
	}
	return err
}

// SetPayload is Set for an edited payload, which needs no further scan.
func (b *Body) SetPayload(r *http.Request, p *payload.Request) error {
	content, err := b.store(p.Data)
	if err == nil {
		b.replace(r, version{content: content, payload: p})
		b.scanned = p
	}
	return err
}

// SetEdited is SetPayload for an edit of the payload of another Request, whose memory the caller holds.
func (b *Body) SetEdited(r *http.Request, p payload.Request, edit payload.Edit) error {
	p.Concat = b.concat
	return b.SetPayload(r, p.With(edit))
}

// CloseOnRelease closes a body when the others are released.
func (b *Body) CloseOnRelease(content *body.Body) {
	b.versions = append(b.versions, version{content: content})
}

// concat puts an edited payload into the memory for bodies, where store finds it without another copy.
func (b *Body) concat(parts ...[]byte) []byte {
	content, err := body.Concat(b.Budget, parts...)
	if err != nil {
		return slices.Concat(parts...) // store will report the error.
	}
	b.CloseOnRelease(content)
	data, _ := content.Borrow()
	return data
}

// store returns a body with the data, which it copies unless a version already has them.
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

// Memory returns what all versions occupy.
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

// ReadPrompt tells an attempt how its request asks to be answered, and with hashes also what prefix-aware picking needs.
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

// PeekPrompt is Body.Peek for the operations that have a prompt. The bodies of others need not be in memory.
func (req *Request) PeekPrompt(r *http.Request) (*payload.Request, error) {
	if req.Client.GRPC || req.Operation().Prompt == nil {
		return nil, nil
	}
	return req.Body.Peek(r)
}
