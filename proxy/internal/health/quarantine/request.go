package quarantine

import (
	"context"
	"hash/maphash"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Identity is what a retry has in common with its request, besides the body.
type Identity struct{ Client, Host, Path string }

// Request is one request in a List. Its zero value is never refused, and neither is a request whose body does not fit into memory.
type Request struct {
	// Partial says that a server gets only a part of the request, and that more follow. Its success proves nothing.
	Partial bool

	list     *List
	identity Identity
	// content is nil once key is known.
	content *body.Body
	key     uint64
	// wasChecked says that there has been a Check, and isRepeat and onTrial are what the last one has found.
	wasChecked, isRepeat, onTrial bool
}

// Track returns the Request with a body as its client has sent it, which can be nil. A nil List refuses no request.
func (l *List) Track(identity Identity, content *body.Body) Request {
	if l == nil {
		return Request{}
	}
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

// Check is called before each server gets the request. It returns ErrRefused if none may, and the Trial of a suspect.
func (r *Request) Check(ctx context.Context) (trial Trial, err error) {
	defer func() { r.wasChecked = true }()
	r.isRepeat, r.onTrial = false, false
	if r.list.isEmpty() {
		return Trial{}, nil
	}
	if r.content != nil {
		r.content.TryLoad()
	}
	if !r.Identify() {
		return Trial{}, nil
	}
	r.isRepeat, trial, err = r.list.check(ctx, r)
	r.onTrial = trial != Trial{}
	if r.Partial {
		trial.Copy = 0
	}
	return trial, err
}

// HasFailed reports whether anything is held against the request.
func (r *Request) HasFailed() bool { return !r.list.isEmpty() && r.Identify() && r.list.has(r.key) }

// Failed notes that a server, or the two of a pair, have failed the request.
func (r *Request) Failed(failures ...Failure) {
	if len(failures) > 0 && r.Identify() {
		r.list.add(r, failures)
	}
}

// Succeeded clears the request, and ends its quarantine: a server has survived it.
func (r *Request) Succeeded() {
	if !r.Partial && !r.list.isEmpty() && r.Identify() {
		r.list.forget(r.key)
	}
}
