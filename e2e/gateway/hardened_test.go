package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// The test is not parallel, because it replaces the installation.
func TestSwitchToTheHardenedInstallationAndBack(t *testing.T) {
	if *hardened {
		t.Skip("this scenario begins with the default installation")
	}
	inside, outside := newTenant(t), newTenant(t)
	inside.create(t)
	outside.create(t)
	inside.awaitServing(t)
	outside.awaitServing(t)
	step := func(name string, run func(*testing.T)) bool {
		return t.Run(name, func(t *testing.T) {
			defer inside.startLoad(t)()
			defer outside.startLoad(t)()
			run(t)
		})
	}
	// The other tests need the default installation, so this step also runs after a failure.
	defer step("switch back", func(t *testing.T) {
		upgradeChart(t, defaultChart())
		outside.revoke(t, "bob")
		outside.awaitStatus(t, "bob", http.StatusUnauthorized)
		awaitAggregation(t, true)
		awaitManagerMetrics(t, noDrift...)
	})
	if !step("switch", func(t *testing.T) { upgradeChart(t, hardenedChart(inside.Namespace)) }) {
		return
	}

	step("hardened", func(t *testing.T) {
		logs := endOfLogs(t)
		t.Run("access reviews", func(t *testing.T) { testAccessReviews(t, inside.Namespace, outside.Namespace) })
		t.Run("the manager can change only caBundle", testOnlyCABundleChanges)
		t.Run("no externalIPs and no tokens", func(t *testing.T) { testNoEscalation(t, inside.Namespace) })
		t.Run("the PriorityClass is reserved", func(t *testing.T) { testPriorityClassIsReserved(t, inside.Namespace, outside.Namespace) })
		t.Run("view, edit and admin gain nothing", func(t *testing.T) { awaitAggregation(t, false) })
		t.Run("objects outside get a warning", func(t *testing.T) { testScopeWarnings(t, inside, outside) })
		t.Run("another implementation's Gateway works outside", func(t *testing.T) { testForeignGateway(t, inside.Namespace, outside.Namespace) })
		t.Run("a Gateway outside keeps its last configuration", func(t *testing.T) {
			outside.awaitControlPlane(t)
			outside.revoke(t, "bob")
			inside.revoke(t, "bob")
			inside.awaitStatus(t, "bob", http.StatusUnauthorized)
			outside.awaitStatus(t, "bob", http.StatusOK)
			outside.awaitStatus(t, "stranger", http.StatusUnauthorized)
		})
		awaitManagerMetrics(t, append(noDrift, "gangway_forbidden_namespaces 0")...)
		if err := logs.denials(); err != nil {
			t.Error(err)
		}
	})

	t.Run("another namespace", func(t *testing.T) {
		gangwaytesting.Variant(t)
		defer inside.startLoad(t)()
		defer outside.startLoad(t)()
		testAddAndDeleteNamespace(t, inside)
	})
}

func testAddAndDeleteNamespace(t *testing.T, inside *tenant) {
	later, logs := newTenant(t), endOfLogs(t)
	later.create(t)
	upgradeChart(t, hardenedChart(inside.Namespace, later.Namespace))
	later.awaitServing(t)
	if err := logs.denials(); err != nil {
		t.Error(err)
	}

	// If the namespace controller finds Pods, it pauses for half of their grace period.
	deleteWorkloads(t, later.Namespace)
	gangwaytesting.Eventually(t, "the Pods are gone", func(context.Context) error {
		return gangwaytesting.Equal(0, len(listPods(t, client.InNamespace(later.Namespace))))
	})
	ns := &corev1.Namespace{Name: later.Namespace}
	remove(t, ns)
	gangwaytesting.Eventually(t, "the namespace is gone", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(ns), ns); !apierrors.IsNotFound(err) {
			return errors.Join(err, fmt.Errorf("its status is %+v", ns.Status))
		}
		return nil
	})
	restart(t, controlPlaneDeployment())
	if err := local.RestartManager(t.Context()); err != nil {
		t.Fatal(err)
	}
	awaitManagerMetrics(t, "gangway_forbidden_namespaces 1")

	inside.revoke(t, "carol")
	inside.awaitStatus(t, "carol", http.StatusUnauthorized)
	after := modelServing(t, inside.Namespace, "after", refTo(hostOf(inside.Namespace, "after")))
	create(t, after.Object)
	waitServed(t, inside.httpClient(), after.waitReady(t), "after")
}

