package simulation

import (
	"testing"
	"time"
)

// Each of these tests is a handwritten situation in which two features interact. The invariants in promises_test.go are
// checked in them too.

func runModel(t *testing.T, duration time.Duration, m *model) *world {
	t.Helper()
	m.Team = "a"
	return run(t, &scenario{Duration: duration, Models: []*model{m}}, 1)
}

// callsOf returns all calls of a client, and fails the test if there are none.
func (w *world) callsOf(t *testing.T, c *client) []*call {
	t.Helper()
	for _, caller := range w.callers {
		if caller.client == c && len(caller.calls) > 0 {
			return caller.calls
		}
	}
	t.Fatalf("%s has made no call", c.Name)
	return nil
}

// expectResponses checks that at least the given fraction of a client's calls succeed within the given time.
func (w *world) expectResponses(t *testing.T, c *client, share float64, within time.Duration) {
	t.Helper()
	calls, inTime := w.callsOf(t, c), 0
	for _, call := range calls {
		if call.succeeded() && call.ended-call.began <= within {
			inTime++
		}
	}
	t.Logf("%d of %d calls of %s are answered within %v", inTime, len(calls), c.Name, within)
	if float64(inTime) < share*float64(len(calls)) {
		t.Errorf("want a share of at least %g", share)
	}
}

// onEachPlacement runs a test twice: with clients that connect to one proxy Pod, and with clients that connect to both.
func onEachPlacement(t *testing.T, test func(t *testing.T, planes []int)) {
	t.Run("one data plane", func(t *testing.T) { test(t, []int{0}) })
	t.Run("two data planes", func(t *testing.T) { test(t, bothPlanes) })
}

func TestAListOfPromptsLeavesTheReserveFree(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		list := &client{Name: "list", MaxOpenRequests: 1, AtOnce: 1, Prompts: 24, Tokens: 10, Stream: true}
		chat := &client{Name: "chat", Priority: 1, Planes: planes, From: time.Second, Until: 20 * time.Second, PerSecond: 0.5, Tokens: 3}
		w := runModel(t, 30*time.Second, &model{Engines: 1, Slots: 2, ReservedPercent: 50, Clients: []*client{list, chat}})
		w.expectResponses(t, chat, 1, 3*step)
		w.expectResponses(t, list, 1, 25*time.Second)
	})
}

func TestAListKeepsItsSlotsFromALowerPriorityBetweenItsParts(t *testing.T) {
	for _, stream := range []bool{false, true} {
		list := &client{Name: "list", Priority: 1, AtOnce: 1, Prompts: 12, Tokens: 5, Stream: stream}
		batch := &client{Name: "batch", Workers: 4, Tokens: 30}
		w := runModel(t, 5*time.Second, &model{Engines: 1, Slots: 2, Clients: []*client{list, batch}})
		w.expectResponses(t, list, 1, 3*time.Second)
	}
}

func TestASlowReaderKeepsNoSlot(t *testing.T) {
	slow := &client{Name: "slow", AtOnce: 2, Tokens: 20, Stream: true, ReadsSlowly: true}
	chat := &client{Name: "chat", From: 3 * time.Second, AtOnce: 1, Tokens: 3}
	w := runModel(t, 30*time.Second, &model{Engines: 1, Slots: 2, Clients: []*client{slow, chat}})
	w.expectResponses(t, chat, 1, 3*step)
	w.expectResponses(t, slow, 1, 30*time.Second)
}

func TestAFrozenEngineTakesNoSlotsFromAHealthyOne(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		runModel(t, 40*time.Second, &model{Engines: 2, Slots: 8, Freezes: []freeze{{Until: time.Hour}}, Clients: []*client{
			{Name: "impatient", Planes: planes, AtOnce: 4, Tokens: 10, Stream: true, Timeout: 15 * time.Second},
			{Name: "patient", Planes: planes, Workers: 32, Tokens: 10, Stream: true},
		}})
	})
}

func TestAnImpatientClientEjectsNoHealthyEngine(t *testing.T) {
	after := &client{Name: "chat", From: 7 * time.Second, AtOnce: 4, Tokens: 30}
	w := runModel(t, 15*time.Second, &model{Engines: 4, Slots: 1, Clients: []*client{
		{Name: "chat", AtOnce: 4, Tokens: 30},
		{Name: "editor", From: 4 * time.Second, Until: 6 * time.Second, Workers: 1, Tokens: 30, Timeout: 600 * time.Millisecond},
		after,
	}})
	w.expectResponses(t, after, 1, 30*step)
}

