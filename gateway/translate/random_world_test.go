package translate

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/plan/names"
)

// randomWorld changes Resources as informers do: an object that changed is another pointer.
type randomWorld struct {
	*rand.Rand
	*input.Resources
	certificate map[string][]byte
	// connections: most routes are TLSRoutes and TCPRoutes. Otherwise, they seldom have the same listener.
	connections bool
}

func (w *randomWorld) shuffle() {
	shuffle(w, &w.Gateways)
	shuffle(w, &w.ListenerSets)
	shuffle(w, &w.HTTPRoutes)
	shuffle(w, &w.GRPCRoutes)
	shuffle(w, &w.TLSRoutes)
	shuffle(w, &w.TCPRoutes)
	shuffle(w, &w.UDPRoutes)
	shuffle(w, &w.ReferenceGrants)
	shuffle(w, &w.Services)
	shuffle(w, &w.EndpointSlices)
	shuffle(w, &w.Secrets)
	shuffle(w, &w.Pods)
	shuffle(w, &w.BackendTLSPolicies)
}

func shuffle[T any](w *randomWorld, list *[]T) {
	*list = slices.Clone(*list)
	w.Shuffle(len(*list), func(i, j int) { (*list)[i], (*list)[j] = (*list)[j], (*list)[i] })
}

// put creates, replaces or deletes an object.
func put[T metav1.Object](w *randomWorld, list *[]T, o T) string {
	*list = slices.DeleteFunc(slices.Clone(*list), func(other T) bool { return objectindex.NameOf(other) == objectindex.NameOf(o) })
	if w.IntN(4) == 0 {
		return fmt.Sprintf("%T %s deleted", o, objectindex.NameOf(o))
	}
	*list = append(*list, o)
	return fmt.Sprintf("%T %s changed", o, objectindex.NameOf(o))
}

func pick[T any](w *randomWorld, values ...T) T { return values[w.IntN(len(values))] }

func (w *randomWorld) change() string {
	namespace := pick(w, "demo", "other")
	meta := metav1.ObjectMeta{Namespace: namespace, Name: pick(w, "a", "b", "c")}
	switch w.IntN(15) {
	case 0:
		return put(w, &w.Gateways, w.gateway(meta))
	case 10:
		return put(w, &w.ListenerSets, w.listenerSet(meta))
	case 11:
		if w.IntN(2) == 0 {
			return put(w, &w.BackendTLSPolicies, w.policy(meta))
		}
		return put(w, &w.ConfigMaps, &corev1.ConfigMap{
			Namespace: namespace, Name: "ca",
			Data: map[string]string{"ca.crt": pick(w, "", string(w.certificate[corev1.TLSCertKey]))},
		})
	case 1:
		return put(w, &w.ReferenceGrants, &gatewayv1.ReferenceGrant{ObjectMeta: meta, Spec: gatewayv1.ReferenceGrantSpec{
			From: []gatewayv1.ReferenceGrantFrom{{Group: gatewayv1.GroupName, Kind: pick[gatewayv1.Kind](w, "HTTPRoute", "GRPCRoute", "TLSRoute", "UDPRoute", "Gateway"), Namespace: pick[gatewayv1.Namespace](w, "demo", "other")}},
			To:   []gatewayv1.ReferenceGrantTo{{Kind: pick[gatewayv1.Kind](w, "Service", "Secret")}},
		}})
	case 2:
		return put(w, &w.Services, &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{
			{Port: pick[int32](w, 80, 80, 81), Name: pick(w, "", "", "http")}, {Port: 80, Name: "udp", Protocol: corev1.ProtocolUDP},
		}}})
	case 3:
		secret := &corev1.Secret{Namespace: namespace, Name: "certificate"}
		if w.IntN(3) > 0 {
			secret.Data = w.certificate
		}
		return put(w, &w.Secrets, secret)
	case 4:
		meta.Name = namespace
		return put(w, &w.Namespaces, &corev1.Namespace{Name: namespace, Labels: map[string]string{"team": pick(w, "models", "web")}})
	case 5, 6:
		slice := &discoveryv1.EndpointSlice{ObjectMeta: meta, AddressType: discoveryv1.AddressTypeIPv4, Ports: []discoveryv1.EndpointPort{{Port: ptr.To[int32](8000)}, {Port: ptr.To[int32](9000), Name: new("http")}, {Port: ptr.To[int32](9001), Name: new("udp"), Protocol: ptr.To(corev1.ProtocolUDP)}}}
		slice.Labels = map[string]string{discoveryv1.LabelServiceName: pick(w, "a", "b", "c")}
		for i := range w.IntN(6) {
			slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{Addresses: []string{fmt.Sprintf("10.0.%d.%d", w.IntN(3), i)}})
		}
		return put(w, &w.EndpointSlices, slice)
	case 7:
		return put(w, &w.VLLMServices, &aiinfrav1alpha1.VLLMService{ObjectMeta: meta, Spec: aiinfrav1alpha1.VLLMServiceSpec{Port: pick[int32](w, 0, 80)}})
	case 8, 9:
		pod := &corev1.Pod{ObjectMeta: meta}
		pod.Labels = map[string]string{names.LabelVLLMService: pick(w, "a", "b", "c"), "app": "vllm"}
		pod.Status.PodIPs = []corev1.PodIP{{IP: fmt.Sprint("10.0.9.", w.IntN(3))}}
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: pick(w, corev1.ConditionTrue, corev1.ConditionTrue, corev1.ConditionFalse)}}
		return put(w, &w.Pods, pod)
	default:
		meta.Name = pick(w, "a", "b", "c", "d", "e", "f", "g", "h")
		return w.changeRoute(meta)
	}
}

