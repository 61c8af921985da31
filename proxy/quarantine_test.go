package proxy

import (
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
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

// fragileFleet has six servers that poison ends. If its API server is left, a dead one fails all requests.
type fragileFleet struct {
	*fleet
	dead sync.Map
}

func newFragileFleet(t *testing.T, crash func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fragileFleet {
	b := &fragileFleet{}
	b.fleet = newFleet(t, 6, func(w http.ResponseWriter, c fleetCall) {
		switch _, isDead := b.dead.Load(c.number); {
		case isDead:
			w.WriteHeader(http.StatusInternalServerError)
		case strings.Contains(c.body, "poison"):
			b.dead.Store(c.number, true)
			crash(w, c)
		default:
			streaming(answered)(w, c.Request)
		}
	}, changes...)
	return b
}

func (b *fragileFleet) expectDead(t *testing.T, want int) {
	t.Helper()
	dead := 0
	for range b.dead.Range {
		dead++
	}
	if dead != want {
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

func TestAQuarantineHoldsOnlyThatRequestOfThatClient(t *testing.T) {
	b := newFragileFleet(t, crashes["it exits"])
	b.ask(t, "alice", "", poison)
	b.ask(t, "alice", "", poison)
	b.logged(t, http.StatusBadGateway, "127.0.0.1")
	b.logged(t, http.StatusUnprocessableEntity, "two servers of the model have died")
	b.refused(t, request.LimitQuarantine, 1)
	if _, got := b.ask(t, "alice", "", streamedChat); got != answered {
		t.Errorf("another request got %q", got)
	}
	b.ask(t, "bob", "", poison)
	b.expectDead(t, 4)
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
	dead := 0
	for range deadGroups.Range {
		dead++
	}
	if dead != 2 {
		t.Errorf("%d pairs have got the request before its client got an error, want 2", dead)
	}
}
