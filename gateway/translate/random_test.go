package translate

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/plan/names"
)

// TestChangesGiveTheSameResultAsNewTranslation makes random changes. After each, the Result must be that of a new
// Translator, in whatever order the objects are, and the earlier Result must be as it was. The same applies to the xDS
// resources.
func TestChangesGiveTheSameResultAsNewTranslation(t *testing.T) {
	reasons, shared := map[string]int{}, 0
	for seed := range uint64(24) {
		options := Options{ControllerName: controllerName}
		if seed%2 == 0 {
			options.Limits = Limits{Listeners: 7, Routes: 9, RoutesPerListener: 6, RulesPerRoute: 2, BackendsPerRule: 2, Endpoints: 5}
		}
		w := &randomWorld{Rand: rand.New(rand.NewPCG(seed, 0)), Resources: readResources(t, "testdata/cluster.yaml"), connections: seed%4 == 1}
		w.certificate = w.Secrets[0].Data
		for _, name := range []string{"a", "b", "c"} {
			w.VLLMServices = append(w.VLLMServices, &aiinfrav1alpha1.VLLMService{Namespace: "demo", Name: name})
		}
		translator := New(options)
		last := &Result{}
		lastEncoded, updated := encode(t, last), map[types.NamespacedName]*xds.Resources{}
		for step := range 150 {
			change := w.change()
			w.shuffle()
			resources := *w.Resources
			got := translator.Translate(&resources)
			w.shuffle()
			want := New(options).Translate(w.Resources)
			if !reflect.DeepEqual(want, got) {
				t.Fatalf("seed %d, step %d, %s (-new +changed):\n%s", seed, step, change, cmp.Diff(want, got))
			}
			if encode(t, last) != lastEncoded {
				t.Fatalf("seed %d, step %d, %s: the last Result was changed", seed, step, change)
			}
			last, lastEncoded = got, encode(t, got)
			for name, s := range got.Snapshots {
				built, err := consistent(s)
				if err != nil {
					t.Fatalf("seed %d, step %d, %s: %v", seed, step, change, err)
				}
				updated[name], err = updated[name].Update(s)
				if err != nil || updated[name].Version != built.Version {
					t.Fatalf("seed %d, step %d, %s: the resources of the changed Snapshot are not those of a new one: %v", seed, step, change, err)
				}
			}
			for _, parents := range got.Routes {
				for _, p := range parents {
					reasons[p.Conditions[0].Reason]++
					if strings.Contains(p.Conditions[0].Message, "older routes receive the connections") {
						shared++
					}
				}
			}
		}
	}
	if shared < 10 {
		t.Errorf("only %d times, a listener had several routes for the same connections", shared)
	}
	for _, reason := range []gatewayv1.RouteConditionReason{
		gatewayv1.RouteReasonAccepted, gatewayv1.RouteReasonNoMatchingParent, gatewayv1.RouteReasonNotAllowedByListeners,
		gatewayv1.RouteReasonNoMatchingListenerHostname, ReasonLimitExceeded, attachment.ReasonHostnameConflict,
	} {
		if reasons[string(reason)] == 0 {
			t.Errorf("no route had the reason %s; the test does not show what it should: %v", reason, reasons)
		}
	}
}

// consistent returns an error if data planes would not accept a Snapshot, if something that it refers to is missing, or
// if it has something without use.
func consistent(s *ir.Snapshot) (*xds.Resources, error) {
	built, err := xds.Build(s)
	if err != nil {
		return nil, err
	}
	if len(built.Invalid) > 0 {
		return nil, fmt.Errorf("routes are not valid: %v", built.Invalid)
	}
	var has, uses struct{ tables, backends, endpoints, secrets []string }
	if s.ClientCertificate != "" {
		uses.secrets = append(uses.secrets, s.ClientCertificate)
	}
	for _, l := range s.Listeners {
		for _, c := range l.Chains {
			uses.secrets = append(uses.secrets, c.Secrets...)
			if c.Table != "" {
				uses.tables = append(uses.tables, c.Table)
			}
			for _, b := range c.Backends {
				if b.Backend != "" {
					uses.backends = append(uses.backends, b.Backend)
				}
			}
			if c.ClientValidation != nil {
				uses.secrets = append(uses.secrets, c.ClientValidation.Authorities)
			}
		}
	}
	for _, table := range s.Tables {
		has.tables = append(has.tables, table.Name)
		for i, host := range table.Hosts {
			if i > 0 && table.Hosts[i-1].Domain >= host.Domain {
				return nil, fmt.Errorf("table %s: the host %s is not in order, or there twice", table.Name, host.Domain)
			}
			for _, r := range host.Routes {
				for _, b := range r.Backends {
					if b.Backend != "" {
						uses.backends = append(uses.backends, b.Backend)
					}
				}
				for _, m := range r.Mirrors {
					uses.backends = append(uses.backends, m.Backend)
				}
			}
		}
	}
	for _, b := range s.Backends {
		has.backends = append(has.backends, b.Name)
		if b.TLS != nil {
			uses.secrets = append(uses.secrets, b.TLS.Authorities)
		}
	}
	for _, e := range s.Endpoints {
		has.endpoints = append(has.endpoints, e.Backend)
	}
	for _, secret := range s.Secrets {
		has.secrets = append(has.secrets, secret.Name)
	}
	uses.endpoints = uses.backends
	for _, list := range []*[]string{&uses.tables, &uses.backends, &uses.endpoints, &uses.secrets} {
		*list = slices.Compact(slices.Sorted(slices.Values(*list)))
	}
	if !reflect.DeepEqual(has, uses) {
		return nil, fmt.Errorf("the snapshot has %+v, but it uses %+v", has, uses)
	}
	return built, nil
}