// changeRoute changes a route of a random kind, with the parentRefs, hostnames and backendRefs of a random HTTPRoute.
func (w *randomWorld) changeRoute(meta metav1.ObjectMeta) string {
	r := w.route(meta)
	var refs []gatewayv1.BackendRef
	for _, rule := range r.Spec.Rules {
		for _, ref := range rule.BackendRefs {
			refs = append(refs, ref.BackendRef)
		}
	}
	kind := w.IntN(8)
	if w.connections {
		kind = 2 + w.IntN(2)
	}
	switch kind {
	case 0, 1:
		grpc := &gatewayv1.GRPCRoute{ObjectMeta: r.ObjectMeta, Spec: gatewayv1.GRPCRouteSpec{CommonRouteSpec: r.Spec.CommonRouteSpec, Hostnames: r.Spec.Hostnames}}
		rule := gatewayv1.GRPCRouteRule{Matches: []gatewayv1.GRPCRouteMatch{{Method: &gatewayv1.GRPCMethodMatch{
			Service: pick(w, nil, new("chat.Chat"), new("chat(")), Method: pick(w, nil, new("Ask")),
			Type: pick(w, nil, ptr.To(gatewayv1.GRPCMethodMatchRegularExpression)),
		}}}}
		for _, ref := range refs {
			rule.BackendRefs = append(rule.BackendRefs, gatewayv1.GRPCBackendRef{BackendRef: ref})
		}
		grpc.Spec.Rules = []gatewayv1.GRPCRouteRule{rule}
		return put(w, &w.GRPCRoutes, grpc)
	case 2:
		return put(w, &w.TLSRoutes, &gatewayv1.TLSRoute{ObjectMeta: r.ObjectMeta, Spec: gatewayv1.TLSRouteSpec{
			CommonRouteSpec: r.Spec.CommonRouteSpec, Hostnames: r.Spec.Hostnames, Rules: []gatewayv1.TLSRouteRule{{BackendRefs: refs}},
		}})
	case 3:
		return put(w, &w.TCPRoutes, &gatewayv1.TCPRoute{ObjectMeta: r.ObjectMeta, Spec: gatewayv1.TCPRouteSpec{
			CommonRouteSpec: r.Spec.CommonRouteSpec, Rules: []gatewayv1.TCPRouteRule{{BackendRefs: refs}},
		}})
	case 4:
		return put(w, &w.UDPRoutes, &gatewayv1.UDPRoute{ObjectMeta: r.ObjectMeta, Spec: gatewayv1.UDPRouteSpec{
			CommonRouteSpec: r.Spec.CommonRouteSpec, Rules: []gatewayv1.UDPRouteRule{{BackendRefs: refs}},
		}})
	default:
		return put(w, &w.HTTPRoutes, r)
	}
}

