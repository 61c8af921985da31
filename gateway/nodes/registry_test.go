package nodes_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/nodes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var shared *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI, kubetest.Volcano}}, &shared)
}

// replica is a replica of the control plane.
type replica struct {
	*nodes.Registry
	metrics *prometheus.Registry
	writes  atomic.Int64
	start   func()
	// beforeRequest is optional. Set it before start.
	beforeRequest func()
}

func newReplica(t *testing.T, o nodes.Options) *replica {
	t.Helper()
	r := &replica{metrics: prometheus.NewRegistry()}
	config := rest.CopyConfig(shared.Config)
	config.QPS = -1
	config.WrapTransport = transport.Wrappers(config.WrapTransport, func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(request *http.Request) (*http.Response, error) {
			if r.beforeRequest != nil {
				r.beforeRequest()
			}
			if request.Method != http.MethodGet {
				r.writes.Add(1)
			}
			return next.RoundTrip(request)
		})
	})
	mgr, err := ctrl.NewManager(config, ctrl.Options{Scheme: shared.Environment.Scheme, Metrics: server.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	o.SkipNameValidation = true
	if r.Registry, err = nodes.SetupWithManager(mgr, o, r.metrics); err != nil {
		t.Fatal(err)
	}
	r.start = func() {
		ctx, cancel := context.WithCancel(context.Background())
		done := make(chan error, 1)
		go func() { done <- mgr.Start(ctx) }()
		t.Cleanup(func() {
			cancel()
			if err := <-done; err != nil {
				t.Errorf("the manager stopped with: %v", err)
			}
		})
	}
	return r
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func createPod(t *testing.T, namespace, name, gateway string) *corev1.Pod {
	t.Helper()
	pod := &corev1.Pod{
		Namespace: namespace, Name: name, Labels: map[string]string{
			gatewayv1.GatewayNameLabelKey: gateway, gatewayv1.GatewayClassNameLabelKey: "gangway",
		},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy", Image: "proxy"}}},
	}
	if err := shared.Client.Create(t.Context(), pod); err != nil {
		t.Fatal(err)
	}
	return pod
}

func TestLeaseOfADataPlane(t *testing.T) {
	ns := shared.Namespace(t, nil)
	pod := createPod(t, ns, "pod-0", "llm")
	a, b := newReplica(t, nodes.Options{Replica: "a"}), newReplica(t, nodes.Options{Replica: "b"})
	a.start()
	b.start()
	lease := &coordinationv1.Lease{}
	// expect waits until the Lease has a holder and a state.
	expect := func(holder, state string) {
		t.Helper()
		gangwaytesting.Eventually(t, "the Lease", func(context.Context) error {
			if err := shared.Client.Get(t.Context(), client.ObjectKeyFromObject(pod), lease); err != nil {
				return err
			}
			if diff := cmp.Diff(holder+" "+state, *lease.Spec.HolderIdentity+" "+lease.Annotations[nodes.Annotation]); diff != "" {
				return errors.New(diff)
			}
			return nil
		})
	}
	node := ns + "/llm/pod-0"
	a.Report(discovery.Report{Node: node, Version: "1"})
	expect("a", `{"version":"1"}`)
	if len(lease.OwnerReferences) != 1 || lease.OwnerReferences[0].UID != pod.UID {
		t.Errorf("owners %v, want the Pod", lease.OwnerReferences)
	}
	if diff := cmp.Diff(pod.Labels, lease.Labels); diff != "" {
		t.Errorf("labels: %s", diff)
	}

	before := a.writes.Load()
	for version := range 10 {
		a.Report(discovery.Report{Node: node, Version: fmt.Sprint(version)})
	}
	expect("a", `{"version":"9"}`)
	if got := a.writes.Load() - before; got != 1 {
		t.Errorf("%d writes for 10 changes at once, want 1", got)
	}
	a.Report(discovery.Report{Node: node, Version: "9", Errors: map[string]string{"Listener": "port 80 is in use"}})
	expect("a", `{"version":"9","errors":{"Listener":"port 80 is in use"}}`)

	// The data plane connects to another replica, which does not know the version yet.
	b.Report(discovery.Report{Node: node})
	expect("b", `{"version":"9"}`)
	a.Disconnected(node)
	// When this one is released, the other was considered too.
	last := createPod(t, ns, "pod-1", "llm")
	a.Report(discovery.Report{Node: ns + "/llm/pod-1"})
	gangwaytesting.Eventually(t, "the Lease of the last data plane", func(context.Context) error {
		return shared.Client.Get(t.Context(), client.ObjectKeyFromObject(last), lease)
	})
	a.Disconnected(ns + "/llm/pod-1")
	gangwaytesting.Eventually(t, "the release of the last data plane", func(context.Context) error {
		if err := shared.Client.Get(t.Context(), client.ObjectKeyFromObject(last), lease); err != nil {
			return err
		}
		if holder := *lease.Spec.HolderIdentity; holder != "" {
			return fmt.Errorf("the holder is %q", holder)
		}
		return nil
	})
	expect("b", `{"version":"9"}`)
	r, until, err := nodes.Read(lease)
	if err != nil || r.Node != node || r.Version != "9" || !until.IsZero() {
		t.Errorf("got %v until %s, %v", r, until, err)
	}
	b.Disconnected(node)
	expect("", `{"version":"9"}`)
	if _, until, _ = nodes.Read(lease); until.Sub(lease.Spec.RenewTime.Time) != 300*time.Second {
		t.Errorf("the state is used until %s, want 300 s after %s", until, lease.Spec.RenewTime)
	}
}

func TestFullQueueLosesNoState(t *testing.T) {
	const count, size = 30, 20
	ns := shared.Namespace(t, nil)
	r := newReplica(t, nodes.Options{Replica: "a", QueueSize: size})
	for i := range count {
		name := fmt.Sprintf("pod-%d", i)
		createPod(t, ns, name, "llm")
		r.Report(discovery.Report{Node: ns + "/llm/" + name, Version: "1"})
		r.Report(discovery.Report{Node: ns + "/llm/" + name, Version: "2"})
	}
	// These do not get a Lease: one has no Pod, the other has the Pod of another Gateway.
	r.Report(discovery.Report{Node: ns + "/llm/missing", Version: "2"})
	r.Report(discovery.Report{Node: ns + "/other/pod-0", Version: "2"})
	if err := r.has(map[string]float64{"queue_depth": size, "pending": count + 2, "enqueued_total": size, "dropped_total": count + 2 - size}); err != nil {
		t.Error(err)
	}
	r.start()
	gangwaytesting.Eventually(t, "an empty queue", func(context.Context) error {
		return r.has(map[string]float64{"queue_depth": 0, "pending": 0, "enqueued_total": count + 2})
	})
	gangwaytesting.Eventually(t, "all Leases", func(context.Context) error {
		leases := &coordinationv1.LeaseList{}
		if err := shared.Client.List(t.Context(), leases, client.InNamespace(ns)); err != nil {
			return err
		}
		if len(leases.Items) != count {
			return fmt.Errorf("%d Leases, want %d", len(leases.Items), count)
		}
		for _, l := range leases.Items {
			if l.Annotations[nodes.Annotation] != `{"version":"2"}` {
				return fmt.Errorf("%s has %v", l.Name, l.Annotations)
			}
		}
		return nil
	})
}

func TestOnlyErrorsSkipTheDebounceTime(t *testing.T) {
	ns := shared.Namespace(t, nil)
	r := newReplica(t, nodes.Options{Replica: "a", Debounce: time.Hour, DebounceMax: time.Hour})
	r.start()
	r.Report(discovery.Report{Node: ns + "/llm/" + createPod(t, ns, "well", "llm").Name, Version: "1"})
	r.Report(discovery.Report{Node: ns + "/llm/" + createPod(t, ns, "ill", "llm").Name, Errors: map[string]string{"Listener": "in use"}})
	oneIsLeft := func(context.Context) error {
		return r.has(map[string]float64{"pending": 1, "flush_duration_seconds": 1})
	}
	gangwaytesting.Eventually(t, "the error is written", oneIsLeft)
	gangwaytesting.Consistently(t, time.Second, "the version waits", oneIsLeft)
}

func TestErrorsAreFirstToGetRoomInTheQueue(t *testing.T) {
	const well, ill = 50, 4
	ns := shared.Namespace(t, nil)
	r := newReplica(t, nodes.Options{Replica: "a", Debounce: time.Hour, DebounceMax: time.Hour, QueueSize: 1})
	for i := range ill {
		r.Report(discovery.Report{Node: fmt.Sprint(ns, "/llm/ill-", i), Errors: map[string]string{"Listener": "in use"}})
	}
	for i := range well {
		r.Report(discovery.Report{Node: fmt.Sprint(ns, "/llm/well-", i), Version: "1"})
	}
	r.start()
	gangwaytesting.Eventually(t, "only the versions are left", func(context.Context) error {
		return r.has(map[string]float64{"queue_depth": 1, "pending": well, "flush_duration_seconds": ill})
	})
}

// has compares some of the metrics. The value of a histogram is its count.
func (r *replica) has(want map[string]float64) error {
	families, err := r.metrics.Gather()
	got := map[string]float64{}
	for _, f := range families {
		name, m := strings.TrimPrefix(f.GetName(), "gangway_gateway_nodes_"), f.GetMetric()[0]
		if _, wanted := want[name]; wanted {
			got[name] = m.GetCounter().GetValue() + m.GetGauge().GetValue() + float64(m.GetHistogram().GetSampleCount())
		}
	}
	return errors.Join(err, gangwaytesting.Equal(want, got))
}

// Otherwise the data plane would count as disconnected, and the others would take its shares of queues.
func TestWriteThatACutNetworkDelayedTakesNoLeaseBack(t *testing.T) {
	ns := shared.Namespace(t, nil)
	pod, report := createPod(t, ns, "pod-0", "llm"), discovery.Report{Node: ns + "/llm/pod-0", Version: "1"}
	a, b := newReplica(t, nodes.Options{Replica: "a"}), newReplica(t, nodes.Options{Replica: "b"})
	var isWriting atomic.Bool
	cut, restore := context.WithCancel(t.Context())
	a.beforeRequest = func() {
		isWriting.Store(true)
		<-cut.Done()
	}
	a.start()
	b.start()
	a.Report(report)
	gangwaytesting.Eventually(t, "the write begins", func(context.Context) error { return gangwaytesting.Equal(true, isWriting.Load()) })
	a.Disconnected(report.Node)
	b.Report(report)
	gangwaytesting.Eventually(t, "the other replica writes the Lease", func(ctx context.Context) error {
		return shared.Client.Get(ctx, client.ObjectKeyFromObject(pod), &coordinationv1.Lease{})
	})
	restore()
	gangwaytesting.Consistently(t, 2*time.Second, "the first replica writes nothing", func(context.Context) error {
		return gangwaytesting.Equal(0, a.writes.Load())
	})
}
