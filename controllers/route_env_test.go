package controllers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

var background = context.Background()

// conflicts outlasts a burst of writes by a controller.
var conflicts = wait.Backoff{Steps: 100, Duration: 10 * time.Millisecond, Jitter: 1}

// routeEnv is a manager for two namespaces, one of a team and one of the Gateways. The test does the work
// of the Deployment controller and the Gateway controller.
type routeEnv struct {
	managerEnv
	team  string
	infra string
}

func newRouteEnv(t testing.TB) *routeEnv {
	r := newRouteEnvOn(t, shared)
	r.start()
	return r
}

func newRouteEnvOn(t testing.TB, server *kubetest.APIServer) *routeEnv {
	t.Helper()
	team, infra := server.Namespace(t, nil), server.Namespace(t, nil)
	r := &routeEnv{managerEnv: newManagerEnv(t, server, team, infra), team: team, infra: infra}
	r.config = installedPermissions(t, server, r.net)
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("writes:\n  %s", strings.Join(r.net.writes(), "\n  "))
		}
	})
	return r
}

func (r *routeEnv) create(objects ...client.Object) {
	r.Helper()
	for _, obj := range objects {
		if obj.GetNamespace() == "" {
			obj.SetNamespace(r.team)
		}
		if err := r.client.Create(background, obj); err != nil {
			r.Fatalf("create %T %q: %v", obj, obj.GetName(), err)
		}
	}
}

func (r *routeEnv) delete(obj client.Object, opts ...client.DeleteOption) {
	r.Helper()
	if err := r.client.Delete(background, obj, opts...); err != nil {
		r.Fatalf("delete %T %q: %v", obj, obj.GetName(), err)
	}
}