func encode(t *testing.T, r *Result) string {
	t.Helper()
	snapshots := map[string]*ir.Snapshot{}
	for name, s := range r.Snapshots {
		snapshots[name.String()] = s
	}
	encoded, err := json.Marshal(snapshots)
	if err != nil {
		t.Fatal(err)
	}
	return string(encoded)
}

// BenchmarkTranslate has 5,000 HTTPRoutes with two rules each and 1,000 Services with two endpoints each, or 1,000
// VLLMServices with two Pods each.
func BenchmarkTranslate(b *testing.B) {
	resources := func() *input.Resources { return largeCluster(5000, 1000) }
	options := Options{ControllerName: controllerName}
	r := resources()
	b.Run("new", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			New(options).Translate(r)
		}
	})
	b.Run("one HTTPRoute changed", func(b *testing.B) {
		r, translator := resources(), New(options)
		translator.Translate(r)
		b.ReportAllocs()
		for b.Loop() {
			r.HTTPRoutes = slices.Clone(r.HTTPRoutes)
			r.HTTPRoutes[0] = r.HTTPRoutes[0].DeepCopy()
			translator.Translate(r)
		}
	})
	b.Run("one EndpointSlice changed", func(b *testing.B) {
		r, translator := resources(), New(options)
		translator.Translate(r)
		b.ReportAllocs()
		for b.Loop() {
			r.EndpointSlices = slices.Clone(r.EndpointSlices)
			r.EndpointSlices[0] = r.EndpointSlices[0].DeepCopy()
			translator.Translate(r)
		}
	})
	b.Run("one Pod changed", func(b *testing.B) {
		r, translator := resources(), New(options)
		useModels(r)
		translator.Translate(r)
		b.ReportAllocs()
		for b.Loop() {
			r.Pods = slices.Clone(r.Pods)
			r.Pods[0] = r.Pods[0].DeepCopy()
			translator.Translate(r)
		}
	})
}

// useModels replaces the Services by VLLMServices with as many Pods.
func useModels(r *input.Resources) {
	for _, s := range r.EndpointSlices {
		r.VLLMServices = append(r.VLLMServices, &aiinfrav1alpha1.VLLMService{Namespace: s.Namespace, Name: s.Name})
		for i, e := range s.Endpoints {
			r.Pods = append(r.Pods, &corev1.Pod{
				Namespace: s.Namespace, Name: fmt.Sprintf("%s-%d", s.Name, i), Labels: map[string]string{names.LabelVLLMService: s.Name},
				Status: corev1.PodStatus{
					PodIPs:     []corev1.PodIP{{IP: e.Addresses[0]}},
					Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
				},
			})
		}
	}
	r.Services, r.EndpointSlices = nil, nil
	for _, route := range r.HTTPRoutes {
		for i := range route.Spec.Rules {
			ref := &route.Spec.Rules[i].BackendRefs[0]
			ref.Group, ref.Kind = ptr.To[gatewayv1.Group](aiinfrav1alpha1.GroupName), ptr.To[gatewayv1.Kind](aiinfrav1alpha1.VLLMServiceKind)
			ref.Port = nil
		}
	}
}

