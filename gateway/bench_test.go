// Package gateway_test measures the whole path of a change, from the objects to the proxy.
package gateway_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/ads"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	options = translate.Options{ControllerName: "gangway.dev/gateway-controller"}
	gateway = types.NamespacedName{Namespace: "ai", Name: "llm"}
)

// cluster has a Gateway, 1,000 Services with two endpoints each, and a number of HTTPRoutes on these many hosts.
func cluster(routes, hosts int) *input.Resources {
	r := &input.Resources{
		GatewayClasses: []*gatewayv1.GatewayClass{{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: options.ControllerName}}},
		Gateways: []*gatewayv1.Gateway{{Namespace: gateway.Namespace, Name: gateway.Name, Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		}}},
	}
	for i := range 1000 {
		meta := metav1.ObjectMeta{Namespace: gateway.Namespace, Name: fmt.Sprint("service-", i)}
		r.Services = append(r.Services, &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}})
		meta.Labels = map[string]string{discoveryv1.LabelServiceName: meta.Name}
		r.EndpointSlices = append(r.EndpointSlices, &discoveryv1.EndpointSlice{
			ObjectMeta: meta, AddressType: discoveryv1.AddressTypeIPv4, Ports: []discoveryv1.EndpointPort{{Port: ptr.To[int32](1)}},
			Endpoints: []discoveryv1.Endpoint{{Addresses: []string{fmt.Sprintf("127.1.%d.%d", i/250, i%250)}}, {Addresses: []string{fmt.Sprintf("127.2.%d.%d", i/250, i%250)}}},
		})
	}
	for i := range routes {
		r.HTTPRoutes = append(r.HTTPRoutes, route(i, hosts))
	}
	return r
}

// route has two rules.
func route(i, hosts int) *gatewayv1.HTTPRoute {
	created := metav1.NewTime(time.Unix(int64(i), 0))
	r := &gatewayv1.HTTPRoute{Namespace: gateway.Namespace, Name: fmt.Sprint("route-", i), CreationTimestamp: created}
	r.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: gatewayv1.ObjectName(gateway.Name)}}
	r.Spec.Hostnames = []gatewayv1.Hostname{gatewayv1.Hostname(fmt.Sprintf("host-%d.example.com", i%hosts))}
	for _, path := range []string{"/v1/models", "/v1"} {
		var ref gatewayv1.HTTPBackendRef
		ref.Name, ref.Port = gatewayv1.ObjectName(fmt.Sprint("service-", i%1000)), ptr.To[int32](80)
		r.Spec.Rules = append(r.Spec.Rules, gatewayv1.HTTPRouteRule{
			Matches:     []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{Value: new(fmt.Sprintf("/%d%s", i, path))}}},
			BackendRefs: []gatewayv1.HTTPBackendRef{ref},
		})
	}
	return r
}

// BenchmarkNewRoute creates one HTTPRoute beside others, and waits until the proxy serves it. The settling of changes is
// not included. Each stage has the CPU time of the process, which depends less on other processes than the total time.
func BenchmarkNewRoute(b *testing.B) {
	for _, tc := range []struct{ routes, hosts int }{{10, 10000}, {1000, 10000}, {5000, 10000}, {10, 5}, {1000, 5}, {5000, 5}} {
		b.Run(fmt.Sprintf("routes=%d/hosts=%d", tc.routes, min(tc.routes, tc.hosts)), func(b *testing.B) {
			r := cluster(tc.routes, tc.hosts)
			others, created := r.HTTPRoutes, route(tc.routes, tc.hosts)
			url := fmt.Sprintf("http://%s/%d/v1", created.Spec.Hostnames[0], tc.routes)
			p := newPipeline(b)
			p.apply(b, r, url, http.StatusNotFound)
			p.stages = [len(p.stages)]time.Duration{}
			for b.Loop() {
				r.HTTPRoutes = append(slices.Clone(others), created.DeepCopy())
				// The backend has no server.
				p.apply(b, r, url, http.StatusServiceUnavailable)
				b.StopTimer()
				stages := p.stages // Without those of the deletion.
				r.HTTPRoutes = others
				p.apply(b, r, url, http.StatusNotFound)
				p.stages = stages
				b.StartTimer()
			}
			for i, name := range []string{"translate", "build", "transfer", "apply"} {
				b.ReportMetric(p.stages[i].Seconds()*1000/float64(b.N), name+"-cpu-ms")
			}
		})
	}
}

