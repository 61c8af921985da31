package upstream

import (
	"context"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// ask leases a server for a request that runs the model: the one with the address, unless that is avoided.
func ask(c *Cluster, address string) *lease {
	a := &Delivery{}
	for _, s := range c.servers {
		if s.Address == address {
			a.request.Session = s.id
		}
	}
	l, _ := c.pick(a, 0)
	l.awaitsEngine = true
	return l
}

// giveUp ends a lease as a client does that leaves after some time.
func giveUp(l *lease, after time.Duration) {
	time.Sleep(after)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	l.judge(ctx, nil, ctx.Err())
	l.release()
}

func withModel(t *testing.T, servers int, test func(*Cluster)) {
	t.Helper()
	synctest.Test(t, func(*testing.T) { test(cluster(routing.Cluster{Model: true}, nil, numbered(servers)...)) })
}

func TestWhenAServerIsSilent(t *testing.T) {
	for name, tc := range map[string]struct {
		before  func(c *Cluster, l *lease)
		waits   time.Duration
		ejected int
	}{
		"it sends nothing":            {func(*Cluster, *lease) {}, time.Second, 1},
		"the client changes its mind": {func(*Cluster, *lease) {}, minPatience - 1, 0},
		"the request runs no model":   {func(_ *Cluster, l *lease) { l.awaitsEngine = false }, time.Minute, 0},
		"it answers others":           {func(c *Cluster, _ *lease) { time.Sleep(10 * time.Second); ask(c, "0").Worked() }, 20 * time.Second, 0},
		"it stops amid its streams": {func(c *Cluster, l *lease) {
			time.Sleep(time.Minute)
			l.Worked()
			time.Sleep(time.Millisecond)
			ask(c, "0").Worked()
		}, time.Second, 1},
	} {
		withModel(t, 3, func(c *Cluster) {
			l := ask(c, "0")
			tc.before(c, l)
			giveUp(l, tc.waits)
			if c.ejected() != tc.ejected || (ask(c, "0").Address != "0") != (tc.ejected == 1) {
				t.Errorf("%s: %d servers are ejected", name, c.ejected())
			}
		})
	}
}

func TestALongPromptEndsTheEjectionWithItsFirstToken(t *testing.T) {
	withModel(t, 3, func(c *Cluster) {
		patient := ask(c, "0")
		giveUp(ask(c, "0"), time.Second)
		patient.answered()
		if c.ejected() != 1 {
			t.Error("headers have ended the ejection")
		}
		patient.Worked()
		if c.ejected() != 0 || c.servers[0].state.streak != 0 {
			t.Error("the server is still avoided")
		}
	})
}

func TestASilentServerIsTriedAgain(t *testing.T) {
	withModel(t, 3, func(c *Cluster) {
		first := silentEjections * balancing.DefaultOutliers.BaseEjection
		expect := func(after time.Duration, probed bool) *lease {
			t.Helper()
			time.Sleep(after)
			l := ask(c, "0")
			if (l.Address == "0") != probed {
				t.Fatalf("after %s a request went to server %s", after, l.Address)
			}
			return l
		}
		giveUp(ask(c, "0"), time.Second)
		expect(first-1, false)
		// The API server answers this one alone.
		list := expect(1, true)
		list.awaitsEngine = false
		list.answered()
		list.succeeded()
		list.release()

		probe := expect(0, true)
		expect(2*balancing.DefaultOutliers.Interval, false)
		giveUp(probe, 0)
		expect(2*first-1, false)
		expect(1, true).Worked()
		expect(0, true)
	})
}

func TestAnEjectionWithoutATrialExpires(t *testing.T) {
	withModel(t, 2, func(c *Cluster) {
		giveUp(ask(c, "0"), time.Second)
		time.Sleep(time.Hour)
		giveUp(ask(c, "1"), time.Second)
		if ask(c, "1").Address != "0" {
			t.Error("the retry goes to the silent server")
		}
	})
}

func TestAPickerDoesNotLeadToASilentServer(t *testing.T) {
	withModel(t, 2, func(c *Cluster) {
		giveUp(ask(c, "0"), time.Second)
		if l, _ := c.pick(&Delivery{request: Request{Preferred: []string{"0"}}}, 0); l.Address != "1" {
			t.Error("the retry goes to the silent server")
		}
	})
}

func TestAnImpatientClientEjectsAtMostHalf(t *testing.T) {
	for servers := 1; servers <= 5; servers++ {
		withModel(t, servers, func(c *Cluster) {
			for range 20 {
				giveUp(ask(c, ""), time.Second)
			}
			if c.ejected() != servers/2 {
				t.Errorf("%d of %d servers are ejected", c.ejected(), servers)
			}
		})
	}
}

// askFor is ask for a request of a kind.
func askFor(c *Cluster, address string, kind waitKind) *lease {
	l := ask(c, address)
	l.waits.first = kind
	return l
}

// answerAfter lets server 1 answer a request after each of the times.
func answerAfter(c *Cluster, kind waitKind, times ...time.Duration) {
	for _, wait := range times {
		l := askFor(c, "1", kind)
		time.Sleep(wait)
		l.Worked()
		l.release()
	}
}

func TestOnlyAnUnusualWaitCountsAgainstAServer(t *testing.T) {
	kindOf := func(path string, call engine.Call, size int64) waitKind {
		call.Operation = inference.Of(http.MethodPost, path)
		return new(Cluster).waitKindOf(&call, &http.Request{ContentLength: size})
	}
	var (
		answer     = kindOf("/v1/completions", engine.Call{}, 100)
		fewTokens  = kindOf("/v1/completions", engine.Call{MaxTokens: 8}, 100)
		stream     = kindOf("/v1/completions", engine.Call{Streams: true}, 100)
		longPrompt = kindOf("/v1/completions", engine.Call{Streams: true}, 200_000)
		vectors    = kindOf("/v1/embeddings", engine.Call{}, 100)
	)
	const fast, slow = 50 * time.Millisecond, 3 * time.Second
	type measured = map[waitKind]time.Duration
	for name, tc := range map[string]struct {
		measured measured
		kind     waitKind
		// Any number of clients may leave after the harmless time. One that waits for the telling time ejects the server.
		harmless, telling time.Duration
	}{
		"a slow answer":               {measured{answer: slow}, answer, slow, 2 * slow},
		"a fast answer":               {measured{answer: fast}, answer, minPatience - 1, time.Second},
		"the first answer":            {nil, answer, slow, time.Minute},
		"an answer among quick kinds": {measured{fewTokens: fast, stream: fast, vectors: fast, answer: slow}, answer, slow, 2 * slow},
		"a slow first token":          {measured{stream: slow}, stream, slow, 2 * slow},
		"a stream among slow answers": {measured{stream: fast, answer: time.Minute}, stream, minPatience - 1, time.Second},
		"a slow model's first stream": {measured{answer: time.Minute}, stream, slow, 2 * slow},
		"the first long prompt":       {measured{stream: fast}, longPrompt, 20 * time.Second, time.Minute},
		"slow embeddings":             {measured{vectors: slow, answer: fast}, vectors, slow, 2 * slow},
	} {
		withModel(t, 2, func(c *Cluster) {
			for kind, wait := range tc.measured {
				answerAfter(c, kind, wait, wait, wait)
			}
			for range 2 * maxUnanswered {
				giveUp(askFor(c, "0", tc.kind), tc.harmless)
			}
			if c.ejected() != 0 {
				t.Errorf("%s: clients that left after %s have ejected the server", name, tc.harmless)
			}
			giveUp(askFor(c, "0", tc.kind), tc.telling)
			if c.ejected() != 1 {
				t.Errorf("%s: the server stays after a silence of %s", name, tc.telling)
			}
		})
	}
}

func TestAFrozenServerIsFoundWhereWaitsVaryUpToTheClientsTimeout(t *testing.T) {
	withModel(t, 2, func(c *Cluster) {
		kind := waitKind{awaits: wholeAnswer}
		answerAfter(c, kind, slices.Repeat([]time.Duration{time.Second, 55 * time.Second}, 10)...)
		timeOut := func(clients, ejected int) {
			t.Helper()
			for range clients {
				giveUp(askFor(c, "0", kind), time.Minute)
			}
			if c.ejected() != ejected {
				t.Errorf("%d servers are ejected, want %d", c.ejected(), ejected)
			}
		}
		timeOut(maxUnanswered-1, 0)
		ask(c, "0").Worked()
		timeOut(maxUnanswered-1, 0)
		timeOut(1, 1)
	})
}

func TestLeavingASlowStreamBetweenTwoTokensEjectsNobody(t *testing.T) {
	for pause, want := range map[time.Duration]int{time.Second: 0, 5 * time.Second: 1} {
		withModel(t, 2, func(c *Cluster) {
			l := ask(c, "0")
			for range 3 {
				time.Sleep(time.Second)
				l.Worked()
			}
			giveUp(l, pause)
			if c.ejected() != want {
				t.Errorf("after a pause of %s, %d servers are ejected", pause, c.ejected())
			}
		})
	}
}
