package translate

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

func tokenPolicyOn(target, name, spec string) string {
	return translatetest.Gangway("TokenPolicy", name, "targetRefs: [{group: gateway.networking.k8s.io, kind: "+target+"}], "+spec)
}

func inTeam(manifest string) string {
	return strings.Replace(manifest, "namespace: demo", "namespace: team", 1)
}

func routeFor(name, requested, backends string) string {
	return translatetest.GatewayAPI("HTTPRoute", name, "parentRefs: [{name: gateway, namespace: demo}], "+
		"rules: [{matches: [{headers: [{name: X-Gateway-Model-Name, value: "+requested+"}]}], backendRefs: ["+backends+"]}]")
}

func secretWith(name, client, key string) string {
	return translatetest.Manifest("v1", "Secret", name, fmt.Sprintf("data: {%s: %s}", client, base64.StdEncoding.EncodeToString([]byte(key))))
}

// conditionOfTested returns "REASON: MESSAGE" of the policy with the name tested, or "". The cases of a test share the translator,
// so a result that outlives its objects fails them.
func conditionOfTested(t *testing.T, translator *Translator, conditionType string, manifests ...string) string {
	t.Helper()
	const open = "protocol: HTTP, allowedRoutes: {namespaces: {from: All}}"
	r := translatetest.Parse(t, append(manifests, translatetest.Gateway("name: a, port: 80, "+open, "name: b, port: 81, "+open))...)
	r.KeySets, r.CacheKey = map[string]policies.KeySet{}, testCacheKey
	for _, o := range r.Policies {
		if p, isTokenPolicy := o.(*gangwayv1alpha1.TokenPolicy); isTokenPolicy && len(p.Spec.JWT) > 0 {
			r.KeySets[policies.KeySetID(p.Namespace, &p.Spec.JWT[0])] = policies.KeySet{Keys: "{}"}
		}
	}
	for name, status := range translator.Translate(r).Policies {
		if c := meta.FindStatusCondition(status[0].Conditions, conditionType); name.Name == "tested" && c != nil {
			return c.Reason + ": " + c.Message
		}
	}
	return ""
}

func TestAPriceThatMatchesNoModelIsReported(t *testing.T) {
	const (
		gateway, serving = "Gateway, name: gateway", "{group: workload.serving.volcano.sh, kind: ModelServing, name: qwen}"
		provider, small  = "{group: gangway.dev, kind: AIService, name: claude}", "{group: aiinfra.example.com, kind: VLLMService, name: small}"
		exact            = ", but a price requires the exact name of the object; "
	)
	vllm := translatetest.Manifest("aiinfra.example.com/v1alpha1", "VLLMService", "small", "spec: {image: vllm, modelPath: /m, modelName: tiny, port: 8000}")
	objects := []string{
		translatetest.Manifest("workload.serving.volcano.sh/v1alpha1", "ModelServing", "qwen", "spec: {template: {roles: [{name: a, entryTemplate: {spec: {containers: "+
			"[{name: a, image: vllm/vllm-openai, ports: [{containerPort: 8000}], args: [Qwen/Qwen3-8B, --served-model-name=served, --enable-lora, --lora-modules, sql=/sql]}]}}}]}}"),
		routeFor("qwen", "alias", serving), routeFor("mixed", "auto", serving+", "+provider),
		translatetest.Gangway("AIService", "claude", "model: haiku, endpoint: 'https://api.example.com'"), routeFor("hosted", "smart", provider),
		vllm, routeFor("small", "mini", small), inTeam(vllm), inTeam(routeFor("small", "ours", small)),
		translatetest.Service("plain"), translatetest.Route("HTTPRoute", "plain", "plain"),
	}
	translator := New(Options{ControllerName: controllerName})
	for _, test := range []struct{ target, prices, want string }{
		{gateway, "qwen demo/qwen claude demo/claude AIService/demo/claude team/small plain", ""},
		{gateway, "served", `NoSuchModel: spec.prices[0].model: "served" refers to ModelServing demo/qwen` + exact + `write "qwen"`},
		{gateway, "Qwen/Qwen3-8B", `write "qwen"`},
		{gateway, "ALIAS", `write "qwen"`},
		{gateway, "sql", `write "qwen"`},
		{gateway, "qwen sql", "remove this entry, because an object's price applies to all of its names"},
		{gateway, "haiku", "AIService demo/claude" + exact + `write "claude"`},
		{gateway, "smart", `write "claude"`},
		{gateway, "hosted", `write "claude"`},
		{gateway, "auto", `write an entry for each of "claude" and "qwen"`},
		{gateway, "ours", `write "team/small"`},
		{gateway, "Claude", `in letter case or namespace; write "claude"`},
		{gateway, "default/qwen", `differs from ModelServing demo/qwen in letter case or namespace; write "qwen"`},
		{gateway, "cluade", `such as "claude"`},
		{"HTTPRoute, name: small", "tiny", `write "small"`},
		{"HTTPRoute, name: small", "small qwen", `the policy does not apply to any model named "qwen"; remove the price, or create the model`},
		{"HTTPRoute, name: small", "small ours", `the policy does not apply to any model named "ours"; remove the price, or create the model`},
		{"HTTPRoute, name: missing", "qwen", ""},
	} {
		prices := "prices: [{input: '1', model: " + strings.ReplaceAll(test.prices, " ", "}, {input: '1', model: ") + "}]"
		got := conditionOfTested(t, translator, conditions.UnmatchedPrices, append(objects, tokenPolicyOn(test.target, "tested", prices))...)
		if !strings.HasSuffix(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s for %s: got %q, want %q", test.prices, test.target, got, test.want)
		}
	}
}

