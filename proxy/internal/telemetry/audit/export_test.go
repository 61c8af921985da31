package audit

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

func TestRecordsWaitThroughAnOutage(t *testing.T) {
	for name, tc := range map[string]struct {
		trouble http.HandlerFunc
		failure auditlog.Failure
	}{
		"down":   {nil, auditlog.Unreachable},
		"silent": {hang, auditlog.Unreachable},
		"429":    {respond(429), auditlog.Overloaded}, "502": {respond(502), auditlog.Overloaded},
		"503": {respond(503), auditlog.Overloaded}, "504": {respond(504), auditlog.Overloaded},
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, rejecting, func(t *testing.T, b *bed) {
				b.fail(tc.trouble)
				b.isDown.Store(tc.trouble == nil)
				for range 10 {
					b.request(200 << 10)
				}
				pass(time.Minute)
				b.want("exported 0", auditlog.State{Failure: tc.failure})
				b.heal()
				pass(exportTimeout + 2*maxBackoff)
				b.want("exported 10", auditlog.State{})
				delivered := map[string]bool{}
				for _, span := range b.Spans() {
					delivered[string(span.SpanId)] = true
				}
				for _, id := range b.offered {
					if !delivered[id] {
						t.Fatal("a span changed its ID between attempts")
					}
				}
				if len(delivered) != 10 || b.buffer.size() != 0 {
					t.Errorf("%d spans arrived, and the buffer holds %d bytes", len(delivered), b.buffer.size())
				}
			})
		})
	}
}

func TestRetryAfterIsHonored(t *testing.T) {
	// The clock of a bubble starts at this midnight.
	for _, header := range []string{"60", "Sat, 01 Jan 2000 00:01:00 GMT"} {
		withBed(t, auditlog.Settings{}, func(_ *testing.T, b *bed) {
			b.fail(respond(http.StatusTooManyRequests, "Retry-After", header))
			b.request(1)
			pass(time.Second)
			b.heal()
			pass(58 * time.Second)
			b.want("exported 0", auditlog.State{Failure: auditlog.Overloaded})
			pass(2 * time.Second)
			b.want("exported 1", auditlog.State{})
		})
	}
}

var refusals = map[string]http.HandlerFunc{
	"400": respond(400), "401": respond(401), "403": respond(403), "404": respond(404), "500": respond(500),
	"a login page":      respond(200, "Content-Type", "text/html"),
	"a redirect":        respond(http.StatusTemporaryRedirect, "Location", "http://collector.test/elsewhere"),
	"a partial success": func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("\x0a\x02\x08\x01")) },
}

func TestRejectKeepsRefusedRecords(t *testing.T) {
	for name, trouble := range refusals {
		t.Run(name, func(t *testing.T) {
			withBed(t, rejecting, func(t *testing.T, b *bed) {
				b.fail(trouble)
				for range 300 {
					b.request(4 << 10)
				}
				if pass(10 * time.Minute); b.request(1) || !isRefusal(b.State().Failure) || !b.State().Holding {
					t.Errorf("a request was served, or the state is %+v", b.State())
				}
				b.heal()
				pass(time.Minute)
				b.want("exported 300", auditlog.State{})
			})
		})
	}
}

func TestDropDoesNotRetryRefusedRecords(t *testing.T) {
	for name, trouble := range refusals {
		t.Run(name, func(t *testing.T) {
			withBed(t, auditlog.Settings{}, func(t *testing.T, b *bed) {
				b.fail(trouble)
				b.request(1)
				pass(time.Second)
				b.request(1) // This record waits until a probe succeeds.
				pass(time.Minute)
				b.heal()
				pass(time.Minute)
				b.want("exported 1, refused 1", auditlog.State{Dropping: true})
				if len(b.offered) != 1 {
					t.Errorf("%d records were sent to the failing endpoint", len(b.offered))
				}
			})
		})
	}
}

