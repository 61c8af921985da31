package objectindex

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
)

func TestAResultIsComputedAgainWhenItsObjectChanges(t *testing.T) {
	name := types.NamespacedName{Namespace: "a", Name: "x"}
	meta := metav1.ObjectMeta{Namespace: "a", Name: "x", Labels: map[string]string{discoveryv1.LabelServiceName: "x"}}
	route, service := NewRef(HTTPRoute, "b", "r"), NewRef(Service, "a", "x")
	for _, tc := range []struct {
		kind   string
		ask    func(*Cluster)
		change func(*input.Resources)
	}{
		{"Service", func(c *Cluster) { c.Services.Get(name) }, func(r *input.Resources) { r.Services = []*corev1.Service{{ObjectMeta: meta}} }},
		{"ModelServing", func(c *Cluster) { c.ModelServings.Get(name) }, func(r *input.Resources) {
			r.ModelServings = []*workloadv1alpha1.ModelServing{{ObjectMeta: meta}}
		}},
		{"VLLMService", func(c *Cluster) { c.VLLMServices.Get(name) }, func(r *input.Resources) {
			r.VLLMServices = []*aiinfrav1alpha1.VLLMService{{ObjectMeta: meta}}
		}},
		{"ConfigMap", func(c *Cluster) { c.ConfigMaps.Get(name) }, func(r *input.Resources) { r.ConfigMaps = []*corev1.ConfigMap{{ObjectMeta: meta}} }},
		{"BackendTLSPolicy", func(c *Cluster) { c.Policies.Get(Ref{"BackendTLSPolicy", name}) }, func(r *input.Resources) {
			p := &gatewayv1.BackendTLSPolicy{ObjectMeta: meta}
			p.Spec.TargetRefs = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{Kind: Service, Name: "x"}}
			r.BackendTLSPolicies = []*gatewayv1.BackendTLSPolicy{p}
		}},
		{"EndpointSlice", func(c *Cluster) { c.EndpointSlices.Get(service) }, func(r *input.Resources) {
			r.EndpointSlices = []*discoveryv1.EndpointSlice{{ObjectMeta: meta}}
		}},
		{"Pod", func(c *Cluster) { c.Pods(Selector{"a", meta.Labels}) }, func(r *input.Resources) {
			r.Pods = []*corev1.Pod{{ObjectMeta: meta}}
		}},
		{"ReferenceGrant", func(c *Cluster) { c.Granted(route, "", service) }, func(r *input.Resources) {
			r.ReferenceGrants = []*gatewayv1.ReferenceGrant{grant("a", "b", nil)}
		}},
	} {
		t.Run(tc.kind, func(t *testing.T) {
			objects, c, runs := &input.Resources{Gateways: []*gatewayv1.Gateway{{}}}, New(), 0
			memo.Each(c.Gateways, func(types.NamespacedName, *gatewayv1.Gateway) *int {
				runs++
				tc.ask(c)
				return new(0)
			})
			c.Update(objects)
			c.Update(objects)
			if runs != 1 {
				t.Errorf("computed %d times, but nothing changed", runs)
			}
			tc.change(objects)
			c.Update(objects)
			if runs != 2 {
				t.Errorf("computed %d times, but the object was created", runs)
			}
		})
	}
}

// grant allows HTTPRoutes of a namespace to refer to Services.
func grant(namespace, from string, name *gatewayv1.ObjectName) *gatewayv1.ReferenceGrant {
	return &gatewayv1.ReferenceGrant{
		Namespace: namespace, Name: "grant",
		Spec: gatewayv1.ReferenceGrantSpec{
			From: []gatewayv1.ReferenceGrantFrom{{Group: gatewayv1.GroupName, Kind: "HTTPRoute", Namespace: gatewayv1.Namespace(from)}},
			To:   []gatewayv1.ReferenceGrantTo{{Kind: "Service", Name: name}},
		},
	}
}

func TestReferencesToOtherNamespacesNeedAReferenceGrant(t *testing.T) {
	route, service := NewRef(HTTPRoute, "b", "r"), NewRef(Service, "a", "x")
	for _, c := range []struct {
		rule  string
		grant *gatewayv1.ReferenceGrant
		want  bool
	}{
		{"all names", grant("a", "b", nil), true},
		{"this name", grant("a", "b", ptr.To[gatewayv1.ObjectName]("x")), true},
		{"another name", grant("a", "b", ptr.To[gatewayv1.ObjectName]("y")), false},
		{"from another namespace", grant("a", "c", nil), false},
		{"in the namespace of the route", grant("b", "b", nil), false},
	} {
		objects := New()
		objects.Update(&input.Resources{ReferenceGrants: []*gatewayv1.ReferenceGrant{c.grant}})
		if got := objects.Granted(route, "", service); got != c.want {
			t.Errorf("%s: granted is %t, want %t", c.rule, got, c.want)
		}
	}
	if !New().Granted(route, "", NewRef(Service, "b", "x")) {
		t.Error("a reference within a namespace is not granted")
	}
}

// Two watches deliver a Pod that belongs to a model and to an InferencePool, and one of them can be behind.
func TestCopiesOfAPodAreToldApart(t *testing.T) {
	labels := map[string]string{"app": "a"}
	first := &corev1.Pod{Name: "a", Labels: labels}
	second := first.DeepCopy()
	c := New()
	for _, pods := range [][]*corev1.Pod{{first, second}, {second}, {second, first}, {first}, {first, first}, {first}, nil} {
		c.Update(&input.Resources{Pods: pods})
		if got := c.Pods(Selector{Labels: labels}); !sets.New(got...).Equal(sets.New(pods...)) {
			t.Fatalf("of %d copies, %d are selected, or other ones", len(pods), len(got))
		}
	}
}
