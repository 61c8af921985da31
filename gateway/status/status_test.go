package status_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/gateway-api/pkg/consts"
	"sigs.k8s.io/gateway-api/pkg/features"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/discovery"
	gatewayfeatures "github.com/gangway-serving/gangway/gateway/features"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/route"
)

func TestGatewayClassStatus(t *testing.T) {
	b := newBed(t)
	expect := func(conditionType, want string) {
		t.Helper()
		b.expect(b.class, func() []metav1.Condition { return b.class.Status.Conditions }, conditionType, want)
	}
	expect("Accepted", "True Accepted")
	expect("SupportedVersion", "True SupportedVersion")
	b.change(b.class, func() {
		b.class.Spec.ParametersRef = &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: "parameters", Namespace: new(gatewayv1.Namespace(b.ns))}
	})
	expect("Accepted", "False InvalidParameters: ConfigMap "+b.ns+"/parameters, in spec.parametersRef of GatewayClass "+b.class.Name+", does not exist")
	b.create(&corev1.ConfigMap{Namespace: b.ns, Name: "parameters", Data: map[string]string{"replicas": "3"}})
	expect("Accepted", "True Accepted")

	var supported []features.FeatureName
	for _, f := range b.class.Status.SupportedFeatures {
		supported = append(supported, features.FeatureName(f.Name))
	}
	if diff := cmp.Diff(gatewayfeatures.Supported(), supported); diff != "" {
		t.Errorf("supportedFeatures (-want +got):\n%s", diff)
	}

	crd := &apiextensionsv1.CustomResourceDefinition{Name: "tcproutes." + gatewayv1.GroupName}
	setVersion := func(version string) {
		b.get(crd)
		crd.Annotations[consts.BundleVersionAnnotation] = version
		if err := b.client.Update(t.Context(), crd); err != nil {
			t.Error(err)
		}
	}
	setVersion("v1.0.0")
	defer setVersion(consts.BundleVersion)
	expect("SupportedVersion", `False UnsupportedVersion: CRD tcproutes.gateway.networking.k8s.io is from Gateway API version "v1.0.0"`)
}

func TestGatewayStatus(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	expect := func(conditionType, want string) {
		t.Helper()
		b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, conditionType, want)
	}
	first := b.publish()
	expect("Accepted", "True Accepted")
	expect("Programmed", "False AddressNotAssigned")

	report := b.dataPlane()
	expect("Programmed", "False Pending: No proxy Pod has connected")
	report(first, "")
	expect("Programmed", "True Programmed")
	if len(g.Status.Addresses) != 1 || g.Status.Addresses[0].Value == "" {
		t.Errorf("addresses %v, want that of the Service", g.Status.Addresses)
	}
	listener := func() []metav1.Condition { return g.Status.Listeners[0].Conditions }
	b.expect(g, listener, "Programmed", "True Programmed")
	foreign := metav1.Condition{Type: "example.com/Protected", Status: metav1.ConditionTrue, Reason: "Protected", LastTransitionTime: metav1.Now().Rfc3339Copy()}
	b.change(g, func() {
		g.Status.Conditions = append(g.Status.Conditions, foreign)
		g.Status.Listeners[0].Conditions = append(g.Status.Listeners[0].Conditions, foreign)
	})

	service := &corev1.Service{Namespace: b.ns, Name: "llm-gangway"}
	b.change(service, func() { service.Spec.Type = corev1.ServiceTypeLoadBalancer })
	expect("Programmed", "False AddressNotAssigned: Service llm-gangway is of type LoadBalancer, but no load balancer has assigned an address")
	b.change(service, func() {
		service.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "192.0.2.1"}, {Hostname: "llm.example.com"}}
	})
	gangwaytesting.Eventually(b, "the addresses of the load balancer", func(context.Context) error {
		b.get(g)
		got := []string{}
		for _, a := range g.Status.Addresses {
			got = append(got, string(*a.Type)+" "+a.Value)
		}
		if diff := cmp.Diff([]string{"IPAddress 192.0.2.1", "Hostname llm.example.com"}, got); diff != "" {
			return fmt.Errorf("%s", diff)
		}
		return nil
	})

	b.change(g, func() { g.Spec.Listeners[0].Port = 8080 })
	second := b.publish()
	expect("Programmed", "False Pending: No proxy Pod has accepted generation 2 yet")
	report(first, "port 8080 is in use")
	expect("Programmed", "False Invalid: Proxy Pod "+b.ns+"/llm/pod-0 reports an error for Listener: port 8080 is in use")
	b.expect(g, listener, "Programmed", "False Invalid")
	report(second, "")
	expect("Programmed", "True Programmed")

	b.nodes.Report(discovery.Report{Node: b.ns + "/llm/pod-0", IsOutdated: true})
	expect("Programmed", "False OutdatedProxy: Proxy Pod "+b.ns+"/llm/pod-0 is older than Gangway 0.9.0 and would ignore access rules, so it gets no routes. If the image parameter")
	report(second, "")
	expect("Programmed", "True Programmed")

	b.change(g, func() { g.Spec.Listeners[0].Protocol = "example.com/other" })
	b.publish()
	expect("Programmed", "False Invalid: No listener is accepted")
	for _, conditions := range [][]metav1.Condition{g.Status.Conditions, listener()} {
		if diff := cmp.Diff(&foreign, meta.FindStatusCondition(conditions, foreign.Type)); diff != "" {
			t.Errorf("the condition of another controller (-before +after):\n%s", diff)
		}
	}
}

