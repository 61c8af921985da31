package webhooks_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestPricesAndClientsThatDoNotFitGetAWarning(t *testing.T) {
	const (
		signIn           = "jwt: [{issuer: 'https://a.example', audiences: [llm]}], clients: [{name: staff, claimValues: [/staff]}]"
		listener, chat   = "Gateway, name: llm, sectionName: http", "HTTPRoute, name: chat"
		rbac, httpRoutes = "apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: policies}", "gateway.networking.k8s.io/v1"
	)
	policy := func(name, target, spec string) string {
		return manifests("gangway.dev/v1alpha1", "TokenPolicy", "targetRefs: [{group: gateway.networking.k8s.io, kind: %s}], "+spec)(name, target)
	}
	provider := manifests(httpRoutes, "HTTPRoute", "parentRefs: [%s], "+
		"rules: [{matches: [{headers: [{name: x-gateway-model-name, value: smart}]}], backendRefs: [{group: gangway.dev, kind: AIService, name: claude}]}]")
	c := sharedCluster(t)
	platform, team, keyed, open := c.Namespace(t, nil), c.Namespace(t, nil), c.Namespace(t, nil), c.Namespace(t, nil)
	gateway, model := gatewayWith("llm", "gangway"), vllmOn("chat", "sectionName: http, models: [m], aliases: [fast]")
	withSets := strings.Replace(gateway, "listeners:", "allowedListeners: {namespaces: {from: All}}, listeners:", 1)
	listenerSet := manifests(httpRoutes, "ListenerSet", "parentRef: {name: llm, namespace: %s}, listeners: [{name: web, port: 81, protocol: HTTP}]")
	for ns, texts := range map[string][]string{
		platform: {withSets, model, policy("top", "Gateway, name: llm", signIn)},
		keyed:    {gateway, model, keysFor("top", listener)},
		open:     {gateway, model, gatewayWith("empty", "gangway"), provider("in-set", "{kind: ListenerSet, name: set}")},
		team: {
			listenerSet("set", platform),
			provider("in-set", "{kind: ListenerSet, name: set}"),
			provider("api", "{name: llm, namespace: "+platform+"}"),
			strings.Replace(vllmOn("coder", "sectionName: http, namespace: "+platform), "llm.example.com", "team.example.com", 1),
			"{kind: Role, " + rbac + ", rules: [{apiGroups: [gangway.dev], resources: [tokenpolicies], verbs: [create]}]}",
			"{kind: RoleBinding, " + rbac + ", roleRef: {kind: Role, name: policies}, subjects: [{kind: User, name: member}]}",
		},
	} {
		for _, text := range texts {
			if err := c.Client.Create(t.Context(), manifestOf(t, ns, text)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, test := range []struct{ ns, user, target, spec, want string }{
		{platform, "", listener, "prices: [{model: chat, input: '1'}, {model: coder, input: '1'}, {model: claude, input: '1'}]", ""},
		{platform, "", listener, "prices: [{model: fast, input: '1'}]", `"fast" refers to VLLMService ` + platform + "/chat"},
		{platform, "", listener, "prices: [{model: m, input: '1'}]", "VLLMService " + team + "/coder"},
		{platform, "", listener, "prices: [{model: smart, input: '1'}]", `write "claude"`},
		{platform, "", chat, "prices: [{model: coder, input: '1'}]", `does not apply to any model named "coder"`},
		{team, "member", "HTTPRoute, name: coder", "prices: [{model: m, input: '1'}]", `write "coder"`},
		{open, "", "Gateway, name: llm", "prices: [{model: smart, input: '1'}]", `does not apply to any model named "smart"`},
		{open, "", "Gateway, name: empty", "prices: [{model: later, input: '1'}]", ""},

		{platform, "", chat, "allowedClients: [staff]", ""},
		{platform, "", chat, "allowedClients: [/staff]", `write "staff"`},
		{platform, "", listener, "clients: [{name: stuff, priority: 1}]", `no token belongs to "stuff"`},
		{team, "", "HTTPRoute, name: api", "allowedClients: [/staff]", "ask the owner of that policy"},
		{team, "member", "HTTPRoute, name: api", "allowedClients: [/staff]", ""},
		{keyed, "", chat, "allowedClients: [may-be-in-the-secret]", ""},
		{keyed, "", chat, "allowedClients: ['alice, bob']", "the name does not match any client"},
		{open, "", chat, "allowedClients: [alice]", "blocks all requests"},
		{keyed, "", "Gateway, name: llm, sectionName: https", "allowedClients: [alice]", "blocks all requests"},
		{open, "", "HTTPRoute, name: in-set", "allowedClients: [alice]", ""},

		{team, "", "HTTPRoute, name: in-set", "allowedClients: [staff]", ""},
		{team, "", "HTTPRoute, name: in-set", "allowedClients: [/staff]", "TokenPolicy " + platform + "/top identifies the clients"},
		{team, "", "ListenerSet, name: set, sectionName: web", "apiKeys: {secret: own}", "also passes TokenPolicy " + platform + "/top"},
		{team, "member", "HTTPRoute, name: in-set", "allowedClients: [/staff]", ""},

		{platform, "", chat, "apiKeys: {secret: own}", "no key or token that this policy accepts also passes TokenPolicy " + platform + "/top"},
		{keyed, "", chat, "apiKeys: {secret: own}", ""},
		{keyed, "", chat, "clients: [{name: alice, models: [m, fast]}]", "other clients can still use the model"},
		{keyed, "", chat, "clients: [{name: alice, models: [fast]}, {name: bob, priority: 1}]", ""},

		{keyed, "", chat, "scope: user, tokensPerMinute: 10", "no policy limits the total of each client"},
		{team, "member", "HTTPRoute, name: api", "scope: user, tokensPerMinute: 10", ""},
	} {
		user, recorder := c.recordingClient(t, test.user)
		gangwaytesting.Eventually(t, "the warning for "+test.spec, func(ctx context.Context) error {
			err := user.Create(ctx, manifestOf(t, test.ns, policy("tested", test.target, test.spec)), client.DryRunAll)
			got := recorder.take()
			if err == nil && (len(got) != min(len(test.want), 1) || !strings.Contains(strings.Join(got, ""), test.want)) {
				return fmt.Errorf("%s gets %q, want %q", test.target, got, test.want)
			}
			return err
		})
	}
}