func controlPlaneDeployment() *appsv1.Deployment {
	return &appsv1.Deployment{Namespace: controlPlane.Namespace, Name: controlPlane.Name}
}

// upgradeChart does what helm upgrade --wait does, and also waits until the old Pods have ended.
func upgradeChart(t *testing.T, options cluster.GangwayOptions) {
	t.Helper()
	if err := local.UpdateGangway(t.Context(), options); err != nil {
		t.Fatal(err)
	}
	awaitRollout(t, controlPlaneDeployment())
}

var noDrift = []string{
	`gangway_webhook_configuration_drift{configuration="gangway-mutating"} 0`,
	`gangway_webhook_configuration_drift{configuration="gangway-validating"} 0`,
}

func awaitManagerMetrics(t *testing.T, lines ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the manager's metrics", func(ctx context.Context) error {
		metrics, err := local.ReadMetrics(ctx, local.ManagerMetrics())
		for _, line := range lines {
			if err == nil && !strings.Contains(metrics, "\n"+line+"\n") {
				return fmt.Errorf("%s is missing", line)
			}
		}
		return err
	})
}

// sharedListener allows routes from all namespaces.
func sharedListener() gatewayv1.Listener {
	return listener(func(l *gatewayv1.Listener) {
		l.AllowedRoutes = &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}}
	})
}

// testForeignGateway writes the route's status in place of the other implementation.
func testForeignGateway(t *testing.T, inside, outside string) {
	class := &gatewayv1.GatewayClass{Name: outside, Spec: gatewayv1.GatewayClassSpec{ControllerName: "example.com/other"}}
	g := makeGateway(outside, sharedListener())
	g.Name, g.Spec.GatewayClassName = "other", gatewayv1.ObjectName(class.Name)
	s := modelServing(t, inside, "foreign", &ref{namespace: outside, name: g.Name, section: "http", host: hostOf(inside, "foreign")})
	create(t, class)
	defer remove(t, class)
	wantScopeWarning(t, g, "")
	create(t, g)
	wantScopeWarning(t, s.Object, "")
	create(t, s.Object)
	s.waitRoute(t, true)

	gangwaytesting.Eventually(t, "the route is accepted", func(ctx context.Context) error {
		var route gatewayv1.HTTPRoute
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(s), &route); err != nil {
			return err
		}
		parent := gatewayv1.RouteParentStatus{ParentRef: route.Spec.ParentRefs[0], ControllerName: class.Spec.ControllerName}
		for _, kind := range []string{"Accepted", "ResolvedRefs"} {
			parent.Conditions = append(parent.Conditions, metav1.Condition{
				Type: kind, Status: metav1.ConditionTrue, Reason: kind, ObservedGeneration: route.Generation, LastTransitionTime: metav1.Now(),
			})
		}
		route.Status.Parents = []gatewayv1.RouteParentStatus{parent}
		return k8s.Status().Update(ctx, &route)
	})
	if got, want := s.waitReady(t), hostURL(hostOf(inside, "foreign")); got != want {
		t.Errorf("the address is %q, want %q", got, want)
	}
}

// tenant is a namespace with a model behind a Gateway that requires the key of alice, bob or carol.
type tenant struct {
	*guarded
	keys   *corev1.Secret
	policy *gangwayv1alpha1.TokenPolicy
	// original contains the result of podRestarts when the model began to serve.
	original map[types.UID]int32
}

