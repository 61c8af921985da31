package health

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/keepalive"
)

// silentEngine says how a server that has no output answers the data plane's questions.
type silentEngine struct {
	// token is the status of a request for a token, or 0 for no answer.
	token int
	// stepTime is how often its counters move. It is 0 for an engine without counters.
	stepTime time.Duration
	isSGLang bool
}

const never = 1000 * time.Hour

func (e silentEngine) answers() func(*http.Request) (int, string) {
	start := time.Now()
	return func(r *http.Request) (int, string) {
		switch path := r.URL.Path; {
		case r.Method == http.MethodPost, path == "/health_generate":
			return e.token, "{}"
		case path == "/v1/models" && e.isSGLang:
			return http.StatusOK, `{"data":[{"owned_by":"sglang"}]}`
		case path == "/v1/loads" && e.isSGLang:
			return http.StatusOK, fmt.Sprintf(`{"loads":[{"max_running_requests":8,"total_prefill_steps":%d}]}`, time.Since(start)/e.stepTime)
		case path == "/metrics" && e.stepTime > 0 && !e.isSGLang:
			return http.StatusOK, fmt.Sprintln("vllm:kv_cache_usage_perc", int(time.Since(start)/e.stepTime))
		}
		return http.StatusNotFound, ""
	}
}

// keptCall is a call whose client gets keep-alives.
type keptCall struct {
	*Call
	gate *keepalive.Gate
	ctx  context.Context
	// silentSince is when the call began.
	silentSince time.Time
}

func (m *model) askKept(address string) *keptCall {
	ctx, end := context.WithCancelCause(m.t.Context())
	c := &keptCall{ask(m, address), &keepalive.Gate{}, ctx, time.Now()}
	c.gate.NoteProgress()
	c.Watch(c.gate, end)
	m.t.Cleanup(c.end)
	return c
}

func (c *keptCall) end() {
	c.server.group.mu.Lock()
	defer c.server.group.mu.Unlock()
	if !c.HasEnded() {
		c.End()
	}
}

const keptAlive, muted, ended = "kept alive", "without keep-alives", "ended"

func (m *model) expectAfter(wait time.Duration, c *keptCall, want string, ejected int) {
	m.t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	got := muted
	if errors.Is(context.Cause(c.ctx), responsewatch.ErrFrozen) {
		got = ended
	} else if c.gate.IsOpen(c.silentSince) {
		got = keptAlive
	}
	if got != want || m.Ejected() != ejected {
		m.t.Errorf("after %s, the call is %s, and %d servers are ejected; want %s and %d", time.Since(c.silentSince), got, m.Ejected(), want, ejected)
	}
}

func (m *model) silence(e silentEngine) {
	m.lineOf(m.members[0].Server).set(func(l *line) { l.answer = e.answers() })
}

func TestWhatBecomesOfACallWithKeepAlives(t *testing.T) {
	for name, tc := range map[string]struct {
		engine silentEngine
		want   string
	}{
		"a frozen engine":                     {silentEngine{stepTime: never}, ended},
		"a frozen SGLang":                     {silentEngine{stepTime: never, isSGLang: true}, ended},
		"a frozen engine with a full queue":   {silentEngine{stepTime: never, token: http.StatusServiceUnavailable}, ended},
		"an engine without metrics":           {silentEngine{}, muted},
		"an engine that refuses the check":    {silentEngine{stepTime: never, token: http.StatusUnauthorized}, muted},
		"a long prompt":                       {silentEngine{stepTime: time.Second}, keptAlive},
		"a long prompt in SGLang":             {silentEngine{stepTime: time.Second, isSGLang: true}, keptAlive},
		"a long prompt in slow steps":         {silentEngine{stepTime: 17 * time.Second}, keptAlive},
		"a long prompt behind a key":          {silentEngine{stepTime: time.Second, token: http.StatusUnauthorized}, keptAlive},
		"an engine with room for another job": {silentEngine{token: http.StatusOK}, keptAlive},
	} {
		t.Run(name, func(t *testing.T) {
			withModel(t, 2, func(m *model) {
				m.silence(tc.engine)
				c, ejected := m.askKept("0"), 1
				if tc.want == keptAlive {
					ejected = 0
				}
				m.expectAfter(2*MinWatchPeriod-1, c, keptAlive, 0)
				m.expectAfter(1, c, tc.want, ejected)
				m.expectAfter(5*time.Minute, c, tc.want, ejected)
			})
		})
	}
}

func TestACallThatCannotMoveIsEndedLater(t *testing.T) {
	for servers := 1; servers <= 2; servers++ {
		withModel(t, servers, func(m *model) {
			m.silence(silentEngine{stepTime: never})
			c := m.askKept("0")
			if servers > 1 {
				c.Worked()
			}
			m.expectAfter(2*MinWatchPeriod, c, muted, servers-1)
			m.expectAfter(2*MinWatchPeriod-1, c, muted, servers-1)
			m.expectAfter(1, c, ended, servers-1)
		})
	}
}

func TestKeepAlivesReturnWithOutput(t *testing.T) {
	withModel(t, 2, func(m *model) {
		m.silence(silentEngine{})
		first, second := m.askKept("0"), m.askKept("0")
		m.expectAfter(time.Minute, first, muted, 1)
		second.end() // It goes to another server.
		m.expectAfter(0, second, keptAlive, 1)

		time.Sleep(time.Hour)
		probe := m.askKept("0")
		m.expectAfter(0, probe, muted, 1)
		first.Worked()
		m.expectAfter(0, probe, keptAlive, 0)
	})
}

func TestAModelIsFrozenOnlyIfNoServerCanWork(t *testing.T) {
	for name, tc := range map[string]struct {
		engine  silentEngine
		servers int
		want    bool
	}{
		"the only engine is frozen": {silentEngine{stepTime: never}, 1, true},
		"another server is left":    {silentEngine{stepTime: never}, 2, false},
		"a long prompt":             {silentEngine{stepTime: time.Second}, 1, false},
		"an engine without metrics": {silentEngine{}, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			withModel(t, tc.servers, func(m *model) {
				m.silence(tc.engine)
				c := m.askKept("0")
				time.Sleep(time.Minute)
				c.end()
				if got := m.IsFrozen(); got != tc.want {
					t.Errorf("IsFrozen returns %t after the call has ended", got)
				}
				ask(m, "0").Worked()
				if m.IsFrozen() {
					t.Error("the model is still frozen after output")
				}
			})
		})
	}
}

func TestAnEngineWithOutputIsNotExamined(t *testing.T) {
	withModel(t, 2, func(m *model) {
		m.lineOf(m.members[0].Server).set(func(l *line) {
			l.answer = func(r *http.Request) (int, string) {
				t.Errorf("the engine has got a request for %s", r.URL.Path)
				return 0, ""
			}
		})
		waiting, running := m.askKept("0"), ask(m, "0")
		for range 20 {
			m.expectAfter(MinWatchPeriod-time.Second, waiting, keptAlive, 0)
			running.Worked()
		}
		waiting.end()
		time.Sleep(time.Hour) // The client of the other call has its own timeout.
	})
}

func TestOnlyProgressKeepsACallAliveForMoreThanTenMinutes(t *testing.T) {
	for e, want := range map[silentEngine]string{{token: http.StatusOK}: muted, {stepTime: time.Second}: keptAlive} {
		withModel(t, 2, func(m *model) {
			m.silence(e)
			m.expectAfter(11*time.Minute, m.askKept("0"), want, 0)
		})
	}
}
