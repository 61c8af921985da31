//go:build !kind

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

const (
	firstCommit  = "1111111111111111111111111111111111111111"
	secondCommit = "2222222222222222222222222222222222222222"
)

// TestRecordWeightsAndPlugins leaves models with weights, and with the revisions of the plugins vllm and sglang.
// TestUpgradeKeepsWeightsAndPlugins of package controllers goes on from there, and TestRecordVolume of package download runs their Jobs.
func TestRecordWeightsAndPlugins(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns := namespace(t)
	create(t, httpGateway(ns, "llm"))
	createClaim(t, ns, "models")
	createPluginPair(t, ns, "vllm-pair", "config/samples/prefill-decode/modelserving.yaml")
	createPluginPair(t, ns, "sglang-pair", "config/samples/sglang/prefill-decode/modelserving.yaml")

	// One group stays on the first weights, and the other has the second.
	canary := modelWithPlugin(t, ns, "canary", "vllm", "vllm/vllm-openai:v0.36.0", "replicas 2", "partition 1")
	edit(t, canary, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Weights.Model = "Qwen/Qwen3-14B" })
	finishDownload(t, canary, secondCommit)
	waitStatus(t, canary, "a group has the second weights", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return s.UpdatedReplicas == 1 && s.AvailableReplicas == 2 && s.CurrentRevision != s.UpdateRevision
	})

	downloading := modelWithPlugin(t, ns, "downloading", "sglang", "lmsysorg/sglang:v1.0.1")
	edit(t, downloading, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Weights.Model = "Qwen/Qwen3-32B" })
	waitDownloadRuns(t, downloading)

	v := &aiinfrav1alpha1.VLLMService{
		Namespace: ns, Name: "included",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v0.36.0", ModelPath: "Qwen/Qwen3-8B", ModelName: "qwen",
			Weights: &workloadv1alpha1.WeightsSpec{ClaimName: "models", Include: []string{"*.safetensors", "*.json"}},
		},
	}
	// Both kinds of model store the commits of weights.additional.
	withAdapter := v.DeepCopy()
	withAdapter.Name, withAdapter.Spec.ModelPath = "with-adapter", "org/base"
	withAdapter.Spec.Weights = &workloadv1alpha1.WeightsSpec{ClaimName: "models", Additional: []workloadv1alpha1.AdditionalWeights{{Model: "org/adapter"}}}
	for _, v := range []*aiinfrav1alpha1.VLLMService{v, withAdapter} {
		create(t, v)
		finishDownload(t, v, firstCommit)
		gangwaytesting.Eventually(t, "the VLLMService is Ready", func(ctx context.Context) error {
			return vllmCondition(ctx, v, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
		})
	}
	withDraft := withPlugin(t, ns, "with-draft", "vllm", "vllm/vllm-openai:v0.36.0")
	withDraft.Spec.Weights.Model = "org/target"
	withDraft.Spec.Weights.Additional = []workloadv1alpha1.AdditionalWeights{
		{Model: "org/tuned", Revision: "main", Include: []string{"*.safetensors", "*.json"}}, {Model: "org/draft"},
	}
	createWithWeights(t, withDraft)
	waitUnchanged(t, canary)
	recordNamespace(t, ns, "models-with-weights.yaml")
}

// createPluginPair creates a sample with prefill and decode.
func createPluginPair(t *testing.T, ns, name, sample string) {
	t.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	readManifest(t, sample, ms)
	ms.Namespace, ms.Name, ms.Spec.GatewayRef.Host = ns, name, name+".example.local"
	requestGPUs(ms, "0")
	create(t, ms)
	waitStatus(t, ms, "the pair is available", func(s *workloadv1alpha1.ModelServingStatus) bool { return s.AvailableReplicas == 1 })
}

// modelWithPlugin creates a Ready model with weights.
func modelWithPlugin(t *testing.T, ns, name, plugin, image string, changes ...string) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := withPlugin(t, ns, name, plugin, image, changes...)
	createWithWeights(t, ms)
	return ms
}

// withPlugin returns a model with weights, whose workers the plugin derives from the entry.
func withPlugin(t *testing.T, ns, name, plugin, image string, changes ...string) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := singleRole(t, 1, 1)
	ms.Namespace, ms.Name = ns, name
	ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: plugin}}
	ms.Spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
	role := &ms.Spec.Template.Roles[0]
	role.WorkerTemplate = nil
	role.EntryTemplate.Spec.Containers[0] = corev1.Container{Name: plugin, Image: image, Args: []string{"--tensor-parallel-size=2"}}
	requestGPUs(ms, "1")
	changeSpec(ms, changes...)
	return ms
}

func createWithWeights(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	create(t, ms)
	finishDownload(t, ms, firstCommit)
	waitReady(t, ms)
}

// finishDownload ends the running Job of a model with the report of the script, which no simulated node runs.
func finishDownload(t *testing.T, model client.Object, commit string) {
	t.Helper()
	inModel := []client.ListOption{client.InNamespace(model.GetNamespace()), client.MatchingLabels{weightsjob.Label: model.GetName()}}
	var running corev1.PodList
	gangwaytesting.Eventually(t, "a running download", func(ctx context.Context) error {
		err := k8s.List(ctx, &running, append(inModel, client.MatchingFields{"status.phase": "Running"})...)
		return errors.Join(err, gangwaytesting.Equal(1, len(running.Items)))
	})
	pod := &running.Items[0]
	report := completeReport(t, pod, commit)
	annotate(t, pod, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorExternal})
	before := pod.DeepCopy()
	pod.Status.Phase = corev1.PodSucceeded
	pod.Status.ContainerStatuses[0].Ready = false
	pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		Reason: "Completed", Message: report, FinishedAt: metav1.Now(),
	}}
	kubetest.SetPodCondition(pod, corev1.PodReady, false, time.Now())
	if err := k8s.Status().Patch(t.Context(), pod, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the Job is complete", func(ctx context.Context) error {
		job := &batchv1.Job{}
		err := k8s.Get(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: weightsjob.Name(model)}, job)
		return errors.Join(err, gangwaytesting.Equal(true, job.Status.CompletionTime != nil))
	})
}

// completeReport returns the termination message of a successful download. Each additional repository gets a different commit.
func completeReport(t *testing.T, pod *corev1.Pod, commit string) string {
	t.Helper()
	var request download.Request
	command := pod.Spec.Containers[0].Command
	if err := json.Unmarshal([]byte(command[len(command)-1]), &request); err != nil {
		t.Fatal(err)
	}
	report := download.Report{Commit: commit, Bytes: 9, Total: 9, Complete: true}
	for i, r := range request.Additional {
		if !download.IsCommit(r.Revision) {
			r.Revision = fmt.Sprintf("%040d", i+1)
		}
		report.Additional = append(report.Additional, r.Revision)
	}
	text, err := json.Marshal(report)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
