package forecast_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
)

// TestPodsWithoutAChange has the assumptions about Pods that are not Ready when the forecast starts.
func TestPodsWithoutAChange(t *testing.T) {
	settled := settled(t, gangwaytesting.MakeModelServing("llm").Role(role("main", 1, 0)).Obj())
	nodes := map[string]*corev1.Node{"node-0": {}}
	for name, tc := range map[string]struct {
		pod   func(p *gangwaytesting.PodWrapper, now time.Time)
		nodes map[string]*corev1.Node
		// want is what happens to the Pod, and why it is not Ready at the end.
		want string
	}{
		"a Pod that is starting becomes Ready": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Starting(now) },
			want: "kept",
		},
		"a Pod that has been starting for too long stays as it is": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Starting(now.Add(-time.Hour)) },
			want: "kept: PodsNotReady",
		},
		"a Pod that does not fit on a node stays as it is": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Unschedulable(now, "0/3 nodes are available") },
			want: "kept: GangPending",
		},
		"a Pod whose readiness probe fails stays as it is": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Ready(now.Add(-time.Minute)).NotReady(now) },
			want: "kept: PodsNotReady",
		},
		"a failed Pod is replaced": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Ready(now).Failed(now, "Evicted", "") },
			want: "recreated",
		},
		"a terminating Pod is replaced": {
			pod:   func(p *gangwaytesting.PodWrapper, now time.Time) { p.Ready(now).Terminating(now) },
			nodes: nodes, want: "recreated",
		},
		"a Pod that hangs in Terminating stays, and another one takes its place": {
			pod:   func(p *gangwaytesting.PodWrapper, now time.Time) { p.Ready(now).Terminating(now.Add(-time.Hour)) },
			nodes: nodes, want: "kept, replaced",
		},
		"a Pod that hangs on a node that does not exist is replaced": {
			pod:  func(p *gangwaytesting.PodWrapper, now time.Time) { p.Ready(now).Terminating(now.Add(-time.Hour)) },
			want: "recreated",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := settled
			in.Snapshot.Nodes = tc.nodes
			created := in.Now.Add(-time.Minute)
			if strings.Contains(name, "too long") {
				created = in.Now.Add(-time.Hour)
			}
			fresh := in.Snapshot.Pods[0].DeepCopy()
			fresh.Status, fresh.Spec.NodeName = corev1.PodStatus{}, ""
			pod := gangwaytesting.WrapPod(fresh, created)
			tc.pod(pod, in.Now)
			in.Snapshot.Pods = []*corev1.Pod{pod.Obj()}
			f, err := forecast.Run(in)
			if err != nil {
				t.Fatal(err)
			}
			got := map[bool]string{len(f.Kept) == 1: "kept", len(f.Recreated) == 1: "recreated"}[true]
			for _, c := range f.Final.Conditions {
				if c.Type == workloadv1alpha1.ConditionReady && c.Status != "True" {
					got += ": " + c.Reason
				}
			}
			if len(f.Created) > 0 {
				got += ", replaced"
			}
			if got != tc.want || (strings.ContainsAny(got, ":,") != (len(f.NotReady) > 0)) {
				t.Errorf("%s, want %s; not Ready: %+v\n%s", got, tc.want, f.NotReady, format(f))
			}
		})
	}
}

func TestGatewayControllerAcceptsTheRoute(t *testing.T) {
	in := apply(settled(t, serving(1).Obj()), func(w *wrapper) { w.GatewayRef("gw", "web", "llm.example.com") })
	in.Snapshot.Route = route.ForModelServing(in.Snapshot.ModelServing)
	in.Snapshot.Route.Installed = true
	in.Snapshot.Route.ControllerName = "example.com/gateway"
	in.Snapshot.Route.Gateway = &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{
		Name: "web", Protocol: gatewayv1.HTTPProtocolType, Port: 80,
		AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: ptr.To(gatewayv1.NamespacesFromAll)}},
	}}}}
	f, err := forecast.Run(in)
	if err != nil {
		t.Fatal(err)
	}
	want := []forecast.Write{
		{Verb: "Create", Kind: "Service", Name: "llm", Reason: "Route"},
		{Verb: "Create", Kind: "HTTPRoute", Name: "llm", Reason: "Route"},
	}
	if len(f.Steps) != 1 || !cmp.Equal(want, f.Steps[0].Writes) || f.Final.Address != "http://llm.example.com" {
		t.Errorf("address %q after\n%s", f.Final.Address, format(f))
	}
}

func TestEndlessChangesAreAnError(t *testing.T) {
	in := apply(settled(t, serving(3).Obj()), setImage(newImage))
	_, err := forecast.RunEachPlan(in, 4) // This rollout needs more plans.
	want := `the controllers would never stop changing ModelServing "llm": it has not converged after 4 plans; the last one is: Create PodGroup llm-2 (Create), `
	if err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("error %v, want %s...", err, want)
	}
}

func TestInputIsNotChanged(t *testing.T) {
	in := apply(settled(t, serving(3).MaxSurge("1").Obj()), setImage(newImage))
	before := in
	before.Snapshot.ModelServing = in.Snapshot.ModelServing.DeepCopy()
	before.Snapshot.Pods = nil
	for _, p := range in.Snapshot.Pods {
		before.Snapshot.Pods = append(before.Snapshot.Pods, p.DeepCopy())
	}
	if _, err := forecast.Run(in); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(before, in, cmp.Exporter(func(reflect.Type) bool { return true })); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
}
