package demand

import "time"

// LoadTime is how long a model without servers stays awake without further requests. Its idle time begins when it serves.
const LoadTime = 30 * time.Minute

// DivertedDemandTime is how long a request that another model has answered goes on asking for a turn, unless holdSeconds is more.
const DivertedDemandTime = time.Minute

// Tracker finds what one data plane reports of a model that can sleep. It has no clock and no lock.
type Tracker struct {
	settings Settings
	// isReady says that the model has a server that is not terminating.
	isReady bool
	open    int
	// since is when the idle time began. While hasServed is false, it is when the LoadTime began.
	since     time.Time
	hasServed bool
	// wishEnds is when the last diverted request stops asking for a turn.
	wishEnds time.Time
	status   Status
}

// Status is what a data plane reports of a model that can sleep.
type Status struct {
	// State is Active, Unknown or Idle.
	State string
	// Use is empty without yieldSeconds. Since is the argument for Use.Since.
	Use   Use
	Since time.Time
}

// NewTracker returns a Tracker that has seen no request. Call Configure next.
func NewTracker(now time.Time) *Tracker {
	return &Tracker{since: now, status: Status{State: Unknown}}
}

// Status returns what the last Review has found.
func (t *Tracker) Status() Status { return t.status }

// Configure follows a change of the settings, or of whether the model has a server that is not terminating.
func (t *Tracker) Configure(s Settings, isReady bool, now time.Time) {
	t.settings, t.isReady = s, isReady
	if t.serves() && !t.hasServed {
		t.since, t.hasServed = now, true
	}
	if t.serves() {
		t.wishEnds = time.Time{}
	}
	t.Review(now)
}

// Begin counts a request as open.
func (t *Tracker) Begin(now time.Time) {
	t.open++
	t.status.State = Active
	t.Review(now)
}

// End begins the idle time, unless other requests are open.
func (t *Tracker) End(now time.Time) {
	t.open--
	if t.open == 0 {
		t.since, t.hasServed = now, t.serves()
		t.Review(now)
	}
}

// Divert is End for a request that goes to the model's fallback, or to another model of its alias. A request that is answered
// there at once still needs Begin.
func (t *Tracker) Divert(now time.Time) {
	if !t.serves() {
		t.wishEnds = now.Add(max(DivertedDemandTime, t.settings.Hold))
	}
	t.End(now)
}

// Review brings the Status up to date.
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

// NextReview returns how long the Status stays as it is without an event, or 0 if only an event can change it.
func (t *Tracker) NextReview(now time.Time) (wait time.Duration) {
	if t.open > 0 {
		return 0
	}
	for _, at := range [...]time.Time{t.idleAt(t.settings.Idle), t.idleAt(t.settings.Yield), t.wishEnds} {
		if left := at.Sub(now); left > 0 && (wait == 0 || left < wait) {
			wait = left
		}
	}
	return wait
}

// idleAt returns when the model will have been idle for some time.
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
	case t.open == 0 && now.Before(t.wishEnds):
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
