package controllers_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// The models are those of TestRecordPlacesOfWeightsAndRanks in e2e. The new manager must change no object. A lost Pod must
// return as the release made it and prefer a node that has its files, and the download to a node must count.
func TestUpgradeKeepsPlacesOfWeightsAndRanks(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-with-places-and-ranks.yaml", func(t *testing.T, recorded []byte) {
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, time.Now(), "lastTransitionTime", recorded))
		env.startKubelet()
		env.renameNodes(objects)
		env.moveToKubelet(objects)
		env.store(objects)

		env.expectUpgradeKeeps(objects)

		model := func(name string) *workloadv1alpha1.ModelServing {
			return &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: name}
		}
		for _, name := range []string{"in-pod", "on-node", "ranks"} {
			env.expectSamePodsAfterLoss(model(name))
		}
		for name, pod := range env.pods(model("on-node")) {
			if affinity := fmt.Sprint(pod.Spec.Affinity); !strings.Contains(affinity, env.kubelet.Node) {
				t.Errorf("Pod %q does not prefer the node that has its files: %s", name, affinity)
			}
		}
		filling := model("filling")
		env.get(filling)
		pending := slices.IndexFunc(filling.Status.Weights, func(w workloadv1alpha1.WeightsStatus) bool { return w.PendingCommit != "" })
		if pending < 0 {
			t.Fatalf("no commit waits for a node: %+v", filling.Status.Weights)
		}
		env.finishRecordedDownload(filling, "Resolved", filling.Status.Weights[pending].PendingCommit)
		startsDownload := func(w string) bool { return strings.HasPrefix(w, "POST ") && strings.HasSuffix(w, "/jobs") }
		if writes := env.childWrites(); slices.ContainsFunc(writes, startsDownload) {
			t.Errorf("a download was started: %v", writes)
		}
	})
}

// renameNodes gives all recorded nodes the name of the test's node, also in the Job of a node and in the status of models.
func (env *testEnv) renameNodes(objects []*unstructured.Unstructured) {
	env.Helper()
	var nodes []string
	for _, o := range objects {
		if node, _, _ := unstructured.NestedString(o.Object, "spec", "nodeName"); node != "" {
			nodes = append(nodes, node)
		}
	}
	for _, o := range objects {
		text, err := o.MarshalJSON()
		env.must(err)
		for _, node := range nodes {
			text = bytes.ReplaceAll(text, fmt.Appendf(nil, "%q", node), fmt.Appendf(nil, "%q", env.kubelet.Node))
		}
		env.must(o.UnmarshalJSON(text))
	}
}
