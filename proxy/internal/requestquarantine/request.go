package requestquarantine

import (
	"context"
	"errors"
	"hash/maphash"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Identity holds the properties, apart from the body, by which a retry is recognized as the same request.
type Identity struct {
	Client, Host, Path string
	// Model is set if several models can receive the request. Each model keeps its own crash count, because one model
	// surviving the request says nothing about the others. However, once the request is quarantined for one model, it
	// is rejected for all of them.
	Model string
	// Backend does not distinguish requests. It only determines whether the quarantine is disabled.
	Backend string
}

// Request is the quarantine's state for one request, or for one part of a list of prompts. The zero value is never
// rejected, and neither is a request whose body does not fit into memory.
type Request struct {
	records  *Records
	identity Identity
	// content is the request body. It is set to nil once key has been computed.
	content *body.Body
	// key is the request's hash including its model. commonKey excludes the model, so it is the same for all models.
	key, commonKey uint64
	// list is nil unless the request is a part of a list of prompts. checkedFailures is the list's failure count at the
	// time of the last Check.
	list            *list
	checkedFailures uint32
	// wasChecked is true once the request has been checked. isRepeat (the request has failed before) and isSuspect (it
	// may have crashed servers) are the results of the last check.
	wasChecked, isRepeat, isSuspect bool
}

// IsolationState is what server selection needs to know in order to isolate a request. It is zero unless the request is
// a suspect (it may have crashed servers) or a part of a list of prompts.
type IsolationState struct {
	// Key is the same for all identical copies of a request, and for all parts of a list.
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

// Identify computes the hash that identifies the request, and reports whether the hash is available. It needs the body
// in memory, so if the request can still fail after its body is released, the caller must call Identify before the
// release.
func (r *Request) Identify() bool {
	if r.content == nil {
		return r.key != 0
	}
	data, inMemory := r.content.Borrow()
	if !inMemory {
		return false
	}
	r.commonKey, r.content = r.hash(data), nil
	r.key = r.withModel(r.commonKey)
	return true
}

// hash returns a hash of texts and of the request's client, host and path. The model is not included; withModel adds
// it.
func (r *Request) hash(texts ...[]byte) uint64 {
	var h maphash.Hash
	h.SetSeed(r.records.seed)
	maphash.WriteComparable(&h, [...]string{r.identity.Client, r.identity.Host, r.identity.Path})
	for _, text := range texts {
		_, _ = h.Write(text) // Writing to a maphash.Hash never fails.
	}
	return h.Sum64()
}

// withModel mixes the request's model name into hash. The result is never 0.
func (r *Request) withModel(hash uint64) uint64 {
	return (hash ^ maphash.String(r.records.seed, r.identity.Model)) | 1
}

// Check must be called each time before the request is sent to a server. It returns an error if the request must not be
// sent to any server.
func (r *Request) Check(ctx context.Context) error {
	if r.list != nil {
		r.checkedFailures = r.list.countFailures()
	}
	crashCount, err := r.check(ctx)
	if err == nil && r.list != nil && r.isSuspect && crashCount > r.list.initialCrashCount {
		return errListFailed
	}
	return err
}

// IsRefused reports whether the request is quarantined. It waits for health checks, so it also detects a quarantine
// that the request's latest failure has just caused.
func (r *Request) IsRefused(ctx context.Context) bool {
	_, err := r.check(ctx)
	return errors.Is(err, ErrRefused)
}

func (r *Request) check(ctx context.Context) (crashCount int, err error) {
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
	r.isRepeat, crashCount, err = r.records.check(ctx, r)
	r.isSuspect = crashCount >= suspectThreshold
	return crashCount, err
}

// IsolationState returns the request's isolation state as of the last Check.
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

// Failed records that the request failed on a server, or on both servers of a prefill/decode pair.
func (r *Request) Failed(failures ...Failure) {
	if len(failures) == 0 {
		return
	}
	if r.Identify() {
		r.records.add(r, failures)
	}
	// Update the list after the record, so that a part that sees the new isolation also finds the failure in its Check.
	if r.list != nil {
		r.list.noteFailure(failures, r.records.listIsolationTime)
	}
}

// Succeeded forgets the request's failures, because a server has survived the request. If the request is one part of a
// prompt list, Succeeded can only mark the list's parameters as harmless, because the response says nothing about the
// other prompts.
func (r *Request) Succeeded() {
	if r.list == nil {
		if !r.records.isEmpty() && r.Identify() {
			r.records.forget(r.key)
		}
		return
	}
	isHarmless := r.list.noteResponse()
	if isHarmless {
		r.records.noteHarmless(r.list.parameters)
	}
}