// largeCluster has one Gateway with HTTPRoutes for different hosts.
func largeCluster(routes, services int) *input.Resources {
	r := &input.Resources{
		GatewayClasses: []*gatewayv1.GatewayClass{{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: controllerName}}},
		Gateways: []*gatewayv1.Gateway{{Namespace: "demo", Name: "gateway", Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		}}},
	}
	for i := range services {
		name := fmt.Sprint("service-", i)
		r.Services = append(r.Services, &corev1.Service{
			Namespace: "demo", Name: name,
			Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
		})
		r.EndpointSlices = append(r.EndpointSlices, &discoveryv1.EndpointSlice{
			Namespace: "demo", Name: name, Labels: map[string]string{discoveryv1.LabelServiceName: name},
			AddressType: discoveryv1.AddressTypeIPv4,
			Ports:       []discoveryv1.EndpointPort{{Port: ptr.To[int32](8000)}},
			Endpoints:   []discoveryv1.Endpoint{{Addresses: []string{fmt.Sprintf("10.0.%d.%d", i/250, i%250)}}, {Addresses: []string{fmt.Sprintf("10.1.%d.%d", i/250, i%250)}}},
		})
	}
	for i := range routes {
		route := &gatewayv1.HTTPRoute{Namespace: "demo", Name: fmt.Sprint("route-", i), CreationTimestamp: metav1.NewTime(time.Unix(int64(i%100), 0))}
		route.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "gateway"}}
		route.Spec.Hostnames = []gatewayv1.Hostname{gatewayv1.Hostname(fmt.Sprintf("model-%d.example.com", i))}
		for _, path := range []string{"/v1/models", "/v1"} {
			var ref gatewayv1.HTTPBackendRef
			ref.Name, ref.Port = gatewayv1.ObjectName(fmt.Sprint("service-", i%services)), ptr.To[int32](80)
			route.Spec.Rules = append(route.Spec.Rules, gatewayv1.HTTPRouteRule{
				Matches:     []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{Value: new(path)}}},
				BackendRefs: []gatewayv1.HTTPBackendRef{ref},
			})
		}
		r.HTTPRoutes = append(r.HTTPRoutes, route)
	}
	return r
}

func TestLimitsLeaveOutTheYoungest(t *testing.T) {
	for _, c := range []struct {
		limits Limits
		// accepted is how many of 10 HTTPRoutes are, the oldest first.
		accepted int
	}{
		{Limits{}, 10},
		{Limits{Routes: 10, RoutesPerListener: 10, RulesPerRoute: 2, BackendsPerRule: 1, Endpoints: 20}, 10},
		{Limits{Routes: 7}, 7},
		{Limits{RoutesPerListener: 4}, 4},
		{Limits{RulesPerRoute: 1}, 0},
		{Limits{Endpoints: 11}, 5},
	} {
		t.Run(fmt.Sprintf("%+v", c.limits), func(t *testing.T) {
			r := largeCluster(10, 10)
			result := New(Options{ControllerName: controllerName, Limits: c.limits}).Translate(r)
			for i, route := range r.HTTPRoutes {
				accepted := result.Routes[RouteName{objectindex.HTTPRoute, objectindex.NameOf(route)}][0].Conditions[0]
				want := string(ReasonLimitExceeded)
				if i < c.accepted {
					want = string(gatewayv1.RouteReasonAccepted)
				}
				if accepted.Reason != want {
					t.Errorf("HTTPRoute %d has the condition %+v, want the reason %s", i, accepted, want)
				}
			}
			gateway := types.NamespacedName{Namespace: "demo", Name: "gateway"}
			if got := int(result.Gateways[gateway].Listeners[0].AttachedRoutes); got != c.accepted {
				t.Errorf("the listener has %d attachedRoutes, want %d", got, c.accepted)
			}
			if got := len(result.Snapshots[gateway].Tables[0].Hosts); got != c.accepted {
				t.Errorf("the snapshot has %d hosts, want %d", got, c.accepted)
			}
		})
	}
}

func TestTheEndpointLimitReportsOneAddressInTheSingular(t *testing.T) {
	r := largeCluster(2, 2)
	r.EndpointSlices[1].Endpoints = r.EndpointSlices[1].Endpoints[:1]
	result := New(Options{ControllerName: controllerName, Limits: Limits{Endpoints: 2}}).Translate(r)
	accepted := result.Routes[RouteName{objectindex.HTTPRoute, objectindex.NameOf(r.HTTPRoutes[1])}][0].Conditions[0]
	if !strings.HasPrefix(accepted.Message, "The backends have 1 address, and") {
		t.Errorf("got the message %q", accepted.Message)
	}
}