func (w *randomWorld) gateway(meta metav1.ObjectMeta) *gatewayv1.Gateway {
	g := &gatewayv1.Gateway{ObjectMeta: meta, Spec: gatewayv1.GatewaySpec{GatewayClassName: pick[gatewayv1.ObjectName](w, "gangway", "gangway", "gangway", "other")}}
	g.Spec.Listeners = w.listeners()
	g.Spec.AllowedListeners = &gatewayv1.AllowedListeners{Namespaces: &gatewayv1.ListenerNamespaces{
		From: new(pick(w, gatewayv1.NamespacesFromAll, gatewayv1.NamespacesFromAll, gatewayv1.NamespacesFromSame)),
	}}
	if w.IntN(3) == 0 {
		g.Spec.TLS = &gatewayv1.GatewayTLSConfig{
			Backend: &gatewayv1.GatewayBackendTLS{ClientCertificateRef: &gatewayv1.SecretObjectReference{Name: "certificate"}},
			Frontend: &gatewayv1.FrontendTLSConfig{Default: gatewayv1.TLSConfig{Validation: &gatewayv1.FrontendTLSValidation{
				CACertificateRefs: []gatewayv1.ObjectReference{{Kind: "ConfigMap", Name: "ca", Namespace: pick(w, nil, ptr.To[gatewayv1.Namespace]("other"))}},
			}}},
		}
	}
	return g
}

func (w *randomWorld) policy(meta metav1.ObjectMeta) *gatewayv1.BackendTLSPolicy {
	target := gatewayv1.LocalPolicyTargetReferenceWithSectionName{SectionName: pick(w, nil, ptr.To[gatewayv1.SectionName]("http"))}
	target.Kind, target.Name = objectindex.Service, pick[gatewayv1.ObjectName](w, "a", "b", "c")
	return &gatewayv1.BackendTLSPolicy{ObjectMeta: meta, Spec: gatewayv1.BackendTLSPolicySpec{
		TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{target},
		Validation: gatewayv1.BackendTLSPolicyValidation{
			Hostname:          "a.example.com",
			CACertificateRefs: []gatewayv1.LocalObjectReference{{Kind: pick[gatewayv1.Kind](w, "ConfigMap", "ConfigMap", "Secret"), Name: "ca"}},
		},
	}}
}

func (w *randomWorld) listenerSet(meta metav1.ObjectMeta) *gatewayv1.ListenerSet {
	meta.CreationTimestamp = metav1.NewTime(time.Unix(int64(w.IntN(2)), 0))
	s := &gatewayv1.ListenerSet{ObjectMeta: meta}
	s.Spec.ParentRef.Name, s.Spec.ParentRef.Namespace = pick[gatewayv1.ObjectName](w, "a", "b", "c"), pick(w, nil, ptr.To[gatewayv1.Namespace]("demo"))
	for _, l := range w.listeners() {
		s.Spec.Listeners = append(s.Spec.Listeners, gatewayv1.ListenerEntry(l))
	}
	return s
}

