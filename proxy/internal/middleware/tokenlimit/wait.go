package tokenlimit

import (
	"context"
	"math"
	"net/http"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// defaultReservationWait is the default for Capacity.ReservationWait. It is shorter than the minute after which many
// load balancers close an idle connection.
const defaultReservationWait = 30 * time.Second

// Capacity limits the requests that are waiting for a rate limit, in total across all limits.
type Capacity struct {
	Requests int
	// Bytes is the maximum total memory of the waiting requests' bodies.
	Bytes int64
	// ReservationWait is how long a request waits under "onLimit: reject" if it is blocked only by the reservations of
	// other requests. The default is 30 seconds. If it is negative, such requests do not wait.
	ReservationWait time.Duration
}

// arrive takes the request's first step, and waits for capacity if the policies allow that. The request keeps its
// position in a counter's queue until its reservation has succeeded, so that the next request cannot overtake it.
func (a *admission) arrive(r *http.Request) error {
	defer a.leaveQueues()
	for !a.Reserve() {
		if err := a.awaitCapacity(r); err != nil {
			return err
		}
		a.req.Attempt.UseLatestServers(a.req.Config)
	}
	return nil
}

// Await waits until the limit that blocked the request has capacity. It then leaves that limit's queue, because the
// request may have to wait for a slot next.
func (a *admission) Await(r *http.Request) error {
	defer a.leaveQueues()
	return a.awaitCapacity(r)
}

// awaitCapacity waits until the blocking counter has capacity, or returns the error that rejects the request. A
// rejected request is not charged under any policy.
func (a *admission) awaitCapacity(r *http.Request) error {
	if a.rejection != nil {
		return a.rejection
	}
	c := a.blocker
	if c.isWorthWaiting(c.decision, a.timeLeft(c)) {
		a.rejection = a.waitInQueue(c, r)
	}
	if a.rejection == nil && c.decision.Exceeded {
		a.record(c, account.Rejected)
		a.rejection = rateLimited(c.exceededLimit(), c.decision)
	}
	if a.rejection != nil {
		a.cancel(ratelimit.ArrivalAndStart)
	}
	return a.rejection
}

// waitInQueue waits in the counter's queue, and stores the outcome in c.decision. It returns an error only if the
// request itself has failed or ended.
func (a *admission) waitInQueue(c *counter, r *http.Request) error {
	req := a.req
	if err := request.LoadBeforeWait(req.Attempt, r); err != nil {
		return err
	}
	if c.waiter == nil {
		a.leaveQueues()
		c.waiter = a.owner.limiter.Join(c.wanted, c.decision, c.maxQueueLength())
	}
	if c.waiter == nil {
		return nil
	}
	size := max(req.Body.Memory(), a.owner.minWaitingSize)
	reservation := a.owner.waiting.NewReservation(fairshare.OwnerOf(req.Attempt.Backend()), evictable{c.waiter})
	if fits := reservation.Grow(size); !fits {
		return nil
	}
	defer reservation.Shrink(size)
	if !c.queued {
		c.queued = true
		c.Count(account.Queued)
	}
	defer req.Waiting("rate_limit")()
	defer req.PauseTimeout()()

	start := time.Now()
	deadline := start.Add(a.timeLeft(c))
	ctx, cancel := context.WithDeadline(r.Context(), deadline)
	defer cancel()
	c.decision = c.waiter.Await(ctx, func(d ratelimit.Decision) bool { return c.isWorthWaiting(d, time.Until(deadline)) })
	c.waited += time.Since(start)
	return r.Context().Err()
}

func (a *admission) leaveQueues() {
	for i := range a.counters {
		if c := &a.counters[i]; c.waiter != nil {
			c.waiter.Leave()
			c.waiter = nil
		}
	}
}

// isWorthWaiting reports whether a request that exceeded a limit should wait: the policy must allow waiting, and
// capacity must be able to free up within timeLeft.
func (c *counter) isWorthWaiting(refusal ratelimit.Decision, timeLeft time.Duration) bool {
	mayWait := c.OnLimit == tokenpolicy.Queue || !refusal.UsedUp
	return mayWait && timeLeft > 0 && refusal.Earliest <= timeLeft
}

func (a *admission) timeLeft(c *counter) time.Duration {
	if c.OnLimit == tokenpolicy.Queue {
		return time.Duration(c.QueueSeconds)*time.Second - c.waited
	}
	return a.owner.reservationWait - c.waited
}

func (c *counter) maxQueueLength() int {
	if c.OnLimit == tokenpolicy.Queue {
		return int(c.QueueLength)
	}
	return math.MaxInt // The overall Capacity for waiting requests still applies.
}

// evictable is the fairshare.Holder for a waiting request. Evicting the request removes it from its rate limit's queue.
type evictable struct{ waiter *ratelimit.Waiter }

func (e evictable) Evict(*fairshare.Pool) { e.waiter.Leave() }