func TestClientsAndKeysAreComparedWithThePoliciesAbove(t *testing.T) {
	const (
		keys, otherKeys = "apiKeys: {secret: keys}", "apiKeys: {secret: other}"
		signIn          = "jwt: [{issuer: 'https://a.example', audiences: [llm]}], clients: [{name: staff, claimValues: [/staff]}]"
		anyone          = "jwt: [{issuer: 'https://a.example', audiences: [llm], allowUnlisted: true}]"
		fine, refused   = "ResolvedRefs: All references are resolved", "NoCommonCredential: "
	)
	translator := New(Options{ControllerName: controllerName})
	for name, test := range map[string]struct {
		gateway, listenerA, listenerB, route, want string
		isOfTeam                                   bool
	}{
		"known names":           {gateway: keys + ", " + signIn, route: "allowedClients: [alice, staff], clients: [{name: staff, priority: 1}]", want: fine},
		"a typo in clients":     {gateway: keys, route: "clients: [{name: alcie, priority: 1}]", want: `UnknownClient: spec.clients[0].name: the Secret demo/keys has no entry "alcie"`},
		"two typos":             {gateway: keys, route: "allowedClients: [Alice, alice, eve]", want: "correct the name. spec.allowedClients[2]"},
		"a typo with own keys":  {route: keys + ", allowedClients: [bob]", want: "UnknownClient: spec.allowedClients[0]"},
		"a value of a claim":    {gateway: signIn, route: "allowedClients: [/staff]", want: `write "staff"`},
		"unlisted clients":      {gateway: anyone, route: "allowedClients: ['https://a.example#ada', 'https://a.example?sub=1']", want: fine},
		"a bare unlisted value": {gateway: anyone, route: "allowedClients: [ada]", want: "ISSUER#VALUE"},
		"no allowUnlisted":      {gateway: signIn, route: "allowedClients: ['https://a.example#ada']", want: "UnknownClient"},
		"no keys at all":        {route: "clients: [{name: alice, priority: 1}]", want: "no policy requires an API key or a token"},
		"a missing Secret":      {gateway: "apiKeys: {secret: gone}", route: "clients: [{name: alice, priority: 1}]", want: fine},
		"only tokens work now":  {gateway: "apiKeys: {secret: gone}, " + signIn, route: "clients: [{name: alice, priority: 1}]", want: fine},
		"two listeners":         {listenerA: keys, listenerB: otherKeys, route: "allowedClients: [alice, bob]", want: fine},
		"the nearest keys":      {gateway: keys, listenerA: "apiKeys: {secret: copy}", listenerB: "apiKeys: {secret: copy}", route: "allowedClients: [alice]", want: "demo/copy has no entry"},
		"another namespace": {
			gateway: keys + ", " + signIn, route: "allowedClients: [/staff]", isOfTeam: true,
			want: `[0]: TokenPolicy demo/gateway identifies the clients, and it has no client named "/staff"; correct the name, or ask the owner`,
		},

		"other keys":            {gateway: keys, route: otherKeys, want: refused + "spec.apiKeys: no key or token that this policy accepts also passes TokenPolicy demo/gateway"},
		"other keys and a typo": {gateway: keys, route: otherKeys + ", allowedClients: [eve]", want: "correct the name. spec.apiKeys: no key"},
		"other keys on one way": {listenerB: keys, route: otherKeys, want: refused},
		"a key in both Secrets": {gateway: keys, route: "apiKeys: {secret: copy}", want: fine},
		"keys below a sign-in":  {gateway: signIn, route: keys, want: refused},
		"another issuer":        {gateway: signIn, route: strings.Replace(signIn, "a.example", "b.example", 1), want: refused + "spec.jwt"},
		"the same issuer":       {gateway: keys + ", " + anyone, route: otherKeys + ", " + signIn, want: fine},
		"a mistake further up":  {gateway: keys, listenerA: otherKeys, route: keys, want: fine},
	} {
		manifests := []string{routeFor("chat", "chat", ""), tokenPolicyOn("HTTPRoute, name: chat", "tested", test.route)}
		if test.isOfTeam {
			manifests = []string{inTeam(manifests[0]), inTeam(manifests[1])}
		}
		manifests = append(manifests, secretWith("keys", "alice", "sk-a"), secretWith("other", "bob", "sk-b"), secretWith("copy", "renamed", "sk-a"))
		for section, spec := range map[string]string{"": test.gateway, "a": test.listenerA, "b": test.listenerB} {
			if spec != "" {
				manifests = append(manifests, tokenPolicyOn("Gateway, name: gateway, sectionName: '"+section+"'", "gateway"+section, spec))
			}
		}
		if got := conditionOfTested(t, translator, "ResolvedRefs", manifests...); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestTheStatusSaysThatClientsKeepsNobodyOut(t *testing.T) {
	translator := New(Options{ControllerName: controllerName})
	for spec, want := range map[string]bool{
		"clients: [{name: alice, priority: 1}]":                          true,
		"clients: [{name: alice, priority: 1}], apiKeys: {secret: keys}": true,
		"clients: [{name: alice, priority: 1}], allowedClients: [alice]": false,
		"priority: 1": false,
		"clients: [{name: a, claimValues: [a]}], jwt: [{issuer: 'https://a.example', audiences: [llm]}]": false,
	} {
		got := conditionOfTested(t, translator, "Accepted", routeFor("chat", "chat", ""), secretWith("keys", "alice", "sk-a"),
			tokenPolicyOn("Gateway, name: gateway", "keys", "apiKeys: {secret: keys}"), tokenPolicyOn("HTTPRoute, name: chat", "tested", spec))
		if !strings.HasPrefix(got, "Accepted") || strings.Contains(got, "to make the route private, set allowedClients") != want {
			t.Errorf("%s: got %q", spec, got)
		}
	}
}

func TestTheChecksOfPricesAndClientsDoNotVisitAllRoutesAgain(t *testing.T) {
	r, translator := largeCluster(500, 10), New(Options{ControllerName: controllerName})
	all, one := guard("all", "keys", "Gateway/gateway"), guard("one", "", "HTTPRoute/route-7")
	all.Spec.Prices, one.Spec.Clients = []gangwayv1alpha1.TokenPolicyPrice{{Model: "typo", Input: "1"}}, []gangwayv1alpha1.TokenPolicyClient{{Name: "bob"}}
	r.Policies, r.Secrets = []metav1.Object{all}, translatetest.Parse(t, secretWith("keys", "alice", "sk-a")).Secrets
	translator.Translate(r)
	step := func(name string) {
		if _, computed := translator.work(r); computed > 30 {
			t.Errorf("%s: %d results are computed", name, computed)
		}
	}
	r.Policies = []metav1.Object{all, one}
	step("a new policy")
	r.Secrets = translatetest.Parse(t, secretWith("keys", "bob", "sk-b")).Secrets
	step("a new key")
	r.Policies = []metav1.Object{all.DeepCopy(), one}
	step("a status is written")
	r.HTTPRoutes = slices.Clone(r.HTTPRoutes[1:])
	step("a route is deleted")
}