func TestDropCountsAPartialSuccess(t *testing.T) {
	for contentType, body := range map[string]string{
		"application/x-protobuf": "\x0a\x02\x08\x02", "application/json": `{"partialSuccess":{"rejectedSpans":"2","errorMessage":"it quotes a prompt"}}`,
	} {
		withBed(t, auditlog.Settings{}, func(t *testing.T, b *bed) {
			b.failIf(func(e *export) bool { return len(e.records) > 0 }, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", contentType)
				_, _ = w.Write([]byte(body))
			})
			for range 5 {
				b.request(1)
			}
			pass(time.Minute)
			b.want("exported 3, refused 2", auditlog.State{Dropping: true})
			if len(b.offered) != 5 {
				t.Errorf("%d spans were sent", len(b.offered))
			}
		})
	}
}

func TestRejectServesNothingBeforeTheFirstExport(t *testing.T) {
	for name, trouble := range map[string]http.HandlerFunc{"silent": hang, "503": respond(503), "404": respond(404)} {
		synctest.Test(t, func(t *testing.T) {
			b := &bed{t: t}
			b.fail(trouble)
			defer b.start(rejecting)()
			start := time.Now()
			if b.Begin(&chat, Prompt{}).Check(t.Context(), research) == nil || b.request(1) || !b.State().Rejecting || time.Since(start) > startTimeout {
				t.Errorf("%s: after %v, the state is %+v", name, time.Since(start), b.State())
			}
			b.heal()
			if pass(time.Minute); b.State().Rejecting || b.Begin(&chat, Prompt{}).Check(t.Context(), research) != nil || !b.request(1) {
				t.Errorf("%s: the log has not recovered: %+v", name, b.State())
			}
		})
	}
}

func TestTheFirstRequestsWaitForASlowEndpoint(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &bed{t: t}
		b.fail(func(http.ResponseWriter, *http.Request) { time.Sleep(3 * time.Second) })
		defer b.start(rejecting)()
		b.want("exported 0", auditlog.State{Starting: true})
		if !b.request(1) {
			t.Error("the request was rejected")
		}
		pass(time.Minute)
	})
}

func TestARecordThatIsAlwaysRefusedLosesOnlyItsContent(t *testing.T) {
	const poison = 666
	for _, others := range []int{0, 500} {
		for _, name := range []string{"400", "403", "500", "a partial success"} {
			withBed(t, rejecting, func(t *testing.T, b *bed) {
				b.failIf(func(e *export) bool { return e.hasPromptOf(poison) }, refusals[name])
				for i := range others + 1 {
					if i == others/2 {
						b.request(poison)
					} else {
						b.request(1)
					}
				}
				pass(15 * time.Second)
				b.want(fmt.Sprint("exported ", others), auditlog.State{Failure: auditlog.RecordsRefused})
				pass(time.Minute)
				b.want(fmt.Sprint("exported ", others, ", stripped 1"), auditlog.State{Stripping: true})
				last := b.Spans()[others]
				if last.Get("gangway.audit.content_refused") != "true" || promptSize(last) != 0 || last.Get("gen_ai.request.model") != "m" {
					t.Errorf("%s: the record is %v", name, last)
				}
			})
		}
	}
}

func TestContentIsKeptUnlessTheRecordIsAtFault(t *testing.T) {
	var mu sync.Mutex
	random, exports := rand.New(rand.NewPCG(1, 1)), 0 //nolint:gosec // The test must be repeatable.
	locked := func(f func() bool) func(*export) bool {
		return func(*export) bool {
			mu.Lock()
			defer mu.Unlock()
			return f()
		}
	}
	for name, applies := range map[string]func(*export) bool{
		"only probes are stored":      func(e *export) bool { return len(e.records) > 0 },
		"the size limit is below all": func(e *export) bool { return e.hasPromptOf(100) },
		"one of two replicas fails":   locked(func() bool { exports++; return exports%2 == 0 }),
		"four of five exports fail":   locked(func() bool { return random.IntN(5) > 0 }),
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, rejecting, func(_ *testing.T, b *bed) {
				b.failIf(applies, respond(http.StatusInternalServerError))
				served := 0
				for range 200 {
					if b.request(100) {
						served++
					}
					pass(7 * time.Second)
				}
				b.heal()
				pass(time.Minute)
				b.want(fmt.Sprint("exported ", served), auditlog.State{})
			})
		})
	}
}

