package upstream

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/health/quarantine"
)

// forSeeds runs a test on a simulated clock.
func forSeeds(t *testing.T, seeds uint64, test func(*testing.T, *rand.Rand)) {
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, rand.New(rand.NewPCG(seed, 0))) })
		})
	}
}

func upTo(random *rand.Rand, limit time.Duration) time.Duration {
	return time.Duration(random.Int64N(int64(limit)))
}

func randomFragile(t *testing.T, random *rand.Rand) *fragile {
	f := newFragile(t, 1+random.IntN(6))
	if random.IntN(2) == 0 {
		f.leavesEndpoints, f.restartTime = true, 40*time.Second
		f.crashesTo = []condition{exited, failsAll}[random.IntN(2)]
	}
	return f
}

// askInnocently begins up to 30 questions of some clients within 3 seconds.
func (f *fragile) askInnocently(random *rand.Rand, clients ...string) map[*question]*error {
	results := map[*question]*error{}
	for i := range random.IntN(4) * 10 {
		q := &question{client: clients[random.IntN(len(clients))], text: fmt.Sprint(i), streams: random.IntN(2) == 0, takes: time.Second + upTo(random, 2*time.Second)}
		results[q] = f.insist(q, upTo(random, 3*time.Second), random)
	}
	return results
}

func expectBound(t *testing.T, q *question, result error) {
	t.Helper()
	wasAlone := len(q.kills) >= 2 && slices.Max(q.kills[:2]) == 1
	if len(q.kills) > 3 || wasAlone && len(q.kills) > 2 || !errors.Is(result, quarantine.ErrRefused) {
		t.Errorf("%q has ended servers with %v open requests, and its last error is %v", q.text, q.kills, result)
	}
}

func expectAnswers(t *testing.T, results map[*question]*error) {
	t.Helper()
	for q, err := range results {
		if *err != nil {
			t.Errorf("%q of %s was cut %d times, and its last error is %v", q.text, q.client, q.cuts, *err)
		}
	}
}

func TestACrashingRequestEndsFewServersAndNoOtherIsRefused(t *testing.T) {
	forSeeds(t, 100, func(t *testing.T, random *rand.Rand) {
		f := randomFragile(t, random)
		innocents := f.askInnocently(random, "chat", "search", "agent")
		bad := &question{client: "batch", text: "bad", streams: random.IntN(2) == 0, takes: time.Millisecond + upTo(random, time.Second), crashes: true}
		result := f.insist(bad, upTo(random, 3*time.Second), random)
		f.running.Wait()
		expectBound(t, bad, *result)
		expectAnswers(t, innocents)
		f.expectNoTrace()
	})
}

func TestTheOthersBehindTheKeyOfACrashingRequestAreNotRefused(t *testing.T) {
	forSeeds(t, 50, func(t *testing.T, random *rand.Rand) {
		f := randomFragile(t, random)
		innocents := f.askInnocently(random, "chat")
		bad := &question{client: "chat", text: "bad", streams: random.IntN(2) == 0, takes: time.Millisecond + upTo(random, time.Second), crashes: true}
		result := f.insist(bad, 3*time.Second, random)
		f.running.Wait()
		expectBound(t, bad, *result)
		expectAnswers(t, innocents)
		f.expectNoTrace()
	})
}

// One of them can end the trial of a request that another has made a suspect. The bound comes first then.
func TestEachOfSeveralCrashingRequestsKeepsTheBound(t *testing.T) {
	forSeeds(t, 50, func(t *testing.T, random *rand.Rand) {
		f := randomFragile(t, random)
		innocents, culprits := f.askInnocently(random, "chat", "batch"), map[*question]*error{}
		for i := range 2 + random.IntN(2) {
			bad := &question{client: "batch", text: fmt.Sprint("bad ", i), streams: random.IntN(2) == 0, takes: time.Millisecond + upTo(random, time.Second), crashes: true}
			culprits[bad] = f.insist(bad, upTo(random, 3*time.Second), random)
		}
		f.running.Wait()
		for bad, result := range culprits {
			expectBound(t, bad, *result)
		}
		for q, err := range innocents {
			if *err != nil && q.cuts < 3 {
				t.Errorf("%q was open at only %d deaths, and its last error is %v", q.text, q.cuts, *err)
			}
		}
		f.expectNoTrace()
	})
}

