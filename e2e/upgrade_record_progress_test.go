//go:build !kind

package e2e

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// TestRecordModelsInProgress stops models in the middle of each change that has a record in their status, and lets others
// fall asleep. TestUpgradeContinuesWhatIsInProgress of package controllers goes on from there with later versions.
func TestRecordModelsInProgress(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns := namespace(t)
	putToSleep(t, ns)
	stopInRollout(t, readyModel(t, ns, "rolling", 3))
	stopInSurge(t, readyModel(t, ns, "surge", 2, "maxSurge 1", "maxUnavailable 0"))
	stopInPlace(t, readyModel(t, ns, "in-place", 1, "method InPlace"))
	// Its records expire, so it comes last.
	stopInDrain(t, readyModel(t, ns, "drained", 2))
	recordNamespace(t, ns, "models-in-progress.yaml")
}

// stopInRollout leaves one group updated, one terminating and one untouched.
func stopInRollout(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	holdPods(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	waitStatus(t, ms, "the first group is removed", func(s *workloadv1alpha1.ModelServingStatus) bool { return len(s.Removals) == 1 })
	first := ms.Status.Removals[0].Group
	for _, pod := range mustPods(t, ms, map[string]string{names.LabelGroup: first}) {
		mergePatch(t, &pod, `{"metadata": {"finalizers": null}}`)
	}
	waitStatus(t, ms, "the second group is removed", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return s.UpdatedReplicas == 1 && len(s.Removals) == 1 && s.Removals[0].Group != first && len(s.Groups) > 0
	})
	waitUnchanged(t, ms)
}

// stopInSurge leaves an added group that is not Ready yet.
func stopInSurge(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, imageName(2))
		annotateTemplates(ms, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorNeverReady})
	})
	waitStatus(t, ms, "a group is added", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return s.SurgeReplicas == 1 && s.FallbackRevision != ""
	})
	waitPod(t, ms, "of the surge", func(p *corev1.Pod) bool { return p.Status.Phase == corev1.PodRunning && !podReady(p) })
	waitUnchanged(t, ms)
}

// stopInPlace leaves Pods that have the new image, and whose containers have not restarted yet.
func stopInPlace(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	for _, pod := range mustPods(t, ms, nil) {
		annotate(t, &pod, map[string]string{cluster.StopDelayAnnotation: "1h"})
	}
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		for _, template := range templates(&ms.Spec.Template.Roles[0]) {
			template.Spec.Containers[0].Image = imageName(2)
		}
	})
	waitStatus(t, ms, "the update has begun", func(s *workloadv1alpha1.ModelServingStatus) bool { return len(s.InPlaceUpdates) == 1 })
	waitUnchanged(t, ms)
}

// stopInDrain leaves an evicted Pod that terminates, and the recovery of its role replica.
func stopInDrain(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	holdPods(t, ms)
	pod, uncordon := cordonFirstPod(t, ms)
	defer uncordon()
	evictWhenAdmitted(t, pod)
	waitStatus(t, ms, "the recovery has begun", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return !slices.Contains([]int{len(s.Evictions), len(s.Drains), len(s.Recoveries), len(s.Removals)}, 0)
	})
	waitUnchanged(t, ms)
}

// cordonFirstPod keeps one group of a model from being evicted, and cordons the node of its first Pod.
func cordonFirstPod(t *testing.T, ms *workloadv1alpha1.ModelServing) (pod *corev1.Pod, uncordon func()) {
	t.Helper()
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy = cmp.Or(ms.Spec.RolloutStrategy, &workloadv1alpha1.RolloutStrategy{})
		ms.Spec.RolloutStrategy.EvictionStrategy = &apiextensionsv1.JSON{Raw: []byte(`{"minAvailable": 1}`)}
	})
	waitReady(t, ms)
	pod = &mustPods(t, ms, nil)[0]
	node := &corev1.Node{Name: pod.Spec.NodeName}
	mergePatch(t, node, `{"spec": {"unschedulable": true}}`)
	return pod, func() { mergePatch(t, node, `{"spec": {"unschedulable": false}}`) }
}