func TestListenerSetStatus(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	b.change(g, func() {
		g.Spec.AllowedListeners = &gatewayv1.AllowedListeners{Namespaces: &gatewayv1.ListenerNamespaces{From: ptr.To(gatewayv1.NamespacesFromSame)}}
	})
	report := b.dataPlane()
	report(b.publish(), "")
	b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, "Programmed", "True")

	set := &gatewayv1.ListenerSet{Namespace: b.ns, Name: "more", Spec: gatewayv1.ListenerSetSpec{
		ParentRef: gatewayv1.ParentGatewayReference{Name: "llm"},
		Listeners: []gatewayv1.ListenerEntry{{Name: "http", Port: 8080, Protocol: gatewayv1.HTTPProtocolType}},
	}}
	b.create(set)
	version := b.publish()
	ofSet := func() []metav1.Condition { return set.Status.Conditions }
	ofListener := func() []metav1.Condition { return set.Status.Listeners[0].Conditions }
	b.expect(set, ofSet, "Accepted", "True Accepted")
	b.expect(set, ofSet, "Programmed", "False Pending: No proxy Pod has accepted generation 1 yet")
	b.expect(set, ofListener, "Programmed", "False Pending")
	report(version, "")
	b.expect(set, ofSet, "Programmed", "True Programmed")
	b.expect(set, ofListener, "Programmed", "True Programmed")
	gangwaytesting.Eventually(b, "attachedListenerSets", func(context.Context) error {
		if b.get(g); ptr.Deref(g.Status.AttachedListenerSets, 0) != 1 {
			return fmt.Errorf("got %v, want 1", g.Status.AttachedListenerSets)
		}
		return nil
	})
}

// The generation of the Gateway does not change with the certificate.
func TestListenerWithLateCertificate(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	b.change(g, func() {
		g.Spec.Listeners = append(g.Spec.Listeners, gatewayv1.Listener{Name: "https", Port: 443, Protocol: gatewayv1.HTTPSProtocolType, TLS: &gatewayv1.ListenerTLSConfig{
			CertificateRefs: []gatewayv1.SecretObjectReference{{Name: "llm"}},
		}})
	})
	https := func() []metav1.Condition { return g.Status.Listeners[1].Conditions }
	report := b.dataPlane()
	report(b.publish(), "")
	b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, "Programmed", "True")
	b.expect(g, https, "Programmed", "False Invalid")

	certificate, key, err := certutil.GenerateSelfSignedCertKey("llm.example.com", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	b.create(&corev1.Secret{
		Namespace: b.ns, Name: "llm", Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key},
	})
	version := b.publish()
	b.expect(g, https, "Programmed", "False Pending: No proxy Pod has accepted the listener yet")
	report(version, "")
	b.expect(g, https, "Programmed", "True Programmed")
}

