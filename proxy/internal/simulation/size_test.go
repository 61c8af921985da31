package simulation

import (
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// TestEnginesWithFullCachesStayFairAndBusy uses a flood that fits into the slots that the engines' flags state. Without
// the measured capacity, the chat would wait behind the whole flood, for 12 seconds.
func TestEnginesWithFullCachesStayFairAndBusy(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		flood := &client{Name: "flood", Priority: 1, Planes: planes, Workers: 100, Tokens: 15, ExtraTokens: 10}
		chat := &client{Name: "chat", Priority: 1, Planes: bothPlanes, From: 20 * time.Second, Until: 55 * time.Second, PerSecond: 0.5, Tokens: 3}
		m := &model{Engines: 2, Slots: 8, StatedSlots: 64, Clients: []*client{flood, chat}}
		w := runModel(t, time.Minute, m)
		w.expectResponses(t, chat, 1, 3*time.Second)
		for _, e := range w.deployments[0].engines {
			if most := m.Slots * int(time.Minute/step); e.generatedTokens < most*97/100 {
				t.Errorf("%s has generated %d of %d tokens", e.name, e.generatedTokens, most)
			}
		}
	})
}

// scale runs a model with an autoscaler, and returns the autoscaler's state for each second. It skips the test with
// -short.
func scale(t *testing.T, duration time.Duration, m *model) []scaling {
	t.Helper()
	if testing.Short() {
		t.Skip("minutes of traffic take seconds; make unit-go runs it")
	}
	return runDay(t, &scenario{Duration: duration, Models: []*model{m}}, 1).deployments[0].scaling
}

// TestTheSizeOfAJobHoldsWhileItRuns uses batch jobs that saturate an engine long before its stated capacity. The
// measured capacity must persist, although nothing waits in the engines once the jobs have enough replicas.
func TestTheSizeOfAJobHoldsWhileItRuns(t *testing.T) {
	const duration, settled = 4 * time.Minute, 30
	for name, tc := range map[string]struct {
		job                client
		cacheTokens, least int
		noQueue            bool
	}{
		"long prompts and no answers":    {job: client{Workers: 6, PromptBytes: 8000, Tokens: 1}, least: 3},
		"long prompts and short answers": {job: client{Workers: 30, PromptBytes: 8000, Tokens: 10}, least: 3},
		"prompts of several passes":      {job: client{Workers: 6, PromptBytes: 60_000, Tokens: 1}, least: 3},
		"independent clients":            {job: client{PerSecond: 4, AtRandom: true, PromptBytes: 8000, Tokens: 10}, least: 3},
		"a full cache":                   {job: client{Workers: 30, PromptBytes: 2000, Tokens: 100}, cacheTokens: 6000, least: 4},
		"no queue":                       {job: client{Workers: 30, PromptBytes: 8000, Tokens: 10}, noQueue: true, least: 3},
	} {
		t.Run(name, func(t *testing.T) {
			tc.job.Name, tc.job.Planes = "job", bothPlanes
			m := autoscaled(8, onVLLM(1, 64, &tc.job))
			m.CacheTokens, m.NoQueue = tc.cacheTokens, tc.noQueue
			history := scale(t, duration, m)
			for second, s := range history[settled:] {
				if s.size.Origin != demand.Measured {
					t.Fatalf("after %d s, the size is %+v", settled+second, s.size)
				}
			}
			if got := history[len(history)-1].wanted; got < tc.least {
				t.Errorf("the job has %d replicas, want at least %d", got, tc.least)
			}
		})
	}
}

// TestAJobOfIndependentClientsKeepsItsReplicas uses the API's default scale-down delay. Independent clients have few
// open requests once the replicas keep up, so only the peaks within that delay keep the replicas. With the simulation's
// short delay, the replica count oscillates with or without a measured capacity.
func TestAJobOfIndependentClientsKeepsItsReplicas(t *testing.T) {
	const settled, least = 60, 3 // The job keeps two engines busy all the time.
	m := autoscaled(4, onVLLM(1, 64, &client{Name: "job", Planes: bothPlanes, PerSecond: 4, AtRandom: true, PromptBytes: 8000, Tokens: 1}))
	m.ScaleDownDelay = 5 * time.Minute
	for second, s := range scale(t, 10*time.Minute, m)[settled:] {
		if s.wanted < least {
			t.Fatalf("after %d s, the job has %d replicas, want at least %d", settled+second, s.wanted, least)
		}
	}
}

func TestAHigherPriorityPassesAJobThatIsBoundByPrefill(t *testing.T) {
	const settled = 20 * time.Second
	chat := from(settled, chatUI(1))
	chat.Priority = 1
	m := onVLLM(1, 64, chat, classification(12, 0, 0))
	waits := runs{runDay(t, &scenario{Duration: 2 * time.Minute, Models: []*model{m}}, 1)}.waits(0)[chat.Name]
	// Without the queue's limit on each server's pending prompt tokens, each request would wait in the engine behind
	// all 12 prompts of the job, for almost 6 seconds.
	if median := slices.Sorted(slices.Values(waits))[len(waits)/2]; median > 3*time.Second {
		t.Errorf("half of the chat's requests wait for %v or longer", median)
	}
}

// TestTheFirstRequestOfAHigherPriorityPassesAJob covers a higher priority that the proxy cannot know about before its
// first request. Without the queue's limit on each server's pending prompt tokens, that request would wait for 20
// seconds.
func TestTheFirstRequestOfAHigherPriorityPassesAJob(t *testing.T) {
	onEachPlacement(t, func(t *testing.T, planes []int) {
		job := classification(40, 0, 0)
		job.Planes = planes
		urgent := &client{Name: "urgent", Priority: 1, From: 30 * time.Second, AtOnce: 1, Tokens: 1}
		w := runDay(t, &scenario{Duration: time.Minute, Models: []*model{onVLLM(1, 64, urgent, job)}}, 1)
		if wait := (runs{w}).waits(0)[urgent.Name][0]; wait > 3*time.Second {
			t.Errorf("it has waited for %v", wait)
		}
	})
}

func TestTheSizeFollowsLoadsThatAlternate(t *testing.T) {
	// A phase outlasts the previous phase's requests, and the loading and the slow start of the replica that it adds.
	// Until that replica gets its full traffic, only one of the two servers is full, and the capacity is not measured
	// again.
	const phase = 90
	during := func(number time.Duration, c *client) *client {
		c.From, c.Until = number*phase*time.Second, (number+1)*phase*time.Second
		return c
	}
	m := autoscaled(2, onVLLM(1, 64))
	m.Clients = []*client{during(0, classification(8, 0, 0)), during(1, agents(24)), during(2, classification(8, 0, 0)), during(3, chatUI(0.5))}
	history := scale(t, 4*phase*time.Second, m)
	for number, isJob := range []bool{true, false, true, false} {
		if size := history[(number+1)*phase-1].size; isJob && size.Slots > 2 || !isJob && size != m.flag() {
			t.Errorf("phase %d ends with the size %+v", number, size)
		}
	}
}
