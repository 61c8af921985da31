package autoscalingtest

import (
	"math"
	"math/rand/v2"
	"time"
)

// shape is some traffic, and the model that gets it.
type shape struct {
	name    string
	length  time.Duration
	clients []clients
	// replicas serve at the start. maxReplicas is 16 unless it is set, and there are gpus for all of them.
	replicas, maxReplicas, gpus int
	// isBurst says that each backlog ends before a replica has loaded, and does not return within the scaleDownDelay.
	isBurst bool

	// timeout is that of the queue, and idle the time after which the model sleeps. Both are optional.
	timeout, idle time.Duration
	// noQueue lets requests wait in the engines.
	noQueue bool
	// slowsWithBatch makes a request that begins alone twice as fast as one that begins in a batch of targetRequests.
	slowsWithBatch bool
}

const (
	usualRequest = 10 * time.Second
	// oneReplica is a load that fills nine tenths of the target.
	oneReplica = 0.9 * targetRequests
	stepAt     = 2 * time.Minute
)

var stepLoad = ramp(stepAt, stepAt, 2*oneReplica, 8*oneReplica)

// tuningShapes are those on which the constants of package autoscale are chosen.
var tuningShapes = []shape{
	{
		name: "a ramp from 1 to 8 replicas of load in 15 minutes", length: time.Hour, replicas: 1,
		clients: []clients{independent(ramp(5*time.Minute, 20*time.Minute, oneReplica, 8*oneReplica), about(usualRequest))},
	},
	{
		name: "240 agents join over 10 minutes", length: time.Hour, replicas: 1,
		clients: []clients{agents(240, 10*time.Minute, about(20*time.Second), 5*time.Second)},
	},
	{
		name: "1,000 requests of 1 s every 30 minutes, beside 10 chats", length: 2 * time.Hour, replicas: 1, isBurst: true,
		clients: []clients{batches(1000, 30*time.Minute, about(time.Second)), independent(steady(10), about(usualRequest))},
	},
	{
		name: "requests of 60 to 300 s under a wave, for 6 hours", length: 6 * time.Hour, replicas: 2,
		clients: []clients{independent(wave(2*time.Hour), between(time.Minute, 5*time.Minute))},
	},
	{
		name: "a step from 2 to 8 replicas of load", length: time.Hour, replicas: 2,
		clients: []clients{independent(stepLoad, about(usualRequest))},
	},
	{
		name: "steady at the edge of 3 replicas", length: 2 * time.Hour, replicas: 3,
		clients: []clients{independent(steady(70), about(usualRequest))},
	},
	{
		name: "a burst of 20 s every 8 minutes", length: 2 * time.Hour, replicas: 3, isBurst: true,
		clients: []clients{independent(bursts(8*time.Minute), about(usualRequest))},
	},
	{
		name: "steady streams of 2 minutes", length: 2 * time.Hour, replicas: 3,
		clients: []clients{independent(steady(70), about(2*time.Minute))},
	},
}

// heldOutShapes show whether the constants suit other traffic. Do not choose constants on them.
var heldOutShapes = []shape{
	{
		name: "a return from zero with requests of 0.1 s", length: 45 * time.Minute, replicas: 1, idle: 5 * time.Minute,
		clients: []clients{independent(paused(time.Minute, 15*time.Minute, steady(2)), about(100*time.Millisecond))},
	},
	{
		name: "the step, with clients that retry after a timeout of 30 s", length: time.Hour, replicas: 2, timeout: 30 * time.Second,
		clients: []clients{independent(stepLoad, about(usualRequest))},
	},
	{
		name: "the step, with an engine that slows with its batch", length: time.Hour, replicas: 2, slowsWithBatch: true,
		clients: []clients{independent(stepLoad, about(usualRequest))},
	},
	{
		name: "a wave of 2 hours, with GPUs for 5 of 7 replicas", length: 2 * time.Hour, replicas: 2, gpus: 5,
		clients: []clients{independent(wave(2*time.Hour), about(usualRequest))},
	},
	{
		name: "a wave of 40 minutes", length: 2 * time.Hour, replicas: 3,
		clients: []clients{independent(wave(40*time.Minute), about(usualRequest))},
	},
	{
		name: "steady between 2 and 3 replicas", length: 2 * time.Hour, replicas: 3,
		clients: []clients{independent(steady(58), about(usualRequest))},
	},
	{
		name: "a burst of 20 s every 3 minutes", length: 2 * time.Hour, replicas: 3,
		clients: []clients{independent(bursts(3*time.Minute), about(usualRequest))},
	},
}

