package audit

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/telemetry/genai"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

const (
	// metadataSize is the space reserved for everything in a record except its prompt and response. A typical record
	// needs a tenth of it.
	metadataSize = 10 << 10
	// contentOverhead covers the keys of the content attributes, and the markers that describe the content.
	contentOverhead = 512 + genai.MaxOmittedSize
	// responseReserve is the space initially reserved for a response, enough for about 6,000 tokens. Reserving the
	// maximum record size would limit a Pod to about 100 streams.
	responseReserve = 32 << 10
	// unreservedOutput is how many response bytes a record may keep while it has no reservation in the buffer. Such
	// output consists of keep-alives or an error.
	unreservedOutput = 4 << 10
)

// Prompt is a request body that has not yet been converted to audit record content. A queued request already keeps its
// body in memory, so the conversion waits until the request leaves the queue.
type Prompt struct {
	// Model is the model name from the request body.
	Model string
	// Size is the length of the request body in bytes.
	Size int
	// Read converts the body to content of at most limit bytes. It is nil if there is nothing to record.
	Read func(limit int) genai.Content
}

// Record collects the audit record of one request. It is safe for concurrent use, because keep-alives and the parts of a list of
// prompts have their own goroutines.
type Record struct {
	log       *Log
	operation inference.Operation

	mu      sync.Mutex
	prompt  Prompt
	content genai.Content
	output  *genai.Output
	status  int
	mirrors []string
	// reservation is nil until the record has space in the buffer. fixed is the part of that space that holds the
	// prompt and metadata, and that the response cannot use.
	reservation *budgetReservation
	fixed       int
	// isBodyReleased is true once it is too late to read the prompt. isStarved is true if the buffer ran out of space
	// for the response.
	isBodyReleased, isStarved, isEnded bool
}

// contentLimit returns the maximum combined size of the prompt and the response in one record.
func (l *Log) contentLimit() int { return int(l.settings.MaxRecordSize) - batchEnvelope - metadataSize }

func (l *Log) minReservation() int { return metadataSize + min(responseReserve, l.contentLimit()) }

// Begin returns the Record of a request. It takes no space in the buffer yet.
func (l *Log) Begin(operation *inference.Operation, prompt Prompt) *Record {
	r := &Record{log: l, operation: *operation, prompt: prompt}
	r.output = genai.NewOutput(r.operation, l.contentLimit(), r.reserve)
	return r
}

// Check returns ErrUnavailable if Admit would certainly return it now. It lets a caller reject the request before it
// waits in a queue or causes a cold start.
func (r *Record) Check(ctx context.Context, owner fairshare.Owner) error {
	l := r.log
	if l.mayDrop() {
		return nil
	}
	acceptsRequests := l.acceptsRequests(ctx)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isServed() || acceptsRequests && l.buffer.wouldFit(&l.buffer.served, owner, l.minReservation(), forNewRecords) {
		return nil
	}
	return l.reject(acceptsRequests)
}

// Admit reserves space for the record. It must be called each time before the request is sent to a backend. If the
// request cannot be recorded, the result depends on auditLogOnFailure. With Reject, Admit returns ErrUnavailable. With
// Drop, it drops the record.
func (r *Record) Admit(ctx context.Context, owner fairshare.Owner) error {
	l := r.log
	acceptsRequests := l.acceptsRequests(ctx)
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.isServed(), r.isEnded && l.mayDrop():
		return nil
	case r.isBodyReleased, r.isEnded:
		return ErrUnavailable // The request has already failed. It is a list of prompts that is sent in parts, and this part has only now left the queue.
	case acceptsRequests:
		r.capture(&l.buffer.served, owner, l.minReservation(), forNewRecords)
	}
	switch {
	case r.reservation != nil:
		return nil
	case !l.mayDrop():
		return l.reject(acceptsRequests)
	}
	r.isEnded = true
	l.count(l.metrics.dropped, 1, &l.lastLoss)
	return nil
}

func (r *Record) isServed() bool {
	return r.reservation != nil && r.reservation.budget == &r.log.buffer.served
}

