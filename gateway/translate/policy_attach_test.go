package translate

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy/targets"
	"github.com/gangway-serving/gangway/gateway/xds"
)

var (
	largeGateway = types.NamespacedName{Namespace: "demo", Name: "gateway"}
	withEnvoy    = map[types.NamespacedName]map[string]string{largeGateway: {"proxy": "envoy"}}
)

// policyRefs have the form KIND/NAME[/SECTION].
func policyRefs(paths ...string) []gatewayv1.LocalPolicyTargetReferenceWithSectionName {
	refs := make([]gatewayv1.LocalPolicyTargetReferenceWithSectionName, len(paths))
	for i, target := range paths {
		parts := strings.Split(target, "/")
		refs[i].Group, refs[i].Kind, refs[i].Name = targets.Groups[parts[0]], gatewayv1.Kind(parts[0]), gatewayv1.ObjectName(parts[1])
		if len(parts) > 2 {
			refs[i].SectionName = new(gatewayv1.SectionName(parts[2]))
		}
	}
	return refs
}

// guard returns a policy with a limit, and with the keys of a Secret unless that is "".
func guard(name, secret string, targets ...string) *gangwayv1alpha1.TokenPolicy {
	p := &gangwayv1alpha1.TokenPolicy{Namespace: "demo", Name: name}
	p.Spec.TargetRefs, p.Spec.RequestsPerMinute = policyRefs(targets...), 10
	if secret != "" {
		p.Spec.APIKeys = &gangwayv1alpha1.TokenPolicyKeys{Secret: secret}
	}
	return p
}

func servedRoutes(r *Result) (routes []*ir.Route) {
	for _, h := range r.Snapshots[largeGateway].Tables[0].Hosts {
		routes = append(routes, h.Routes...)
	}
	return routes
}

