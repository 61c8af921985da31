package ads

import (
	"context"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"github.com/go-logr/logr/testr"
	"github.com/google/go-cmp/cmp"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// controlPlane lets the test send the responses of each stream.
type controlPlane struct {
	discoveryv3.UnimplementedAggregatedDiscoveryServiceServer
	t       *testing.T
	address string
	streams chan *stream
	stop    func()
}

type stream struct {
	discoveryv3.AggregatedDiscoveryService_DeltaAggregatedResourcesServer
	t    *testing.T
	end  chan error
	sent map[string]string
}

func newControlPlane(t *testing.T) *controlPlane {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c, server := &controlPlane{t: t, address: l.Addr().String(), streams: make(chan *stream)}, grpc.NewServer()
	discoveryv3.RegisterAggregatedDiscoveryServiceServer(server, c)
	go func() { _ = server.Serve(l) }()
	c.stop = server.Stop
	t.Cleanup(server.Stop)
	return c
}

// DeltaAggregatedResources implements ADS.
func (c *controlPlane) DeltaAggregatedResources(s discoveryv3.AggregatedDiscoveryService_DeltaAggregatedResourcesServer) error {
	next := &stream{s, c.t, make(chan error), map[string]string{}}
	select {
	case c.streams <- next:
	case <-s.Context().Done():
		return s.Context().Err()
	}
	select {
	case err := <-next.end:
		return err
	case <-s.Context().Done():
		return s.Context().Err()
	}
}

// next returns the next stream, and the versions that the data plane has by type.
func (c *controlPlane) next() (*stream, map[string]map[string]string) {
	c.t.Helper()
	var s *stream
	select {
	case s = <-c.streams:
	case <-time.After(2 * time.Minute):
		c.t.Fatal("the data plane does not connect")
	}
	versions := map[string]map[string]string{}
	for range types {
		r, err := s.Recv()
		if err != nil {
			c.t.Fatal(err)
		}
		if r.GetNode().GetId() != "ai/llm/pod-0" || !cmp.Equal(r.GetResourceNamesSubscribe(), []string{"*"}) {
			c.t.Errorf("request %v", r)
		}
		versions[r.GetTypeUrl()] = r.GetInitialResourceVersions()
	}
	return s, versions
}

// send sends all resources that changed, and returns the reasons for which they were refused.
func (s *stream) send(snapshot *ir.Snapshot) string {
	s.t.Helper()
	built, err := xds.Build(snapshot)
	if err != nil {
		s.t.Fatal(err)
	}
	var refused []string
	for _, typeURL := range types {
		if set := built.Sets[typeURL]; set != nil && s.sent[typeURL] != set.Version {
			s.sent[typeURL] = set.Version
			if reason := s.respond(&discoveryv3.DeltaDiscoveryResponse{TypeUrl: typeURL, Nonce: set.Version, Resources: set.Resources}); reason != "" {
				refused = append(refused, reason)
			}
		}
	}
	return strings.Join(refused, "; ")
}

// respond sends a response and returns the reason for which it was refused, or nothing.
func (s *stream) respond(r *discoveryv3.DeltaDiscoveryResponse) string {
	s.t.Helper()
	if err := s.Send(r); err != nil {
		s.t.Fatal(err)
	}
	answer, err := s.Recv()
	if err != nil {
		s.t.Fatal(err)
	}
	if answer.GetTypeUrl() != r.GetTypeUrl() || answer.GetResponseNonce() != r.GetNonce() {
		s.t.Errorf("answer %v to the response %s of type %s", answer, r.GetNonce(), r.GetTypeUrl())
	}
	return answer.GetErrorDetail().GetMessage()
}

// dataPlane is a Proxy with a Client.
type dataPlane struct {
	t       *testing.T
	address string
	// applied has the result of the first configuration.
	applied chan error
	// stop ends the Client and waits until it has.
	stop func()
}

func start(t *testing.T, c *controlPlane, file string) *dataPlane {
	t.Helper()
	connection, err := Connect(c.address, "")
	if err != nil {
		t.Fatal(err)
	}
	d := &dataPlane{t: t, applied: make(chan error, 1)}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	d.address = l.Addr().String()
	p := proxy.New(proxy.Options{Listen: func(string) (net.Listener, error) { return l, nil }})
	client := &Client{Node: "ai/llm/pod-0", Connection: connection, File: file, Log: testr.New(t), Apply: func(r *routing.Resources) error {
		err := p.Apply(r)
		select {
		case d.applied <- err:
		default:
		}
		return err
	}}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		client.Run(ctx)
	}()
	d.stop = func() {
		cancel()
		<-done
		p.Close()
		_ = connection.Close()
	}
	t.Cleanup(d.stop)
	return d
}

