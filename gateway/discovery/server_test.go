package discovery

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/xds"
)

func (f *fixture) expectEnd(reason string) {
	f.t.Helper()
	if got := testutil.ToFloat64(f.metrics.terminations.WithLabelValues(reason)); got != 1 {
		f.t.Errorf("%v streams ended with reason %s, want 1", got, reason)
	}
}

func isDelta(p player) bool {
	_, delta := p.(*deltaPlayer)
	return delta
}

func TestStreamWaitsForTheFirstSnapshot(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		p := all(connect())
		expect(t, "before the first snapshot", accept(p))
		f.publish("a")
		if got := accept(p); len(got) != 4 {
			t.Errorf("after the first snapshot: got %q, want a response for each of 4 types", got)
		}
	})
}

func TestMakeBeforeBreak(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		p := all(connect())
		accept(p)
		f.publish("b")
		if isDelta(p) {
			expect(t, "from backend a to b", accept(p),
				"Cluster +b", "ClusterLoadAssignment +b", "RouteConfiguration +80", "Cluster -a", "ClusterLoadAssignment -a")
		} else {
			expect(t, "from backend a to b", accept(p),
				"Cluster b a", "ClusterLoadAssignment b", "RouteConfiguration 80", "Cluster b")
		}
		expect(t, "afterwards", accept(p))
	})
}

// Envoy acknowledges a Cluster when it has the endpoints.
func TestRoutesWaitUntilClustersCanBeUsed(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		p := all(connect())
		accept(p)
		f.publish("a", "b")
		for _, want := range []string{"Cluster", "ClusterLoadAssignment"} {
			if got := p.receive(); !strings.HasPrefix(got, want+" ") {
				t.Errorf("got %q, want %s", got, want)
			}
		}
		p.answer(endpoints, "")
		if got := p.receive(); got != "" {
			t.Errorf("got %q before the Clusters were acknowledged", got)
		}
		p.answer(clusters, "")
		if got := p.receive(); typeOf(got) != routes {
			t.Errorf("got %q after the Clusters were acknowledged, want the routes", got)
		}
	})
}

func TestOneChangedEndpointIsOneResource(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a", "b", "c")
		p := all(connect())
		accept(p)
		f.publish("a", "b@10.0.0.2", "c")
		want := "ClusterLoadAssignment b"
		if isDelta(p) {
			want = "ClusterLoadAssignment +b"
		}
		expect(t, "after a change of b's endpoints", accept(p), want)
	})
}

func TestSubscriptionsByName(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a", "b")
		p := connect()
		mark := ""
		if isDelta(p) {
			mark = "+"
		}
		p.subscribe(endpoints, "a")
		expect(t, "a", accept(p), "ClusterLoadAssignment "+mark+"a")
		if isDelta(p) {
			p.subscribe(endpoints, "b")
		} else {
			p.subscribe(endpoints, "a", "b")
		}
		expect(t, "b in addition", accept(p), "ClusterLoadAssignment "+mark+"b")
		f.publish("a", "b", "c")
		expect(t, "a new backend that was not requested", accept(p))
	})
}

func TestDeltaUnsubscribe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.publish("a", "b")
		p := &deltaPlayer{f.delta(9), map[string]string{}}
		p.subscribe(endpoints, "a", "b")
		accept(p)
		p.requests <- &discoveryv3.DeltaDiscoveryRequest{TypeUrl: endpoints, ResourceNamesUnsubscribe: []string{"a"}}
		synctest.Wait()
		f.publish("a@10.0.0.2", "b@10.0.0.2")
		expect(t, "after a was unsubscribed", accept(p), "ClusterLoadAssignment +b")
		p.subscribe(endpoints, "missing")
		expect(t, "a resource that does not exist", accept(p), "ClusterLoadAssignment -missing")
		p.subscribe(endpoints, "b")
		expect(t, "a resource that is requested again", accept(p), "ClusterLoadAssignment +b")
	})
}

func TestReconnectedDeltaStreamGetsTheDifference(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		sets, err := f.publish("a", "b@10.0.0.2").For(nil)
		if err != nil {
			t.Fatal(err)
		}
		p := &deltaPlayer{f.delta(9), map[string]string{}}
		p.requests <- &discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: endpoints, InitialResourceVersions: map[string]string{
			"a": sets[endpoints].Get("a").GetVersion(), "b": "old", "c": "old",
		}}
		if got := accept(p); strings.Join(got, ", ") != "ClusterLoadAssignment +b, ClusterLoadAssignment -c" {
			t.Errorf("got %q, want the new version of b, and that c was removed", got)
		}
	})
}

func TestClientsWithTheFeatureGetVirtualHostsAlone(t *testing.T) {
	for _, features := range [][]string{nil, {xds.VirtualHostsFeature}} {
		synctest.Test(t, func(t *testing.T) {
			f := newFixture(t)
			f.publish("a")
			p := &deltaPlayer{f.delta(9), map[string]string{}}
			p.requests <- &discoveryv3.DeltaDiscoveryRequest{Node: &corev3.Node{Id: node.Id, ClientFeatures: features}, TypeUrl: resource.VirtualHostType}
			p.subscribe(routes)
			accept(p)
			f.publish("b")
			want := "RouteConfiguration +80"
			if features != nil {
				want = "VirtualHost +80/*"
			}
			expect(t, fmt.Sprintf("changed route with the features %v", features), accept(p), want)
		})
	}
}