func newTenant(t *testing.T) *tenant {
	t.Helper()
	// The engine is slow enough for a load to stay below its limit of requests.
	m := newModel(t, withWorker(firstTokens*100*time.Millisecond))
	m.Spec.Replicas = new(int32(1))
	meta := metav1.ObjectMeta{Namespace: m.Namespace, Name: "keys"}
	n := &tenant{
		guarded: &guarded{model: m, api: openai.NewClient(option.WithBaseURL(hostURL(m.Spec.GatewayRef.Host)+"/v1"), option.WithMaxRetries(0))},
		keys:    &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{"alice": "sk-alice", "bob": "sk-bob", "carol": "sk-carol"}},
		policy:  &gangwayv1alpha1.TokenPolicy{ObjectMeta: meta},
	}
	spec := "{targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: " + gatewayName + "}], apiKeys: {secret: keys}}"
	if err := yaml.UnmarshalStrict([]byte(spec), &n.policy.Spec); err != nil {
		t.Fatal(err)
	}
	return n
}

func (n *tenant) create(t *testing.T) {
	t.Helper()
	create(t, n.keys, n.policy, n.gateway, n.ModelServing)
}

func (n *tenant) awaitServing(t *testing.T) {
	t.Helper()
	n.waitSettled(t)
	awaitTwoDataPlanes(t, n.Namespace)
	n.awaitStatus(t, "alice", http.StatusOK)
	n.awaitStatus(t, "stranger", http.StatusUnauthorized)
	waitServed(t, n.httpClient(), n.Status.Address, n.Name)
	n.original = n.podRestarts(t)
}

// podRestarts returns the restart count of the model's Pods and the proxy Pods, except those that are terminating.
func (n *tenant) podRestarts(t *testing.T) map[types.UID]int32 {
	t.Helper()
	restarts := map[types.UID]int32{}
	for _, p := range append(n.pods(t), n.proxyPods(t)...) {
		if p.DeletionTimestamp == nil {
			restarts[p.UID] = 0
			for _, container := range p.Status.ContainerStatuses {
				restarts[p.UID] += container.RestartCount
			}
		}
	}
	return restarts
}

func (n *tenant) proxyPods(t *testing.T) []corev1.Pod {
	t.Helper()
	return listPods(t, client.InNamespace(n.Namespace), client.HasLabels{names.LabelGatewayClass})
}

// awaitControlPlane waits until each proxy Pod has connected to a current Pod of the control plane.
func (n *tenant) awaitControlPlane(t *testing.T) {
	t.Helper()
	gangwaytesting.Eventually(t, "the proxy Pods have connected", func(context.Context) error {
		log := kubectl(t, "logs", "--namespace="+controlPlane.Namespace, "--tail=-1", "--selector=app.kubernetes.io/component=gateway")
		for _, p := range n.proxyPods(t) {
			if !strings.Contains(log, n.Namespace+"/"+gatewayName+"/"+p.Name) {
				return fmt.Errorf("the control plane has not logged %s", p.Name)
			}
		}
		return nil
	})
}

func (n *tenant) revoke(t *testing.T, name string) {
	t.Helper()
	edit(t, n.keys, func(s *corev1.Secret) { delete(s.Data, name) })
}

func (n *tenant) httpClient() *http.Client {
	c := httpClient(n.gateway.DeepCopy(), nil)
	c.Transport = asAlice{c.Transport}
	return c
}

type asAlice struct{ next http.RoundTripper }

func (a asAlice) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Authorization", "Bearer sk-alice")
	return a.next.RoundTrip(r)
}

// startLoad returns a function that stops the load, and checks that no request has failed and no Pod was replaced.
func (n *tenant) startLoad(t *testing.T) (stop func()) {
	stopLoad := modelserver.StartLoad(t.Context(), n.httpClient(), n.Status.Address, n.Name)
	return func() {
		t.Helper()
		result := stopLoad()
		t.Logf("%s: %d requests, %d failed", n.Namespace, result.Sent, len(result.Failed))
		if len(result.Failed) > 0 || result.Sent == 0 || result.Sent >= modelserver.MaxLoadRequests {
			t.Errorf("want 1 to %d requests and no failure, got %q", modelserver.MaxLoadRequests-1, result.Failed[:min(3, len(result.Failed))])
		}
		if err := gangwaytesting.Equal(n.original, n.podRestarts(t)); err != nil {
			t.Errorf("the Pods in %s and their restarts %v", n.Namespace, err)
		}
	}
}
