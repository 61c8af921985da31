package simulation

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// firstBackoff is the delay before the first retry in OpenAI's SDKs. The delay doubles with each further retry.
const firstBackoff = 500 * time.Millisecond

// call is one SDK call by a client program. It asks for one response, and the SDK may send several requests (attempts)
// to get it.
type call struct {
	*client
	deployment *deployment
	// random is a separate source for this call, so that its retries do not change the random choices of other calls.
	random *rand.Rand
	// topic determines the text of the prompt. turn is the number of earlier calls in the same conversation.
	topic        string
	turn, tenant int
	// tokens is the output length of each sequence. If lengths is not nil, it sets the output length for each prompt of
	// a prompt list instead.
	tokens  int
	lengths []int
	// stopsAfter is how long the user waits before canceling the call, or 0 if the user does not cancel it.
	stopsAfter time.Duration

	began    time.Duration
	attempts int
	// last is the call's latest request, and ended is when a request of the call last finished.
	last  *request
	ended time.Duration
	// wasCut is true if an engine crashed or lost its connections while it was handling the call.
	wasCut bool
}

// allTokens returns the number of output tokens in a complete response to the call.
func (c *call) allTokens() (tokens int) {
	if c.lengths == nil {
		return c.sequences() * c.tokens
	}
	for _, length := range c.lengths {
		tokens += c.choices() * length
	}
	return tokens
}

func (c *call) isOver(now time.Duration) bool {
	mayRetry := c.attempts <= c.Retries && c.stopsAfter == 0 && (c.last.result == nil || !c.last.result.isFinal)
	return c.succeeded() || !mayRetry && c.hasBackedOff(now)
}

func (c *call) succeeded() bool { return c.last.result != nil && c.last.result.outcome == completed }

// hasBackedOff reports whether the call's last request has failed and the delay before a retry has passed.
func (c *call) hasBackedOff(now time.Duration) bool {
	return c.last.result != nil && !c.succeeded() && now >= c.ended+cmp.Or(c.last.result.retryAfter, firstBackoff<<(c.attempts-1))
}

// caller generates the calls of one client during a run.
type caller struct {
	*client
	deployment *deployment
	random     *rand.Rand
	// calls contains all calls so far, and active contains the calls that have not finished.
	calls, active []*call
	// toContinue contains the finished calls whose conversation or repetition a new call will continue. arrivals counts
	// the calls that AtRandom has begun.
	toContinue []*call
	arrivals   int
}

// due begins new calls, and returns the calls that must send a request now, including retries. end is the time at which
// the scenario ends.
func (c *caller) due(now, end time.Duration) (due []*call) {
	c.active = slices.DeleteFunc(c.active, func(call *call) bool {
		if call.isOver(now) && (c.RepeatsItself || call.turn+1 < c.Turns) {
			c.toContinue = append(c.toContinue, call)
		}
		return call.isOver(now)
	})
	for _, call := range c.active {
		if call.hasBackedOff(now) {
			due = append(due, call)
		}
	}
	if now < c.From || now >= cmp.Or(c.Until, end) {
		return due
	}
	scheduled := c.AtOnce + c.arrivalsUntil(now)
	for len(c.calls) < scheduled || len(c.active) < c.Workers {
		next := c.newCall(now)
		c.calls, c.active, due = append(c.calls, next), append(c.active, next), append(due, next)
	}
	return due
}

// arrivalsUntil returns the total number of calls that the client's PerSecond rate has produced so far. It must be
// called once in each step.
func (c *caller) arrivalsUntil(now time.Duration) int {
	if !c.AtRandom {
		return int(math.Ceil(c.PerSecond * (now - c.From).Seconds()))
	}
	expected := c.PerSecond * step.Seconds()
	for gaps := c.random.ExpFloat64(); gaps < expected; gaps += c.random.ExpFloat64() {
		c.arrivals++
	}
	return c.arrivals
}

func (c *caller) newCall(now time.Duration) *call {
	r := rand.New(rand.NewPCG(c.random.Uint64(), 0))
	next := &call{
		client: c.client, deployment: c.deployment, random: r, began: now,
		topic: fmt.Sprintf("%08x", r.Uint32()), tenant: r.IntN(max(1, c.Tenants)), tokens: c.Tokens + r.IntN(c.ExtraTokens+1),
	}
	if len(c.Forms) > 0 {
		next.client = c.withForm(pick(r, c.Forms...))
	}
	if r.Float64() < c.PopularShare {
		next.topic, next.tokens = "everybody", c.Tokens+c.ExtraTokens/2
	}
	if r.Float64() < c.StopShare {
		next.stopsAfter = 1 + time.Duration(r.Int64N(int64(c.StopWithin)))
	}
	for c.MedianTokens > 0 && len(next.lengths) < c.Prompts {
		next.lengths = append(next.lengths, min(c.Tokens, int(math.Ceil(float64(c.MedianTokens)*math.Exp(r.NormFloat64())))))
	}
	if len(c.toContinue) > 0 {
		last := c.toContinue[0]
		c.toContinue, next.topic, next.client = c.toContinue[1:], last.topic, last.client
		if c.RepeatsItself {
			next.tokens = last.tokens
		} else {
			next.turn = last.turn + 1
		}
	}
	return next
}

func (c *call) pickPlane() int {
	if len(c.Planes) == 0 {
		return 0
	}
	return pick(c.random, c.Planes...)
}

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }
