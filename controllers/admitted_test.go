package controllers_test

import (
	"context"
	"fmt"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

func set(path, value string) kubetest.Patch {
	return kubetest.Patch{Path: path, Value: value}
}

// harmless changes a field that Gangway sets in each kind.
var harmless = map[string]kubetest.Patch{
	"httproutes":          set("/spec/rules/0/timeouts", `{"request": "600s"}`),
	"services":            set("/spec/trafficDistribution", `"PreferClose"`),
	"deployments":         set("/spec/template/spec/priorityClassName", `"policy"`),
	"podgroups":           set("/spec/priorityClassName", `"policy"`),
	"pods":                set("/metadata/labels/team", `"a"`),
	"controllerrevisions": set("/metadata/labels/team", `"a"`),
}

// comeToRest waits until a pass writes nothing, which never happens while the manager and a policy overwrite each other.
func (r *routeEnv) comeToRest(owner client.Object) {
	r.Helper()
	gangwaytesting.Eventually(r, "a pass without writes", func(context.Context) error {
		before := len(r.net.writes())
		if r.pass(owner); len(r.net.writes()) > before {
			return fmt.Errorf("it wrote %q", r.net.writes()[before:])
		}
		return nil
	})
}

func (r *routeEnv) acceptChanged(owner client.Object, reason string) {
	r.Helper()
	r.waitForObject(routeOf(owner))
	r.comeToRest(owner)
	r.accept(owner)
	r.waitForCondition(owner, "Ready", metav1.ConditionTrue, reason)
	r.expectNoWrites(owner)
}

// servingModel has Pods of each kind, a gang and a route.
func (r *routeEnv) servingModel() *workloadv1alpha1.ModelServing {
	(&testEnv{managerEnv: r.managerEnv, ns: r.team}).startKubelet()
	return r.modelServing("sample", "llm.example.com", func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Replicas = ptr.To[int32](1)
		ms.Spec.Template.Roles[1] = gangwaytesting.MakeRole("decode").Workers(1).Obj()
	})
}

func TestModelServingBecomesReadyUnderAPolicy(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	shared.Mutate(t, r.team, harmless)
	ms := r.servingModel()
	r.create(r.gateway("llm"), ms)
	r.waitForCondition(ms, "Available", metav1.ConditionTrue, "AllGroupsAvailable")
	r.acceptChanged(ms, "AllGroupsAvailable")

	route := routeOf(ms)
	hasHost := func(host gatewayv1.Hostname) func(context.Context) error {
		return func(context.Context) error {
			if r.waitForObject(route); route.Spec.Hostnames[0] != host || route.Spec.Rules[0].Timeouts == nil {
				return fmt.Errorf("it has %+v", route.Spec)
			}
			return nil
		}
	}
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.Host = "new.example.com" })
	gangwaytesting.Eventually(r, "the route to follow the spec", hasHost("new.example.com"))
	change(r, route, func(route *gatewayv1.HTTPRoute) { route.Spec.Hostnames[0] = "wrong.example.com" })
	gangwaytesting.Eventually(r, "the change of another client to be undone", hasHost("new.example.com"))
	r.acceptChanged(ms, "AllGroupsAvailable")
}

func TestVLLMServiceBecomesReadyUnderAPolicy(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	shared.Mutate(t, r.team, harmless)
	r.createBoundPVC()
	v := vllmService("qwen", r.routedTo("llm", "llm.example.com"))
	r.create(r.gateway("llm"), v)
	d := deploymentOf(v)
	for replicas := range int32(2) {
		change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Replicas = new(1 + replicas) })
		r.waitForObserved(v)
		r.comeToRest(v)
		if r.setDeploymentReady(d); *d.Spec.Replicas != 1+replicas || d.Spec.Template.Spec.PriorityClassName != "policy" {
			t.Errorf("the Deployment has %d replicas and PriorityClass %q", *d.Spec.Replicas, d.Spec.Template.Spec.PriorityClassName)
		}
		r.acceptChanged(v, "Ready")
	}
}

func TestAPolicyThatDefeatsAnObjectIsReported(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		resource                 string
		patch                    kubetest.Patch
		condition, reason, field string
	}{
		{"httproutes", set("/spec/hostnames", `["other.example.com"]`), "RouteReady", "Overwritten", "spec.hostnames"},
		{"services", set("/spec/selector/team", `"a"`), "Ready", "Overwritten", "spec.selector"},
		{"pods", set("/metadata/labels/gangway.dev~1serving", `"no"`), "Ready", "Overwritten", "gangway.dev/serving"},
		{"podgroups", set("/spec/minMember", "1"), "GangSchedulingReady", "Overwritten", "spec.minMember"},
		{"controllerrevisions", set("/data", `{"data": "other"}`), "Ready", "CreateFailed", "changes data"},
		{"deployments", set("/spec/replicas", "0"), "Ready", "Overwritten", "spec.replicas"},
	} {
		t.Run(c.resource, func(t *testing.T) {
			t.Parallel()
			r := newRouteEnv(t)
			shared.Mutate(t, r.team, map[string]kubetest.Patch{c.resource: c.patch})
			var owner client.Object = r.servingModel()
			if c.resource == "deployments" {
				r.createBoundPVC()
				owner = vllmService("qwen")
			}
			r.create(r.gateway("llm"), owner)
			r.waitForCondition(owner, c.condition, metav1.ConditionFalse, c.reason, c.field)
			if c.resource != "controllerrevisions" { // Each pass asks in a dry run whether that policy is gone.
				r.comeToRest(owner)
			}
			r.waitForCondition(owner, c.condition, metav1.ConditionFalse, c.reason, c.field)
		})
	}
}

func TestServiceMonitorUnderAPolicy(t *testing.T) {
	t.Parallel()
	server := startMinimalAPIServer(t)
	installCRDs(t, server)
	for _, c := range []struct {
		field, reason string
		status        metav1.ConditionStatus
	}{{"interval", "ServiceMonitorReady", metav1.ConditionTrue}, {"port", "Overwritten", metav1.ConditionFalse}} {
		r := newRouteEnvOn(t, server)
		r.start()
		server.Mutate(t, r.team, map[string]kubetest.Patch{"servicemonitors": set("/spec/endpoints/0/"+c.field, `"2m"`)})
		v := vllmService("qwen", func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Monitoring = &aiinfrav1alpha1.Monitoring{Enabled: true} })
		r.create(v)
		r.waitForObserved(v)
		r.comeToRest(v)
		r.waitForCondition(v, "MonitoringReady", c.status, c.reason)
	}
}
