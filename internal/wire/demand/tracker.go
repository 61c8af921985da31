package demand

import "time"

// LoadTime is how long a model that has no servers yet stays scaled up without further requests, so that it has time to
// load. Its idle time starts when it begins serving.
const LoadTime = 30 * time.Minute

// DivertedDemandTime is how long a request that another model served instead keeps counting as demand to swap in the
// requested model. If holdSeconds is longer, holdSeconds applies.
const DivertedDemandTime = time.Minute

// Tracker computes the Status that one proxy Pod reports for a model that can scale to zero. Callers pass in the
// current time. A Tracker is not safe for concurrent use.
type Tracker struct {
	settings Settings
	// isReady is true if the model has a server that is not terminating.
	isReady bool
	open    int
	// since is when the model's idle time began. While hasServed is false, it is when the LoadTime period began.
	since     time.Time
	hasServed bool
	// divertedUntil is when the last diverted request (see Divert) stops counting as demand to swap the model in.
	divertedUntil time.Time
	status        Status
}

// Status is the activity that a proxy Pod reports for a model that can scale to zero.
type Status struct {
	// State is Active, Unknown or Idle.
	State string
	// Use is the model's activity for model swapping, and is empty if the model has no yieldSeconds. Since is when
	// requests began to wait or when the last request ended, and is zero if the Use has no such time.
	Use   Use
	Since time.Time
}

// NewTracker returns a Tracker that has not seen any request. Call Configure before using it.
func NewTracker(now time.Time) *Tracker {
	return &Tracker{since: now, status: Status{State: Unknown}}
}

// Status returns the status that the last call of Review computed.
func (t *Tracker) Status() Status { return t.status }

// Configure updates the Tracker when the settings or isReady change. isReady is true if the model has a server that is
// not terminating.
func (t *Tracker) Configure(s Settings, isReady bool, now time.Time) {
	t.settings, t.isReady = s, isReady
	if t.serves() && !t.hasServed {
		t.since, t.hasServed = now, true
	}
	if t.serves() {
		t.divertedUntil = time.Time{}
	}
	t.Review(now)
}

// Begin records the start of a request, and marks the model as Active.
func (t *Tracker) Begin(now time.Time) {
	t.open++
	t.status.State = Active
	t.Review(now)
}

// End records the end of a request. If no other request is open, the model's idle time starts.
func (t *Tracker) End(now time.Time) {
	t.open--
	if t.open == 0 {
		t.since, t.hasServed = now, t.serves()
		t.Review(now)
	}
}

// Divert records the end of a request that goes to the model's fallback, or to another model that shares its alias.
// Call it instead of End. Begin must be called first, even if the request is diverted immediately.
func (t *Tracker) Divert(now time.Time) {
	if !t.serves() {
		t.divertedUntil = now.Add(max(DivertedDemandTime, t.settings.Hold))
	}
	t.End(now)
}

// Review recomputes the Status for the current time.
func (t *Tracker) Review(now time.Time) {
	if t.open == 0 && !now.Before(t.idleAt(t.settings.Idle)) {
		t.status.State = Idle
	}
	use, since := t.use(now)
	keepsWaiting := use.NeedsServer() && t.status.Use.NeedsServer()
	if !keepsWaiting {
		t.status.Since = since
	}
	t.status.Use = use
}

// NextReview returns the time until the Status can change without an event, such as a request, or 0 if only an event
// can change it.
func (t *Tracker) NextReview(now time.Time) (wait time.Duration) {
	if t.open > 0 {
		return 0
	}
	for _, at := range [...]time.Time{t.idleAt(t.settings.Idle), t.idleAt(t.settings.Yield), t.divertedUntil} {
		if left := at.Sub(now); left > 0 && (wait == 0 || left < wait) {
			wait = left
		}
	}
	return wait
}

// idleAt returns the time at which the model will have been idle for the given duration. A model that is not serving
// yet gets at least LoadTime.
func (t *Tracker) idleAt(idle time.Duration) time.Time {
	if t.hasServed {
		return t.since.Add(idle)
	}
	return t.since.Add(max(idle, LoadTime))
}

func (t *Tracker) serves() bool { return t.isReady && !t.settings.HoldsRequests }

func (t *Tracker) use(now time.Time) (use Use, since time.Time) {
	isSpare := t.open == 0 && !now.Before(t.idleAt(t.settings.Yield))
	switch {
	case t.settings.Yield == 0:
		return "", time.Time{}
	case t.open == 0 && now.Before(t.divertedUntil):
		return Diverted, now
	case isSpare && t.settings.HoldsRequests:
		return Released, t.since
	case isSpare:
		return Spare, t.since
	case t.serves():
		return Busy, time.Time{}
	case t.open > 0:
		return Wanted, now
	default:
		return Quiet, time.Time{}
	}
}
