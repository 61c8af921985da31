package preview_test

import (
	"strings"
	"testing"
)

// TestDirectoryAgreesWithCluster shows that these results are the same with a cluster.
func TestObjectsOfOneInputAffectEachOther(t *testing.T) {
	withoutCluster(t)
	const chat = "aliases: [chat]"
	g := &generator{owner: "default"}
	closed, open := g.gatewayWith("gangway", "", ""), g.gatewayWith("gangway", allNamespaces, "")
	for _, kind := range modelKinds {
		model := func(name, models, routing string) string { return routed(kind, "default", name, models, routing) }
		guest := routed(kind, "team", "guest", "code", "")
		autoscaler := manifestOf("gangway.dev/v1alpha1", "ModelAutoscaler", scaleTarget(generatedModel{kind: kind, name: "one"})+", maxReplicas: 4, targetRequests: 2")
		for name, tc := range map[string]struct {
			existing, input string
			code            int
			// conflicts is the number of models that do not get all their names.
			conflicts int
			unwanted  string
		}{
			"two new models with one name":   {"", model("one", "chat", "") + model("two", "chat", ""), 2, 1, `older ` + kind + ` "two"`},
			"two edits that add one name":    {model("one", "a", "") + model("two", "b", ""), model("one", "a", chat) + model("two", "b", chat), 2, 1, "rejected"},
			"a name moves":                   {model("one", "a", chat) + model("two", "b", ""), model("two", "b", chat) + model("one", "a", ""), 2, 0, "already listed"},
			"a canary and the first weight":  {model("one", "a", chat), model("two", "b", chat+", weight: 1") + model("one", "a", chat+", weight: 9"), 2, 0, `"chat"`},
			"a guest and its host's owner":   {"", model("one", "a", "allowedNamespaces: [team]") + guest, 2, 0, "ask its owner"},
			"a fallback comes later":         {"", model("one", "a", "fallback: b") + model("two", "b", ""), 2, 0, "fallback"},
			"an autoscaler and its model":    {"", autoscaler + model("one", "a", ""), 2, 0, "does not exist"},
			"the Gateway admits a namespace": {closed, open + guest, 2, 0, "Error"},
			"the Gateway gets a new version": {strings.Replace(closed, "k8s.io/v1", "k8s.io/v1beta1", 1), open + guest, 2, 0, "Error"},
			"the Gateway excludes it":        {open, closed + guest, 1, 0, "accepted"},
		} {
			got := planManifests(t, tc.existing, tc.input)
			if got.code != tc.code || strings.Count(got.stdout, "At the end") != tc.conflicts || strings.Contains(got.stdout, tc.unwanted) {
				t.Errorf("%s, %s: want exit code %d, %d conflicts and no %q, got:\n%v", kind, name, tc.code, tc.conflicts, tc.unwanted, got)
			}
		}
	}
}

func TestUnknownFieldInAnEdit(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	c.kubectl(t, namespace, "apply", "-f", writeFile(t, modelWith("replicas: 2")))
	got := c.plan(t, namespace, "-f", writeFile(t, modelWith("replica: 2")))
	if want := "ms/llm would be rejected\n  Error:       spec.replica: unknown field; correct its name or indentation, or remove it\n"; got.stdout != want {
		t.Error(got)
	}
}
