package gateway

import (
	"strings"
	"testing"
)

func TestThePageOnAPrivateModel(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	g := newGuide(t)
	g.open(t, "guide/quick-start.md")
	followQuickStart(t, g)
	g.open(t, "guide/keys.md")
	g.follow(t, "Issue a key", "Require a key")

	team := g.ns + "-support"
	t.Cleanup(func() { g.mustRun(t, "kubectl delete --wait=false namespace "+team) })
	g.open(t, "recipes/private-model.md")
	g.replace(t, "team-support", team)
	g.follow(t, "Allow the team's namespace", "Create the policy first", "Deploy the model")
	for _, plane := range awaitTwoDataPlanes(t, g.ns) {
		g.forwardPortTo(t, plane)
		g.follow(t, "Verify access")
	}
	if status := kubectl(t, "-n", team, "get", "tokenpolicy/tickets", "-o", "jsonpath={.status}"); strings.Contains(status, "503") {
		t.Errorf("the policy says that it closes its route: %s", status)
	}
}
