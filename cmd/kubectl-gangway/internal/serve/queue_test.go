package serve

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// installKueue makes admission find Kueue until the test ends.
func (w *world) installKueue() {
	w.Helper()
	server.InstallCRDs(w.T, kubetest.Kueue)
	w.Cleanup(func() { server.DeleteCRD(w.T, kueue.WorkloadCRD) })
	gangwaytesting.Eventually(w.T, "admission finds Kueue", func(context.Context) error {
		return gangwaytesting.Equal(false, strings.Contains(w.serve(qwen, "--queue=team", "--dry-run").stderr.String(), kueue.WarningNotInstalled))
	})
}

func TestQueueInTheManifest(t *testing.T) {
	w := newWorld(t)
	ms := w.serve(qwen, "--dry-run", "--queue=123", "--nodes=2").succeeds("grants quota and not nodes").lacks("individually", "gangPolicy").admitted()
	w.must(gangwaytesting.Equal(map[string]string{kueue.LabelQueue: "123"}, ms.Labels))
	w.must(gangwaytesting.Equal(corev1.DefaultSchedulerName, ms.Spec.SchedulerName))

	for _, name := range []string{"Team_A", "team/a", strings.Repeat("a", 64)} {
		w.serve(qwen, "--queue="+name).fails("is invalid", "kubectl get localqueues")
	}
	w.serve(qwen, "--queue=team", "--scheduler=volcano").fails("remove --scheduler")
}

func TestAModelEntersAndLeavesAQueue(t *testing.T) {
	w := newWorld(t)
	serve := func(args ...string) *call { return w.serve(append(args, qwen, "--wait=false")...) }
	wantQueue := func(name string) {
		t.Helper()
		w.must(gangwaytesting.Equal(name, w.model().Labels[kueue.LabelQueue]))
	}
	serve("--queue=team").fails("--queue=team cannot be used", kueue.WarningNotInstalled)
	serve("--queue=team", "--dry-run").succeeds("note: --queue=team cannot be used")
	w.wantNoModel()

	w.installKueue()
	serve("--queue=team").succeeds("Queue:    team", "Warning: metadata.labels["+kueue.LabelQueue+"]", "created")
	if notes := serve().succeeds("Queue:    team", "unchanged").stderr.String(); !strings.Contains(notes, "LocalQueue") {
		t.Errorf("no note says that the LocalQueue is missing:\n%s", notes)
	}
	serve("--dry-run").succeeds("queue-name: team")
	serve("--context-length=8192", "--overwrite").succeeds("configured")
	wantQueue("team")
	serve("--scheduler=volcano", "--overwrite").fails(`add --queue=""`)

	serve("--context-length=8192", "--queue=other").fails("differs in metadata.labels", "--overwrite")
	serve("--queue=other", "--overwrite").succeeds("configured")
	wantQueue("other")
	serve("--queue=").fails("metadata.labels", "--overwrite")
	serve("--queue=", "--overwrite").succeeds("configured").lacks("Queue:")
	wantQueue("")
}
