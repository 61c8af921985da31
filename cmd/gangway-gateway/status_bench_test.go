package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// BenchmarkStatus reports how soon and with how many writes the Gateway has the number of 1,000 new routes, how long a
// replica starts with 5,000, and how many statuses are written at rest and by a new leader.
func BenchmarkStatus(b *testing.B) {
	const added, all = 1000, 5000
	namespace := server.Namespace(b, nil)
	replica := func() *program {
		return start(b, server.Environment.KubeConfig, namespace, "dataPlane: {image: gangway:test}")
	}
	leader := replica()
	gangwaytesting.Eventually(b, "ready", leader.ready)
	for _, o := range []client.Object{
		&gatewayv1.GatewayClass{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: "gangway.dev/gateway-controller"}},
		&gatewayv1.Gateway{Namespace: namespace, Name: "llm", Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		}},
	} {
		if err := server.Client.Create(b.Context(), o); err != nil {
			b.Fatal(err)
		}
	}
	attached(b, namespace, 0)

	before := statusWrites(b, "gateways")
	createRoutes(b, namespace, 0, added)
	created := time.Now()
	attached(b, namespace, added)
	b.ReportMetric(float64(time.Since(created).Milliseconds()), "ms-to-attachedRoutes")
	b.ReportMetric(statusWrites(b, "gateways")-before, "gateway-writes")

	createRoutes(b, namespace, added, all)
	attached(b, namespace, all)
	err := wait.PollUntilContextTimeout(b.Context(), time.Second, 5*time.Minute, true, func(ctx context.Context) (bool, error) {
		routes := &gatewayv1.HTTPRouteList{}
		err := server.Client.List(ctx, routes, client.InNamespace(namespace))
		return !slices.ContainsFunc(routes.Items, func(r gatewayv1.HTTPRoute) bool { return len(r.Status.Parents) == 0 }), err
	})
	if err != nil {
		b.Fatalf("some routes have no status: %v", err)
	}
	b.ReportMetric(statusWrites(b, "httproutes")/all, "writes/route")

	before = statusWrites(b, "")
	started := time.Now()
	follower := replica()
	gangwaytesting.Eventually(b, "the second replica is ready", follower.ready)
	b.ReportMetric(float64(time.Since(started).Milliseconds()), "ms-to-first-snapshot")
	time.Sleep(10 * time.Second)
	b.ReportMetric(statusWrites(b, "")-before, "writes-at-rest")

	if err := leader.Signal(syscall.SIGTERM); err != nil {
		b.Fatal(err)
	}
	gangwaytesting.Eventually(b, "the new leader has checked all routes", func(ctx context.Context) error {
		metrics, err := gangwaytesting.Get(ctx, "http://"+follower.metrics+"/metrics")
		if n := sum(metrics, "controller_runtime_reconcile_total{", `controller="httproute-status"`); err == nil && n < all {
			err = fmt.Errorf("%v of %d", n, all)
		}
		return err
	})
	b.ReportMetric(statusWrites(b, "")-before, "writes-of-new-leader")
	b.ReportMetric(0, "ns/op")
}

func createRoutes(b *testing.B, namespace string, from, to int) {
	b.Helper()
	group, ctx := errgroup.WithContext(b.Context())
	group.SetLimit(8)
	for i := from; i < to; i++ {
		group.Go(func() error {
			return server.Client.Create(ctx, &gatewayv1.HTTPRoute{
				Namespace: namespace, Name: fmt.Sprintf("route-%d", i),
				Spec: gatewayv1.HTTPRouteSpec{
					CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: "llm"}}},
					Hostnames:       []gatewayv1.Hostname{gatewayv1.Hostname(fmt.Sprintf("route-%d.example.com", i))},
				},
			})
		})
	}
	if err := group.Wait(); err != nil {
		b.Fatal(err)
	}
}

// attached waits until the Gateway has a number of routes.
func attached(b *testing.B, namespace string, count int32) {
	b.Helper()
	gangwaytesting.Eventually(b, "attachedRoutes", func(ctx context.Context) error {
		g := &gatewayv1.Gateway{}
		err := server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "llm"}, g)
		if err == nil && (len(g.Status.Listeners) != 1 || g.Status.Listeners[0].AttachedRoutes != count) {
			err = fmt.Errorf("got %v, want %d", g.Status.Listeners, count)
		}
		return err
	})
}

// statusWrites returns how often the status of objects of the Gateway API was written. An empty resource is for all.
func statusWrites(b *testing.B, resource string) float64 {
	b.Helper()
	clients, err := kubernetes.NewForConfig(server.Config)
	if err != nil {
		b.Fatal(err)
	}
	metrics, err := clients.RESTClient().Get().AbsPath("/metrics").DoRaw(b.Context())
	if err != nil {
		b.Fatal(err)
	}
	parts := []string{"apiserver_request_total{", `group="gateway.networking.k8s.io"`, `subresource="status"`, `verb="PUT"`}
	if resource != "" {
		parts = append(parts, `resource="`+resource+`"`)
	}
	return sum(string(metrics), parts...)
}

// sum returns the sum of the samples that have all parts.
func sum(metrics string, parts ...string) float64 {
	total := 0.0
lines:
	for line := range strings.Lines(metrics) {
		for _, part := range parts {
			if !strings.Contains(line, part) {
				continue lines
			}
		}
		value, _ := strconv.ParseFloat(strings.TrimSpace(line[strings.LastIndex(line, " ")+1:]), 64)
		total += value
	}
	return total
}
