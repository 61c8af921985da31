package proxy

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

const poison = `{"model":"chat","stream":true,"messages":[{"role":"user","content":"poison"}]}`

// crashes are the ways in which an engine ends with a request open.
var crashes = map[string]func(http.ResponseWriter, fleetCall){
	"it exits":               func(_ http.ResponseWriter, c fleetCall) { c.exit() },
	"it exits after headers": func(w http.ResponseWriter, c fleetCall) { streaming()(w, c.Request); c.exit() },
	"it exits after a token": func(w http.ResponseWriter, c fleetCall) { streaming(tokenEvent)(w, c.Request); c.exit() },
	"it says that it died":   func(w http.ResponseWriter, c fleetCall) { streaming(eventOf(deadEngine))(w, c.Request) },
	"it gives any error":     func(w http.ResponseWriter, c fleetCall) { answerWith(500, engineError)(w, c.Request) },
	"it gives any error after a token": func(w http.ResponseWriter, c fleetCall) {
		streaming(tokenEvent, eventOf(engineError))(w, c.Request)
	},
}

// fragileFleet has six servers that poison ends. If its API server is left, a dead server fails all requests. An answer to
// the word "stay" ends only with its client or its server.
type fragileFleet struct {
	*fleet
	dead sync.Map
	// chats counts the open answers to the word "stay".
	chats atomic.Int32
}

// untilAnswer lets only an answer end the trial of a list, so that a slow machine can take its time for a crash.
func untilAnswer(o *Options) { o.listIsolationTime = waitLimit }

