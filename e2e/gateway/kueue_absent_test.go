//go:build kueue

package gateway

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
)

// Kueue cannot be removed from the cluster again, so this test must run first. The name of its file ensures that.
func TestKueueIsInstalledAfterTheModel(t *testing.T) {
	q := newTeamWithoutQueue(t)
	if _, err := q.workloads(t.Context()); !meta.IsNoMatchError(err) {
		t.Fatalf("the cluster already has Kueue's CRDs, or listing Workloads has failed (%v); run this test on a new cluster", err)
	}
	setKueueFlag(t, true)
	m := q.newModel("llm", 1)
	vllmService, v := q.newVLLMService(t, "single")
	create(t, m.ModelServing, v)
	q.waitExplained(t, m.service(), "Kueue")
	q.waitExplained(t, vllmService, "Kueue")

	runKueue(t, usualKueue)
	q.createQueues(t, 3)
	m.waitSettled(t)
	q.waitAvailable(t, vllmService, 1)
	q.waitUsage(t, 3, 0)
	q.history.wantNoEscape(t, m.Name)
	q.history.wantNoEscape(t, v.Name)
}
