package discovery

import (
	"slices"
	"testing"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
)

var asEnvoy = agentFeatures(&corev3.Node{UserAgentName: "envoy"})

// envoySets has two backends, and a client certificate that none of them uses.
func envoySets(t *testing.T, protocolOfA ir.Protocol) map[string]*xds.Set {
	t.Helper()
	r, err := xds.Build(&ir.Snapshot{
		Backends:  []ir.Backend{{Name: "a", Protocol: protocolOfA}, {Name: "b", Protocol: ir.HTTP1}},
		Endpoints: []ir.Endpoints{{Backend: "a"}, {Backend: "b"}},
		Secrets:   []ir.Secret{{Name: "client", Certificate: []byte("PEM"), Key: []byte("PEM")}}, ClientCertificate: "client",
	})
	if err != nil {
		t.Fatal(err)
	}
	sets, err := r.For(asEnvoy)
	if err != nil {
		t.Fatal(err)
	}
	return sets
}

// endpointsSent returns those that are sent before anything is acknowledged: Envoy does not acknowledge warming Clusters.
func endpointsSent(s *session) (names []string) {
	var responses []*response
	for r := s.next(time.Now()); r != nil; r = s.next(time.Now()) {
		responses = append(responses, r)
	}
	for _, r := range responses {
		ack := &request{typeURL: r.typeURL, nonce: r.nonce}
		if !s.delta {
			ack.names = s.watches[r.typeURL].names
		}
		if s.handle(ack); r.typeURL == endpoints {
			for _, resource := range r.resources {
				names = append(names, resource.GetName())
			}
		}
	}
	return names
}

func TestEnvoyGetsTheEndpointsOfAChangedClusterAgain(t *testing.T) {
	for _, delta := range []bool{true, false} {
		s := newSession(delta)
		s.handle(&request{typeURL: clusters, features: asEnvoy})
		s.handle(&request{typeURL: endpoints, names: []string{"a", "b"}})
		s.publish(envoySets(t, ir.HTTP1))
		endpointsSent(s)
		s.publish(envoySets(t, ir.H2C))
		if got := endpointsSent(s); !slices.Equal(got, []string{"a"}) {
			t.Errorf("delta %t: the endpoints of %v are sent, want a", delta, got)
		}
		if !s.allAccepted() {
			t.Errorf("delta %t: the configuration is not in force without a request for the unused certificate", delta)
		}
	}
}

func TestEnvoyGetsTheEndpointsOfAClusterThatChangedWhileItWasAway(t *testing.T) {
	before := envoySets(t, ir.HTTP1)
	versions := func(typeURL string) map[string]string {
		return map[string]string{"a": before[typeURL].Get("a").GetVersion(), "b": before[typeURL].Get("b").GetVersion()}
	}
	s := newSession(true)
	s.publish(envoySets(t, ir.H2C))
	s.handle(&request{typeURL: clusters, features: asEnvoy, versions: versions(clusters)})
	s.next(time.Now())
	s.handle(&request{typeURL: endpoints, names: []string{"a", "b"}, versions: versions(endpoints)})
	if got := endpointsSent(s); !slices.Equal(got, []string{"a"}) {
		t.Errorf("the endpoints of %v are sent, want a", got)
	}
}

func TestEnvoyListensForIPv6IfItsPodHasSuchAnAddress(t *testing.T) {
	for addresses, want := range map[string]bool{"192.0.2.1": false, "2001:db8::1": true, "192.0.2.1,2001:db8::1": true} {
		metadata := &structpb.Struct{Fields: map[string]*structpb.Value{"podIPs": structpb.NewStringValue(addresses)}}
		if got := agentFeatures(&corev3.Node{UserAgentName: "envoy", Metadata: metadata}); slices.Contains(got, xds.IPv6Feature) != want {
			t.Errorf("%s: the features are %v", addresses, got)
		}
	}
}
