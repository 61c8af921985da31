package simulation

import (
	"math/rand/v2"
	"time"
)

// trouble is a failure scenario: a failure, an overload or another disruption that a model suffers during a TestLives
// case.
type trouble struct {
	name string
	// isLoad is true if the trouble is an overload, in which clients send more requests than the engines can serve.
	isLoad bool
	// cause adds the trouble to the scenario, and records the steps that reproduce it on a cluster.
	cause func(s *setup, random *rand.Rand)
}

var noTrouble = trouble{name: "no trouble", cause: func(*setup, *rand.Rand) {}}

var troubles = []trouble{
	noTrouble,
	{name: "a frozen engine", cause: func(s *setup, random *rand.Rand) {
		f := freeze{From: s.troubleBegins, Until: time.Hour, OfPrefill: oneIn(random, 2)}
		s.Freezes = []freeze{f}
		for _, c := range s.Clients {
			c.IdleTimeout = 10 * time.Second
		}
		role := "the model"
		if f.OfPrefill {
			role = "the role prefill, or else of the model"
		}
		s.at(f.From, "Freeze the first rank in one Pod of %s: kubectl exec POD -- pkill -STOP --oldest VLLM::EngineCor", role)
	}},
	{name: "a request that crashes engines", cause: func(s *setup, _ *rand.Rand) {
		s.Engines = 6
		s.addTroubleClient(&client{Name: "crasher", Workers: 1, RepeatsItself: true, CrashesEngines: true, Forms: chats()})
		s.at(s.troubleBegins, "Kill each engine that has generated %d tokens for crasher: kubectl exec POD -- pkill -KILL vllm", crashAfter)
	}},
	{name: "a broken connection", cause: func(s *setup, _ *rand.Rand) {
		// At these times, each client is receiving a response, and the long prompts are waiting for their first token.
		for _, after := range []time.Duration{5000, 11_300, 17_600} {
			at := s.troubleBegins + after*time.Millisecond
			s.addTroubleClient(&client{Name: "reader", From: at - 12*step, AtOnce: 2, PromptBytes: 30_000, Forms: chats()})
			s.MeshRestarts = append(s.MeshRestarts, at)
			s.at(at, "Reset the connections of each Pod of the model: kubectl exec POD -- ss --kill sport = %d", enginePort)
		}
	}},
	{name: "a client that leaves or times out", cause: func(s *setup, _ *rand.Rand) {
		s.addTroubleClient(&client{Name: "editor", PerSecond: 1.5, AtRandom: true, StopShare: 0.8, StopWithin: 2 * time.Second, Forms: chats()})
		s.addTroubleClient(&client{Name: "script", PerSecond: 0.5, Timeout: 600 * time.Millisecond, Forms: chats()})
	}},
	{name: "a flood", isLoad: true, cause: func(s *setup, _ *rand.Rand) {
		// The flood begins with questions about one document, for which the engines together still have enough slots.
		slots := s.Engines * s.Slots
		s.addTroubleClient(&client{Name: "flood", AtOnce: slots * 3 / 4, SystemBytes: 20_000, Tokens: 60})
		s.addTroubleClient(&client{Name: "flood", From: s.troubleBegins + 10*time.Second, Workers: 5 * slots, Forms: chats()})
	}},
	{name: "a job with long prompts", isLoad: true, cause: func(s *setup, random *rand.Rand) {
		s.Engines, s.Slots, s.StatedSlots = pick(random, 1, 2), 64, 64
		// While the job runs, the long responses of one client occupy many slots.
		s.duration, s.client("app").Tokens = 45*time.Second, 100
		// A few workers are enough to keep the engines busy, and many workers also take all of their slots.
		workers := pick(random, 24*s.Engines, 100)
		s.addTroubleClient(&client{Name: "job", Workers: workers, PromptBytes: 8000, Tokens: 1, Forms: chats()})
		// A queue that ordered requests only by size would never serve this document.
		s.addTroubleClient(&client{Name: "job", From: s.troubleBegins + 5*time.Second, AtOnce: 1, PromptBytes: 40_000, Tokens: 1})
	}},
	{name: "a rollout", cause: func(s *setup, random *rand.Rand) {
		s.Rollout = s.troubleBegins
		if oneIn(random, 2) {
			s.holdOnAllErrors()
		}
		s.at(s.Rollout, "kubectl gangway restart ms/%s", modelName)
	}},
	{name: "a new version that fails requests", cause: rollOutBadVersion},
	{name: "a lost worker", cause: loseWorker},
	{name: "a restart of the Gateway", cause: restartGateway},
}
