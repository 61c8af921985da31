package requestquarantine

import (
	"context"
	"errors"
	"hash/maphash"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Identity is what a retry has in common with its request, besides the body.
type Identity struct {
	Client, Host, Path string
	// Model is set if several models can get the request. That one of them survives it says nothing of the others, so
	// each counts its own strikes. But what one model refuses, all refuse.
	Model string
	// Backend does not distinguish requests. It only determines whether the quarantine is disabled.
	Backend string
}

// Request is one request, or one part of a list of prompts. Its zero value is never refused, and neither is a request whose body
// does not fit into memory.
type Request struct {
	records  *Records
	identity Identity
	// content is nil once key is known.
	content *body.Body
	// key is the hash of the request at its model, and commonKey is the same at all models.
	key, commonKey uint64
	// list is nil unless the request is a part. checkedFailures is the number of the list's failures that the last Check knew.
	list            *list
	checkedFailures uint32
	// wasChecked says that there has been a Check. isRepeat and isSuspect are what the last Check has found.
	wasChecked, isRepeat, isSuspect bool
}

// IsolationState is what the choice of a server must know of a request. It is zero unless the request is a suspect or a part.
type IsolationState struct {
	// Key is equal for the copies of a request, and for the parts of a list.
	Key               uint64
	IsSuspect, IsPart bool
}

// Track returns the Request for a body as the client sent it. The body can be nil. The Request is never rejected if Records is
// nil or the backend's quarantine is disabled.
func (all *Records) Track(identity Identity, content *body.Body) Request {
	if all == nil || all.isDisabled(identity.Backend) {
		return Request{}
	}
	return Request{records: all, identity: identity, content: content}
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
	r.commonKey, r.content = r.hash(data), nil
	r.key = r.atModel(r.commonKey)
	return true
}

// hash leaves out the model.
func (r *Request) hash(texts ...[]byte) uint64 {
	var h maphash.Hash
	h.SetSeed(r.records.seed)
	maphash.WriteComparable(&h, [...]string{r.identity.Client, r.identity.Host, r.identity.Path})
	for _, text := range texts {
		_, _ = h.Write(text) // It never fails.
	}
	return h.Sum64()
}

// atModel adds the model to a hash. The result is never 0.
func (r *Request) atModel(hash uint64) uint64 {
	return (hash ^ maphash.String(r.records.seed, r.identity.Model)) | 1
}

// Check is called before each server gets the request. It returns an error if no server may.
func (r *Request) Check(ctx context.Context) error {
	if r.list != nil {
		r.checkedFailures = r.list.countFailures()
	}
	strikes, err := r.check(ctx)
	if err == nil && r.list != nil && r.isSuspect && strikes > r.list.strikesBefore {
		return errListFailed
	}
	return err
}

// IsRefused reports whether the request is in quarantine, also if its last failure has only just put it there.
func (r *Request) IsRefused(ctx context.Context) bool {
	_, err := r.check(ctx)
	return errors.Is(err, ErrRefused)
}

func (r *Request) check(ctx context.Context) (strikes int, err error) {
	defer func() { r.wasChecked = true }()
	r.isRepeat, r.isSuspect = false, false
	if r.records.isEmpty() || r.records.isDisabled(r.identity.Backend) {
		return 0, nil
	}
	if r.content != nil {
		r.content.TryLoad()
	}
	if !r.Identify() {
		return 0, nil
	}
	r.isRepeat, strikes, err = r.records.check(ctx, r)
	r.isSuspect = strikes >= suspicious
	return strikes, err
}

// IsolationState returns what the last Check has found.
func (r *Request) IsolationState() IsolationState {
	if !r.isSuspect && r.list == nil {
		return IsolationState{}
	}
	return IsolationState{Key: r.key, IsSuspect: r.isSuspect, IsPart: r.list != nil}
}

// AwaitsSuccess reports whether a call of Succeeded would change anything.
func (r *Request) AwaitsSuccess() bool {
	return r.list != nil || !r.records.isEmpty() && r.Identify() && r.records.has(r.key)
}

// Failed notes that a server, or the two servers of a pair, have failed the request.
func (r *Request) Failed(failures ...Failure) {
	if len(failures) == 0 {
		return
	}
	if r.Identify() {
		r.records.add(r, failures)
	}
	// The record comes first, so that a part which sees the new trial also finds the failure in its Check.
	if r.list != nil {
		r.list.noteFailure(failures, r.records.listTrialTime)
	}
}

// Succeeded clears a request, since a server has survived it. The answer to a part says nothing of the other prompts in its list.
func (r *Request) Succeeded() {
	if r.list == nil {
		if !r.records.isEmpty() && r.Identify() {
			r.records.forget(r.key)
		}
		return
	}
	isHarmless := r.list.noteAnswer()
	if isHarmless {
		r.records.noteHarmless(r.list.parameters)
	}
}