func (w *randomWorld) listeners() []gatewayv1.Listener {
	var listeners []gatewayv1.Listener
	for i := range 1 + w.IntN(4) {
		l := gatewayv1.Listener{
			Name:     gatewayv1.SectionName(fmt.Sprint("l", i)),
			Port:     pick[int32](w, 80, 443, 5432),
			Protocol: pick(w, gatewayv1.HTTPProtocolType, gatewayv1.TLSProtocolType, gatewayv1.TCPProtocolType, gatewayv1.UDPProtocolType, "SCTP"),
			Hostname: pick(w, nil, ptr.To[gatewayv1.Hostname]("*.example.com"), ptr.To[gatewayv1.Hostname]("a.example.com")),
			AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{
				From:     new(pick(w, gatewayv1.NamespacesFromAll, gatewayv1.NamespacesFromAll, gatewayv1.NamespacesFromSame, gatewayv1.NamespacesFromSelector)),
				Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "web"}},
			}},
		}
		if w.IntN(2) > 0 {
			l.Protocol = map[int32]gatewayv1.ProtocolType{
				80: gatewayv1.HTTPProtocolType, 443: pick(w, gatewayv1.HTTPSProtocolType, gatewayv1.TLSProtocolType), 5432: gatewayv1.TCPProtocolType,
			}[l.Port]
		}
		if l.Protocol == gatewayv1.HTTPSProtocolType || l.Protocol == gatewayv1.TLSProtocolType {
			l.TLS = &gatewayv1.ListenerTLSConfig{Mode: pick(w, nil, nil, ptr.To(gatewayv1.TLSModePassthrough)), CertificateRefs: []gatewayv1.SecretObjectReference{{
				Name: "certificate", Namespace: pick(w, nil, ptr.To[gatewayv1.Namespace]("other")),
			}}}
		}
		listeners = append(listeners, l)
	}
	return listeners
}

func (w *randomWorld) route(meta metav1.ObjectMeta) *gatewayv1.HTTPRoute {
	meta.CreationTimestamp = metav1.NewTime(time.Unix(int64(w.IntN(5)), 0))
	r := &gatewayv1.HTTPRoute{ObjectMeta: meta}
	for range 1 + w.IntN(3) {
		r.Spec.ParentRefs = append(r.Spec.ParentRefs, gatewayv1.ParentReference{
			Kind:        pick(w, nil, nil, ptr.To[gatewayv1.Kind](objectindex.ListenerSet)),
			Namespace:   new(pick[gatewayv1.Namespace](w, "demo", "other")),
			Name:        pick[gatewayv1.ObjectName](w, "a", "b", "c"),
			SectionName: pick(w, nil, nil, ptr.To[gatewayv1.SectionName]("l1")),
			Port:        pick(w, nil, nil, ptr.To[int32](80)),
		})
	}
	for range w.IntN(3) {
		r.Spec.Hostnames = append(r.Spec.Hostnames, pick[gatewayv1.Hostname](w, "*.example.com", "a.example.com", "b.example.com", "example.net"))
	}
	if w.IntN(3) == 0 {
		r.Spec.Rules = translatetest.RandomRoute(w.Int64N(1000)).Spec.Rules
		return r
	}
	for range 1 + w.IntN(3) {
		rule := gatewayv1.HTTPRouteRule{Matches: []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{Value: new(pick(w, "/", "/v1", "/v1/models"))}}}}
		for range 1 + w.IntN(2) {
			var ref gatewayv1.HTTPBackendRef
			ref.Name, ref.Port = pick[gatewayv1.ObjectName](w, "a", "b", "c"), ptr.To[int32](80)
			ref.Namespace = pick(w, nil, nil, ptr.To[gatewayv1.Namespace]("other"))
			if w.IntN(2) == 0 {
				ref.Group, ref.Kind = ptr.To[gatewayv1.Group](aiinfrav1alpha1.GroupName), ptr.To[gatewayv1.Kind](aiinfrav1alpha1.VLLMServiceKind)
				ref.Port = pick(w, nil, nil, ref.Port)
			}
			rule.BackendRefs = append(rule.BackendRefs, ref)
		}
		r.Spec.Rules = append(r.Spec.Rules, rule)
	}
	return r
}