func newFragileFleet(t *testing.T, crash func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fragileFleet {
	return newFragileFleetWith(t, func(*Options) {}, crash, changes...)
}

func newFragileFleetWith(t *testing.T, option func(*Options), crash func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fragileFleet {
	b := &fragileFleet{}
	b.fleet = newFleetWith(t, option, 6, func(w http.ResponseWriter, c fleetCall) {
		switch _, isDead := b.dead.Load(c.number); {
		case isDead:
			w.WriteHeader(http.StatusInternalServerError)
		case strings.Contains(c.body, "poison"):
			b.dead.Store(c.number, true)
			crash(w, c)
		case strings.Contains(c.body, "stay"):
			b.chats.Add(1)
			defer b.chats.Add(-1)
			freezing(tokenEvent)(w, c.Request)
		case strings.Contains(c.body, `"prompt"`):
			c.Body = io.NopCloser(strings.NewReader(c.body))
			new(listEngine).ServeHTTP(w, c.Request)
		default:
			streaming(answered)(w, c.Request)
		}
	}, changes...)
	return b
}

func sizeOf(m *sync.Map) (size int) {
	for range m.Range {
		size++
	}
	return size
}

func (b *fragileFleet) expectDead(t *testing.T, want int) {
	t.Helper()
	if dead := sizeOf(&b.dead); dead != want {
		t.Errorf("%d servers have died, want %d", dead, want)
	}
}

func TestOneRequestEndsAtMostTwoServers(t *testing.T) {
	withRetry := func(s *ir.Snapshot) {
		s.Tables[0].Hosts[0].Routes[0].Retry = &ir.Retry{Attempts: 3, Statuses: []int{500}}
	}
	for variant, tc := range map[string]struct {
		path, body string
		change     func(*ir.Snapshot)
	}{
		"a chat":               {"", poison, func(*ir.Snapshot) {}},
		"a large chat":         {"", poison + strings.Repeat(" ", maxBuffered/2), func(*ir.Snapshot) {}},
		"a response":           {"/v1/responses", poison, func(*ir.Snapshot) {}},
		"a route with retries": {"", poison, withRetry},
	} {
		for name, crash := range crashes {
			t.Run(variant+"/"+name, func(t *testing.T) {
				b := newFragileFleet(t, crash, tc.change)
				for range 6 { // These leave a kept-alive connection to each server.
					b.ask(t, "bob", "", streamedChat)
				}
				var r *http.Response
				var text string
				for range 5 {
					r, text = b.ask(t, "alice", tc.path, tc.body)
				}
				b.expectDead(t, 2)
				isRefusal := r.StatusCode == http.StatusUnprocessableEntity && strings.Contains(text, `"code":"request_quarantined"`)
				if !isRefusal || r.Header.Get("X-Should-Retry") != "false" {
					t.Errorf("the last try got status %d, %v and %s", r.StatusCode, r.Header, text)
				}
				b.expectMetric(t, "gangway_proxy_quarantined_requests_total", "total 1")
			})
		}
	}
}

// besideChats opens a stream of bob on each server, so that no request is alone there.
func (b *fragileFleet) besideChats(t *testing.T) {
	for i := range 6 {
		b.open(t, "bob", "", chatAbout(fmt.Sprint("stay ", i), `"stream":true`))
	}
}

// insist sends a request of alice until it is refused.
func (b *fragileFleet) insist(t *testing.T, path, body string) {
	t.Helper()
	for range 20 {
		if r, _ := b.ask(t, "alice", path, body); r.StatusCode == http.StatusUnprocessableEntity {
			return
		}
		// A client takes longer for its retry than the data plane for ending the other parts of a list.
		gangwaytesting.Eventually(t, "only the chats have slots", func(context.Context) error {
			if used := b.limits.queues.Usage()["llm"].Used; used > int(b.chats.Load()) {
				return fmt.Errorf("%d slots are used", used)
			}
			return nil
		})
	}
	t.Error("the request is not refused")
}

func TestARequestAmongOthersEndsThreeServers(t *testing.T) {
	for name, crash := range crashes {
		t.Run(name, func(t *testing.T) {
			b := newFragileFleet(t, crash)
			b.besideChats(t)
			b.insist(t, "", poison)
			b.expectDead(t, 3)
			if _, got := b.ask(t, "bob", "", chatAbout("again", `"stream":true`)); got != answered {
				t.Errorf("another request got %q", got)
			}
		})
	}
}

// listOf returns a list of 64 prompts with further members. poisoned is the index of the prompt that crashes engines, or -1.
func listOf(poisoned int, members string) string {
	prompts := make([]string, 64)
	for i := range prompts {
		prompts[i] = fmt.Sprintf(`"question %d"`, i)
	}
	if poisoned >= 0 {
		prompts[poisoned] = `"poison"`
	}
	return fmt.Sprintf(`{"model":"chat","prompt":[%s],%s}`, strings.Join(prompts, ","), members)
}

func withEightSlots(s *ir.Snapshot) {
	s.Backends[0].Balancing.Queue = balancing.Queue{RequestsPerServer: 8, MaxWaiting: 100, Timeout: time.Hour}
}

// onTwoServers delays a crash until two servers have got the poison, as the first parts of a list do.
func onTwoServers(crash func(http.ResponseWriter, fleetCall)) func(http.ResponseWriter, fleetCall) {
	var poisoned atomic.Int32
	both := make(pause)
	return func(w http.ResponseWriter, c fleetCall) {
		if poisoned.Add(1) == 2 {
			close(both)
		}
		<-both
		crash(w, c)
	}
}

func TestAListEndsNoMoreServersThanOneRequest(t *testing.T) {
	withRetry := func(s *ir.Snapshot) {
		withEightSlots(s)
		s.Tables[0].Hosts[0].Routes[0].Retry = &ir.Retry{Attempts: 1, Statuses: []int{500}}
	}
	for variant, tc := range map[string]struct {
		body   string
		change func(*ir.Snapshot)
		// inEachPart says that the list runs in parts, all of which have the poison.
		inEachPart bool
	}{
		"a parameter":          {listOf(-1, `"user":"poison"`), withEightSlots, true},
		"a stream":             {listOf(-1, `"user":"poison","stream":true`), withEightSlots, true},
		"several answers":      {listOf(-1, `"user":"poison","n":2`), withEightSlots, true},
		"short answers":        {listOf(-1, `"user":"poison","max_tokens":1`), withEightSlots, true},
		"a route with retries": {listOf(-1, `"user":"poison"`), withRetry, true},
		"no queue":             {listOf(-1, `"user":"poison"`), func(*ir.Snapshot) {}, false},
		"one prompt":           {listOf(5, `"user":"list"`), withEightSlots, false},
	} {
		for name, crash := range crashes {
			// The good parts of this list are answered without a stream, so no engine would send its bad part a token.
			if variant == "one prompt" && strings.HasSuffix(name, "after a token") {
				continue
			}
			for _, most := range []int{2, 3} {
				t.Run(fmt.Sprint(variant, "/", name, "/", most), func(t *testing.T) {
					trial, crash := func(o *Options) { o.listIsolationTime = time.Millisecond }, crash
					if tc.inEachPart {
						trial, crash = untilAnswer, onTwoServers(crash)
					}
					b := newFragileFleetWith(t, trial, crash, tc.change)
					if most == 3 {
						b.besideChats(t)
					}
					b.insist(t, "/v1/completions", tc.body)
					if dead := sizeOf(&b.dead); dead > most {
						t.Errorf("%d servers have died, want at most %d", dead, most)
					}
				})
			}
		}
	}
}

func TestAListOnHealthyServersUsesThemAll(t *testing.T) {
	var busy sync.Map
	allAreBusy := make(chan struct{})
	release := sync.OnceFunc(func() { close(allAreBusy) })
	b := newFleet(t, 6, func(w http.ResponseWriter, c fleetCall) {
		busy.Store(c.number, true)
		if sizeOf(&busy) == 6 {
			release()
		}
		c.Body = io.NopCloser(strings.NewReader(c.body))
		inTurn(pause(allAreBusy).serve, new(listEngine).ServeHTTP)(w, c.Request)
	}, withEightSlots)
	if _, got := b.ask(t, "alice", "/v1/completions", listOf(-1, `"user":"list"`)); !strings.Contains(got, `{"index":63,"text":"question 63"}`) {
		t.Errorf("the client got %s", got)
	}
}

func TestAListEndsTwoRoleReplicasWithRanks(t *testing.T) {
	var dead sync.Map
	b := newFleetWith(t, untilAnswer, 6, func(_ http.ResponseWriter, c fleetCall) {
		if c.Method == http.MethodPost {
			dead.Store(c.number, true)
			c.exit()
		}
	}, withEightSlots, func(s *ir.Snapshot) {
		ranks := &balancing.Ranks{Ports: map[string]balancing.PortRanks{}}
		for _, e := range s.Endpoints[0].Addresses {
			address := fmt.Sprint(e.Address, ":", e.Port)
			ranks.Ports[address] = balancing.PortRanks{Engine: balancing.VLLM, Count: 4, Replica: address}
		}
		s.Backends[0].Balancing.Ranks = ranks
	})
	(&fragileFleet{fleet: b}).insist(t, "/v1/completions", listOf(-1, `"user":"poison"`))
	if n := sizeOf(&dead); n != 2 {
		t.Errorf("%d role replicas have died, want 2", n)
	}
}

func TestAQuarantineHoldsOnlyThatRequestOfThatClient(t *testing.T) {
	b := newFragileFleet(t, crashes["it exits"])
	b.ask(t, "alice", "", poison)
	b.ask(t, "alice", "", poison)
	b.logged(t, http.StatusBadGateway, "127.0.0.1")
	b.logged(t, http.StatusUnprocessableEntity, "several of the model's servers crashed")
	b.refused(t, request.LimitQuarantine, 1)
	if _, got := b.ask(t, "alice", "", streamedChat); got != answered {
		t.Errorf("another request got %q", got)
	}
	b.ask(t, "bob", "", poison)
	b.expectDead(t, 4)
}

func TestAPolicyDisablesAndClearsTheQuarantine(t *testing.T) {
	b := newFragileFleet(t, crashes["it exits"])
	disable := func(isDisabled bool) {
		b.snapshot.Backends[0].Balancing.NoQuarantine = isDisabled
		b.apply(t, b.snapshot)
	}
	b.insist(t, "", poison)
	b.expectDead(t, 2)

	disable(true)
	disable(false)
	b.insist(t, "", poison)
	b.expectDead(t, 4)

	disable(true)
	for range 5 {
		if r, text := b.ask(t, "alice", "", poison); r.StatusCode == http.StatusUnprocessableEntity {
			t.Fatalf("the request is refused: %s", text)
		}
	}
	b.expectDead(t, 6)
}

func TestAFallbackAnswersARequestInQuarantine(t *testing.T) {
	s := modelWith("", nil)
	fragile := newFragileFleet(t, crashes["it exits"], func(of *ir.Snapshot) { s.Endpoints = of.Endpoints })
	b := newProviderBed(t, addProvider(t, s, streaming(answered)))
	for range 3 {
		if _, got := b.expectChat(t, http.StatusOK, poison); got != answered {
			t.Errorf("the client got %q", got)
		}
	}
	fragile.expectDead(t, 2)
}

func TestABadRequestIsNotQuarantined(t *testing.T) {
	b := newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
		if c.URL.Path != "/health" {
			answerWith(http.StatusInternalServerError, engineError)(w, c.Request)
		}
	})
	for range 5 {
		if r, text := b.ask(t, "alice", "", streamedChat); r.StatusCode != http.StatusInternalServerError || text != engineError {
			t.Errorf("got status %d and %s", r.StatusCode, text)
		}
	}
}