func evictWhenAdmitted(t *testing.T, pod *corev1.Pod) {
	t.Helper()
	gangwaytesting.Eventually(t, "the eviction is admitted", func(ctx context.Context) error {
		return k8s.SubResource("eviction").Create(ctx, pod, &policyv1.Eviction{})
	})
}

// putToSleep creates a model of each kind, and reports them as idle in place of a Gateway.
func putToSleep(t *testing.T, ns string) {
	t.Helper()
	gateway := httpGateway(ns, "gateway")
	ms := singleRole(t, 2, 1)
	ms.Namespace, ms.Name = ns, "sleeping"
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{
		Name: gateway.Name, SectionName: "http", Host: "sleeping.example.local", DrainSeconds: new(int32(0)), ScaleToZero: &workloadv1alpha1.ScaleToZero{},
	}
	v := &aiinfrav1alpha1.VLLMService{
		Namespace: ns, Name: "sleeping-vllm",
		Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai:v0.33.0", ModelPath: "Qwen/Qwen3-0.6B", ModelName: "qwen",
			GatewayRef: &aiinfrav1alpha1.GatewayReference{Name: gateway.Name, SectionName: "http", Host: "vllm.example.local", ScaleToZero: &aiinfrav1alpha1.ScaleToZero{}},
		},
	}
	create(t, gateway, ms, v)
	waitCondition(t, ms, workloadv1alpha1.ConditionAvailable, metav1.ConditionTrue, "")
	gangwaytesting.Eventually(t, "the VLLMService is Available", func(ctx context.Context) error {
		return vllmCondition(ctx, v, aiinfrav1alpha1.ConditionAvailable, metav1.ConditionTrue, "")
	})
	for _, name := range []string{ms.Name, v.Name} {
		reportOnRoute(t, ns, name, metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionTrue, Reason: "Idle"})
	}
	waitCondition(t, ms, workloadv1alpha1.ConditionAsleep, metav1.ConditionTrue, "")
	waitNoneLeft(t, ns, &corev1.PodList{})
	waitReady(t, ms)
	gangwaytesting.Eventually(t, "the VLLMService sleeps", func(ctx context.Context) error {
		return vllmCondition(ctx, v, workloadv1alpha1.ConditionAsleep, metav1.ConditionTrue, "")
	})
}

// reportOnRoute writes the status of an HTTPRoute in place of a Gateway, with a further condition.
func reportOnRoute(t *testing.T, ns, name string, further metav1.Condition) {
	t.Helper()
	gangwaytesting.Eventually(t, "the route has the condition "+further.Type, func(ctx context.Context) error {
		route := &gatewayv1.HTTPRoute{}
		if err := k8s.Get(ctx, client.ObjectKey{Namespace: ns, Name: name}, route); err != nil {
			return err
		}
		setRouteConditions(route, string(gatewayv1.RouteConditionAccepted), string(gatewayv1.RouteConditionResolvedRefs))
		further.ObservedGeneration = route.Generation
		meta.SetStatusCondition(&route.Status.Parents[0].Conditions, further)
		return k8s.Status().Update(ctx, route)
	})
}

func waitStatus(t *testing.T, ms *workloadv1alpha1.ModelServing, what string, reached func(*workloadv1alpha1.ModelServingStatus) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, what, func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil || !reached(&ms.Status) {
			return errors.Join(err, fmt.Errorf("the status is %+v", ms.Status))
		}
		return nil
	})
}

func mergePatch(t *testing.T, o client.Object, change string) {
	t.Helper()
	if err := k8s.Patch(t.Context(), o, client.RawPatch(types.MergePatchType, []byte(change))); err != nil {
		t.Fatalf("patch %T %q: %v", o, o.GetName(), err)
	}
}
