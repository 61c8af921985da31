package simulation

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
)

// busyTime is the first part of a random scenario, in which clients start and stop, and engines freeze.
const busyTime = 30 * time.Second

var bothPlanes = []int{0, 1}

func TestRandomScenarios(t *testing.T) {
	invariantexceptions.Report(t)
	for seed := range seedsFor(6, 24, soakOfScenarios) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			run(t, randomScenario(rand.New(rand.NewPCG(seed, 1))), seed)
		})
	}
}

// TestScenariosThatHaveFailed contains regression cases that the default seeds do not cover. Each once revealed a bug
// in the product or in a check.
func TestScenariosThatHaveFailed(t *testing.T) {
	for name, seed := range map[string]uint64{
		"the trial of a list ends as its client gives up":    1000889,
		"an ejection moves a request to a full engine":       1000916,
		"a slow reader's response ends just after a freeze":  1000982,
		"a full queue has a slot that is kept for a list":    41000242,
		"several choices wait long behind a higher priority": 41000266,
	} {
		t.Run(name, func(t *testing.T) { run(t, randomScenario(rand.New(rand.NewPCG(seed, 1))), seed) })
	}
}

func randomScenario(r *rand.Rand) *scenario {
	m := randomModel(r)
	// At the end, a flood must be able to use all slots again, whatever has happened before.
	flood := &client{Name: "flood", Priority: 2, Planes: []int{r.IntN(planes)}, From: busyTime, Workers: m.Engines*m.Slots + 1, Tokens: 20}
	for _, f := range m.Freezes {
		flood.From = f.Until + recoveryTime - probeTime
	}
	m.Clients = append(m.Clients, flood)
	s := &scenario{Duration: flood.From + probeTime + rebalanceTime + time.Second, FollowsEjections: true}

	// The other team's model is slow or still loading, and its requests can fill the memory for request bodies.
	neighbour := &client{Name: "neighbour", Planes: bothPlanes, From: seconds(r, 0, 10), AtOnce: 40, Tokens: 100}
	if oneIn(r, 3) {
		s.BodyBudget, neighbour.PromptBytes = 4<<20, 250<<10
	}
	s.Models = []*model{m, {Team: "b", Engines: r.IntN(2), Slots: 2, NoQueue: oneIn(r, 2), Clients: []*client{neighbour}}}
	return s
}

func randomModel(r *rand.Rand) *model {
	m := &model{
		Team: "a", Engines: pick(r, 1, 2, 2, 3), Slots: pick(r, 1, 2, 4, 4, 8),
		ReservedPercent: pick(r, 0, 0, 25, 50), MaxWaiting: pick(r, 0, 0, 10), QueueTimeout: pick(r, 0, 0, 8*time.Second),
		PrefixAware: oneIn(r, 5), HealthCheck: oneIn(r, 3),
		TokensPerMinute: pick(r, 0, 1_000_000, 100_000, 10_000), WaitOnLimit: oneIn(r, 3),
	}
	if oneIn(r, 2) {
		from := seconds(r, 2, 12)
		m.Freezes = []freeze{{Engine: r.IntN(m.Engines), From: from, Until: from + seconds(r, 3, 18)}}
	}
	// With all clients on one proxy Pod, no slots have to move between the Pods, so the checks are strictest.
	placements := [][]int{{0}, {1}, bothPlanes}
	if oneIn(r, 4) {
		placements = placements[:1]
	}
	for _, name := range []string{"alice", "bob", "carol", "dave"}[:2+r.IntN(3)] {
		c := randomClient(r, m.Engines*m.Slots)
		c.Name, c.Planes = name, pick(r, placements...)
		m.Clients = append(m.Clients, c)
	}
	return m
}

func randomClient(r *rand.Rand, slots int) *client {
	c := &client{
		Priority: r.IntN(priorities), MaxOpenRequests: pick(r, 0, 0, 0, 3),
		From: seconds(r, 0, 12), Until: busyTime - seconds(r, 0, 12),
		Tokens: pick(r, 5, 10, 20), ExtraTokens: pick(r, 0, 5, 10), NoMaxTokens: oneIn(r, 4), Stream: oneIn(r, 2),
		Timeout: pick(r, 0, 0, 0, 600*time.Millisecond, 4*time.Second, 10*time.Second), Retries: pick(r, 0, 2),
	}
	switch r.IntN(8) {
	case 0, 1:
		c.Workers, c.Prompts, c.NoMaxTokens = 1+r.IntN(2), pick(r, 2, 5, 24), false
	case 2:
		c.Workers, c.Choices = 1+r.IntN(3), pick(r, 2, 3)
	case 3:
		c.Workers, c.Stream, c.ReadsSlowly, c.Tokens, c.ExtraTokens = 1+r.IntN(2), true, true, 8, 0
	case 4, 5:
		capacity := float64(slots) / (float64(c.Tokens) * step.Seconds())
		c.PerSecond = min(10, capacity*pick(r, 0.25, 0.75, 1.5))
	default:
		c.Workers = 1 + r.IntN(2*slots)
	}
	return c
}

func oneIn(r *rand.Rand, n int) bool { return r.IntN(n) == 0 }

func seconds(r *rand.Rand, least, most int) time.Duration {
	return time.Duration(least+r.IntN(most-least+1)) * time.Second
}
