package simulation

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// firstBackoff is the time before the first retry in OpenAI's SDKs. It doubles for each further one.
const firstBackoff = 500 * time.Millisecond

// call is what a program asks of its SDK: one answer, for which the SDK may send several requests.
type call struct {
	*client
	deployment *deployment
	tokens     int

	began time.Duration
	tries int
	// last is its latest request, and ended is when that got its result.
	last  *request
	ended time.Duration
}

func (c *call) succeeded() bool { return c.last.result != nil && c.last.result.outcome == answered }

// hasBackedOff reports whether the last request has failed, and the pause after that is over.
func (c *call) hasBackedOff(now time.Duration) bool {
	return c.last.result != nil && !c.succeeded() && now >= c.ended+firstBackoff<<(c.tries-1)
}

// caller makes the calls of a client.
type caller struct {
	*client
	deployment *deployment
	random     *rand.Rand
	// calls are all so far, and active those that are not over.
	calls, active []*call
}

// due returns the calls that send a request now. end is that of the scenario.
func (c *caller) due(now, end time.Duration) (due []*call) {
	c.active = slices.DeleteFunc(c.active, func(call *call) bool {
		return call.succeeded() || call.tries > c.Retries && call.hasBackedOff(now)
	})
	for _, call := range c.active {
		if call.hasBackedOff(now) {
			due = append(due, call)
		}
	}
	if now < c.From || now >= cmp.Or(c.Until, end) {
		return due
	}
	scheduled := c.AtOnce + int(math.Ceil(c.PerSecond*(now-c.From).Seconds()))
	for len(c.calls) < scheduled || len(c.active) < c.Workers {
		next := &call{client: c.client, deployment: c.deployment, began: now, tokens: c.Tokens + c.random.IntN(c.ExtraTokens+1)}
		c.calls, c.active, due = append(c.calls, next), append(c.active, next), append(due, next)
	}
	return due
}

func (c *caller) pickPlane() int {
	if len(c.Planes) == 0 {
		return 0
	}
	return pick(c.random, c.Planes...)
}

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }
