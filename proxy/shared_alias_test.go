package proxy

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func TestAConversationStaysWithItsModelInAllDataPlanes(t *testing.T) {
	s := newHost(t).sharing("weight: 75", "weight: 25").snapshot()
	planes, got := []*bed{newBed(t, s), newBed(t, s)}, map[string]int{}
	for conversation := range 200 {
		first := planes[0].whoAnswers(t, turnOf("chat", conversation, 0))
		if later := planes[1].whoAnswers(t, turnOf("chat", conversation, 3)); later != first {
			t.Fatalf("conversation %d got %s, and then %s", conversation, first, later)
		}
		got[first]++
	}
	if canary := got["200 new"]; canary < 30 || canary > 70 || canary+got["200 old"] != 200 {
		t.Errorf("got %v", got)
	}
	planes[0].expectAnswers(t, map[string]string{chatOf("old"): "^200 a got", chatOf("new"): "^200 b got"})
}

func TestClientsWhoBeginAlikeAreDivided(t *testing.T) {
	clients := strings.Fields("a b c d e f g h i j k l")
	b, seen := newBed(t, newHost(t).sharing("weight: 1", "weight: 1").tokenPolicy("Gateway", "llm", "", clients...).snapshot()), map[string]bool{}
	for _, client := range clients {
		seen[b.whoAnswers(t, turnOf("chat", 0, 0), "X-Api-Key: sk-"+client)] = true
	}
	if !seen["200 old"] || !seen["200 new"] {
		t.Errorf("got %v", seen)
	}
}

func TestAnotherModelAnswersAnAliasOnlyWhileOneHasNoServer(t *testing.T) {
	for name, tc := range map[string]struct {
		canary http.HandlerFunc
		want   string
	}{
		"it works":             {countingServer, "200 new"},
		"it has no server":     {nil, "200 old"},
		"it crashes":           {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, "200 old"},
		"it loads again":       {failsWith(503), "200 old"},
		"it is full":           {failsWith(429), "429 new"},
		"it refuses a request": {failsWith(400), "400 new"},
	} {
		t.Run(name, func(t *testing.T) {
			newBed(t, newHost(t).sharing("weight: 0", "weight: 100").served(countingServer, tc.canary)).expectAnswerers(t, tc.want)
		})
	}
	t.Run("its Service is deleted before its route", func(t *testing.T) {
		h := newHost(t).sharing("weight: 9", "weight: 1")
		h.Services = slices.DeleteFunc(h.Services, func(s *corev1.Service) bool { return s.Name == "a" })
		newBed(t, h.snapshot()).expectAnswerers(t, "200 new")
	})
	t.Run("the alias is its fallback", func(t *testing.T) {
		newBed(t, newHost(t).sharing("weight: 1", "weight: 1, fallback: chat").served(countingServer, failsWith(500))).expectAnswerers(t, "200 old")
	})
	t.Run("none has a server, and one has a fallback", func(t *testing.T) {
		h := newHost(t).sharing("weight: 1, fallback: small", "weight: 1").model("c", "models: [small]")
		newBed(t, h.served(nil, nil)).expectAnswerers(t, "200 small")
	})
}

func TestOnlyARequestThatWasDueToASleepingModelWakesIt(t *testing.T) {
	for _, tc := range []struct {
		weight, sender string
		wakes          bool
	}{{"weight: 1", asAlice, true}, {"weight: 0", asAlice, false}, {"weight: 1", asBob, false}} {
		s := hostWithKeys(t).sharing("weight: 1", tc.weight).tokenPolicy("HTTPRoute", "b", onlyAlice).served(countingServer, nil)
		s.Backends[1].ScaleToZero = demand.Settings{Model: "b", Idle: time.Hour, Hold: time.Millisecond, MaxHeld: 1}
		b := newBed(t, s)
		b.expectAnswerers(t, "200 old", tc.sender)
		if wakes := b.Demand()["b"] == demand.Active; wakes != tc.wakes {
			t.Errorf("%v: the demand is %v", tc, b.Demand())
		}
	}
}

func TestTheModelThatWakesFirstAnswersForItsAlias(t *testing.T) {
	asleep := func(old, canary http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).sharing("weight: 1", "weight: 1").served(old, canary)
		for i, model := range []string{"a", "b"} {
			s.Backends[i].ScaleToZero = demand.Settings{Model: model, Idle: time.Hour, Hold: time.Hour, MaxHeld: 1}
		}
		return s
	}
	b := newBed(t, asleep(nil, nil))
	var client sync.WaitGroup
	defer client.Wait()
	client.Go(func() { b.expectAnswers(t, map[string]string{chatOf("chat"): "^200 "}) })
	awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
	if b.Demand()["a"] == demand.Active {
		b.apply(t, asleep(nil, countingServer))
	} else {
		b.apply(t, asleep(countingServer, nil))
	}
}

