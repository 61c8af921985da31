package proxy

import (
	"net/http"
	"net/http/cookiejar"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestASessionLeavesAFailedVersionForGood(t *testing.T) {
	s := modelWith(balancing.RoundRobin, indexedServers(t, 3))
	s.Backends[0].Balancing.Session = balancing.Session{Name: "chat"}
	b := newBed(t, s)
	c := b.client(t)
	c.Jar, _ = cookiejar.New(nil)
	first := answeringServers(t, c)[0]
	holdRollout(s, first)
	b.apply(t, s)
	if got := answeringServers(t, c); len(got) != 1 || got[0] == first {
		t.Errorf("%v answer while server %d has the failed version", got, first)
	}
}

func TestAFailedVersionKeepsItsStoredResponses(t *testing.T) {
	for name, queue := range map[string]balancing.Queue{"without a queue": {}, "with a queue": {RequestsPerServer: 8, MaxWaiting: 8, Timeout: waitLimit}} {
		t.Run(name, func(t *testing.T) {
			stores, servers := newStores(t, 2)
			s := storing(modelWith(balancing.RoundRobin, servers))
			s.Backends[0].Balancing.Queue = queue
			b := newBed(t, s)
			c := b.responses(t, "chat")
			id := c.create("one", "").ID
			failed := slices.IndexFunc(stores, func(s *store) bool { return s.ownIDs() != nil })
			holdRollout(s, failed)
			onAllErrors(s)
			b.apply(t, s)
			for range 4 {
				c.create("other", "")
			}
			got, err := c.get(c.create("two", id).ID)
			if err != nil || got.Instructions.OfString != "one two" || len(stores[failed].ownIDs()) != 2 {
				t.Errorf("got %v and %v, and the failed version has %v", got, err, stores[failed].ownIDs())
			}
		})
	}
}

func TestAFailedVersionAnswersIfNoOldServerCan(t *testing.T) {
	for name, old := range map[string][]ir.Endpoint{
		"none is left":            nil,
		"it takes no connections": {refusingBackend(t)},
		"its queue is full":       {backend(t, answerWith(503, fullQueue))},
	} {
		t.Run(name, func(t *testing.T) {
			s := modelWith("", append(old, backend(t, streaming(answered))))
			holdRollout(s, len(old))
			newBed(t, s).expectChat(t, http.StatusOK, streamedChat)
		})
	}
}

func TestAHeldRolloutHasNoEvidenceToReport(t *testing.T) {
	b := newRollout(t, always(answerWith(400, clientError)), func(w http.ResponseWriter, c fleetCall) {
		if strings.Contains(c.body, "stall") {
			freezing(tokenEvent)(w, c.Request)
			return
		}
		streaming(answered)(w, c.Request)
	})
	b.expectContradictions(t, 0)

	s := b.snapshot
	s.Endpoints[0].Addresses = slices.Delete(s.Endpoints[0].Addresses, secondNew, secondNew+1)
	holdRollout(queued(s), firstNew)
	onAllErrors(s)
	b.apply(t, s)
	for range 2 {
		b.logged(t, http.StatusOK, "") // The slot of the old server is free then.
	}
	b.open(t, "bob", "", endlessStream)
	b.expectReached(t, onlyOld)
	for n := range 10 {
		_, got := b.ask(t, "alice", "", numberedChat(n))
		b.expectReached(t, firstNew, onlyOld)
		if e := b.evidence(); got != answered || e != nil {
			t.Fatalf("the client got %q, and the data plane reports %+v", got, e)
		}
	}
}
