package targets

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
)

// byName is a kind whose policies do what the words of their names say, so that these tests depend on no real kind.
func byName(name string, kinds ...string) policy.Kind {
	return policy.Kind{Name: name, Targets: kinds, Translate: func(_ *objectindex.Cluster, p metav1.Object, _ types.NamespacedName) (result policy.Result) {
		has := func(word string) bool { return strings.Contains(p.GetName(), word) }
		result.Filters, result.IsAccessPolicy, result.Authenticates = []ir.Filter{{Name: "test"}}, has("guard") || has("keys"), has("keys")
		result.IsPrivate = has("private")
		if has("invalid") {
			result.Invalid = report.New("Invalid", "it is invalid")
		}
		return result
	}}
}

// attach returns the policies on a Gateway with one listener, whose route has the rule main for the Service a.
func attach(t *testing.T, manifests ...string) (*Policies, *attachment.Attachment) {
	c := objectindex.New()
	gateways := listeners.New(c, translatetest.Controller, 0)
	attachments := attachment.New(attachment.Input{Cluster: c, Gateways: gateways, Routes: routes.New(c, gateways, backends.New(c), routes.Limits{})})
	kinds := []policy.Kind{byName("TokenPolicy", policy.RouteTargets...), byName("WasmPlugin", policy.RouteTargets...), byName("BackendLBPolicy", objectindex.Service)}
	p := New(Input{Cluster: c, Kinds: kinds, Gateways: gateways, Attachments: attachments})
	c.Update(translatetest.Parse(t, append(manifests,
		translatetest.Gateway("name: http, port: 80, protocol: HTTP"), translatetest.Service("a"), translatetest.Route("HTTPRoute", "route", "a"))...))
	return p, attachments.Routes.Get(objectindex.NewRef(objectindex.HTTPRoute, "demo", "route"))
}

// on returns a policy for a target, which has the form KIND/NAME[/SECTION].
func on(kind, name, target string) string {
	parts := strings.Split(target, "/")
	ref := fmt.Sprintf("group: %q, kind: %s, name: %s", Groups[parts[0]], parts[0], parts[1])
	if len(parts) > 2 {
		ref += ", sectionName: " + parts[2]
	}
	return translatetest.Gangway(kind, name, "targetRefs: [{"+ref+"}]")
}

func TestPoliciesOfARule(t *testing.T) {
	const gateway, route = "Gateway/gateway", "HTTPRoute/route"
	token := func(name, target string) string { return on("TokenPolicy", name, target) }
	for name, tc := range map[string]struct {
		policies []string
		want     string
	}{
		"all levels, the Gateway first": {[]string{token("a", route+"/main"), token("b", route), token("c", gateway+"/http"), token("d", gateway)}, "d c b a"},
		"the oldest of a kind":          {[]string{token("a", route), token("b", route)}, "a"},
		"all plugins":                   {[]string{on("WasmPlugin", "a", route), on("WasmPlugin", "b", route), token("c", route)}, "a b c"},
		"keys that lose close":          {[]string{token("a", route), token("b-keys", route)}, "a closed by b-keys"},
		"keys that lose to keys do not": {[]string{token("a-keys", route), token("b-keys", route)}, "a-keys"},
		"an invalid guard closes":       {[]string{token("invalid-guard", gateway), token("a", route)}, "a closed by invalid-guard"},
		"another invalid one does not":  {[]string{token("a-invalid", route), token("b", route)}, ""},
		"a guard without its rule":      {[]string{token("guard", route+"/gone"), token("other", route+"/lost")}, "closed by guard"},
		"a guard without its listener":  {[]string{token("guard", gateway+"/gone")}, "closed by guard"},
	} {
		p, a := attach(t, tc.policies...)
		applying := p.ForRule(a.Bindings[0].AttachPoint, a.Route.Ref, "main")
		var got []string
		for _, f := range applying.Filters {
			got = append(got, path.Base(f.Policy))
		}
		if applying.Failure != nil {
			got = append(got, "closed by", applying.Failure.Policy.Name)
		}
		if strings.Join(got, " ") != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestABackendGetsOnlyTheMostSpecificPolicyOfAKind(t *testing.T) {
	for ofPort, want := range map[string]string{"port": "test/BackendLBPolicy/demo/port", "invalid": ""} {
		p, a := attach(t, on("BackendLBPolicy", "a-service", "Service/a"), on("BackendLBPolicy", ofPort, "Service/a/http"))
		if got := p.ApplyToBackend(a.Gateways[0], a.Route.Backends[0], policy.Backend{}).Filter; got != want {
			t.Errorf("with the policy %q for the port, the filter is %q, want %q", ofPort, got, want)
		}
	}
}

func TestAGatewayKnowsKeysThatDoNotApply(t *testing.T) {
	p, a := attach(t, on("TokenPolicy", "a-keys", "HTTPRoute/route"), on("TokenPolicy", "b-keys", "HTTPRoute/route"), on("TokenPolicy", "c", "HTTPRoute/route"))
	want := []ir.Filter{{Name: "test", Policy: "TokenPolicy/demo/a-keys"}, {Name: "test", Policy: "TokenPolicy/demo/b-keys"}}
	if diff := cmp.Diff(want, p.Filters.Get(a.Gateways[0])); diff != "" {
		t.Errorf("filters (-want +got):\n%s", diff)
	}
}

func TestTheStatusOfAPrivatePolicySaysWhyItsRuleIsClosed(t *testing.T) {
	levels := []string{"Gateway/gateway", "Gateway/gateway/http", "HTTPRoute/route", "HTTPRoute/route/main"}
	for i, ofKeys := range levels {
		for j, ofPrivate := range levels {
			for _, name := range []string{"private", "private-keys"} {
				want := "Accepted"
				switch {
				case i == j:
					want = "Conflicted"
				case i > j && name == "private":
					want = reasonNoAuthentication
				}
				p, a := attach(t, on("TokenPolicy", "keys", ofKeys), on("TokenPolicy", name, ofPrivate))
				accepted := p.Outcomes.Get(objectindex.NewRef("TokenPolicy", "demo", name)).Status[0].Conditions[0]
				isClosed := p.ForRule(a.Bindings[0].AttachPoint, a.Route.Ref, "main").Failure != nil
				if accepted.Reason != want || isClosed != (want != "Accepted") || isClosed != strings.Contains(accepted.Message, "503") {
					t.Errorf("keys on %s, %s on %s: closed is %t with %s (%s), want %s", ofKeys, name, ofPrivate, isClosed, accepted.Reason, accepted.Message, want)
				}
			}
		}
	}
}
