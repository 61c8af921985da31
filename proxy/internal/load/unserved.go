package load

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// maxUnserved limits the unserved requests that a backend remembers, to about one megabyte of memory. Further
	// requests are not counted.
	maxUnserved = 1 << 13
	// maxRejectedFactor caps the rejected requests that count as load, as a multiple of the open and waiting requests.
	// A client that moves on to its next request after each rejection sends far more requests than it would if they
	// were served.
	maxRejectedFactor = 4

	// assumedResponseTime is the response time that is assumed until the backend has completed a request.
	assumedResponseTime = time.Second
	// responseTimeSamples is roughly the number of requests that the moving average of the response time covers.
	responseTimeSamples = 64
)

// Fingerprint identifies a request's content, and so is the same for a request and its retries. It is 0 if unknown.
type Fingerprint uint64

// unserved tracks the requests that a backend has not served. Each request counts as load for as long as its response
// would have taken, so that the autoscaler sees the same load whether or not requests are served.
type unserved struct {
	// list holds the unserved requests, oldest first.
	list                []unservedRequest
	byFingerprint       map[Fingerprint]equalRequests
	requests, sequences unservedSum
}

type unservedRequest struct {
	at           time.Time
	fingerprint  Fingerprint
	sequences    int
	restrictedTo string
	fellBack     bool
}

// equalRequests summarizes the unserved requests that have the same Fingerprint.
type equalRequests struct {
	count int
	// admitted is true if an identical request has since been admitted. Further identical requests are then not
	// retries: their client sends the same text many times, as a load test does.
	admitted bool
}

// unservedSum counts the work that was rejected or went to a fallback, measured either in requests or in sequences.
type unservedSum struct{ rejected, fellBack int }

// extraDemand returns how much unserved work counts as load, in addition to the open and waiting work in the present
// argument. Work that went to a fallback counts fully, whereas rejected work is capped by maxRejectedFactor.
func (s unservedSum) extraDemand(present demand.Sample) float64 {
	return float64(s.fellBack) + min(float64(s.rejected), maxRejectedFactor*max(1, present.Open+present.Waiting))
}

// NoteFallback counts a request that a fallback backend serves instead, so that the autoscaler still sees the demand.
func (b *Backend) NoteFallback(w Weight) { b.addUnserved(w, unservedRequest{fellBack: true}) }

// NoteRefusal counts a request that no backend has served, so that the autoscaler still sees the demand. A retry is not
// counted while an earlier attempt still counts.
func (b *Backend) NoteRefusal(w Weight, f Fingerprint) {
	b.addUnserved(w, unservedRequest{fingerprint: f})
}

// NoteAdmission records that a request has been given its slots after waiting, so that later requests with the same
// Fingerprint are not mistaken for retries.
func (b *Backend) NoteAdmission(f Fingerprint) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if equal, found := b.unserved.byFingerprint[f]; found {
		equal.admitted = true
		b.unserved.byFingerprint[f] = equal
	}
}

func (b *Backend) addUnserved(w Weight, r unservedRequest) {
	b.mu.Lock()
	defer b.mu.Unlock()
	r.at, r.sequences = time.Now(), max(1, w.Sequences)+min(w.LaterSequences, maxLaterSequences)
	r.restrictedTo = w.RestrictedTo
	b.expireUnserved(r.at)
	counts := &b.unserved
	equal := counts.byFingerprint[r.fingerprint]
	isRetry := r.fingerprint != 0 && equal.count > 0 && !equal.admitted
	if isRetry || len(counts.list) >= maxUnserved {
		return
	}
	if counts.byFingerprint == nil {
		counts.byFingerprint = map[Fingerprint]equalRequests{}
	}
	counts.list = append(counts.list, r)
	counts.count(r, 1)
	b.names.countUnserved(r, 1)
}

// expireUnserved forgets the unserved requests that would have completed by now.
func (b *Backend) expireUnserved(now time.Time) {
	counts, lifetime := &b.unserved, cmp.Or(b.responseTime.mean, assumedResponseTime)
	for len(counts.list) > 0 && now.Sub(counts.list[0].at) >= lifetime {
		counts.count(counts.list[0], -1)
		b.names.countUnserved(counts.list[0], -1)
		counts.list = counts.list[1:]
	}
	if len(counts.list) == 0 {
		*counts = unserved{} // Reset the struct to free the memory that a flood of requests has allocated.
	}
}

// count adds an unserved request to the totals, or subtracts it if sign is -1.
func (counts *unserved) count(r unservedRequest, sign int) {
	if r.fellBack {
		counts.requests.fellBack += sign
		counts.sequences.fellBack += sign * r.sequences
		return
	}
	counts.requests.rejected += sign
	counts.sequences.rejected += sign * r.sequences
	equal := counts.byFingerprint[r.fingerprint]
	equal.count += sign
	counts.byFingerprint[r.fingerprint] = equal
	if equal.count == 0 {
		delete(counts.byFingerprint, r.fingerprint)
	}
}

// responseTime is a moving average of the time that the model takes for a request.
type responseTime struct {
	mean    time.Duration
	samples int
}

// NoteResponseTime adds the duration of a request that got a complete response from the model to the moving average.
// Callers must skip errors and responses that did not run the model, which would make the average far too short.
func (b *Backend) NoteResponseTime(took time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	usual := &b.responseTime
	usual.samples = min(usual.samples+1, responseTimeSamples)
	usual.mean += (took - usual.mean) / time.Duration(usual.samples)
}

// MeasureResponseTime passes the duration of the work's last call to NoteResponseTime. It skips a prefill call, because
// the decode call's time already includes the prefill.
func (w *Work) MeasureResponseTime() {
	w.backend.mu.Lock()
	role, called := w.server.role, w.called
	w.backend.mu.Unlock()
	if role == demand.Main {
		w.backend.NoteResponseTime(time.Since(called))
	}
}