func TestStaleNonceIsIgnored(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		p := connect()
		p.subscribe(clusters)
		p.subscribe(routes)
		accept(p)
		f.publish("b")
		// This answers the response before.
		p.answer(clusters, "")
		if got := p.receive(); typeOf(got) != clusters {
			t.Fatalf("got %q, want the Clusters", got)
		}
		if got := p.receive(); got != "" {
			t.Errorf("got %q before the Clusters were acknowledged", got)
		}
	})
}

func TestRefusedRoutesKeepTheirBackends(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		p := all(connect())
		accept(p)
		f.publish("b")
		for r := p.receive(); r != ""; r = p.receive() {
			refusal := ""
			if typeOf(r) == routes {
				refusal = "route all is not supported"
			}
			if strings.Contains(r, "-a") || r == "Cluster b" {
				t.Errorf("%q removes the backend of the routes that are in force", r)
			}
			p.answer(typeOf(r), refusal)
		}
		if got := testutil.ToFloat64(f.metrics.refused.WithLabelValues("RouteConfiguration")); got != 1 {
			t.Errorf("%v refused responses were counted, want 1", got)
		}
		f.publish("c")
		got := accept(p)
		if last := got[len(got)-1]; typeOf(got[2]) != routes || typeOf(last) != clusters && typeOf(last) != endpoints {
			t.Errorf("the next snapshot: got %q, want the routes again, and then the removal of earlier backends", got)
		}
	})
}

func TestRefusedResourcesAreSentWithTheNextVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.publish("a", "b")
		p := &deltaPlayer{f.delta(9), map[string]string{}}
		p.subscribe(endpoints)
		p.receive()
		p.answer(endpoints, "a is not valid")
		expect(t, "after the refusal", accept(p))
		f.publish("a@10.0.0.2", "b")
		expect(t, "after the correction of a", accept(p), "ClusterLoadAssignment +a +b")
	})
}

func TestAckTimeout(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		p := connect()
		p.subscribe(clusters)
		p.receive()
		time.Sleep(ackTimeout - time.Millisecond)
		p.subscribe(listeners)
		time.Sleep(time.Millisecond)
		if got := p.end(); !strings.Contains(got, "no response to "+clusters) {
			t.Errorf("the stream ended with %q", got)
		}
		f.expectEnd(ackTimedOut)
	})
}

func TestSendTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t)
		f.publish("a")
		// This client does not read.
		p := &deltaPlayer{f.delta(0), map[string]string{}}
		p.subscribe(clusters)
		time.Sleep(sendTimeout)
		if got := p.end(); !strings.Contains(got, "not received within 5s") {
			t.Errorf("the stream ended with %q", got)
		}
		f.expectEnd(sendTimedOut)
	})
}

func TestNewerStreamSupersedes(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		f.publish("a")
		older, newer := connect(), connect()
		older.subscribe(clusters)
		newer.subscribe(clusters)
		if got := older.end(); !strings.Contains(got, node.Id+" opened another stream") {
			t.Errorf("the stream ended with %q", got)
		}
		f.expectEnd(superseded)
		if got := accept(newer); len(got) != 1 {
			t.Errorf("the newer stream got %q, want the Clusters", got)
		}
		if len(f.nodes) != 1 {
			t.Errorf("%d data planes are registered, want 1", len(f.nodes))
		}
	})
}

func TestStopEndsAllStreams(t *testing.T) {
	variants(t, func(t *testing.T, f *fixture, connect func() player) {
		p := connect()
		f.Stop()
		p.end()
		f.expectEnd(shutdown)
		if got := testutil.ToFloat64(f.metrics.streams); got != 0 {
			t.Errorf("%v streams are counted, want 0", got)
		}
	})
}

func TestClientEndsTheStream(t *testing.T) {
	for reason, end := range map[string]func(deltaClient){
		clientDisconnect: func(c deltaClient) { close(c.requests) },
		streamError:      func(c deltaClient) { c.broken <- status.Error(codes.Internal, "malformed message") },
	} {
		t.Run(reason, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newFixture(t)
				c := f.delta(9)
				end(c)
				c.end()
				f.expectEnd(reason)
			})
		})
	}
}

func TestInvalidRequests(t *testing.T) {
	for name, test := range map[string]struct {
		request *discoveryv3.DeltaDiscoveryRequest
		want    string
	}{
		"no node":      {&discoveryv3.DeltaDiscoveryRequest{TypeUrl: clusters}, `node.id is ""`},
		"unknown type": {&discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: "type.googleapis.com/a.B"}, `type_url "type.googleapis.com/a.B" is not served`},
		"no type":      {&discoveryv3.DeltaDiscoveryRequest{Node: node}, `type_url "" is not served`},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newFixture(t)
				c := f.delta(9)
				c.requests <- test.request
				got := c.end()
				if !strings.Contains(got, test.want) {
					t.Errorf("the stream ended with %q, want %q", got, test.want)
				}
				f.expectEnd(invalidRequest)
			})
		})
	}
}
