package ads

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"path/filepath"
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	apitypes "k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy"
)

// TestNoRequestFailsWhileTheBackendChanges has Gangway's own control plane. Each change replaces the backend of the only
// route, so that a request fails if the route arrives before the backend, or if the old backend is removed too early.
func TestNoRequestFailsWhileTheBackendChanges(t *testing.T) {
	resources := store.New(prometheus.NewRegistry())
	server := discovery.New(resources, logr.Discard(), prometheus.NewRegistry()).GRPC(nil)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	publish := func(i int, backend netip.AddrPort) {
		name := fmt.Sprintf("llm-%d", i)
		s := snapshot(0)
		s.Tables[0].Hosts[0].Routes[0].Backends = []ir.WeightedBackend{{Backend: name, Weight: 1}}
		s.Backends = []ir.Backend{{Name: name, Protocol: ir.HTTP1}}
		s.Endpoints = []ir.Endpoints{{Backend: name, Addresses: []ir.Endpoint{{Address: backend.Addr().String(), Port: int32(backend.Port())}}}}
		r, err := xds.Build(s)
		if err != nil {
			t.Fatal(err)
		}
		resources.Publish(apitypes.NamespacedName{Namespace: "ai", Name: "llm"}, r)
	}
	backends := make([]netip.AddrPort, 2)
	var loaded [2]atomic.Bool
	for i := range backends {
		model := modelserver.New(modelserver.Options{Models: []string{"llm"}, ServedBy: fmt.Sprint(i), TokenInterval: time.Millisecond})
		s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				loaded[i].Store(true)
			}
			model.ServeHTTP(w, r)
		}))
		t.Cleanup(s.Close)
		backends[i] = netip.MustParseAddrPort(s.Listener.Addr().String())
	}
	publish(0, backends[0])
	d := start(t, &controlPlane{address: l.Addr().String()}, filepath.Join(t.TempDir(), "configuration"))
	served := func(by string) {
		t.Helper()
		for deadline := time.Now().Add(2 * time.Minute); ; {
			r, err := modelserver.Request(t.Context(), http.DefaultClient, http.MethodGet, "http://"+d.address+"/v1/models", "")
			if err == nil && r.ServedBy == by {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("status %d from %q, want a response from %q: %v", r.Code, r.ServedBy, by, err)
			}
		}
	}
	served("0")
	stop := modelserver.StartLoad(t.Context(), http.DefaultClient, "http://"+d.address, "llm")
	// On a busy machine, the load can need more changes to reach both servers.
	for i := 1; i <= 50 || i <= 3000 && !(loaded[0].Load() && loaded[1].Load()); i++ {
		publish(i, backends[i%2])
		served(fmt.Sprint(i % 2))
	}
	if load := stop(); len(load.Failed) > 0 || len(load.ServedBy) != 2 {
		t.Errorf("%d requests to %v, failed: %v", load.Sent, load.ServedBy, load.Failed)
	}
}

// observer passes on what an Observer gets.
type observer chan discovery.Report

func (r observer) Report(report discovery.Report) { r <- report }
func (r observer) Disconnected(string)            {}

func TestAListenerThatCannotBeOpenedIsReported(t *testing.T) {
	resources, observed := store.New(prometheus.NewRegistry()), make(observer, 100)
	s := discovery.New(resources, logr.Discard(), prometheus.NewRegistry())
	s.Observer = observed
	server := s.GRPC(nil)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	r, err := xds.Build(snapshot(200))
	if err != nil {
		t.Fatal(err)
	}
	resources.Publish(apitypes.NamespacedName{Namespace: "ai", Name: "llm"}, r)

	connection, err := Connect(l.Addr().String(), "")
	if err != nil {
		t.Fatal(err)
	}
	p := proxy.New(proxy.Options{Listen: func(string) (net.Listener, error) { return nil, errors.New("address already in use") }})
	client := &Client{Node: "ai/llm/pod-0", Connection: connection, Apply: p.Apply, Failures: p.Failures}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	ended := make(chan struct{})
	go func() { defer close(ended); client.Run(ctx) }()
	defer func() { cancel(); <-ended; p.Close(); _ = connection.Close() }()
	want := discovery.Report{
		Node: "ai/llm/pod-0", Version: r.Version, Healthy: new(true), Errors: map[string]string{"Listener": "port-80: address already in use"},
	}
	var last discovery.Report
	for !reflect.DeepEqual(last, want) {
		select {
		case last = <-observed:
		case <-ctx.Done():
			t.Fatalf("the last report is %+v, want %+v", last, want)
		}
	}
}