// The status must satisfy Gangway's manager, which repeats it in the condition RouteReady of models.
func TestRouteStatus(t *testing.T) {
	b := newBed(t)
	g := b.gateway()
	in := route.Input{
		Owner:     route.Owner{APIVersion: workloadv1alpha1.GroupVersion.String(), Kind: "ModelServing", Namespace: b.ns, Name: "qwen", UID: "1"},
		Ref:       &route.Ref{Namespace: b.ns, Name: g.Name, SectionName: "http", Host: "qwen.example.com"},
		Backend:   route.Backend{Selector: map[string]string{"app": "qwen"}, Port: 8000, Managed: true},
		Installed: true, Gateway: g, ControllerName: b.controller,
	}
	for _, stage := range route.Decide(in).Stages {
		for _, a := range stage {
			b.create(a.Object.(client.Object))
		}
	}
	in.HTTPRoute = &gatewayv1.HTTPRoute{Namespace: b.ns, Name: "qwen"}
	in.Service = &corev1.Service{Namespace: b.ns, Name: "qwen"}
	b.get(in.Service)
	b.publish()
	gangwaytesting.Eventually(b, "RouteReady", func(context.Context) error {
		b.get(in.HTTPRoute)
		if c := route.Decide(in).Condition; c.Status != metav1.ConditionTrue {
			return fmt.Errorf("%s: %s", c.Reason, c.Message)
		}
		return nil
	})

	r := in.HTTPRoute
	foreign := gatewayv1.RouteParentStatus{
		ParentRef: r.Spec.ParentRefs[0], ControllerName: "example.com/other",
		Conditions: []metav1.Condition{{Type: "Accepted", Status: metav1.ConditionFalse, Reason: "Other", LastTransitionTime: metav1.Now().Rfc3339Copy()}},
	}
	b.change(r, func() {
		r.Status.Parents = append([]gatewayv1.RouteParentStatus{foreign}, r.Status.Parents...)
		r.Spec.ParentRefs[0].SectionName = ptr.To[gatewayv1.SectionName]("missing")
	})
	b.publish()
	gangwaytesting.Eventually(b, "the entry for the new parentRef", func(context.Context) error {
		b.get(r)
		if len(r.Status.Parents) != 2 || r.Status.Parents[1].Conditions[0].Reason != string(gatewayv1.RouteReasonNoMatchingParent) {
			return fmt.Errorf("got %v", r.Status.Parents)
		}
		return nil
	})
	if err := b.client.Delete(t.Context(), g); err != nil {
		t.Fatal(err)
	}
	b.publish()
	gangwaytesting.Eventually(b, "the end of our entry", func(context.Context) error {
		b.get(r)
		if diff := cmp.Diff([]gatewayv1.RouteParentStatus{foreign}, r.Status.Parents); diff != "" {
			return fmt.Errorf("%s", diff)
		}
		return nil
	})
}

func TestNumberOfWrites(t *testing.T) {
	count := 200
	if gangwaytesting.AllVariants() {
		count = 1000
	}
	b := newBed(t)
	g := b.gateway()
	b.dataPlane()(b.publish(), "")
	b.expect(g, func() []metav1.Condition { return g.Status.Conditions }, "Programmed", "True")
	create := func(name string) {
		b.create(&gatewayv1.HTTPRoute{
			Namespace: b.ns, Name: name,
			Spec: gatewayv1.HTTPRouteSpec{CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: "llm"}}}},
		})
	}
	attached := func(count int) {
		t.Helper()
		gangwaytesting.Eventually(b, "attachedRoutes", func(context.Context) error {
			b.get(g)
			if got := g.Status.Listeners[0].AttachedRoutes; int(got) != count {
				return fmt.Errorf("got %d, want %d", got, count)
			}
			list := &gatewayv1.HTTPRouteList{}
			if err := b.client.List(t.Context(), list, client.InNamespace(b.ns)); err != nil {
				return err
			}
			if i := slices.IndexFunc(list.Items, func(r gatewayv1.HTTPRoute) bool { return len(r.Status.Parents) != 1 }); i >= 0 {
				return fmt.Errorf("%s has no status", list.Items[i].Name)
			}
			return nil
		})
	}
	before := b.writes.of("gateways")
	for i := range count {
		create(fmt.Sprintf("route-%d", i))
	}
	// On a busy machine, the API server needs too long to translate the routes while they are created.
	all := b.read()
	for i := count / 50; i < count; i += count / 50 {
		some := *all
		some.HTTPRoutes = all.HTTPRoutes[:i]
		b.translate(&some)
	}
	b.publish()
	attached(count)
	if got := b.writes.of("gateways") - before; got >= 20 {
		t.Errorf("%d writes of the Gateway, want less than 20", got)
	}
	if got := b.writes.of("httproutes"); got > count*12/10 {
		t.Errorf("%d writes of %d routes, want at most 1.2 for each", got, count)
	}

	gateways, routes := b.writes.of("gateways"), b.writes.of("httproutes")
	for range 5 {
		b.publish()
	}
	// When this route has its status, the passes before have ended.
	create("last")
	b.publish()
	attached(count + 1)
	if g, r := b.writes.of("gateways")-gateways, b.writes.of("httproutes")-routes; g != 1 || r != 1 {
		t.Errorf("%d writes of the Gateway and %d of routes for one new route, want 1 of each", g, r)
	}
}