func TestTroublesThatNoRequestCausesRefuseNone(t *testing.T) {
	troubles := map[string]func(*fragile){
		"a mesh resets all connections, again and again": func(f *fragile) {
			for i := range 5 {
				f.after(time.Duration(i+1)*time.Second, func() {
					for _, e := range f.engines {
						e.put(works)
					}
				})
			}
		},
		"a node with most servers restarts": func(f *fragile) {
			f.after(time.Second, func() {
				for _, e := range f.engines[1:] {
					f.kill(e, exited)
				}
			})
		},
		"one node after the other is lost": func(f *fragile) {
			for i, e := range f.engines {
				f.after(time.Duration(i+1)*time.Second, func() { f.kill(e, unreachable) })
			}
		},
		"a rollout cuts long answers": func(f *fragile) {
			for i, e := range f.engines {
				f.after(time.Duration(2*i+1)*time.Second, func() { e.isRouted = false; f.route() })
				f.after(time.Duration(2*i+2)*time.Second, func() { f.kill(e, exited) })
			}
		},
		"a role replica fails all requests for a minute": func(f *fragile) {
			f.restartTime = time.Minute
			f.after(time.Second, func() {
				f.kill(f.engines[0], failsAll)
				for _, e := range f.engines[1:] {
					e.isRouted = false
				}
				f.route()
			})
		},
	}
	for name, trouble := range troubles {
		t.Run(name, func(t *testing.T) {
			forSeeds(t, 12, func(t *testing.T, random *rand.Rand) {
				f := newFragile(t, 4)
				trouble(f)
				// Few enough people ask it that a copy can be alone on its server.
				popular := &question{client: "chat", text: "Give me ideas", streams: random.IntN(2) == 0, takes: 10 * time.Second}
				var results []*error
				for range 1 + random.IntN(6) {
					results = append(results, f.insist(popular, upTo(random, time.Second), random))
				}
				f.running.Wait()
				for _, result := range results {
					expectAnswers(t, map[*question]*error{popular: result})
				}
				f.expectNoTrace()
			})
		})
	}
}

// withSuspects returns a model of some servers, all of which have died twice with the questions open, and are back.
func withSuspects(t *testing.T, servers int, questions ...*question) *fragile {
	f := newFragile(t, servers)
	for range 2 {
		f.after(time.Second, func() {
			for _, e := range f.engines {
				f.kill(e, exited)
			}
		})
		if _, err := f.sendAtOnce(questions...); err == nil {
			t.Fatal("the deaths have failed no request")
		}
		time.Sleep(health.MaxEjection)
	}
	return f
}

// sendAtOnce returns the time of the slowest answer, and the errors.
func (f *fragile) sendAtOnce(questions ...*question) (slowest time.Duration, _ error) {
	start, errs := time.Now(), make([]error, len(questions))
	for i, q := range questions {
		f.running.Go(func() { errs[i] = f.send(q) })
	}
	f.running.Wait()
	return time.Since(start), errors.Join(errs...)
}

func TestHowLongSuspectsWaitForEachOther(t *testing.T) {
	const takes = 5 * time.Second
	for name, c := range map[string]struct {
		clients     int
		least, most time.Duration
	}{
		"those of one client only for the last at each death": {1, 2 * takes, 3 * takes},
		"those of many clients not for ever":                  {40, health.MaxTrialWait + takes, health.MaxTrialWait + takes},
	} {
		synctest.Test(t, func(t *testing.T) {
			var questions []*question
			for i := range 40 {
				questions = append(questions, &question{client: fmt.Sprint(i % c.clients), text: fmt.Sprint(i), takes: takes})
			}
			took, err := withSuspects(t, 1, questions...).sendAtOnce(questions...)
			took = took.Round(time.Second)
			if err != nil || took < c.least || took > c.most {
				t.Errorf("%s: the answers take %s with the error %v, want %s to %s", name, took, err, c.least, c.most)
			}
		})
	}
}

func TestTheCopiesOfASuspectEndOneServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bad := &question{client: "batch", text: "bad", takes: 2 * time.Second, crashes: true}
		var questions []*question
		for i := range 8 { // They keep it from being alone.
			questions = append(questions, &question{client: "chat", text: fmt.Sprint(i), takes: 2 * time.Second})
		}
		f := withSuspects(t, 3, append(questions, bad)...)
		if _, err := f.sendAtOnce(bad, bad, bad); !errors.Is(err, quarantine.ErrRefused) || len(bad.kills) != 1 {
			t.Errorf("three copies have ended %d servers, and got the error %v", len(bad.kills), err)
		}
	})
}
