package webhooks_test

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	challengeWarning = "Let's Encrypt challenges do not send an API key"
	openModelWarning = "one listener's API keys do not protect"
	noStoreWarning   = "each proxy Pod grants the full budget"
	aliasWarning     = "models that share an alias should have the same access policies"
	corsWarning      = "credentials are allowed for all origins"

	twoListeners = `{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}},
		{name: https, port: 443, protocol: HTTPS, hostname: llm.example.com, tls: {certificateRefs: [{name: tls}]}}`
)

var (
	gatewayWith = manifests("gateway.networking.k8s.io/v1", "Gateway", "gatewayClassName: %s, listeners: ["+twoListeners+"]")
	keysFor     = manifests("gangway.dev/v1alpha1", "TokenPolicy", "apiKeys: {secret: keys}, targetRefs: [{group: gateway.networking.k8s.io, kind: %s}]")
	vllmOn      = manifests("aiinfra.example.com/v1alpha1", "VLLMService",
		"image: vllm, modelPath: /m, modelName: m, resources: {}, gatewayRef: {name: llm, host: llm.example.com, %s}")
	keysForHTTPS = keysFor("keys", "Gateway, name: llm, sectionName: https")
)

// expectGuardWarning applies an object in a dry run. It must get one warning with all parts, or without parts none. The manager
// reads the models from its cache, which can be behind.
func expectGuardWarning(t *testing.T, c *testCluster, username string, object client.Object, parts ...string) {
	t.Helper()
	user, recorder := c.recordingClient(t, username)
	gangwaytesting.Eventually(t, "the warnings", func(ctx context.Context) error {
		err := user.Create(ctx, object.DeepCopyObject().(client.Object), client.DryRunAll)
		got := slices.DeleteFunc(recorder.take(), func(w string) bool {
			return !strings.Contains(w, challengeWarning) && !strings.Contains(w, openModelWarning) && !strings.Contains(w, noStoreWarning) &&
				!strings.Contains(w, aliasWarning) && !strings.Contains(w, corsWarning)
		})
		isMissing := func(part string) bool { return !strings.Contains(got[0], part) }
		if err == nil && (len(got) != min(len(parts), 1) || slices.ContainsFunc(parts, isMissing)) {
			return fmt.Errorf("%s gets %q, want %q", object.GetObjectKind().GroupVersionKind().Kind, got, parts)
		}
		return err
	})
}

