package gateway_test

import (
	"context"
	"fmt"
	"net"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy/ads"
)

// BenchmarkDataPlanes changes one route of a Gateway with 100 data planes, and of one with 1,000, in turns. It waits until
// the server has all acknowledgements. The figures include the simulated data planes, each with a connection of its own.
func BenchmarkDataPlanes(b *testing.B) {
	fleets := []*fleet{newFleet(b, 100), newFleet(b, 1000)}
	for b.Loop() {
		for _, f := range fleets {
			// gRPC's pings follow the acknowledgements. Those of the other fleet must not count for this one.
			for range 2 {
				f.change(b)
				f.await(b)
			}
			start, cpu := time.Now(), cpuTime()
			f.change(b)
			f.await(b)
			f.times, f.cpuTimes = append(f.times, time.Since(start)), append(f.cpuTimes, cpuTime()-cpu)
		}
	}
	median := func(times []time.Duration) float64 {
		return slices.Sorted(slices.Values(times))[len(times)/2].Seconds() * 1000
	}
	for unit, of := range map[string]func(*fleet) float64{
		"ms":     func(f *fleet) float64 { return median(f.times) },
		"cpu-ms": func(f *fleet) float64 { return median(f.cpuTimes) },
		"MiB":    func(f *fleet) float64 { return f.memory },
	} {
		b.ReportMetric(of(fleets[0]), unit+"-100")
		b.ReportMetric(of(fleets[1]), unit+"-1000")
		b.ReportMetric(of(fleets[1])/of(fleets[0]), unit+"-ratio")
	}
	b.ReportMetric(slices.Max(fleets[1].times).Seconds()*1000, "max-ms-1000")
}

const fleetRoutes = 1000

// fleet is a control plane with simulated data planes. It is the discovery.Observer.
type fleet struct {
	size       int
	objects    *input.Resources
	translator *translate.Translator
	resources  *xds.Resources
	store      *store.Store
	changes    int
	// acknowledged has a version for each data plane that has it in force.
	acknowledged chan string

	times, cpuTimes []time.Duration
	memory          float64
}

func newFleet(b *testing.B, size int) *fleet {
	b.Helper()
	before := liveMiB()
	f := &fleet{
		size: size, objects: cluster(fleetRoutes, fleetRoutes), translator: translate.New(options),
		store: store.New(prometheus.NewRegistry()), acknowledged: make(chan string, size),
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	control := discovery.New(f.store, logr.Discard(), prometheus.NewRegistry())
	control.Observer = f
	server := control.GRPC(nil)
	var all sync.WaitGroup
	all.Go(func() { _ = server.Serve(listener) })
	b.Cleanup(all.Wait)
	b.Cleanup(server.Stop)
	f.change(b)
	ctx, sets := b.Context(), f.resources.Sets
	for i := range size {
		all.Go(func() {
			if err := acknowledge(ctx, listener.Addr().String(), fmt.Sprint(gateway, "/pod-", i), sets); ctx.Err() == nil {
				b.Errorf("data plane %d: %v", i, err)
			}
		})
		f.awaitOne(b)
	}
	f.memory = liveMiB() - before
	return f
}

func (f *fleet) Report(r discovery.Report) {
	if r.Version != "" {
		f.acknowledged <- r.Version
	}
}

func (*fleet) Disconnected(string) {}

func (f *fleet) change(b *testing.B) {
	b.Helper()
	f.changes++
	changed := route(0, fleetRoutes)
	changed.Spec.Rules[0].Matches[0].Path.Value = new(fmt.Sprint("/changed/", f.changes))
	f.objects.HTTPRoutes = slices.Clone(f.objects.HTTPRoutes)
	f.objects.HTTPRoutes[0] = changed
	var err error
	if f.resources, err = f.resources.Update(f.translator.Translate(f.objects).Snapshots[gateway]); err != nil {
		b.Fatal(err)
	}
	f.store.Publish(gateway, f.resources)
}

func (f *fleet) await(b *testing.B) {
	for range f.size {
		f.awaitOne(b)
	}
}

func (f *fleet) awaitOne(b *testing.B) {
	select {
	case version := <-f.acknowledged:
		if version != f.resources.Version {
			b.Fatalf("a data plane has version %s, want %s", version, f.resources.Version)
		}
	case <-time.After(time.Minute):
		b.Fatal("a data plane does not acknowledge the change")
	}
}

// acknowledge requests all types as gangway-proxy does, and accepts each response without using it.
func acknowledge(ctx context.Context, address, name string, types map[string]*xds.Set) error {
	connection, err := ads.Connect(address, "")
	if err != nil {
		return err
	}
	defer connection.Close()
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(connection).DeltaAggregatedResources(ctx)
	if err != nil {
		return err
	}
	node := &corev3.Node{Id: name, ClientFeatures: []string{xds.VirtualHostsFeature}}
	for typeURL := range types {
		if err := stream.Send(&discoveryv3.DeltaDiscoveryRequest{Node: node, TypeUrl: typeURL}); err != nil {
			return err
		}
	}
	for {
		response, err := stream.Recv()
		if err == nil {
			err = stream.Send(&discoveryv3.DeltaDiscoveryRequest{TypeUrl: response.GetTypeUrl(), ResponseNonce: response.GetNonce()})
		}
		if err != nil {
			return err
		}
	}
}

// liveMiB returns the size of the heap and the stacks. The second collection empties the pools of buffers.
func liveMiB() float64 {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc+m.StackInuse) / (1 << 20)
}