func TestARecordThatCrashesTheEndpointDoesNotHoldBackOthers(t *testing.T) {
	const poison = 666
	for name, trouble := range map[string]http.HandlerFunc{
		"502": respond(http.StatusBadGateway), "503": respond(http.StatusServiceUnavailable), "silence": hang,
		"a reset": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, rejecting, func(_ *testing.T, b *bed) {
				b.failIf(func(e *export) bool { return e.hasPromptOf(poison) }, trouble)
				b.request(poison)
				for range 100 {
					for range 5 {
						b.request(1)
					}
					pass(5 * time.Second)
				}
				pass(30 * time.Minute)
				if name == "503" { // This could be a rate limit, so the record keeps its content.
					b.heal()
					pass(time.Minute)
					b.want("exported 501", auditlog.State{})
				} else {
					b.want("exported 500, stripped 1", auditlog.State{})
				}
			})
		})
	}
}

func TestABacklogPassesASizeLimitThatClosesTheConnection(t *testing.T) {
	withBed(t, rejecting, func(_ *testing.T, b *bed) {
		b.failIf(func(e *export) bool { return e.ContentLength > 200<<10 }, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
		for range 40 {
			b.request(20 << 10)
		}
		pass(10 * time.Second)
		b.want("exported 40", auditlog.State{})
	})
}

func TestAStoppingPodDoesNotWaitForALongRetryAfter(t *testing.T) {
	withBed(t, auditlog.Settings{}, func(_ *testing.T, b *bed) {
		b.fail(respond(http.StatusTooManyRequests, "Retry-After", "300"))
		b.request(1)
		pass(time.Second)
		b.heal()
		b.Close(0)
		b.want("exported 1", auditlog.State{})
	})
}

func TestARateLimitIsSpentOnRecords(t *testing.T) {
	withBed(t, rejecting, func(_ *testing.T, b *bed) {
		var last time.Time
		b.failIf(func(*export) bool {
			b.mu.Lock()
			defer b.mu.Unlock()
			if time.Since(last) < 10*time.Second {
				return true
			}
			last = time.Now()
			return false
		}, respond(http.StatusTooManyRequests, "Retry-After", "10"))
		for range 10 {
			b.request(600 << 10)
		}
		pass(2 * time.Minute)
		b.want("exported 10", auditlog.State{})
	})
}

func TestCloseFlushes(t *testing.T) {
	withBed(t, auditlog.Settings{}, func(_ *testing.T, b *bed) {
		b.isDown.Store(true)
		for range 30 {
			b.request(500 << 10)
		}
		pass(time.Minute)
		late, _ := b.begin(research, 1)
		time.AfterFunc(time.Second, func() {
			b.heal()
			late.End(&Facts{})
		})
		b.Close(0)
		b.want("exported 31", auditlog.State{})
	})
}

func TestCloseWaitsLongerOnlyForServedRecordsWithReject(t *testing.T) {
	const extraTime = 10 * time.Minute
	for name, tc := range map[string]struct {
		action           auditlog.OnFailure
		served           int
		outage, duration time.Duration
		counts           string
	}{
		"no served request":  {auditlog.Reject, 0, time.Hour, flushTimeout, "exported 0"},
		"Drop":               {auditlog.Drop, 3, time.Hour, flushTimeout, "exported 0, unsent 3"},
		"a short outage":     {auditlog.Reject, 3, 2 * time.Minute, 2 * time.Minute, "exported 4"},
		"a very long outage": {auditlog.Reject, 3, time.Hour, flushTimeout + extraTime, "exported 0, unsent 3"},
	} {
		withBed(t, auditlog.Settings{OnFailure: tc.action}, func(t *testing.T, b *bed) {
			b.isDown.Store(true)
			for range tc.served {
				b.request(1)
			}
			b.Begin(&chat, Prompt{}).End(&Facts{})
			start := time.Now()
			defer time.AfterFunc(tc.outage, b.heal).Stop()
			b.Close(extraTime)
			want := auditlog.State{Dropping: strings.Contains(tc.counts, "unsent")}
			if tc.outage == time.Hour {
				want.Failure = auditlog.Unreachable
			}
			b.want(tc.counts, want)
			took := time.Since(start)
			if took < tc.duration || took > tc.duration+maxBackoff || b.State().Holding || strings.Contains(b.logged, `"records"=3`) != want.Dropping {
				t.Errorf("%s: Close took %v and logged %s", name, took, b.logged)
			}
		})
	}
}
