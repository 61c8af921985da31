package gateway

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/gateway/node"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// controlPlane is the name of the Deployment and of the Lease of Gangway's control plane.
var controlPlane = client.ObjectKey{Namespace: "gangway-system", Name: "gangway-gateway"}

// requiresGangway skips scenarios that stop or change parts of Gangway's own implementation.
func requiresGangway(t testing.TB) {
	t.Helper()
	if *implementation != gangway {
		t.Skip("this scenario is about Gangway's control plane and data planes")
	}
}

// No request fails while the configuration, the control plane or the data planes change.
func TestNoRequestFailsWhileTheGatewayChanges(t *testing.T) {
	requiresGangway(t)
	ns := namespace(t, nil)
	host := hostOf(ns, "llm")
	s, g := slowModelServing(t, ns, refTo(host)), makeGateway(ns, listener(nil))
	create(t, g, s.Object)
	sleeping := newSleeper(t, g, modelServing(t, ns, "sleeping", nil))
	address := s.waitReady(t)
	waitServed(t, httpClient(g, nil), address, "llm")
	asleepSince := sleeping.waitAsleep(t)

	tests := []struct {
		name    string
		variant bool
		change  func(t *testing.T)
	}{
		{"while another route is changed 100 times", false, func(t *testing.T) { changeRoutes(t, g, 100) }},
		{"while the leader of the control plane is killed", false, killLeader},
		{"while the control plane is replaced", true, func(t *testing.T) {
			restart(t, &appsv1.Deployment{Namespace: controlPlane.Namespace, Name: controlPlane.Name})
		}},
		{"while the data planes are replaced", false, func(t *testing.T) {
			restart(t, &appsv1.Deployment{Namespace: ns, Name: g.Name + "-" + gangway})
		}},
	}
	for i, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			if tc.variant {
				gangwaytesting.Variant(t)
			}
			stop := modelserver.StartLoad(t.Context(), httpClient(g, nil), address, "llm")
			tc.change(t)
			// What changed must work, too.
			name := fmt.Sprintf("after-%d", i)
			after := modelServing(t, ns, name, refTo(hostOf(ns, name)))
			create(t, after.Object)
			waitServed(t, httpClient(g, nil), after.waitReady(t), name)
			remove(t, after.Object)
			waitNotFound(t, g, hostOf(ns, name))
			result := stop()
			t.Logf("%d requests, %d failed", result.Sent, len(result.Failed))
			if len(result.Failed) > 0 || result.Sent < 10 || result.Sent >= modelserver.MaxLoadRequests {
				t.Errorf("%d of %d requests failed, among them %q; want none of 10 to %d", len(result.Failed), result.Sent,
					result.Failed[:min(3, len(result.Failed))], modelserver.MaxLoadRequests)
			}
		})
	}
	t.Run("a model sleeps through all that and a restart of the manager", func(t *testing.T) {
		if err := local.RestartManager(t.Context()); err != nil {
			t.Fatal(err)
		}
		// The new manager has seen the model when it reports this generation.
		edit(t, sleeping.Object.(*workloadv1alpha1.ModelServing), func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.ScaleToZero.HoldSeconds = 200 })
		if since := sleeping.waitAsleep(t); !since.Equal(asleepSince) {
			t.Errorf("it fell asleep at %s, and again at %s", asleepSince, since)
		}
		sleeping.ask(t, 1)
	})
}

// slowModelServing returns a ModelServing "llm" whose model servers need time, so that a load has few requests.
func slowModelServing(t *testing.T, namespace string, r *ref) *service {
	s := modelServing(t, namespace, "llm", r)
	s.Object.(*workloadv1alpha1.ModelServing).Spec.Template.Roles[0].EntryTemplate.Metadata = &workloadv1alpha1.PodMetadata{
		Annotations: map[string]string{node.TokenIntervalAnnotation: "50ms"},
	}
	return s
}