// Monitors and load tests send the same request again and again.
func TestASuccessClearsARequestOfEarlierDeaths(t *testing.T) {
	exits := make(chan struct{}, 1)
	b := newFleet(t, 6, func(w http.ResponseWriter, c fleetCall) {
		select {
		case <-exits:
			c.exit()
		default:
			streaming(answered)(w, c.Request)
		}
	})
	for range 4 {
		exits <- struct{}{}
		if _, got := b.ask(t, "alice", "", streamedChat); got != answered {
			t.Fatalf("the client got %q", got)
		}
	}
}

func TestStreamsThatAreCutAtHealthyServersAreNotQuarantined(t *testing.T) {
	var cuts atomic.Bool
	cuts.Store(true)
	b := newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
		if c.Method == http.MethodPost && cuts.Load() {
			inTurn(streaming(tokenEvent), closing)(w, c.Request)
		}
		streaming(answered)(w, c.Request)
	})
	for range 4 {
		if r, _ := b.ask(t, "alice", "", streamedChat); r.StatusCode != http.StatusOK {
			t.Fatalf("got status %d", r.StatusCode)
		}
	}
	cuts.Store(false)
	if _, got := b.ask(t, "alice", "", streamedChat); got != answered {
		t.Errorf("the client got %q", got)
	}
}