func TestKeysThatGuardTooMuchOrTooLittleGetAWarningInAnyOrder(t *testing.T) {
	const http01 = "acme: {server: 'https://acme.test', privateKeySecretRef: {name: a}, solvers: [{http01: {gatewayHTTPRoute: {parentRefs: [%s]}}}]}"
	var (
		gateway = gatewayWith("llm", "gangway")
		asking  = strings.Replace(gateway, "name: llm", "name: llm, annotations: {cert-manager.io/issuer: acme}", 1)
		keys    = keysFor("keys", "Gateway, name: llm")
		limits  = strings.Replace(keys, "apiKeys: {secret: keys}", "tokensPerHour: 1", 1)
		issuer  = manifests("cert-manager.io/v1", "Issuer", http01)
		shared  = manifests("cert-manager.io/v1", "ClusterIssuer", http01)
		private = manifests("cert-manager.io/v1", "Issuer", "ca: {secretName: %s}")("acme", "ca")
		serving = manifests("workload.serving.volcano.sh/v1alpha1", "ModelServing", "gatewayRef: {name: llm, host: llm.example.com, sectionName: %s}, "+
			"template: {roles: [{name: a, entryTemplate: {spec: {containers: [{name: a, image: a, ports: [{containerPort: 80}]}]}}}]}")
		provider = manifests("gateway.networking.k8s.io/v1", "HTTPRoute", "rules: [{name: all, backendRefs: [{group: gangway.dev, kind: AIService, name: a}]}], parentRefs: [%s]")
		redirect = manifests("gateway.networking.k8s.io/v1", "HTTPRoute",
			"rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]}], parentRefs: [%s]")("redirect", "{name: llm, sectionName: http}")
		otherClass = manifests("gateway.networking.k8s.io/v1", "GatewayClass", "controllerName: %s")("guards-other", "example.com/other")
		refused    = []string{challengeWarning, `TokenPolicy "keys" rejects them with 401 on listener "http"`}
	)
	c := sharedCluster(t)
	installIssuers(t, c)
	for name, tc := range map[string]struct {
		// Each of the objects is applied last. The others are there before them.
		objects, others []string
		want            []string
	}{
		"keys for a Gateway with a solver":   {objects: []string{gateway, keys, issuer("acme", "{name: llm, sectionName: http}")}, want: refused},
		"a solver for all listeners":         {objects: []string{gateway, keys, issuer("acme", "{name: llm}")}, want: refused},
		"a solver for the Gateway that asks": {objects: []string{asking, keys, issuer("acme", "")}, want: refused},
		"a ClusterIssuer":                    {objects: []string{gateway, keys, shared("NAMESPACE", "{name: llm, namespace: NAMESPACE}")}, want: refused},
		"keys with a misspelt target too":    {objects: []string{asking, keysFor("keys", "Gateway, name: ai/llm}, {group: gateway.networking.k8s.io, kind: Gateway, name: llm")}, want: refused},
		"an issuer that is yet to come":      {objects: []string{asking, keys}, want: refused},
		"an issuer without challenges":       {objects: []string{asking, keys, private}},
		"a solver on another Gateway":        {objects: []string{gateway, keys, issuer("acme", "{name: web}")}},
		"limits without keys":                {objects: []string{asking, limits, issuer("acme", "{name: llm}"), vllmOn("chat", "sectionName: http")}},
		"keys for HTTPS":                     {objects: []string{asking, keysForHTTPS, issuer("acme", "{name: llm}"), redirect, vllmOn("chat", "sectionName: https")}},

		"a VLLMService on the open listener": {
			objects: []string{gateway, keysForHTTPS, vllmOn("chat", "sectionName: http")},
			want:    []string{openModelWarning, `VLLMService "chat" is accessible without an API key on listener "http": give it sectionName: https`},
		},
		"a ModelServing on the open listener": {objects: []string{gateway, keysForHTTPS, serving("chat", "http")}, want: []string{`ModelServing "chat"`}},
		"a route on all listeners":            {objects: []string{gateway, keysForHTTPS, provider("api", "{name: llm}")}, want: []string{`HTTPRoute "api"`}},
		"a route on the guarded port":         {objects: []string{gateway, keysForHTTPS, provider("api", "{name: llm, port: 443}")}},
		"a model with its own keys":           {objects: []string{gateway, keysForHTTPS, serving("chat", "http")}, others: []string{keysFor("own", "HTTPRoute, name: chat")}},
		"a rule with its own keys": {
			objects: []string{gateway, keysForHTTPS, provider("api", "{name: llm}")}, others: []string{keysFor("own", "HTTPRoute, name: api, sectionName: all")},
		},
		"keys for the whole Gateway": {objects: []string{gateway, keys, serving("chat", "http")}},
		"another implementation":     {objects: []string{gatewayWith("llm", "guards-other"), keysForHTTPS, serving("chat", "http")}, others: []string{otherClass}},
	} {
		t.Run(name, func(t *testing.T) {
			for last := range tc.objects {
				ns := c.Namespace(t, nil)
				object := func(text string) client.Object { return manifestOf(t, ns, strings.ReplaceAll(text, "NAMESPACE", ns)) }
				for _, text := range slices.Concat(tc.others, tc.objects[:last], tc.objects[last+1:]) {
					if err := c.Client.Create(t.Context(), object(text)); client.IgnoreAlreadyExists(err) != nil {
						t.Fatal(err)
					}
				}
				expectGuardWarning(t, c, "", object(tc.objects[last]), tc.want...)
			}
		})
	}
}

