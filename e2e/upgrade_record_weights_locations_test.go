//go:build !kind

package e2e

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestRecordPlacesOfWeightsAndRanks leaves models whose weights are in their Pods and on their nodes, and one with ranks.
// TestUpgradeKeepsPlacesOfWeightsAndRanks of package controllers goes on from there, and TestRecordFolderOfANode of package
// download runs their downloads.
func TestRecordPlacesOfWeightsAndRanks(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	const image = "vllm/vllm-openai:v0.36.0"
	ns := namespace(t)
	modelWithPlugin(t, ns, "in-pod", "vllm", image, "weights in-pod@pod")
	onNode := modelWithPlugin(t, ns, "on-node", "vllm", image, "weights on-node@node")
	waitStatus(t, onNode, "a node has the weights", func(s *workloadv1alpha1.ModelServingStatus) bool { return len(s.Weights[0].Nodes) > 0 })

	// Its rollout waits until a Job has brought the next weights to the node of its only Pod.
	filling := withPlugin(t, ns, "filling", "vllm", image, "weights first@node")
	role := &filling.Spec.Template.Roles[0]
	role.WorkerReplicas, role.EntryTemplate.Spec.Containers[0].Args = 0, nil
	createWithWeights(t, filling)
	edit(t, filling, func(ms *workloadv1alpha1.ModelServing) { changeSpec(ms, "weights next@node") })
	waitCondition(t, filling, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionFalse, "")
	finishDownload(t, filling, secondCommit)
	waitDownloadRuns(t, filling)

	v := &aiinfrav1alpha1.VLLMService{
		Namespace: ns, Name: "service",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{Image: image, ModelPath: "org/service", ModelName: "qwen", Weights: &workloadv1alpha1.WeightsSpec{}},
	}
	create(t, v)
	finishDownload(t, v, firstCommit)
	gangwaytesting.Eventually(t, "the VLLMService is Ready", func(ctx context.Context) error {
		return vllmCondition(ctx, v, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
	})

	// The entry Pod and the worker have a port for each of their two ranks.
	ranks := withPlugin(t, ns, "ranks", "vllm", image, "weights none")
	ranks.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = []string{
		"org/experts", "--data-parallel-size=4", "--data-parallel-multi-port-external-lb", "--enable-expert-parallel",
	}
	requestGPUs(ranks, "2")
	create(t, ranks)
	waitReady(t, ranks)

	waitUnchanged(t, filling)
	recordNamespace(t, ns, "models-with-places-and-ranks.yaml")
}
