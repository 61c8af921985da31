package health

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

func TestWhenAServerIsSilent(t *testing.T) {
	for name, tc := range map[string]struct {
		before  func(m *model, c *Call)
		waits   time.Duration
		ejected int
	}{
		"it sends nothing":            {func(*model, *Call) {}, time.Second, 1},
		"the client changes its mind": {func(*model, *Call) {}, minSilentWait - 1, 0},
		"the request runs no model":   {func(_ *model, c *Call) { c.awaitsEngine = false }, time.Minute, 0},
		"it answers others":           {func(m *model, _ *Call) { time.Sleep(10 * time.Second); ask(m, "0").Worked() }, 20 * time.Second, 0},
		"it stops amid its streams": {func(m *model, c *Call) {
			time.Sleep(time.Minute)
			c.Worked()
			time.Sleep(time.Millisecond)
			ask(m, "0").Worked()
		}, time.Second, 1},
	} {
		withModel(t, 3, func(m *model) {
			c := ask(m, "0")
			tc.before(m, c)
			giveUp(c, tc.waits)
			if m.Ejected() != tc.ejected || (ask(m, "0").address() != "0") != (tc.ejected == 1) {
				t.Errorf("%s: %d servers are ejected", name, m.Ejected())
			}
		})
	}
}

func TestALongPromptEndsTheEjectionWithItsFirstToken(t *testing.T) {
	withModel(t, 3, func(m *model) {
		patient := ask(m, "0")
		giveUp(ask(m, "0"), time.Second)
		patient.readmit()
		if m.Ejected() != 1 {
			t.Error("headers have ended the ejection")
		}
		patient.Worked()
		if m.Ejected() != 0 || m.config.Servers[0].streak != 0 {
			t.Error("the server is still avoided")
		}
	})
}

func TestASilentServerIsTriedAgain(t *testing.T) {
	withModel(t, 3, func(m *model) {
		first := silentEjections * balancing.DefaultOutliers.BaseEjection
		expect := func(after time.Duration, probed bool) *Call {
			t.Helper()
			time.Sleep(after)
			c := ask(m, "0")
			if (c.address() == "0") != probed {
				t.Fatalf("after %s a request went to server %s", after, c.address())
			}
			return c
		}
		giveUp(ask(m, "0"), time.Second)
		expect(first-1, false)
		// The API server answers this one alone.
		list := expect(1, true)
		list.awaitsEngine = false
		list.readmit()
		list.Succeeded()
		list.End()

		probe := expect(0, true)
		expect(2*balancing.DefaultOutliers.Interval, false)
		giveUp(probe, 0)
		expect(2*first-1, false)
		expect(1, true).Worked()
		expect(0, true)
	})
}

func TestAnEjectionWithoutAProbeExpires(t *testing.T) {
	withModel(t, 2, func(m *model) {
		giveUp(ask(m, "0"), time.Second)
		time.Sleep(time.Hour)
		giveUp(ask(m, "1"), time.Second)
		if ask(m, "1").address() != "0" {
			t.Error("the retry goes to the silent server")
		}
	})
}

func TestAnImpatientClientEjectsAtMostHalf(t *testing.T) {
	for servers := 1; servers <= 5; servers++ {
		withModel(t, servers, func(m *model) {
			for range 20 {
				giveUp(ask(m, ""), time.Second)
			}
			if m.Ejected() != servers/2 {
				t.Errorf("%d of %d servers are ejected", m.Ejected(), servers)
			}
		})
	}
}

// askFor is ask for a request of a kind.
func askFor(m *model, address string, kind waitKind) *Call {
	c := ask(m, address)
	c.waits.first = kind
	return c
}

// answerAfter lets server 1 answer a request after each of the times.
func answerAfter(m *model, kind waitKind, times ...time.Duration) {
	for _, wait := range times {
		c := askFor(m, "1", kind)
		time.Sleep(wait)
		c.Worked()
		c.End()
	}
}