// status returns that of the response to a request.
func (d *dataPlane) status() int {
	d.t.Helper()
	r, err := http.Get("http://" + d.address + "/") //nolint:noctx // On loopback.
	if err != nil {
		d.t.Fatal(err)
	}
	defer r.Body.Close() //nolint:errcheck // Read only.
	_, _ = io.Copy(io.Discard, r.Body)
	return r.StatusCode
}

func snapshot(status int) *ir.Snapshot {
	return &ir.Snapshot{
		Listeners: []ir.Listener{{Port: 80, Chains: []ir.Chain{{Table: "http"}}}},
		Tables: []ir.RouteTable{{Name: "http", Hosts: []ir.Host{{Domain: "*", Routes: []*ir.Route{{
			Name: "all", Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/"}}, Status: status,
		}}}}}},
		Backends: []ir.Backend{{Name: "llm", Protocol: ir.HTTP1}},
	}
}

func TestTheLastGoodConfigurationRemainsInForce(t *testing.T) {
	c, file := newControlPlane(t), filepath.Join(t.TempDir(), "configuration")
	d := start(t, c, file)
	s, versions := c.next()
	for typeURL, v := range versions {
		if len(v) > 0 {
			t.Errorf("a new data plane has versions of %s: %v", typeURL, v)
		}
	}
	if refused := s.send(snapshot(201)); refused != "" || d.status() != 201 {
		t.Fatalf("status %d, refused: %s", d.status(), refused)
	}

	// A bad resource changes nothing, and the next good one is accepted.
	bad := snapshot(202)
	bad.Endpoints = []ir.Endpoints{{Backend: "llm", Addresses: []ir.Endpoint{{Address: "pod", Port: 80}}}}
	if refused := s.send(bad); !strings.Contains(refused, `ClusterLoadAssignment "llm": address is TCP "pod"`) {
		t.Errorf("refused: %q", refused)
	}
	if refused := s.send(snapshot(203)); refused != "" || d.status() != 203 {
		t.Errorf("status %d, refused: %s", d.status(), refused)
	}
	for name, r := range map[string]*discoveryv3.DeltaDiscoveryResponse{
		"was not requested":            {TypeUrl: "type.googleapis.com/other", Nonce: "1"},
		"must match the response type": {TypeUrl: types[0], Nonce: "2", Resources: []*discoveryv3.Resource{{Name: "a"}}},
	} {
		if refused := s.respond(r); !strings.Contains(refused, name) {
			t.Errorf("refused: %q, want %q", refused, name)
		}
	}

	// Another replica of the control plane sends only what has changed.
	s.end <- status.Error(codes.Unavailable, "shutdown")
	s, versions = c.next()
	built, err := xds.Build(snapshot(203))
	if err != nil {
		t.Fatal(err)
	}
	routes := resource.RouteType
	if diff := cmp.Diff(map[string]string{"http": built.Sets[routes].Get("http").GetVersion()}, versions[routes]); diff != "" {
		t.Errorf("versions after a new connection (-want +got):\n%s", diff)
	}
	if got := d.status(); got != 203 {
		t.Errorf("status %d after a new connection", got)
	}
	if refused := s.respond(&discoveryv3.DeltaDiscoveryResponse{TypeUrl: types[0], Nonce: "3", RemovedResources: []string{"llm"}}); refused != "" {
		t.Errorf("refused: %s", refused)
	}

	// Without the control plane, the file has the configuration.
	d.stop()
	c.stop()
	d = start(t, c, file)
	if err := <-d.applied; err != nil {
		t.Fatal(err)
	}
	if got := d.status(); got != 203 {
		t.Errorf("status %d after a restart without the control plane", got)
	}
	saved, err := read(file)
	if err != nil || len(saved[types[0]]) != 0 || len(saved[routes]) != 1 {
		t.Errorf("the file has %v: %v", saved, err)
	}
}
