package quarantine

import (
	"context"
	"hash/maphash"

	"github.com/gangway-serving/gangway/proxy/internal/body"
)

// Identity is what a retry has in common with its request, besides the body.
type Identity struct{ Client, Host, Path string }

// Request is one request in a List. Its zero value is never refused, and neither is one whose body does not fit into memory.
type Request struct {
	// Partial says that a server gets only a part of the request, and that more follow. Its success proves nothing.
	Partial bool

	list     *List
	identity Identity
	// content is nil once key is known.
	content *body.Body
	key     uint64
}

// Track returns the Request with a body as its client has sent it, which can be nil.
func (l *List) Track(identity Identity, content *body.Body) Request {
	return Request{list: l, identity: identity, content: content}
}

// Identify reports whether the request can be told from others. That takes its body, so the caller has to do it before the
// body is released, if the request can still fail after that.
func (r *Request) Identify() bool {
	if r.content == nil {
		return r.key != 0
	}
	data, inMemory := r.content.Borrow()
	if !inMemory {
		return false
	}
	var h maphash.Hash
	h.SetSeed(r.list.seed)
	maphash.WriteComparable(&h, r.identity)
	_, _ = h.Write(data) // It never fails.
	r.key, r.content = h.Sum64()|1, nil
	return true
}

// Check returns ErrRefused if no further server may get the request.
func (r *Request) Check(ctx context.Context) error {
	if r.list == nil || r.list.isEmpty() {
		return nil
	}
	if r.content != nil {
		r.content.TryLoad()
	}
	if r.Identify() && r.list.isQuarantined(ctx, r.key) {
		return ErrRefused
	}
	return nil
}

// Failed notes that a server has failed the request.
func (r *Request) Failed(f Failure) {
	if r.Identify() {
		r.list.add(r.key, f)
	}
}

// Succeeded forgets the failures of the request, and ends its quarantine: a server has survived it.
func (r *Request) Succeeded() {
	if r.Partial {
		return
	}
	if r.list != nil && !r.list.isEmpty() && r.Identify() {
		r.list.forget(r.key)
	}
}