// capture converts the prompt, and reserves space in the given budget for the converted prompt plus the number of bytes
// in the extra argument. r.reservation stays nil if the budget lacks that space.
func (r *Record) capture(from *budget, owner fairshare.Owner, extra int, ratio ratio) {
	var content genai.Content
	if r.prompt.Read != nil {
		content = r.prompt.Read(r.log.contentLimit())
	}
	r.reservation = r.log.buffer.open(from, owner, content.Size()+extra, ratio)
	if r.reservation != nil {
		r.content, r.fixed, r.prompt.Read = content, content.Size()+metadataSize, nil
	}
}

// ReleaseBody must be called before the request's body is freed. A request that has not reached a backend keeps its prompt only
// if there is space for it.
func (r *Record) ReleaseBody(owner fairshare.Owner) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if b := r.log.buffer; r.prompt.Read != nil && !r.isEnded {
		r.content = genai.Unread()
		// Check an estimate first, so that a flood of requests does not cause prompts to be converted only to be
		// discarded.
		if b.wouldFit(&b.unserved, owner, min(r.prompt.Size, r.log.contentLimit()), forOptionalContent) {
			r.capture(&b.unserved, owner, metadataSize, forOptionalContent)
		}
	}
	r.prompt.Read, r.isBodyReleased = nil, true
}

// AddMirror records that a copy of the request is mirrored to backend.
func (r *Record) AddMirror(backend string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(r.mirrors, backend) {
		r.mirrors = append(r.mirrors, backend)
	}
}

// reserve grows the record's reservation to cover a response of the given size, and reports whether there was enough
// space.
func (r *Record) reserve(response int) bool {
	if r.reservation == nil {
		return response <= unreservedOutput
	}
	hasSpace := r.log.buffer.grow(r.reservation, r.fixed+response)
	r.isStarved = r.isStarved || !hasSpace
	return hasSpace
}

// WriteHeader records the status and headers of the response to the client.
func (r *Record) WriteHeader(status int, h http.Header) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.isEnded {
		r.status = status
		r.output.Begin(status, h)
	}
}

// Write records the next piece of the response body, and must be called before that piece is sent to the client. With
// auditLogOnFailure: Reject, it returns ErrUnavailable if the buffer has no space for the piece, and the caller must
// end the response.
func (r *Record) Write(p []byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isEnded || len(p) == 0 {
		return nil
	}
	wasStarved := r.isStarved
	r.output.Write(p)
	if r.isStarved && !wasStarved && r.isServed() && !r.log.mayDrop() {
		return r.log.reject(true) // The error is returned only once, so that the client can still be told why its response ends.
	}
	return nil
}

// Discard ends a Record that was never admitted, without exporting it.
func (r *Record) Discard() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.isEnded, r.prompt.Read = true, nil
}

// End completes the record and queues it for export. Only the first call has an effect.
func (r *Record) End(facts *Facts) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isEnded {
		return
	}
	r.isEnded = true
	l := r.log
	r.output.Finish(&r.content, facts.Result.ErrorType == "")
	span := r.span(facts)
	overhead := proto.Size(span) + contentOverhead
	r.content.Fit(min(l.contentLimit(), int(l.settings.MaxRecordSize)-batchEnvelope-overhead))
	if r.reservation == nil {
		r.reservation = l.buffer.open(&l.buffer.unserved, fairshare.OwnerOf(facts.Result.Backend), overhead+r.content.Size(), forNewRecords)
	}
	if r.reservation == nil {
		l.metrics.skipped.Inc()
		return
	}
	if !l.buffer.grow(r.reservation, overhead+r.content.Size()) {
		r.content.FitOutput(r.reservation.size - overhead)
	}
	if r.content.Truncated {
		l.metrics.truncated.Inc()
	}
	addContent(span, &r.content)
	data, err := encodeSpan(span, facts.Credentials)
	r.content, r.output = genai.Content{}, nil // Free the content now, because a WebSocket keeps its Record for a long time.
	if err != nil {
		l.buffer.release(r.reservation)
		l.count(l.metrics.dropped, 1, &l.lastLoss)
		l.log.Error(err, "Cannot encode an audit record")
		return
	}
	l.buffer.commit(r.reservation, data)
}