func installIssuers(t *testing.T, c *testCluster) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(root, "bin/manifests/cert-manager/*issuers.yaml")) // The pattern is valid.
	if _, err := envtest.InstallCRDs(c.Config, envtest.CRDInstallOptions{Paths: files, MaxTime: gangwaytesting.WaitLimit}); err != nil || len(files) != 2 {
		t.Fatalf("install %q: %v", files, err)
	}
}

func TestWarningsAboutKeysTellNothingOfOtherNamespaces(t *testing.T) {
	c := sharedCluster(t)
	platform, team := c.Namespace(t, nil), c.Namespace(t, nil)
	model := func(name string) client.Object {
		return manifestOf(t, team, vllmOn(name, "sectionName: http, namespace: "+platform))
	}
	for _, o := range []client.Object{
		manifestOf(t, platform, gatewayWith("llm", "gangway")), model("secret-project"),
		&rbacv1.Role{
			Namespace: team, Name: "models",
			Rules: []rbacv1.PolicyRule{{APIGroups: []string{"aiinfra.example.com"}, Resources: []string{"vllmservices"}, Verbs: []string{"create"}}},
		},
		&rbacv1.RoleBinding{
			Namespace: team, Name: "models",
			RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "models"}, Subjects: []rbacv1.Subject{{Kind: "User", Name: "member"}},
		},
	} {
		if err := c.Client.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	keys := manifestOf(t, platform, keysForHTTPS)
	expectGuardWarning(t, c, "", keys, "a model in another namespace is accessible without an API key")
	if err := c.Client.Create(t.Context(), keys); err != nil {
		t.Fatal(err)
	}
	expectGuardWarning(t, c, "", model("chat"), `VLLMService "chat"`)
	expectGuardWarning(t, c, "member", model("chat"))
}

func TestABudgetWithoutAStoreGetsAWarning(t *testing.T) {
	const parameters = "parametersRef: {group: '', kind: ConfigMap, name: parameters}"
	class := manifests("gateway.networking.k8s.io/v1", "GatewayClass", "controllerName: gangway.dev/gateway-controller, %s")
	budget := strings.Replace(keysFor("budget", "Gateway, name: llm"), "spec: {", "spec: {clients: [{name: a, budget: {tokens: 1}}], ", 1)
	c := sharedCluster(t)
	for name, tc := range map[string]struct {
		class, gateway string
		want           []string
	}{
		"no-parameters":      {want: []string{"spec.clients[0].budget", noStoreWarning, "gateway.store.enabled"}},
		"class-parameters":   {class: parameters},
		"gateway-parameters": {gateway: "infrastructure: {" + parameters + "}, "},
	} {
		ns := c.Namespace(t, nil)
		for _, text := range []string{class(name, tc.class), strings.Replace(gatewayWith("llm", name), "spec: {", "spec: {"+tc.gateway, 1)} {
			if err := c.Client.Create(t.Context(), manifestOf(t, ns, text)); client.IgnoreAlreadyExists(err) != nil {
				t.Fatal(err)
			}
		}
		expectGuardWarning(t, c, "", manifestOf(t, ns, budget), tc.want...)
	}
}

func TestARouteThatAllowsCredentialsForAllOriginsGetsAWarning(t *testing.T) {
	cluster := sharedCluster(t)
	route := manifests("gateway.networking.k8s.io/v1", "HTTPRoute", "parentRefs: [{name: llm}], rules: [{backendRefs: [{group: gangway.dev, kind: AIService, name: a}], "+
		"filters: [{type: CORS, cors: {allowCredentials: true, allowOrigins: ['%s']}}]}]")
	for origin, parts := range map[string][]string{"*": {"spec.rules[0].filters[0].cors.allowCredentials"}, "https://*.example.com": nil} {
		expectGuardWarning(t, cluster, "", manifestOf(t, cluster.Namespace(t, nil), route("web", origin)), parts...)
	}
}