func TestPriorityHoldsAcrossDataPlanes(t *testing.T) {
	const floodBegins = 10 * time.Second
	w := runModel(t, 25*time.Second, &model{Engines: 2, Slots: 8, Clients: []*client{
		{Name: "batch", Planes: []int{1}, Workers: 40, Tokens: 8, ExtraTokens: 4},
		{Name: "chat", Priority: 1, From: floodBegins, Workers: 20, Tokens: 8, ExtraTokens: 4},
	}})
	lowest := 1.0
	for _, c := range w.deployments[0].history {
		if c.time >= floodBegins+rebalanceTime && c.time < w.Duration {
			chats, batch := c.placed[0][1], c.placed[1][0]
			lowest = min(lowest, float64(chats)/float64(max(1, chats+batch)))
		}
	}
	t.Logf("from %v after its flood begins, the higher priority has at least %.2f of the used slots", rebalanceTime, lowest)
	if lowest < 0.9 {
		t.Error("want at least 0.9")
	}
}

func TestTwoDataPlanesUseBothOfTwoSingleSlots(t *testing.T) {
	alice := &client{Name: "alice", Planes: []int{0}, Workers: 1, Tokens: 10}
	bob := &client{Name: "bob", Planes: []int{1}, Workers: 1, Tokens: 13}
	w := runModel(t, 30*time.Second, &model{Engines: 2, Slots: 1, Clients: []*client{alice, bob}})
	for _, call := range append(w.callsOf(t, alice), w.callsOf(t, bob)...) {
		waited := call.ended - call.began - time.Duration(call.tokens)*step
		if call.began > rebalanceTime && call.succeeded() && waited > 0 {
			t.Fatalf("%v has waited for %v at %v", call.last, waited, call.began)
		}
	}
}

func TestOverloadEndsWithItsBurst(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		const timeout, burstBegins, burstEnds = 3 * time.Second, 10 * time.Second, 18 * time.Second
		phase := func(perSecond float64, from, until time.Duration) *client {
			return &client{Name: "app", Planes: planes, PerSecond: perSecond, From: from, Until: until, Tokens: 10, Timeout: timeout, Retries: 2}
		}
		// The engine can serve 8 calls per second.
		after := phase(6, burstEnds+timeout, burstEnds+timeout+10*time.Second)
		w := runModel(t, 45*time.Second, &model{Engines: 1, Slots: 8, Clients: []*client{
			phase(6, 0, burstBegins), phase(16, burstBegins, burstEnds), phase(6, burstEnds, after.From), after, phase(6, after.Until, 0),
		}})
		w.expectResponses(t, after, 0.95, 3*timeout+3*firstBackoff)
	})
}

func TestReservationsDoNotUseUpALimit(t *testing.T) {
	script := &client{Name: "script", AtOnce: 100, Tokens: 30, NoMaxTokens: true, Retries: 2}
	w := runModel(t, 30*time.Second, &model{Engines: 1, Slots: 256, NoQueue: true, TokensPerMinute: 100_000, Clients: []*client{script}})
	w.expectResponses(t, script, 1, 30*time.Second)
}

func TestAWaitingBatchReservesNoTokens(t *testing.T) {
	batch := &client{Name: "batch", Workers: 40, Tokens: 300, NoMaxTokens: true}
	chat := &client{Name: "chat", Priority: 1, From: time.Second, Until: 9 * time.Second, PerSecond: 1, Tokens: 1}
	w := runModel(t, 10*time.Second, &model{
		Engines: 1, Slots: 2, ReservedPercent: 50, TokensPerMinute: 100_000, SharedLimit: true, Clients: []*client{batch, chat},
	})
	w.expectResponses(t, chat, 1, step)
}

func TestAnotherTeamCannotTakeAWholePool(t *testing.T) {
	for name, test := range map[string]struct {
		scenario
		engines, promptBytes int
	}{
		"bodies of a slow model":            {scenario{BodyBudget: 2 << 20}, 1, 100 << 10},
		"bodies of a model that loads":      {scenario{BodyBudget: 2 << 20}, 0, 100 << 10},
		"connections of a slow model":       {scenario{MaxConnections: 32}, 1, 0},
		"connections of a model that loads": {scenario{MaxConnections: 32}, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			flood := &client{Name: "flood", AtOnce: 40, PromptBytes: test.promptBytes, Tokens: 600}
			chat := &client{Name: "chat", From: time.Second, AtOnce: 2, PromptBytes: test.promptBytes, Tokens: 3}
			test.Duration = 3 * time.Second
			test.Models = []*model{
				{Team: "a", Engines: 1, Slots: 1, Clients: []*client{chat}},
				{Team: "b", Engines: test.engines, Slots: 1, NoQueue: true, Clients: []*client{flood}},
			}
			run(t, &test.scenario, 1).expectResponses(t, chat, 1, time.Second)
		})
	}
}