// change updates obj and retries conflicts.
func change[T client.Object](r *routeEnv, obj T, mutate func(T)) {
	r.Helper()
	err := retry.RetryOnConflict(conflicts, func() error {
		if err := r.client.Get(background, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		mutate(obj)
		return r.client.Update(background, obj)
	})
	if err != nil {
		r.Fatalf("change %T %q: %v", obj, obj.GetName(), err)
	}
}

// changeStatus updates the status of obj and retries conflicts.
func changeStatus[T client.Object](r *routeEnv, obj T, mutate func(T)) {
	r.Helper()
	err := retry.RetryOnConflict(conflicts, func() error {
		if err := r.client.Get(background, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		mutate(obj)
		return r.client.Status().Update(background, obj)
	})
	if err != nil {
		r.Fatalf("change the status of %T %q: %v", obj, obj.GetName(), err)
	}
}

func (r *routeEnv) exists(obj client.Object) bool {
	r.Helper()
	err := r.client.Get(background, client.ObjectKeyFromObject(obj), obj)
	if err != nil && !apierrors.IsNotFound(err) {
		r.Fatalf("get %T %q: %v", obj, obj.GetName(), err)
	}
	return err == nil
}

// waitForObject waits until obj exists and reads it.
func (r *routeEnv) waitForObject(obj client.Object) {
	r.Helper()
	gangwaytesting.Eventually(r, fmt.Sprintf("%T %q exists", obj, obj.GetName()), func(context.Context) error {
		return r.client.Get(background, client.ObjectKeyFromObject(obj), obj)
	})
}

func (r *routeEnv) waitForDeletion(obj client.Object) {
	r.Helper()
	gangwaytesting.Eventually(r, fmt.Sprintf("deletion of %T %q", obj, obj.GetName()), func(context.Context) error {
		if r.exists(obj) {
			return fmt.Errorf("it still exists")
		}
		return nil
	})
}

// conditionsOf reads the conditions of a ModelServing or VLLMService, and its address.
func (r *routeEnv) conditionsOf(obj client.Object) ([]metav1.Condition, string) {
	r.Helper()
	if err := r.client.Get(background, client.ObjectKeyFromObject(obj), obj); err != nil {
		r.Fatalf("get %T %q: %v", obj, obj.GetName(), err)
	}
	return r.conditionsIn(obj)
}

func (r *routeEnv) conditionsIn(obj client.Object) ([]metav1.Condition, string) {
	r.Helper()
	switch o := obj.(type) {
	case *workloadv1alpha1.ModelServing:
		return o.Status.Conditions, o.Status.Address
	case *aiinfrav1alpha1.VLLMService:
		return o.Status.Conditions, o.Status.Address
	}
	r.Fatalf("%T has no conditions", obj)
	return nil, ""
}

// waitForCondition waits for a condition of the current generation.
func (r *routeEnv) waitForCondition(obj client.Object, conditionType string, status metav1.ConditionStatus, reason string, words ...string) {
	r.Helper()
	r.waitForConditionWithin(gangwaytesting.WaitLimit, obj, conditionType, status, reason, words...)
}

func (r *routeEnv) waitForConditionWithin(limit time.Duration, obj client.Object, conditionType string, status metav1.ConditionStatus, reason string, words ...string) {
	r.Helper()
	r.waitForStatus(limit, obj, fmt.Sprintf("%T %q has %s %s %s", obj, obj.GetName(), conditionType, status, reason), func() error {
		all, address := r.conditionsIn(obj)
		c := meta.FindStatusCondition(all, conditionType)
		switch {
		case c == nil:
			return fmt.Errorf("there is no such condition among %v", all)
		case c.Status != status || c.Reason != reason || c.ObservedGeneration != obj.GetGeneration():
			return fmt.Errorf("it is %s %s (generation %d of %d): %s", c.Status, c.Reason, c.ObservedGeneration, obj.GetGeneration(), c.Message)
		case conditionType == "RouteReady" && (address != "") != (status == metav1.ConditionTrue):
			return fmt.Errorf("the address is %q", address)
		}
		for _, word := range words {
			if !strings.Contains(c.Message, word) {
				return fmt.Errorf("its message %q lacks %q", c.Message, word)
			}
		}
		return nil
	})
}

// waitForObserved waits until the status is of the current generation and the Deployment exists.
func (r *routeEnv) waitForObserved(v *aiinfrav1alpha1.VLLMService) {
	r.Helper()
	gangwaytesting.Eventually(r, "status of the current generation", func(context.Context) error {
		r.conditionsOf(v)
		if v.Status.ObservedGeneration != v.Generation {
			return fmt.Errorf("observedGeneration is %d, want %d", v.Status.ObservedGeneration, v.Generation)
		}
		return nil
	})
	r.waitForObject(deploymentOf(v))
}

const (
	ourController   = "example.com/ours"
	otherController = "example.com/other"
)

// setRouteStatus writes the status of a Gateway controller into an HTTPRoute, for its current generation.
// As the Gateway API requires, it changes only the controller's own entry.
func (r *routeEnv) setRouteStatus(route *gatewayv1.HTTPRoute, controller string, accepted metav1.ConditionStatus, reason string) {
	r.Helper()
	r.setRouteStatusAt(route, controller, accepted, reason, func(generation int64) int64 { return generation })
}

func (r *routeEnv) setRouteStatusAt(route *gatewayv1.HTTPRoute, controller string, accepted metav1.ConditionStatus, reason string, generation func(int64) int64) {
	r.Helper()
	r.waitForObject(route)
	r.catchUp(route)
	changeStatus(r, route, func(route *gatewayv1.HTTPRoute) {
		route.Status.Parents = slices.DeleteFunc(route.Status.Parents, func(p gatewayv1.RouteParentStatus) bool {
			return string(p.ControllerName) == controller
		})
		condition := func(t string, status metav1.ConditionStatus, reason string) metav1.Condition {
			return metav1.Condition{
				Type: t, Status: status, Reason: reason, Message: "message of " + controller,
				ObservedGeneration: generation(route.Generation), LastTransitionTime: metav1.Now(),
			}
		}
		route.Status.Parents = append(route.Status.Parents, gatewayv1.RouteParentStatus{
			ParentRef: route.Spec.ParentRefs[0], ControllerName: gatewayv1.GatewayController(controller),
			Conditions: []metav1.Condition{
				condition("Accepted", accepted, reason), condition("ResolvedRefs", metav1.ConditionTrue, "ResolvedRefs"),
			},
		})
	})
}

// accept sets the route of owner to accepted and waits for RouteReady.
func (r *routeEnv) accept(owner client.Object) {
	r.Helper()
	r.waitForObject(routeOf(owner))
	r.expectNoWrites(owner) // An update of the route would outdate the status.
	r.setRouteStatus(routeOf(owner), ourController, metav1.ConditionTrue, "Accepted")
	r.waitForCondition(owner, "RouteReady", metav1.ConditionTrue, "RouteAccepted", ourController)
}

// setDeploymentReady writes the status of a complete rollout into a Deployment.
func (r *routeEnv) setDeploymentReady(d *appsv1.Deployment) {
	r.Helper()
	r.waitForObject(d)
	// A pass reads an object that the cache lacks from the API server, so the next pass can see an older status.
	r.catchUp(d)
	changeStatus(r, d, func(d *appsv1.Deployment) {
		n := *d.Spec.Replicas
		d.Status = appsv1.DeploymentStatus{
			ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n,
		}
	})
}

// startMinimalAPIServer starts an API server without optional CRDs.
func startMinimalAPIServer(t *testing.T) *kubetest.APIServer {
	t.Helper()
	server, err := kubetest.StartAPIServer(kubetest.APIServerOptions{
		Without: []kubetest.Optional{kubetest.GatewayAPI, kubetest.Volcano},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Stop(); err != nil {
			t.Error(err)
		}
	})
	return server
}

// installCRDs installs the CRDs of the Gateway API and of ServiceMonitors.
func installCRDs(t *testing.T, server *kubetest.APIServer) {
	t.Helper()
	server.InstallCRDs(t, kubetest.GatewayAPI)
	server.InstallCRDFiles(t, "testdata/servicemonitors.yaml")
}
