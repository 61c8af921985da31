package ads

import (
	"context"
	"errors"
	"net"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	apitypes "k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// disguisedStream hides a client feature from the control plane.
type disguisedStream struct {
	grpc.ClientStream
	hidden string
	// acknowledgedRoutes is set when the Client replies to a response for the last of the types.
	acknowledgedRoutes *atomic.Bool
}

func (s disguisedStream) SendMsg(m any) error {
	r := m.(*discoveryv3.DeltaDiscoveryRequest)
	if r.GetNode() != nil {
		r.Node.ClientFeatures = slices.DeleteFunc(r.Node.ClientFeatures, func(f string) bool { return f == s.hidden })
	} else if r.GetTypeUrl() == resource.RouteType {
		s.acknowledgedRoutes.Store(true)
	}
	return s.ClientStream.SendMsg(m)
}

func TestAnOutdatedProxyStopsServingAndANewOneIsNeverReady(t *testing.T) {
	resources := store.New(prometheus.NewRegistry())
	server := discovery.New(resources, logr.Discard(), prometheus.NewRegistry()).GRPC(nil)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	built, err := xds.Build(snapshot(200))
	if err != nil {
		t.Fatal(err)
	}
	resources.Publish(apitypes.NamespacedName{Namespace: "ai", Name: "llm"}, built)

	// run runs a proxy until it has had a response for each type and holds the given number of resources. It returns
	// whether the proxy is ready.
	run := func(hidden, file string, want int) bool {
		t.Helper()
		var acknowledged atomic.Bool
		connection, err := grpc.NewClient(l.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithStreamInterceptor(
			func(ctx context.Context, d *grpc.StreamDesc, c *grpc.ClientConn, method string, open grpc.Streamer, o ...grpc.CallOption) (grpc.ClientStream, error) {
				s, err := open(ctx, d, c, method, o...)
				return disguisedStream{s, hidden, &acknowledged}, err
			}))
		if err != nil {
			t.Fatal(err)
		}
		p := proxy.New(proxy.Options{Listen: func(string) (net.Listener, error) { return net.Listen("tcp", "127.0.0.1:0") }})
		var held atomic.Int64
		client := &Client{Node: "ai/llm/pod-0", Connection: connection, File: file, Apply: func(r *routing.Resources) error {
			err := p.Apply(r)
			if err == nil {
				held.Store(int64(len(r.Listeners) + len(r.Routes) + len(r.VirtualHosts) + len(r.Clusters)))
			}
			return err
		}}
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() { defer close(ended); client.Run(ctx) }()
		defer func() { cancel(); <-ended; p.Close(); _ = connection.Close() }()
		gangwaytesting.Eventually(t, "the proxy has its configuration", func(context.Context) error {
			return errors.Join(gangwaytesting.Equal(true, acknowledged.Load()), gangwaytesting.Equal(int64(want), held.Load()))
		})
		return client.Configured()
	}
	file := filepath.Join(t.TempDir(), "configuration")
	expectSavedTypes := func(want int) {
		t.Helper()
		if saved, err := read(file); err != nil || len(saved) != want {
			t.Fatalf("the state file has resources of %d types, want %d: %v", len(saved), want, err)
		}
	}

	if !run("", file, 4) {
		t.Error("a current proxy is not ready")
	}
	expectSavedTypes(4)
	run(xds.BaselineFeature, file, 0)
	expectSavedTypes(0)
	if run(xds.BaselineFeature, "", 0) {
		t.Error("a new outdated proxy is ready, so it would replace a Pod that serves")
	}
}