func TestACanaryThatFailsToStartWakesTheModelWithoutAShare(t *testing.T) {
	asleep := func(old http.HandlerFunc) *ir.Snapshot {
		s := newHost(t).sharing("weight: 0", "weight: 1").served(old, nil)
		for i, model := range []string{"a", "b"} {
			s.Backends[i].ScaleToZero = demand.Settings{Model: model, Idle: time.Hour, Hold: time.Hour, MaxHeld: 1, FailsToStart: model == "b"}
		}
		return s
	}
	b := newBed(t, asleep(nil))
	var client sync.WaitGroup
	defer client.Wait()
	client.Go(func() { b.expectAnswerer(t, "chat", "200 old") })
	awaitMetric(t, "the request waits", b.metrics.models.Waiting, 1)
	if got := b.Demand(); got["a"] != demand.Active {
		t.Errorf("the demand is %v", got)
	}
	b.apply(t, asleep(countingServer))
}

func TestASharedAliasIsNoWayAroundAGuard(t *testing.T) {
	const both = "200 new, 200 old"
	even := func() *host { return hostWithKeys(t).sharing("weight: 1", "weight: 1") }
	for private, other := range map[string]string{"a": "200 new", "b": "200 old"} {
		b := newBed(t, even().tokenPolicy("HTTPRoute", private, onlyAlice).snapshot())
		b.expectAnswerers(t, both, asAlice)
		b.expectAnswerers(t, other, asBob)
		b.expectAnswerers(t, "401")
	}
	newBed(t, even().tokenPolicy("HTTPRoute", "b", onlyAlice).served(nil, countingServer)).expectAnswerers(t, "503 old", asBob)
	newBed(t, even().tokenPolicy("HTTPRoute", "a", onlyAlice).tokenPolicy("HTTPRoute", "b", onlyAlice).snapshot()).expectAnswerers(t, "404", asBob)
	newBed(t, newHost(t).sharing("weight: 1", "weight: 1").requireKey("a").snapshot()).expectAnswerers(t, "200 new")

	newBed(t, newHost(t).sharing("weight: 1", "weight: 1, paths: [/v1/embeddings]").snapshot()).expectAnswerers(t, "200 old")
	newBed(t, newHost(t).sharing("weight: 1", "weight: 1, paths: [/v1, /v1/chat]").snapshot()).expectAnswerers(t, both)

	s := even().snapshot()
	addProbe(t, s, "guard", "ai/b/")
	newBed(t, s).expectAnswerers(t, "200 old, 403", asAlice, "X-Do: reply")
}

func TestNoOtherNamespaceSharesAnAliasOrIsAFallback(t *testing.T) {
	for name, h := range map[string]*host{"old": newHost(t).sharing("weight: 1", "weight: 1"), "big": newHost(t).fallingBack("aliases: [chat]", "")} {
		s := h.served(nil, countingServer)
		for _, host := range s.Tables[0].Hosts {
			for _, r := range host.Routes {
				if r.Backends[0].Backend == s.Backends[1].Name {
					r.Name = "other-" + r.Name
				}
			}
		}
		newBed(t, s).expectAnswerers(t, "503 "+name)
	}
}

func TestASharedAliasIsListedOnceWithTheSmallestContext(t *testing.T) {
	lists := func(model, fields string) http.HandlerFunc {
		return answerWith(http.StatusOK, fmt.Sprintf(`{"data":[{"id":%q,%s}]}`, model, fields))
	}
	for fields, want := range map[string]int{`"max_model_len":100`: 100, `"max_model_len":900`: 500, `"meta":{"n_ctx":200}`: 200, `"other":1`: 500} {
		h := hostWithKeys(t).sharing("weight: 1", "weight: 1").tokenPolicy("HTTPRoute", "b", onlyAlice)
		b := newBed(t, h.served(lists("old", `"max_model_len":500`), lists("new", fields)))
		b.expectAnswers(t, map[string]string{"GET /v1/models": fmt.Sprintf(`\[{"id":"chat"[^}]*"max_model_len":%d[^}]*}+,{"id":"new"`, want)}, asAlice)
		b.expectAnswers(t, map[string]string{"GET /v1/models/chat": `"max_model_len":500`}, asBob)
	}
}

func TestAStoredResponseStaysWithItsModelUnderASharedAlias(t *testing.T) {
	_, endpoints := newStores(t, 2)
	plane := func(ofOld, ofNew string) *bed {
		s := newHost(t).sharing(ofOld, ofNew).snapshot()
		s.Endpoints[0].Addresses, s.Endpoints[1].Addresses = []ir.Endpoint{endpoints[0]}, []ir.Endpoint{endpoints[1]}
		return newBed(t, forSDK(s))
	}
	before, after := plane("weight: 1", "weight: 0"), plane("weight: 0", "weight: 1")
	useAllOperations(before.responses(t, "chat"), after.responses(t, "chat"))
	underOwnName := after.responses(t, "new").create("one", "").ID
	if got := before.responses(t, "chat").create("two", underOwnName); got.Instructions.OfString != "one two" {
		t.Errorf("got %s", got.RawJSON())
	}
}
