package load

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const (
	// maxTurnedAway limits the memory of a backend to about a megabyte. Further requests are not counted.
	maxTurnedAway = 1 << 13
	// maxRefusedFactor limits the refused requests that count to a multiple of the open and waiting ones. A client that goes
	// on to its next request after each refusal sends far more of them than it would if it got answers.
	maxRefusedFactor = 4

	// assumedAnswerTime applies until the backend has answered a request.
	assumedAnswerTime = time.Second
	// answerTimeSamples is about how many requests the usual time remembers.
	answerTimeSamples = 64
)

// Fingerprint is the same for a request and its retries. It is 0 if it is not known.
type Fingerprint uint64

// unserved has the requests that a backend has not served. Each counts for as long as its answer would have taken, so that
// the autoscaler sees the same load whether requests are served or not.
type unserved struct {
	// list has the oldest first.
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

// equalRequests describes the requests in the list that have one Fingerprint.
type equalRequests struct {
	count int
	// admitted says that such a request has got its slots since. Those that still come are then no retries: their client sends
	// one text many times, as a load test does.
	admitted bool
}

// unservedSum counts in one unit: requests or sequences.
type unservedSum struct{ refused, fellBack int }

// beside returns how many count beside the requests that the backend has.
func (s unservedSum) beside(present demand.Sample) float64 {
	return float64(s.fellBack) + min(float64(s.refused), maxRefusedFactor*max(1, present.Open+present.Waiting))
}

// NoteFallback counts a request that another backend serves instead.
func (b *Backend) NoteFallback(w Weight) { b.turnAway(w, unservedRequest{fellBack: true}) }

// NoteRefusal counts a request that nobody has served. A retry adds nothing while an earlier try still counts.
func (b *Backend) NoteRefusal(w Weight, f Fingerprint) {
	b.turnAway(w, unservedRequest{fingerprint: f})
}

// NoteAdmission follows a request that has got its slots after a wait.
func (b *Backend) NoteAdmission(f Fingerprint) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if equal, found := b.turnedAway.byFingerprint[f]; found {
		equal.admitted = true
		b.turnedAway.byFingerprint[f] = equal
	}
}

func (b *Backend) turnAway(w Weight, r unservedRequest) {
	b.mu.Lock()
	defer b.mu.Unlock()
	r.at, r.sequences = time.Now(), max(1, w.Sequences)+min(w.LaterSequences, maxLaterSequences)
	r.restrictedTo = w.RestrictedTo
	b.expireTurnedAway(r.at)
	away := &b.turnedAway
	equal := away.byFingerprint[r.fingerprint]
	isRetry := r.fingerprint != 0 && equal.count > 0 && !equal.admitted
	if isRetry || len(away.list) >= maxTurnedAway {
		return
	}
	if away.byFingerprint == nil {
		away.byFingerprint = map[Fingerprint]equalRequests{}
	}
	away.list = append(away.list, r)
	away.count(r, 1)
	b.names.countTurnedAway(r, 1)
}

// expireTurnedAway forgets the requests that would have been answered by now.
func (b *Backend) expireTurnedAway(now time.Time) {
	away, lifetime := &b.turnedAway, cmp.Or(b.answerTime.mean, assumedAnswerTime)
	for len(away.list) > 0 && now.Sub(away.list[0].at) >= lifetime {
		away.count(away.list[0], -1)
		b.names.countTurnedAway(away.list[0], -1)
		away.list = away.list[1:]
	}
	if len(away.list) == 0 {
		*away = unserved{} // This frees the memory of a flood.
	}
}

// count adds a request to the sums, or with a sign of -1 takes it out.
func (away *unserved) count(r unservedRequest, sign int) {
	if r.fellBack {
		away.requests.fellBack += sign
		away.sequences.fellBack += sign * r.sequences
		return
	}
	away.requests.refused += sign
	away.sequences.refused += sign * r.sequences
	equal := away.byFingerprint[r.fingerprint]
	equal.count += sign
	away.byFingerprint[r.fingerprint] = equal
	if equal.count == 0 {
		delete(away.byFingerprint, r.fingerprint)
	}
}

// responseTime is a moving average of the time that the model takes for a request.
type responseTime struct {
	mean    time.Duration
	samples int
}

// NoteResponseTime takes the time of a request that has got a whole answer from the model. Errors, and what a server answers without
// its model, would make the usual time seem far too short.
func (b *Backend) NoteResponseTime(took time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	usual := &b.answerTime
	usual.samples = min(usual.samples+1, answerTimeSamples)
	usual.mean += (took - usual.mean) / time.Duration(usual.samples)
}

// MeasureResponseTime is NoteResponseTime for the last call. A call to prefill is left out, because the
// call to decode begins with it.
func (w *Work) MeasureResponseTime() {
	w.backend.mu.Lock()
	role, called := w.server.role, w.called
	w.backend.mu.Unlock()
	if role == demand.Main {
		w.backend.NoteResponseTime(time.Since(called))
	}
}
