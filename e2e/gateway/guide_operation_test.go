package gateway

import (
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// followConsole accepts any rates in the tables of top. TestConsole opens the console.
func followConsole(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	g.replace(t, "top chat", "top chat -n default") // Other tests have a model of that name too.
	g.replace(t, "0.60", "...")
	g.replace(t, "1          0%       1", "...")
	wholePage(t, g)
}

func followNotReady(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	g.replace(t, "029ba9", "...") // The Job's name ends with a hash of its settings.
	wholePage(t, g)
}

// followNodes first moves the model to nodes of its own, because a drain would cordon a node that other tests need.
func followNodes(t *testing.T, g *guide) {
	gangwaytesting.Variant(t)
	for range 2 {
		addReservedNode(g.wholeTest, g.ns, nil)
	}
	edit(t, &workloadv1alpha1.ModelServing{Namespace: g.ns, Name: "chat"},
		func(ms *workloadv1alpha1.ModelServing) { useReservedNodes(ms) })
	g.mustRun(t, finishRollout)
	g.awaitOutput(t, "echo Pods: $(kubectl get pods -l modelserving.volcano.sh/name=chat -o name | wc -l)", "Pods: 1\n")
	g.replace(t, "node-1", "...")
	g.replace(t, "chat-0", "chat-...") // Earlier rollouts decide the ordinal.
	wholePage(t, g)
	g.mustRun(t, "ask chat --fail")
}