// pipeline is a control plane with one data plane.
type pipeline struct {
	translator *translate.Translator
	resources  *xds.Resources
	store      *store.Store
	client     *http.Client
	applied    chan struct{}

	mu sync.Mutex
	// stages have the CPU time of the translation, of the xDS resources, of their transfer and of their use.
	stages [4]time.Duration
	last   time.Duration
}

func newPipeline(b *testing.B) *pipeline {
	b.Helper()
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			b.Fatal(err)
		}
		return l
	}
	p := &pipeline{translator: translate.New(options), store: store.New(prometheus.NewRegistry()), applied: make(chan struct{}, 1)}
	xdsListener, listener := listen(), listen()
	server := discovery.New(p.store, logr.Discard(), prometheus.NewRegistry()).GRPC(nil)
	go func() { _ = server.Serve(xdsListener) }()
	b.Cleanup(server.Stop)
	connection, err := ads.Connect(xdsListener.Addr().String(), "")
	if err != nil {
		b.Fatal(err)
	}
	data := proxy.New(proxy.Options{Listen: func(string) (net.Listener, error) { return listener, nil }})
	client := &ads.Client{Node: gateway.String() + "/pod", Connection: connection, Log: logr.Discard(), Apply: func(r *routing.Resources) error {
		p.stage(2)
		err := data.Apply(r)
		p.stage(3)
		select {
		case p.applied <- struct{}{}:
		default:
		}
		return err
	}}
	ctx, cancel := context.WithCancel(b.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		client.Run(ctx)
	}()
	b.Cleanup(func() {
		cancel()
		<-done
		data.Close()
	})
	p.client = &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, "tcp", listener.Addr().String())
	}}}
	return p
}

// apply passes the objects through all stages, until a request gets this status.
func (p *pipeline) apply(b *testing.B, r *input.Resources, url string, status int) {
	b.Helper()
	p.stage(3)
	snapshot := p.translator.Translate(new(*r)).Snapshots[gateway]
	p.stage(0)
	var err error
	if p.resources, err = p.resources.Update(snapshot); err != nil {
		b.Fatal(err)
	}
	p.stage(1)
	p.store.Publish(gateway, p.resources)
	for {
		<-p.applied
		response, err := p.client.Get(url)
		if err != nil {
			continue // The listener is not open yet.
		}
		_ = response.Body.Close()
		if response.StatusCode == status {
			return
		}
	}
}

// stage adds the CPU time since the end of the last stage.
func (p *pipeline) stage(i int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := cpuTime()
	p.stages[i] += now - p.last
	p.last = now
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // It cannot fail for this process.
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkFullBuild is what a control plane does when it starts: 5,000 HTTPRoutes with two rules, and 1,000 Services.
func BenchmarkFullBuild(b *testing.B) {
	heap := func() float64 {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) / (1 << 20)
	}
	r := cluster(5000, 5000)
	before := heap()
	var resources *xds.Resources
	var translator *translate.Translator
	b.ReportAllocs()
	start := cpuTime()
	for b.Loop() {
		translator = translate.New(options)
		var err error
		if resources, err = xds.Build(translator.Translate(r).Snapshots[gateway]); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric((cpuTime()-start).Seconds()*1000/float64(b.N), "cpu-ms")
	b.ReportMetric(heap()-before, "heap-MiB")
	runtime.KeepAlive(resources)
	runtime.KeepAlive(translator)
}