// The two servers of an SGLang pair get a request at the same time, so it can end both.
func TestAPairThatDiesCountsOnce(t *testing.T) {
	b := newRoles(t, newBootstrap(t), "pa1 da1 pb1 db1 pc1 dc1")
	var deadGroups sync.Map
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		if c.request.Method == http.MethodPost {
			deadGroups.Store(c.Group, true)
		}
		if _, isDead := deadGroups.Load(c.Group); isDead {
			answerWith(http.StatusInternalServerError, engineError)(w, c.request)
		}
		return true
	})
	b.expectChat(t, http.StatusInternalServerError, poison)
	if dead := sizeOf(&deadGroups); dead != 2 {
		t.Errorf("%d pairs have got the request before its client got an error, want 2", dead)
	}
}

func TestAListEndsAtMostThreePairs(t *testing.T) {
	b := newRolesWith(t, untilAnswer, newBootstrap(t), "pa1 da1 pb1 db1 pc1 dc1 pd1 dd1 pe1 de1 pf1 df1", withEightSlots)
	var deadGroups sync.Map
	b.intercept(func(w http.ResponseWriter, c *roleCall) bool {
		if c.request.Method == http.MethodPost {
			deadGroups.Store(c.Group, true)
		}
		if _, isDead := deadGroups.Load(c.Group); isDead {
			answerWith(http.StatusInternalServerError, engineError)(w, c.request)
		}
		return true
	})
	var got string
	for range 3 {
		got = b.answer(t, "POST /v1/completions "+listOf(-1, `"user":"poison"`), "Content-Type: application/json")
	}
	if dead := sizeOf(&deadGroups); dead > 3 || !strings.HasPrefix(got, "422 ") {
		t.Errorf("%d pairs have died, and the last try got %s", dead, got)
	}
}
