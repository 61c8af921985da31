package status_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

func TestEntriesOfOtherControllers(t *testing.T) {
	b := newBed(t)
	name := types.NamespacedName{Namespace: b.ns, Name: "a"}
	meta := metav1.ObjectMeta{Namespace: name.Namespace, Name: name.Name}
	backends := []gatewayv1.BackendRef{{Name: "a", Port: ptr.To[gatewayv1.PortNumber](80)}}

	httpRoute, grpcRoute := &gatewayv1.HTTPRoute{ObjectMeta: meta}, &gatewayv1.GRPCRoute{ObjectMeta: meta}
	tlsRoute := &gatewayv1.TLSRoute{ObjectMeta: meta, Spec: gatewayv1.TLSRouteSpec{
		Hostnames: []gatewayv1.Hostname{"a.example.com"}, Rules: []gatewayv1.TLSRouteRule{{BackendRefs: backends}},
	}}
	tcpRoute := &gatewayv1.TCPRoute{ObjectMeta: meta, Spec: gatewayv1.TCPRouteSpec{Rules: []gatewayv1.TCPRouteRule{{BackendRefs: backends}}}}
	udpRoute := &gatewayv1.UDPRoute{ObjectMeta: meta, Spec: gatewayv1.UDPRouteSpec{Rules: []gatewayv1.UDPRouteRule{{BackendRefs: backends}}}}
	for kind, route := range map[string]struct {
		client.Object
		parents *[]gatewayv1.RouteParentStatus
	}{
		"HTTPRoute": {httpRoute, &httpRoute.Status.Parents},
		"GRPCRoute": {grpcRoute, &grpcRoute.Status.Parents},
		"TLSRoute":  {tlsRoute, &tlsRoute.Status.Parents},
		"TCPRoute":  {tcpRoute, &tcpRoute.Status.Parents},
		"UDPRoute":  {udpRoute, &udpRoute.Status.Parents},
	} {
		b.create(route.Object)
		testEntries(b, route.Object, route.parents, 32, func(ref gatewayv1.ParentReference, controller gatewayv1.GatewayController, c []metav1.Condition) gatewayv1.RouteParentStatus {
			return gatewayv1.RouteParentStatus{ParentRef: ref, ControllerName: controller, Conditions: c}
		}, func(ours []gatewayv1.RouteParentStatus) *translate.Result {
			return &translate.Result{Routes: map[translate.RouteName][]gatewayv1.RouteParentStatus{{Kind: kind, NamespacedName: name}: ours}}
		})
	}

	policy := &gatewayv1.BackendTLSPolicy{ObjectMeta: meta, Spec: gatewayv1.BackendTLSPolicySpec{
		TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{Kind: "Service", Name: "a"}},
		Validation: gatewayv1.BackendTLSPolicyValidation{Hostname: "a.example.com", WellKnownCACertificates: ptr.To(gatewayv1.WellKnownCACertificatesSystem)},
	}}
	b.create(policy)
	testEntries(b, policy, &policy.Status.Ancestors, 16, func(ref gatewayv1.ParentReference, controller gatewayv1.GatewayController, c []metav1.Condition) gatewayv1.PolicyAncestorStatus {
		return gatewayv1.PolicyAncestorStatus{AncestorRef: ref, ControllerName: controller, Conditions: c}
	}, func(ours []gatewayv1.PolicyAncestorStatus) *translate.Result {
		return &translate.Result{BackendTLSPolicies: map[types.NamespacedName][]gatewayv1.PolicyAncestorStatus{name: ours}}
	})

	// This kind is installed after the start.
	sharedStatusKind.InstallInferencePools(t)
	pool := &inferencev1.InferencePool{ObjectMeta: meta, Spec: inferencev1.InferencePoolSpec{
		Selector:          inferencev1.LabelSelector{MatchLabels: map[inferencev1.LabelKey]inferencev1.LabelValue{"app": "vllm"}},
		TargetPorts:       []inferencev1.Port{{Number: 8000}},
		EndpointPickerRef: &inferencev1.EndpointPickerRef{Name: "picker", Port: &inferencev1.Port{Number: 9002}},
	}}
	b.create(pool)
	testEntries(b, pool, &pool.Status.Parents, 32, func(ref gatewayv1.ParentReference, controller gatewayv1.GatewayController, c []metav1.Condition) inferencev1.ParentStatus {
		return inferencev1.ParentStatus{ParentRef: inferencev1.ParentReference{
			Group: new(inferencev1.Group(*ref.Group)), Kind: inferencev1.Kind(*ref.Kind), Name: inferencev1.ObjectName(ref.Name),
		}, ControllerName: inferencev1.ControllerName(controller), Conditions: c}
	}, func(ours []inferencev1.ParentStatus) *translate.Result {
		var entries []gatewayv1.RouteParentStatus
		for _, p := range ours {
			entries = append(entries, gatewayv1.RouteParentStatus{ParentRef: gatewayv1.ParentReference{
				Group: new(gatewayv1.Group(*p.ParentRef.Group)), Kind: new(gatewayv1.Kind(p.ParentRef.Kind)), Name: gatewayv1.ObjectName(p.ParentRef.Name),
			}, ControllerName: gatewayv1.GatewayController(p.ControllerName), Conditions: p.Conditions})
		}
		return &translate.Result{InferencePools: map[types.NamespacedName][]gatewayv1.RouteParentStatus{name: entries}}
	})
}

