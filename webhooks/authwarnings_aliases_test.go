package webhooks_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var canaryOn = manifests("workload.serving.volcano.sh/v1alpha1", "ModelServing",
	"gatewayRef: {name: llm, host: llm.example.com, sectionName: http, models: [next], weight: 0, %s}, "+
		"template: {roles: [{name: a, entryTemplate: {spec: {containers: [{name: a, image: a, ports: [{containerPort: 80}]}]}}}]}")

func stableWith(fields string) string {
	return vllmOn("stable", "sectionName: http, models: [m], aliases: [chat], weight: 90, "+fields)
}

func canaryWith(fields string) string { return canaryOn("canary", "aliases: [chat], "+fields) }

func policyOnRoutes(name, spec string, routes ...string) string {
	var targets []string
	for _, route := range routes {
		targets = append(targets, "{group: gateway.networking.k8s.io, kind: HTTPRoute, name: "+route+"}")
	}
	return manifests("gangway.dev/v1alpha1", "TokenPolicy", spec+", targetRefs: [%s]")(name, strings.Join(targets, ", "))
}

func storeManifests(t *testing.T, c *testCluster, namespace string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if err := c.Client.Create(t.Context(), manifestOf(t, namespace, text)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestSharersWithOtherGuardsGetAWarningInAnyOrder(t *testing.T) {
	const bob, addCanary = "allowedClients: [bob]", "kind: HTTPRoute, name: canary} to the targetRefs"
	stable, canary, onlyBob := stableWith(""), canaryWith(""), policyOnRoutes("only-bob", bob, "stable")
	fullList := strings.Fields("stable r2 r3 r4 r5 r6 r7 r8 r9 r10 r11 r12 r13 r14 r15 r16")
	c := sharedCluster(t)
	for name, tc := range map[string]struct {
		// Each of the objects is applied last. The others are there before them.
		objects, others []string
		want            []string
	}{
		"a private model":   {objects: []string{stable, canary, onlyBob}, want: []string{`ModelServing "canary" serves clients that TokenPolicy "only-bob" blocks from VLLMService "stable"`, addCanary}},
		"keys of one route": {objects: []string{stable, canary, policyOnRoutes("own", "apiKeys: {secret: own}", "stable")}, want: []string{addCanary}},
		"a client's models": {objects: []string{stable, canary, policyOnRoutes("own", "clients: [{name: bob, models: [m]}]", "stable")}, want: []string{addCanary}},
		"a canary with limits": {
			objects: []string{stable, canary, onlyBob, policyOnRoutes("limits", "tokensPerHour: 1", "canary")},
			want:    []string{`give TokenPolicy "limits" the same allowedClients as "only-bob"`},
		},
		"a guard that loses a conflict": {objects: []string{canary, onlyBob}, others: []string{stable, policyOnRoutes("limits", "tokensPerHour: 1", "stable")}, want: []string{addCanary}},
		"a policy without room":         {objects: []string{canary}, others: []string{stable, policyOnRoutes("full", bob, fullList...)}, want: []string{"create a copy"}},
		"paths":                         {objects: []string{stableWith("paths: [/v1]"), canary}, want: []string{`set gatewayRef.paths of "canary" to [/v1]`}},
		"CORS":                          {objects: []string{stableWith("cors: {allowOrigins: ['https://a.test']}"), canary}, want: []string{`copy gatewayRef.cors from "stable" to "canary"`}},

		"one policy for both": {objects: []string{stable, canary, policyOnRoutes("only-bob", bob, "stable", "canary")}},
		"two equal policies":  {objects: []string{stable, canary, onlyBob, policyOnRoutes("copy", bob+", tokensPerHour: 1", "canary")}},
		"only a fallback":     {objects: []string{stable, canaryOn("canary", "aliases: [other], fallback: m"), onlyBob}},
		"an unrelated policy": {objects: []string{policyOnRoutes("other", bob, "other")}, others: []string{stable, canary, onlyBob}},
	} {
		t.Run(name, func(t *testing.T) {
			for last := range tc.objects {
				ns := c.Namespace(t, nil)
				storeManifests(t, c, ns, gatewayWith("llm", "gangway"), keysFor("keys", "Gateway, name: llm"))
				storeManifests(t, c, ns, slices.Concat(tc.others, tc.objects[:last], tc.objects[last+1:])...)
				expectGuardWarning(t, c, "", manifestOf(t, ns, tc.objects[last]), tc.want...)
			}
		})
	}
}

func TestAPolicyThatLeavesASharerGetsAWarning(t *testing.T) {
	c := sharedCluster(t)
	ns, own := c.Namespace(t, nil), keysFor("own", "HTTPRoute, name: canary")
	storeManifests(t, c, ns, stableWith(""), canaryWith(""), keysFor("keys", "HTTPRoute, name: stable"), own)
	user, recorder := c.recordingClient(t, "")
	edit := client.RawPatch(types.JSONPatchType, []byte(`[{"op": "replace", "path": "/spec/targetRefs/0/name", "value": "other"}]`))
	if err := user.Patch(t.Context(), manifestOf(t, ns, own), edit); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(recorder.take(), "\n"); !strings.Contains(got, aliasWarning) {
		t.Errorf("the edit gets %q", got)
	}
}

func TestTheWarningOfSharersRevealsNothingOfOtherNamespaces(t *testing.T) {
	const rbac = "apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: policies}"
	c := sharedCluster(t)
	platform, team := c.Namespace(t, nil), c.Namespace(t, nil)
	onlyBobAbove := strings.Replace(keysFor("top", "Gateway, name: llm"), "apiKeys:", "allowedClients: [bob], apiKeys:", 1)
	storeManifests(t, c, platform, gatewayWith("llm", "gangway"), onlyBobAbove)
	storeManifests(t, c, team, stableWith("namespace: "+platform), canaryWith("namespace: "+platform),
		"{kind: Role, "+rbac+", rules: [{apiGroups: [gangway.dev], resources: [tokenpolicies], verbs: [create]}]}",
		"{kind: RoleBinding, "+rbac+", roleRef: {kind: Role, name: policies}, subjects: [{kind: User, name: member}]}")

	// Only a user who may get the Gateway learns that it admits nobody but Bob anyway.
	onlyBob := manifestOf(t, team, policyOnRoutes("only-bob", "allowedClients: [bob]", "stable"))
	expectGuardWarning(t, c, "", onlyBob)
	expectGuardWarning(t, c, "member", onlyBob, `TokenPolicy "only-bob"`)

	// A model of another namespace does not share the alias.
	expectGuardWarning(t, c, "", manifestOf(t, platform, canaryWith("paths: [/v1]")))
}