// curve returns how many requests would be open at a time if none had to wait.
type curve func(time.Duration) float64

func steady(requests float64) curve { return func(time.Duration) float64 { return requests } }

func ramp(begin, end time.Duration, from, to float64) curve {
	return func(at time.Duration) float64 {
		progress := float64(at-begin) / float64(max(1, end-begin))
		return from + (to-from)*min(max(0, progress), 1)
	}
}

// wave goes from 40 requests to 160 and back.
func wave(period time.Duration) curve {
	return func(at time.Duration) float64 { return 100 - 60*math.Cos(2*math.Pi*at.Seconds()/period.Seconds()) }
}

// bursts has 40 requests, and 160 in the last 20 s of each period.
func bursts(period time.Duration) curve {
	return func(at time.Duration) float64 {
		if at%period >= period-20*time.Second {
			return 160
		}
		return 40
	}
}

func paused(begin, end time.Duration, otherwise curve) curve {
	return func(at time.Duration) float64 {
		if at >= begin && at < end {
			return 0
		}
		return otherwise(at)
	}
}

// sizes is a distribution of requests.
type sizes struct {
	mean time.Duration
	draw func(*rand.Rand) *request
}

func about(d time.Duration) sizes { return inTwoParts(d/10, d-d/10) }

func inTwoParts(prefill, decode time.Duration) sizes {
	return sizes{prefill + decode, func(random *rand.Rand) *request {
		vary := func(d time.Duration) time.Duration { return scale(d, (random.ExpFloat64()+random.ExpFloat64())/2) }
		return &request{prefill: vary(prefill), decode: vary(decode)}
	}}
}

func between(shortest, longest time.Duration) sizes {
	return sizes{(shortest + longest) / 2, func(random *rand.Rand) *request {
		return &request{decode: shortest + scale(longest-shortest, random.Float64())}
	}}
}

func scale(d time.Duration, factor float64) time.Duration { return time.Duration(float64(d) * factor) }

// clients begins to send requests to a model, and goes on for the length of its shape.
type clients func(*model)

// independent clients arrive at random, however long the others wait.
func independent(load curve, s sizes) clients {
	var next clients
	next = func(m *model) {
		if m.now >= m.length {
			return
		}
		pause := time.Second
		if requests := load(m.now); requests > 0 {
			m.send(s.draw(m.traffic))
			pause = scale(s.mean, m.traffic.ExpFloat64()/requests)
		}
		m.after(pause, func() { next(m) })
	}
	return next
}

// agents join one by one. Each awaits its answer, thinks, and sends its next request.
func agents(n int, joining time.Duration, s sizes, thinking time.Duration) clients {
	return func(m *model) {
		var ask func()
		ask = func() {
			if m.now < m.length {
				r := s.draw(m.traffic)
				r.then = func() { m.after(thinking, ask) }
				m.send(r)
			}
		}
		for i := range n {
			m.after(stepAt+scale(joining, float64(i)/float64(n)), ask)
		}
	}
}

// batches sends n requests at once in each period.
func batches(n int, period time.Duration, s sizes) clients {
	return func(m *model) {
		for at := stepAt; at < m.length; at += period {
			m.after(at+scale(time.Second, m.traffic.Float64()), func() {
				for range n {
					m.send(s.draw(m.traffic))
				}
			})
		}
	}
}