// changeRoutes changes an HTTPRoute, and waits after each change until it is in force.
func changeRoutes(t *testing.T, g *gatewayv1.Gateway, times int) {
	t.Helper()
	host := hostOf(g.Namespace, "redirected")
	route := &gatewayv1.HTTPRoute{
		Namespace: g.Namespace, Name: "redirected",
		Spec: gatewayv1.HTTPRouteSpec{
			CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: gatewayv1.ObjectName(g.Name)}}},
			Hostnames:       []gatewayv1.Hostname{gatewayv1.Hostname(host)},
			Rules:           []gatewayv1.HTTPRouteRule{{Filters: []gatewayv1.HTTPRouteFilter{{Type: gatewayv1.HTTPRouteFilterRequestRedirect}}}},
		},
	}
	target := func(i int) string { return fmt.Sprintf("target-%d.example.local", i) }
	redirect := func(i int) *gatewayv1.HTTPRequestRedirectFilter {
		return &gatewayv1.HTTPRequestRedirectFilter{Hostname: new(gatewayv1.PreciseHostname(target(i)))}
	}
	route.Spec.Rules[0].Filters[0].RequestRedirect = redirect(0)
	create(t, route)
	defer remove(t, route)
	for i := range times {
		edit(t, route, func(r *gatewayv1.HTTPRoute) { r.Spec.Rules[0].Filters[0].RequestRedirect = redirect(i) })
		waitRedirect(t, g, host, target(i))
	}
}

// killLeader sends SIGKILL to the leader of the control plane, and waits until there is another one.
func killLeader(t *testing.T) {
	t.Helper()
	holder := func(ctx context.Context) string {
		lease := &coordinationv1.Lease{}
		if err := k8s.Get(ctx, controlPlane, lease); err != nil {
			return ""
		}
		return ptr.Deref(lease.Spec.HolderIdentity, "")
	}
	var first string
	leader := &corev1.Pod{}
	gangwaytesting.Eventually(t, "a leader", func(ctx context.Context) error {
		first = holder(ctx)
		name, _, _ := strings.Cut(first, "_")
		if err := k8s.Get(ctx, client.ObjectKey{Namespace: controlPlane.Namespace, Name: name}, leader); err != nil {
			return errors.Join(fmt.Errorf("the Lease has the holder %q", first), err)
		}
		return nil
	})
	if err := nodes.Kill(leader); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "a new leader", func(ctx context.Context) error {
		if now := holder(ctx); now == "" || now == first {
			return fmt.Errorf("the Lease has the holder %q, want another one than %q", now, first)
		}
		return nil
	})
}

// restart replaces the Pods of a Deployment, like `kubectl rollout restart`, and waits until the old ones have ended.
func restart(t *testing.T, d *appsv1.Deployment) {
	t.Helper()
	edit(t, d, func(d *appsv1.Deployment) {
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, "kubectl.kubernetes.io/restartedAt", metav1.Now().String())
	})
	awaitRollout(t, d)
}

// awaitRollout waits until a Deployment has only the Pods of its template.
func awaitRollout(t testing.TB, d *appsv1.Deployment) {
	t.Helper()
	gangwaytesting.Eventually(t, "the restart", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(d), d); err != nil {
			return err
		}
		pods := corev1.PodList{}
		if err := k8s.List(ctx, &pods, client.InNamespace(d.Namespace), client.MatchingLabels(d.Spec.Selector.MatchLabels)); err != nil {
			return err
		}
		if s := d.Status; s.ObservedGeneration < d.Generation || s.UpdatedReplicas < *d.Spec.Replicas || s.AvailableReplicas < *d.Spec.Replicas || len(pods.Items) > int(*d.Spec.Replicas) {
			return fmt.Errorf("Deployment %s is not updated: it has %d Pods and the status %+v", d.Name, len(pods.Items), s)
		}
		return nil
	})
}

// A route of the user can refer to a model, which then needs neither a gatewayRef nor a Service.
func TestModelsAsBackends(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns := namespace(t, nil)
	g := makeGateway(ns, listener(nil))
	create(t, g)
	for kind, build := range kinds {
		name := strings.ToLower(kind)
		create(t, build(t, ns, name, nil).Object)
		group := gatewayv1.Group(workloadv1alpha1.GroupName)
		if kind == "VLLMService" {
			group = aiinfrav1alpha1.GroupName
		}
		host := hostOf(ns, "own-"+name)
		route := plainRoute(ns, "own-"+name, host)
		route.Spec.Rules[0].BackendRefs[0].BackendObjectReference = gatewayv1.BackendObjectReference{
			Group: &group, Kind: new(gatewayv1.Kind(kind)), Name: gatewayv1.ObjectName(name),
		}
		create(t, route)
		waitServed(t, httpClient(g, nil), hostURL(host), name)
	}
}
