package proxy

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func checkedForHangs(s *ir.Snapshot) {
	s.Backends[0].Balancing.HealthCheck = balancing.HealthCheck{
		Generate: true, Interval: 20 * time.Millisecond, Timeout: time.Second, ReplaceAfter: time.Millisecond,
	}
}

func (b *rankedModel) awaitCheck(t *testing.T, address, result string) {
	t.Helper()
	b.expectMetric(t, "gangway_proxy_upstream_generate_check", fmt.Sprintf(`result=%q,server=%q} 1`, result, address))
}

func (b *rankedModel) expectEjections(t *testing.T, n int) {
	t.Helper()
	b.expectMetric(t, "gangway_proxy_upstream_ejections_total", fmt.Sprint("total ", n))
	b.expectEjected(t, n)
}

func TestAFrozenRankIsAvoidedAndReported(t *testing.T) {
	for name, l := range layouts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newRankedModel(t, l, 2, checkedForHangs)
			b.freeze("a3")
			hung, working := []string{b.replicas[0].ports[0].address()}, 7
			if l.experts {
				hung, working = nil, ranksOfAReplica
				for _, p := range b.replicas[0].ports {
					hung = append(hung, p.address())
				}
			}
			slices.Sort(hung)
			// The checks of the other ranks keep the counters of the port moving.
			gangwaytesting.Eventually(t, "the report names the ports", func(context.Context) error {
				got := [...]any{fmt.Sprint(b.upstream.Load().Sample()["llm"].Hung), len(b.backlogs(t))}
				return gangwaytesting.Equal([...]any{fmt.Sprint(hung), working}, got)
			})
			b.awaitCheck(t, hung[0], "hung")
			used := map[string]bool{}
			for range 2 * working {
				used[b.rankFor(t, chatAbout("hi"))] = true
			}
			if len(used) != working {
				t.Errorf("the ranks %v have answered, want %d", used, working)
			}
		})
	}
}

func TestARequestThatTimesOutGoesToAnotherReplicaOrRank(t *testing.T) {
	impatient := withTimeouts(balancing.Timeouts{FirstToken: 2 * time.Second})
	for name, tc := range map[string]struct {
		layout
		replicas int
	}{"with experts": {portForEach, 2}, "without": {onePort, 1}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newRankedModel(t, tc.layout, tc.replicas, impatient)
			chat := strings.Repeat("a conversation ", 100)
			home := b.rankFor(t, chatAbout(chat))
			b.logged(t, http.StatusOK, "")
			b.freeze(home)
			_, text := b.expectChat(t, http.StatusOK, chatAbout(chat+"goes on", asStream))
			if attempts := b.logged(t, http.StatusOK, "").Attempts; attempts != 2 || !strings.HasSuffix(text, doneEvent) {
				t.Errorf("got %s after %d attempts", text, attempts)
			}
		})
	}
}

func TestADeadPodIsOneEjection(t *testing.T) {
	for name, l := range map[string]layout{"one port": onePort, "a port for each rank": portForEach} {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, l, 2, withSettings(func(s *balancing.Settings) { s.Type = balancing.RoundRobin }))
			b.kill("a0")
			b.locked(func() { b.rank("a0").isDead = false }) // Each rank says that the engine has ended.
			attempts := 0
			for range 16 {
				if got := b.rankFor(t, chatAbout("hi")); got[0] != 'b' {
					t.Errorf("got an answer of %q", got)
				}
				attempts += b.logged(t, http.StatusOK, "").Attempts
			}
			if attempts != 17 {
				t.Errorf("%d requests have met the dead Pod, want 1", attempts-16)
			}
			b.expectEjections(t, 1)
		})
	}
	t.Run("that accepts no connections", func(t *testing.T) {
		b := newRankedModel(t, onePort, 1)
		b.replicas[0].exit()
		b.expectChat(t, http.StatusServiceUnavailable, chatAbout("hi"))
		b.expectMetric(t, "gangway_proxy_upstream_connection_failures_total", "total 1")
		b.expectEjections(t, 1)
	})
}

func TestNoAnswerLooksCompleteWhenARankDies(t *testing.T) {
	for path := range abortedStreams {
		open := func(t *testing.T, b *rankedModel, members ...string) func() (int, string) {
			c := b.begin(t, "80", strings.Replace(chatText(chatAbout("hold", members...), onRank(0)), "/v1/chat/completions", path, 1))
			b.awaitOpen(t, [...]int{1, 0, 0, 0})
			return func() (int, string) {
				response, err := http.ReadResponse(bufio.NewReader(c), nil)
				if err != nil {
					t.Fatal(err)
				}
				text, _ := io.ReadAll(response.Body)
				return response.StatusCode, string(text)
			}
		}
		for _, members := range [][]string{nil, {asStream}} {
			t.Run(fmt.Sprint(path, members), func(t *testing.T) {
				b := newRankedModel(t, onePort, 1)
				read := open(t, b, members...)
				b.kill("a1")
				status, text := read()
				looksComplete := slices.ContainsFunc([]string{"[DONE]", "message_stop", "response.completed"}, func(end string) bool { return strings.Contains(text, end) })
				if looksComplete || !strings.Contains(text, "the engine stopped") || members == nil && status != http.StatusBadGateway {
					t.Errorf("got %d %s", status, text)
				}
				b.expectFailures(t, "5xx", "1")
				b.expectEjections(t, 1)
			})
			t.Run(fmt.Sprint(path, members, " of a paused engine"), func(t *testing.T) {
				b := newRankedModel(t, onePort, 1)
				read := open(t, b, members...)
				b.locked(func() { b.isPaused = true })
				b.replicas[0].kill()
				if status, text := read(); status != http.StatusOK || text != abortedAnswers[path] && !strings.HasSuffix(text, abortedStreams[path]) {
					t.Errorf("got %d %s", status, text)
				}
			})
		}
	}
}

func TestOneRequestEndsAtMostTwoReplicasWithRanks(t *testing.T) {
	for name, l := range layouts {
		t.Run(name, func(t *testing.T) {
			b := newRankedModel(t, l, 4)
			for range 5 {
				b.answer(t, "POST /v1/chat/completions "+chatAbout("poison"))
			}
			dead := 0
			for _, replica := range b.replicas {
				if replica.dying.Err() != nil {
					dead++
				}
			}
			if dead != 2 {
				t.Errorf("%d replicas have died", dead)
			}
			b.rankFor(t, chatAbout("hi"))
		})
	}
}