func TestKindIsInstalledLater(t *testing.T) {
	sharedStatusKind.DeleteCRD(t, "udproutes."+gatewayv1.GroupName)
	served, err := discovery.NewDiscoveryClientForConfig(sharedStatusKind.Config)
	if err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the kind is not served any more", func(context.Context) error {
		list, err := served.ServerResourcesForGroupVersion(gatewayv1.GroupVersion.String())
		if err == nil && slices.ContainsFunc(list.APIResources, func(r metav1.APIResource) bool { return r.Kind == "UDPRoute" }) {
			err = errors.New("it is served")
		}
		return err
	})
	b := newBed(t)
	b.expect(b.class, func() []metav1.Condition { return b.class.Status.Conditions }, "Accepted", "True")
	sharedStatusKind.InstallCRDs(t, kubetest.GatewayAPI)
	gangwaytesting.Eventually(b, "the status of a UDPRoute", func(context.Context) error {
		route := &gatewayv1.UDPRoute{Namespace: b.ns, Name: "a", Spec: gatewayv1.UDPRouteSpec{
			Rules: []gatewayv1.UDPRouteRule{{BackendRefs: []gatewayv1.BackendRef{{Name: "a", Port: ptr.To[gatewayv1.PortNumber](80)}}}},
		}}
		if err := b.client.Create(t.Context(), route); err != nil && !apierrors.IsAlreadyExists(err) {
			return err // It takes a moment until the kind is served.
		}
		b.writer.Publish(&translate.Result{Routes: map[translate.RouteName][]gatewayv1.RouteParentStatus{
			{Kind: "UDPRoute", NamespacedName: client.ObjectKeyFromObject(route)}: {{
				ParentRef: gatewayv1.ParentReference{Name: "llm"}, ControllerName: b.controller,
				Conditions: []metav1.Condition{{Type: "Accepted", Status: metav1.ConditionTrue, Reason: "Accepted", ObservedGeneration: 1}},
			}},
		}}, nil)
		if b.get(route); len(route.Status.Parents) != 1 {
			return fmt.Errorf("got %v", route.Status.Parents)
		}
		return nil
	})
}

// testEntries adds, changes and removes our entries in the status of an object. Those of other controllers must not change,
// also if there is room for only one of ours. limit is that of the CRD.
func testEntries[E any](b *bed, o client.Object, entries *[]E, limit int,
	newEntry func(gatewayv1.ParentReference, gatewayv1.GatewayController, []metav1.Condition) E, result func(ours []E) *translate.Result,
) {
	b.Helper()
	entry := func(gateway string, controller gatewayv1.GatewayController) E {
		return newEntry(gatewayv1.ParentReference{
			Group: ptr.To[gatewayv1.Group](gatewayv1.GroupName), Kind: ptr.To[gatewayv1.Kind]("Gateway"), Name: gatewayv1.ObjectName(gateway),
		}, controller, []metav1.Condition{{Type: "Accepted", Status: metav1.ConditionTrue, Reason: "Accepted", ObservedGeneration: 1, LastTransitionTime: metav1.Now()}})
	}
	var others []E
	for i := range limit - 1 {
		others = append(others, entry(fmt.Sprintf("other-%d", i), "example.com/other"))
	}
	b.change(o, func() { *entries = others })
	first, second := entry("a", b.controller), entry("b", b.controller)
	for _, step := range []struct{ translated, written []E }{
		{[]E{first, second}, []E{first}},
		{[]E{second}, []E{second}},
		{nil, nil},
	} {
		b.writer.Publish(result(step.translated), nil)
		want := slices.Concat(others, step.written)
		gangwaytesting.Eventually(b, fmt.Sprintf("the status of a %T", o), func(context.Context) error {
			b.get(o)
			if diff := cmp.Diff(want, *entries, cmpopts.IgnoreTypes(metav1.Time{})); diff != "" {
				return fmt.Errorf("%s", diff)
			}
			return nil
		})
	}
}
