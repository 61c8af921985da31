package translate

import (
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
)

// TestMixturesOfTheTestCasesGiveTheSameResultAsNewTranslation moves the objects of all test cases into one cluster and out of it,
// together with the routes of models. So it covers the kinds that randomWorld does not make, and where their features meet.
func TestMixturesOfTheTestCasesGiveTheSameResultAsNewTranslation(t *testing.T) {
	cases, seen := readTestCases(t), sets.New[string]()
	for seed := range uint64(20) {
		w := newMixture(t, seed, cases)
		translator := New(w.options)
		for step := range 100 {
			change := w.change()
			got := translator.Translate(w.Resources)
			if want := New(w.options).Translate(w.Resources); !reflect.DeepEqual(want, got) {
				t.Fatalf("seed %d, step %d, %s (-new +changed):\n%s", seed, step, change, cmp.Diff(want, got))
			}
			for _, parents := range got.Routes {
				for _, c := range parents[0].Conditions {
					seen.Insert(c.Reason)
				}
			}
		}
	}
	if missing := sets.New("OtherRoute", "ModelRoute", "FallbackFound", "FallbackNotFound", "OtherListener", "PolicyNotEnforced", "LimitExceeded").Difference(seen); len(missing) > 0 {
		t.Errorf("no route had the reasons %v; the test does not show what it should", sets.List(missing))
	}
}

func readTestCases(t *testing.T) (cases []*input.Resources) {
	files, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		r := readResources(t, file)
		cases = append(cases, r)
		// Most cases are about listeners, so those with Pods or policies count several times.
		if len(r.Pods)+len(r.Policies)+len(r.InferencePools) > 0 {
			cases = append(cases, r, r, r, r)
		}
	}
	return cases
}

type mixture struct {
	*randomWorld
	options Options
	cases   []*input.Resources
}

func newMixture(t *testing.T, seed uint64, cases []*input.Resources) *mixture {
	w := &randomWorld{Rand: rand.New(rand.NewPCG(seed, 2)), Resources: readResources(t, "testdata/cluster.yaml")}
	m := &mixture{w, Options{ControllerName: controllerName}, cases}
	if seed%4 == 0 {
		m.options.Limits = Limits{Routes: 5, RoutesPerListener: 4, Endpoints: 8}
	}
	w.Gateways = append(w.Gateways, &gatewayv1.Gateway{
		Namespace: "demo", Name: "models", UID: "models",
		Spec: gatewayv1.GatewaySpec{GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{
			{Name: "all", Port: 80, Protocol: gatewayv1.HTTPProtocolType},
			{Name: "b", Port: 80, Protocol: gatewayv1.HTTPProtocolType, Hostname: new(gatewayv1.Hostname("b.example.com"))},
		}},
	})
	return m
}

func (m *mixture) change() string {
	switch m.IntN(10) {
	case 0:
		parameters := map[string]string{"proxy": pick(m.randomWorld, "gangway", "gangway", "envoy"), "clusterRanges": pick(m.randomWorld, "", "1.2.3.4/32")}
		m.Parameters = map[types.NamespacedName]map[string]string{objectindex.NameOf(pick(m.randomWorld, m.Gateways...)): parameters}
		m.AutoscaledModels = sets.New(pick(m.randomWorld, "ModelServing/demo/llm", "VLLMService/demo/a", "VLLMService/demo/m1"))
		m.HTTPProxy = pick(m.randomWorld, egress.Proxy{}, proxyFor("demo"), proxyFor("other"))
		return "the parameters changed"
	case 1:
		target := pick(m.randomWorld, "Gateway/models", "Gateway/models/b", "Gateway/models/gone", "HTTPRoute/m1", "HTTPRoute/m2/gone")
		return put[metav1.Object](m.randomWorld, &m.Policies, guard(pick(m.randomWorld, "g1", "g2"), pick(m.randomWorld, "", "certificate", "missing"), target))
	case 2, 3, 4:
		return m.changeRouteOnSharedHost()
	default:
		return m.mixIn(pick(m.randomWorld, m.cases...))
	}
}

// changeRouteOnSharedHost changes the route of a model, or that of a user beside it.
func (m *mixture) changeRouteOnSharedHost() string {
	w := m.randomWorld
	name := pick(w, "m1", "m2", "m3", "m4", "m5")
	r := &gatewayv1.HTTPRoute{Namespace: "demo", Name: name, CreationTimestamp: metav1.Unix(w.Int64N(3), 0)}
	r.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "models", SectionName: pick(w, nil, new(gatewayv1.SectionName("all")))}}
	r.Spec.Hostnames = []gatewayv1.Hostname{pick[gatewayv1.Hostname](w, "*.com", "*.example.com", "a.example.com", "a.example.com", "b.example.com")}
	match := gatewayv1.HTTPRouteMatch{Path: &gatewayv1.HTTPPathMatch{Value: new(pick(w, "/", "/v1", "/v1/completions"))}}
	if w.IntN(2) == 0 {
		match.Headers = []gatewayv1.HTTPHeaderMatch{{Name: "X-Gateway-Model-Name", Value: pick(w, "x", "y")}}
	}
	var ref gatewayv1.HTTPBackendRef
	ref.Group, ref.Kind = new(gatewayv1.Group(aiinfrav1alpha1.GroupName)), new(gatewayv1.Kind(objectindex.VLLMService))
	ref.Name = gatewayv1.ObjectName(pick(w, name, name, "m1"))
	r.Spec.Rules = []gatewayv1.HTTPRouteRule{{Matches: []gatewayv1.HTTPRouteMatch{match}, BackendRefs: []gatewayv1.HTTPBackendRef{ref}}}
	if w.IntN(3) > 0 {
		model := &aiinfrav1alpha1.VLLMService{Namespace: "demo", Name: name, UID: types.UID(name)}
		r.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(model, aiinfrav1alpha1.GroupVersion.WithKind(objectindex.VLLMService))}
		r.Annotations = map[string]string{
			routerules.AnnotationAliases: `{"x": "z"}`, routerules.AnnotationWeight: pick(w, "", "1", "9"), routerules.AnnotationFallback: pick(w, "", "x", "y"),
		}
		put(w, &w.VLLMServices, model)
	}
	return put(w, &w.HTTPRoutes, r)
}

// mixIn puts most objects of a test case in the place of those with the same name, and deletes the others.
func (m *mixture) mixIn(from *input.Resources) string {
	for field, objects := range reflect.ValueOf(from).Elem().Fields() {
		if objects.Kind() != reflect.Slice {
			continue
		}
		list := reflect.ValueOf(m.Resources).Elem().FieldByIndex(field.Index)
		for _, o := range objects.Seq2() {
			next := reflect.Zero(list.Type())
			for _, other := range list.Seq2() {
				a, b := o.Interface().(metav1.Object), other.Interface().(metav1.Object)
				if reflect.TypeOf(a) != reflect.TypeOf(b) || objectindex.NameOf(a) != objectindex.NameOf(b) {
					next = reflect.Append(next, other)
				}
			}
			if m.IntN(6) > 0 {
				next = reflect.Append(next, o)
			}
			list.Set(next)
		}
	}
	return "the objects of a test case changed"
}