func TestOnlyAnUnusualWaitCountsAgainstAServer(t *testing.T) {
	kindOf := func(path string, call *responsewatch.Call, size int64) waitKind {
		call.Operation = inference.Of(http.MethodPost, path)
		return waitKindOf(call, &http.Request{ContentLength: size}, false)
	}
	var (
		response   = kindOf("/v1/completions", &responsewatch.Call{}, 100)
		fewTokens  = kindOf("/v1/completions", &responsewatch.Call{MaxTokens: 8}, 100)
		stream     = kindOf("/v1/completions", &responsewatch.Call{Streams: true}, 100)
		longPrompt = kindOf("/v1/completions", &responsewatch.Call{Streams: true}, 200_000)
		vectors    = kindOf("/v1/embeddings", &responsewatch.Call{}, 100)
	)
	const fast, slow = 50 * time.Millisecond, 3 * time.Second
	type measured = map[waitKind]time.Duration
	for name, tc := range map[string]struct {
		measured measured
		kind     waitKind
		// Any number of clients may leave after the harmless time. One that waits for the telling time ejects the server.
		harmless, telling time.Duration
	}{
		"a slow answer":               {measured{response: slow}, response, slow, 2 * slow},
		"a fast answer":               {measured{response: fast}, response, minSilentWait - 1, time.Second},
		"the first answer":            {nil, response, slow, time.Minute},
		"an answer among quick kinds": {measured{fewTokens: fast, stream: fast, vectors: fast, response: slow}, response, slow, 2 * slow},
		"a slow first token":          {measured{stream: slow}, stream, slow, 2 * slow},
		"a stream among slow answers": {measured{stream: fast, response: time.Minute}, stream, minSilentWait - 1, time.Second},
		"a slow model's first stream": {measured{response: time.Minute}, stream, slow, 2 * slow},
		"the first long prompt":       {measured{stream: fast}, longPrompt, 20 * time.Second, time.Minute},
		"slow embeddings":             {measured{vectors: slow, response: fast}, vectors, slow, 2 * slow},
	} {
		withModel(t, 2, func(m *model) {
			for kind, wait := range tc.measured {
				answerAfter(m, kind, wait, wait, wait)
			}
			for range 2 * maxAbandoned {
				giveUp(askFor(m, "0", tc.kind), tc.harmless)
			}
			if m.Ejected() != 0 {
				t.Errorf("%s: clients that left after %s have ejected the server", name, tc.harmless)
			}
			giveUp(askFor(m, "0", tc.kind), tc.telling)
			if m.Ejected() != 1 {
				t.Errorf("%s: the server stays after a silence of %s", name, tc.telling)
			}
		})
	}
}

func TestAFrozenServerIsFoundWhereWaitsVaryUpToTheClientsTimeout(t *testing.T) {
	withModel(t, 2, func(m *model) {
		kind := waitKind{awaits: wholeResponse}
		answerAfter(m, kind, slices.Repeat([]time.Duration{time.Second, 55 * time.Second}, 10)...)
		timeOut := func(clients, ejected int) {
			t.Helper()
			for range clients {
				giveUp(askFor(m, "0", kind), time.Minute)
			}
			if m.Ejected() != ejected {
				t.Errorf("%d servers are ejected, want %d", m.Ejected(), ejected)
			}
		}
		timeOut(maxAbandoned-1, 0)
		ask(m, "0").Worked()
		timeOut(maxAbandoned-1, 0)
		timeOut(1, 1)
	})
}

func TestLeavingASlowStreamBetweenTwoTokensEjectsNobody(t *testing.T) {
	for pause, want := range map[time.Duration]int{time.Second: 0, 5 * time.Second: 1} {
		withModel(t, 2, func(m *model) {
			c := ask(m, "0")
			for range 3 {
				time.Sleep(time.Second)
				c.Worked()
			}
			giveUp(c, pause)
			if m.Ejected() != want {
				t.Errorf("after a pause of %s, %d servers are ejected", pause, m.Ejected())
			}
		})
	}
}
