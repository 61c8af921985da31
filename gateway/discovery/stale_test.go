package discovery

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
)

// scriptedFreshness confirms when confirmed is closed.
type scriptedFreshness struct {
	fresh       context.Context
	becomeStale func()
	confirmed   chan struct{}
}

func (f *fixture) scriptFreshness() *scriptedFreshness {
	s := &scriptedFreshness{confirmed: make(chan struct{})}
	s.fresh, s.becomeStale = context.WithCancel(context.Background())
	f.Freshness = s
	return s
}

func (s *scriptedFreshness) WhileFresh() context.Context { return s.fresh }

func (s *scriptedFreshness) Confirm(ctx context.Context) error {
	select {
	case <-s.confirmed:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func TestStreamIsServedFromTheConfirmationUntilTheReplicaIsStale(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		replica := f.scriptFreshness()
		f.publish("a")
		p := connect()
		p.subscribe(clusters)
		expect(t, "before the confirmation", accept(p))
		close(replica.confirmed)
		if got := accept(p); len(got) != 1 {
			t.Errorf("after the confirmation: got %q, want the Clusters", got)
		}
		replica.becomeStale()
		synctest.Wait()
		f.expectEnd(staleReplica)
	})
}

func TestStaleReplicaOnlyBootstrapsAnEmptyDataPlane(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.scriptFreshness().becomeStale()
		f.publish("a")
		if got := accept(all(connect())); len(got) != 4 {
			t.Errorf("got %q, want a response for each of 4 types", got)
		}
		if len(f.nodes) > 0 {
			t.Error("the data plane is registered, so it would get outdated shares of queues")
		}
		time.Sleep(bootstrapTime)
		synctest.Wait()
		f.expectEnd(staleReplica)
	})
}

func TestStaleReplicaSendsNothingToAConfiguredDataPlane(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.scriptFreshness().becomeStale()
		f.publish("a")
		delta, full, pod := f.delta(1), f.full(1), &corev3.Node{Id: "ai/llm/pod"}
		delta.requests <- &discoveryv3.DeltaDiscoveryRequest{Node: pod, TypeUrl: clusters, InitialResourceVersions: map[string]string{"b": "1"}}
		full.requests <- &discoveryv3.DiscoveryRequest{Node: pod, TypeUrl: clusters, VersionInfo: "1"}
		if delta.read() != nil || full.read() != nil {
			t.Error("a data plane got the older configuration")
		}
		expect(t, "the ends of the streams", []string{delta.end(), full.end()}, errStale.message, errStale.message)
	})
}