func TestPoliciesOfRoutes(t *testing.T) {
	const first, rule = "HTTPRoute/route-0", "HTTPRoute/route-0/models"
	for name, c := range map[string]struct {
		policies []metav1.Object
		// rules have the policies of two rules of two routes, and reasons those of Accepted of each policy.
		rules, reasons string
	}{
		"all levels apply": {
			[]metav1.Object{guard("a", "", rule), guard("b", "", first), guard("c", "", "Gateway/gateway/http"), guard("d", "", "Gateway/gateway")},
			"dcba,dcb,dc,dc", "Accepted,Accepted,Accepted,Accepted",
		},
		"each applies once":  {[]metav1.Object{guard("a", "", rule, first, "Gateway/gateway")}, "a,a,a,a", "Accepted"},
		"another listener":   {[]metav1.Object{guard("a", "", "Gateway/gateway/other")}, ",,,", "Accepted"},
		"missing Secret":     {[]metav1.Object{guard("a", "missing", rule)}, "503,,,", "Invalid"},
		"missing route":      {[]metav1.Object{guard("a", "", first, "HTTPRoute/missing")}, "a,a,,", "TargetNotFound,Accepted"},
		"missing rule":       {[]metav1.Object{guard("a", "", first+"/missing")}, "503,503,,", "TargetNotFound"},
		"missing listener":   {[]metav1.Object{guard("a", "", "Gateway/gateway/missing")}, ",,,", "TargetNotFound"},
		"wrong kind":         {[]metav1.Object{guard("a", "", "Service/service-0")}, ",,,", "Invalid"},
		"keys win":           {[]metav1.Object{guard("a", "certificate", first), guard("b", "", first)}, "a,a,,", "Accepted,Conflicted"},
		"keys lose":          {[]metav1.Object{guard("a", "", first), guard("b", "certificate", first)}, "503,503,,", "Accepted,Conflicted"},
		"the winner is down": {[]metav1.Object{guard("a", "missing", first), guard("b", "", first)}, "503,503,,", "Invalid,Conflicted"},
		"Envoy":              {[]metav1.Object{guard("a", "", first)}, "503,503,,", "UnsupportedProxy"},
	} {
		r := largeCluster(2, 1)
		r.HTTPRoutes[0].Spec.Rules[0].Name = new(gatewayv1.SectionName("models"))
		r.Gateways[0].Spec.Listeners = append(r.Gateways[0].Spec.Listeners, gatewayv1.Listener{Name: "other", Port: 81, Protocol: gatewayv1.HTTPProtocolType})
		r.Policies, r.Secrets = c.policies, readResources(t, "testdata/cluster.yaml").Secrets
		if name == "Envoy" {
			r.Parameters = withEnvoy
		}
		result := New(Options{ControllerName: controllerName}).Translate(r)
		var rules, reasons []string
		for _, route := range servedRoutes(result) {
			text := ""
			for _, f := range route.Filters {
				text += path.Base(f.Policy)
			}
			if route.Closed != "" {
				text = "503"
			}
			rules = append(rules, text)
		}
		for _, p := range c.policies {
			for _, a := range result.Policies[PolicyName{gangwayv1alpha1.TokenPolicyKind, objectindex.NameOf(p)}] {
				reasons = append(reasons, a.Conditions[0].Reason)
			}
		}
		if diff := cmp.Diff([]string{c.rules, c.reasons}, []string{strings.Join(rules, ","), strings.Join(reasons, ",")}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// Clients keep sending their keys after their model is deleted, and the default of the host can be another team's.
func TestAGatewayKeepsTheKeysOfATargetThatIsGone(t *testing.T) {
	r, p := largeCluster(2, 1), guard("a", "certificate", "HTTPRoute/route-0")
	r.Secrets = readResources(t, "testdata/cluster.yaml").Secrets
	knowsKeys := func() bool {
		r.Policies = []metav1.Object{p}
		result := New(Options{ControllerName: controllerName}).Translate(r)
		p.Status.Ancestors = result.Policies[PolicyName{gangwayv1alpha1.TokenPolicyKind, objectindex.NameOf(p)}]
		return slices.ContainsFunc(result.Snapshots[largeGateway].Filters, func(f ir.Filter) bool { return f.Policy == "TokenPolicy/demo/a" })
	}
	served := knowsKeys()
	r.HTTPRoutes = r.HTTPRoutes[1:]
	if gone, later := knowsKeys(), knowsKeys(); !served || !gone || !later {
		t.Errorf("the Gateway has the keys with the route: %t, without it: %t, and later: %t", served, gone, later)
	}
	p.Status.Ancestors = nil
	if knowsKeys() {
		t.Error("a Gateway gets the keys of a policy that it has never served")
	}
}

// Nodes with public addresses come and go all the time.
func TestAnotherRangeOfTheClusterTranslatesOnlyProviders(t *testing.T) {
	r, translator := largeCluster(2, 1), New(Options{ControllerName: controllerName})
	provider := &gangwayv1alpha1.AIService{
		Namespace: "demo", Name: "a",
		Spec: gangwayv1alpha1.AIServiceSpec{Provider: "openai", Model: "m", Endpoint: "https://1.2.3.4"},
	}
	ref := &r.HTTPRoutes[0].Spec.Rules[0].BackendRefs[0]
	ref.Group, ref.Kind, ref.Name = new(gatewayv1.Group("gangway.dev")), new(gatewayv1.Kind("AIService")), "a"
	r.Policies = []metav1.Object{provider}
	r.Parameters = map[types.NamespacedName]map[string]string{largeGateway: {}}
	translator.Translate(r)
	for _, ranges := range []string{"1.2.3.5/32", "1.2.3.4/32", "1.2.3.6/32", "1.2.3.7/32", ""} {
		r.Parameters = map[types.NamespacedName]map[string]string{largeGateway: {"clusterRanges": ranges}}
		got, computed := translator.work(r)
		// These are the provider, its outcome, its status and its backend, and the filters of the Gateway.
		if diff := cmp.Diff(New(Options{ControllerName: controllerName}).Translate(r), got); diff != "" || computed > 5 {
			t.Errorf("%q: %d results are computed\n%s", ranges, computed, diff)
		}
		if refused := strings.Contains(fmt.Sprint(got.Policies), "belongs to the cluster"); refused != (ranges == "1.2.3.4/32") {
			t.Errorf("%q: the provider is refused: %t", ranges, refused)
		}
	}
}

func TestAChangeAmongManyRoutesTranslatesOnlyItsTargets(t *testing.T) {
	r, translator := largeCluster(5000, 100), New(Options{ControllerName: controllerName})
	all := guard("all", "", "Gateway/gateway")
	r.Policies = []metav1.Object{all}
	last := servedRoutes(translator.Translate(r))
	step := func(name string, want int) {
		t.Helper()
		result, computed := translator.work(r)
		next := servedRoutes(result)
		if changed := sets.New(next...).Delete(last...); len(changed) != want || computed > 30 {
			t.Errorf("%s: %d rules are translated, want %d; %d results are computed", name, len(changed), want, computed)
		}
		last = next
	}
	r.Policies = []metav1.Object{all, guard("one", "", "HTTPRoute/route-7")}
	step("a new policy", 2)
	r.Policies = []metav1.Object{all, guard("one", "", "HTTPRoute/route-8")}
	step("another target", 4)
	all = all.DeepCopy()
	all.Spec.RequestsPerMinute++
	r.Policies = []metav1.Object{all, r.Policies[1]}
	step("another limit for all routes", 0)

	rival := r.HTTPRoutes[9].Spec
	r.GRPCRoutes = []*gatewayv1.GRPCRoute{{
		Namespace: "demo", Name: "oldest",
		Spec: gatewayv1.GRPCRouteSpec{CommonRouteSpec: rival.CommonRouteSpec, Hostnames: rival.Hostnames, Rules: make([]gatewayv1.GRPCRouteRule, 1)},
	}}
	step("a route wins a conflict", 1)
	r.HTTPRoutes = slices.Clone(r.HTTPRoutes)
	r.HTTPRoutes[0] = r.HTTPRoutes[0].DeepCopy()
	step("the status of a route is written", 0)
	r.HTTPRoutes = slices.Clone(r.HTTPRoutes)
	r.HTTPRoutes[0] = r.HTTPRoutes[0].DeepCopy()
	r.HTTPRoutes[0].Spec.Rules[0].BackendRefs[0].Weight = new(int32(2))
	step("a route changes beside a conflict", 2)
	r.GRPCRoutes = nil
	step("the conflict ends", 2)
	r.Gateways = []*gatewayv1.Gateway{r.Gateways[0].DeepCopy()}
	step("the status of the Gateway is written", 0)
	r.Services = slices.Clone(r.Services)
	r.Services[0] = r.Services[0].DeepCopy()
	r.Services[0].Annotations = map[string]string{"team": "web"}
	step("a Service gets an annotation", 0)
}

// BenchmarkPolicy moves one policy between two of 5,000 routes, and builds the xDS resources.
func BenchmarkPolicy(b *testing.B) {
	for _, others := range []int{10, 4998} {
		r := largeCluster(5000, 1000)
		for i := range others {
			r.Policies = append(r.Policies, guard(fmt.Sprint(i), "", fmt.Sprint("HTTPRoute/route-", i+2)))
		}
		for _, mode := range []string{"full", "incremental"} {
			b.Run(fmt.Sprintf("beside %d/%s", others, mode), func(b *testing.B) {
				var translator *Translator
				var built *xds.Resources
				change := func(i int) {
					if translator == nil || mode == "full" {
						translator, built = New(Options{ControllerName: controllerName}), nil
					}
					r.Policies = append(r.Policies[:others:others], guard("moved", "", fmt.Sprint("HTTPRoute/route-", i%2)))
					var err error
					built, err = built.Update(translator.Translate(r).Snapshots[largeGateway])
					if err != nil {
						b.Fatal(err)
					}
				}
				change(0)
				for i := 1; b.Loop(); i++ {
					change(i)
				}
			})
		}
	}
}
