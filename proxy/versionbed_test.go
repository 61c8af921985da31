package proxy

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

func sortedAddresses(servers ...ir.Endpoint) (addresses []string) {
	for _, e := range servers {
		addresses = append(addresses, net.JoinHostPort(e.Address, fmt.Sprint(e.Port)))
	}
	slices.Sort(addresses)
	return addresses
}

// withOneOldServer makes all servers new but the last.
func withOneOldServer(s *ir.Snapshot) {
	servers := s.Endpoints[0].Addresses
	s.Backends[0].Balancing.Versions = &balancing.Versions{Comparison: "next", New: sortedAddresses(servers[:len(servers)-1]...)}
}

func onAllErrors(s *ir.Snapshot) { s.Backends[0].Balancing.Versions.AllErrors = true }

// holdRollout gives a server the failed version. Like the control plane, it marks that server as draining for Envoy.
func holdRollout(s *ir.Snapshot, server int) {
	failed := &s.Endpoints[0].Addresses[server]
	failed.Draining = true
	s.Backends[0].Balancing.Versions = &balancing.Versions{Failed: sortedAddresses(*failed)}
}

// These are the servers of newRollout, in the order of their turns.
const firstNew, secondNew, onlyOld = 0, 1, 2

// markerChat fails only at secondNew.
var markerChat = strings.Replace(streamedChat, "hi", "marker", 1)

// newRollout starts two new servers and an old server. The handlers are for firstNew and onlyOld.
func newRollout(t *testing.T, atNew, atOld func(http.ResponseWriter, fleetCall), changes ...func(*ir.Snapshot)) *fleet {
	t.Helper()
	return newFleet(t, 3, func(w http.ResponseWriter, c fleetCall) {
		isMarker := strings.Contains(c.body, "marker")
		switch {
		case c.Method == http.MethodGet:
		case isMarker && c.number == secondNew:
			answerWith(http.StatusInternalServerError, engineError)(w, c.Request)
		case isMarker, c.number == secondNew:
			streaming(answered)(w, c.Request)
		case c.number == firstNew:
			atNew(w, c)
		default:
			atOld(w, c)
		}
	}, slices.Insert(changes, 0, withOneOldServer)...).orderTurns(t)
}

// always ignores which replica has got a call.
func always(h http.HandlerFunc) func(http.ResponseWriter, fleetCall) {
	return func(w http.ResponseWriter, c fleetCall) { h(w, c.Request) }
}

// evidence returns what the data plane would report now, or nil.
func (b *bed) evidence() *revisionerrors.Evidence { return b.upstream.Load().Sample()["llm"].Evidence }

func (b *bed) awaitEvidence(t *testing.T, isComplete func(*revisionerrors.Evidence) bool) (e *revisionerrors.Evidence) {
	t.Helper()
	gangwaytesting.Eventually(t, "the data plane reports its evidence", func(context.Context) error {
		e = b.evidence()
		if e == nil || !isComplete(e) {
			return fmt.Errorf("it reports %+v", e)
		}
		return nil
	})
	return e
}

// expectContradictions is for newRollout. Contradictions are counted in the background, so it causes a further contradiction
// as bob, and waits for that.
func (b *fleet) expectContradictions(t *testing.T, want int) {
	t.Helper()
	for range 3 {
		b.takeReached()
		b.ask(t, "bob", "", markerChat)
		reached := b.takeReached()
		if slices.Contains(reached, secondNew) {
			break
		}
	}
	e := b.awaitEvidence(t, func(e *revisionerrors.Evidence) bool {
		return slices.Contains(e.Clients, "bob") && e.New.Contradictions > want
	})
	if e.New.Contradictions != want+1 {
		t.Errorf("the evidence is %+v, want %d contradictions beside bob's", e, want)
	}
}

func (b *fleet) expectReached(t *testing.T, want ...int) {
	t.Helper()
	reached := b.takeReached()
	if !slices.Equal(reached, want) {
		t.Fatalf("the calls went to the servers %v, want %v", reached, want)
	}
}
