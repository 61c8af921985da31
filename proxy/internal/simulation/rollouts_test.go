package simulation

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"testing"
	"time"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// These tests run whole rollouts with little traffic, and count how often the rule that holds a rollout decides
// wrongly.

// rolloutWith returns a model with a rollout of four replicas, minReadySeconds: 60, and 4 requests per second, after
// applying change. The agent client sends a tenth of the requests. The engines load quickly, which leaves the least
// time to collect evidence against the new version.
func rolloutWith(change func(m *model, agent *client)) *model {
	m := &model{
		Team: "a", Engines: 4, Slots: 32, StatedSlots: 32, NoQueue: true, PrefixAware: true, PromptsTakeTime: true, StreamInterval: 20,
		ListsDraining: true, LoadingTime: 3 * time.Second, Rollout: 10 * time.Second, MinReady: time.Minute,
		Clients: []*client{{Name: "chat", PerSecond: 3.6}, {Name: "agent", PerSecond: 0.4, UsesTools: true, Stream: true}},
	}
	for _, c := range m.Clients {
		c.AtRandom, c.Planes, c.PromptBytes, c.Tokens, c.ExtraTokens = true, bothPlanes, 400, 10, 10
	}
	change(m, m.Clients[1])
	return m
}

// rollOut runs a simulation until the model's rollout is held, or has replaced all old replicas.
func rollOut(t *testing.T, m *model, seed uint64) *world {
	return simulate(t, &scenario{Duration: time.Hour, Models: []*model{m}, SharesPrompts: true}, seed, func(t *testing.T, w *world) {
		for d := w.deployments[0]; !d.isHeld(w.now) && len(d.oldEngines()) > 0; w.generate() {
			if w.now%time.Second == 0 {
				w.manage(t)
			}
			w.sendRequests(t)
		}
		w.letClientsLeave()
	})
}

// rolloutsToRun returns the number of seeds for each rollout test. It is 100 if all test variants run without the race
// detector, as in make test-all, and 2 otherwise.
func rolloutsToRun() uint64 {
	if gangwaytesting.AllVariants() && !hasRaceDetector {
		return 100
	}
	return 2
}

func TestABadVersionIsHeldWithThreeOldReplicas(t *testing.T) {
	withTools := defect{Status: http.StatusInternalServerError, OnlyWithTools: true}
	for name, change := range map[string]func(*model, *client){
		"all requests":                 func(m *model, _ *client) { m.Defect = engineError },
		"a tenth":                      func(m *model, _ *client) { m.Defect = withTools },
		"a tenth with a cached prefix": func(m *model, agent *client) { m.Defect, agent.SystemBytes = withTools, 20_000 },
		"a tenth with the Responses API": func(m *model, agent *client) {
			m.Defect, agent.API, agent.Parser = withTools, responsesAPI, strictParser
			m.Defect.ClosesResponses = true
		},
		"a tenth beside an unreliable client": func(m *model, _ *client) {
			m.Defect, m.FlakyShare, m.FlakyClient = withTools, 0.2, "chat"
		},
		"a tenth is refused behind a queue": func(m *model, agent *client) {
			m.Defect, m.HoldsOnAllErrors = defect{Status: http.StatusBadRequest, OnlyWithTools: true}, true
			m.NoQueue, agent.SystemBytes = false, 20_000
		},
	} {
		t.Run(name, func(t *testing.T) {
			byOldReplicas := map[int]int{}
			for seed := range seedsFor(1, rolloutsToRun(), soakOfEachRollout) {
				w := rollOut(t, rolloutWith(change), seed)
				d := w.deployments[0]
				old := len(d.oldEngines())
				byOldReplicas[old]++
				if old < 3 {
					t.Errorf("seed %d: %d old replicas are left, with the evidence %+v", seed, old, d.evidence)
				}
				for _, r := range w.requests {
					if r.Name != d.FlakyClient && (r.result.outcome == refused || r.result.outcome == broken) {
						t.Fatalf("seed %d: %s\n%s", seed, r.result.detail, r.events())
					}
				}
			}
			t.Logf("rollouts by the old replicas that are left: %v", byOldReplicas)
		})
	}
}

// TestAKindOfRequestThatHasFailedIsRetested checks that the proxy sends more requests of a kind that has failed to the
// new Pod. The cached prefix keeps the agent on old Pods, and rejections do not make the balancer avoid a Pod. Without
// these retests, only a fifth of the agent's requests would reach the new Pod.
func TestAKindOfRequestThatHasFailedIsRetested(t *testing.T) {
	for _, status := range []int{http.StatusInternalServerError, http.StatusBadRequest} {
		w := rollOut(t, rolloutWith(func(m *model, agent *client) {
			m.Defect, m.HoldsOnAllErrors = defect{Status: status, OnlyWithTools: true}, true
			agent.SystemBytes, agent.AtRandom, agent.Planes = 20_000, false, bothPlanes[:1]
		}), *firstSeed)
		d := w.deployments[0]
		requests := slices.DeleteFunc(slices.Collect(maps.Values(w.requests)), func(r *request) bool { return !r.UsesTools || r.sent >= d.heldSince })
		slices.SortFunc(requests, func(a, b *request) int { return cmp.Compare(a.sent, b.sent) })
		first := slices.IndexFunc(requests, func(r *request) bool { return r.metDefect })
		if first < 0 {
			t.Fatalf("status %d: the rollout was not held", status)
		}
		for _, r := range requests[first:min(len(requests), first+5)] {
			if !r.metDefect {
				t.Errorf("status %d: %v did not reach the new Pod, although %v had failed there", status, r, requests[first])
			}
		}
	}
}

func TestAGoodVersionIsHardlyEverHeld(t *testing.T) {
	for name, change := range map[string]func(*model, *client){
		"mistakes of a client":    func(m *model, agent *client) { m.HoldsOnAllErrors, agent.IsRefusedByEngines = true, true },
		"both versions fail some": func(m *model, _ *client) { m.FlakyShare = 0.01 },
		"a pinned client is unreliable": func(m *model, agent *client) {
			m.FlakyShare, m.FlakyClient, agent.SystemBytes = 0.3, agent.Name, 20_000
		},
	} {
		t.Run(name, func(t *testing.T) {
			all, held := 0, 0
			for seed := range seedsFor(1, rolloutsToRun(), soakOfEachRollout) {
				all++
				d := rollOut(t, rolloutWith(change), seed).deployments[0]
				if d.evidence != nil {
					held++
					t.Logf("seed %d has the evidence %+v", seed, d.evidence)
				}
			}
			t.Logf("%d of %d rollouts are held", held, all)
			if 100*held > all {
				t.Error("that is more than 1 of 100")
			}
		})
	}
}
