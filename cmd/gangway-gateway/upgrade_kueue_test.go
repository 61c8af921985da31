package main

// This file covers models under Kueue. The tests do Kueue's work: they create the Workloads, and remove the scheduling gates.
//
//	admitted    It has two role replicas with one worker each. Only one replica is required, so each has its own Workload.
//	waiting     Its Workload has no quota yet.
//	deployment  This VLLMService has Kueue's labels and gate in the Pod template of its Deployment.

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	kueueFile    = "kueue.yaml"
	kueueFlag    = "--kueue"
	workloadKind = "Workload"
)

// Kueue deletes the Pods of a deleted Workload, and a Pod that matches none of its Workload's PodSets.
func TestUpgradeKeepsKueueWorkloads(t *testing.T) {
	manager := buildProgram(t, "gangway")

	gangwaytesting.ForEachRelease(t, kueueFile, func(t *testing.T, recorded []byte) {
		c := upgradeCluster(t, manager, recorded)
		c.expectRecordedPods(t)

		for _, pod := range c.podsOf(t, "admitted") {
			if recreated := c.expectSamePodAfterLoss(t, pod.Name); !kueue.API.AwaitsQuota(recreated) {
				t.Errorf("the new Pod %s lacks Kueue's scheduling gate", pod.Name)
			}
		}
		c.expectRecorded(t, workloadKind, workloadList())

		// The migration adds an annotation to the Deployment, and must change nothing else.
		before, after := recordedObject[appsv1.Deployment](t, c, "Deployment", "deployment"), &appsv1.Deployment{}
		gangwaytesting.Eventually(t, "the Deployment records its template", func(ctx context.Context) error {
			err := c.Client.Get(ctx, client.ObjectKeyFromObject(before), after)
			return errors.Join(err, gangwaytesting.Equal(true, metav1.HasAnnotation(after.ObjectMeta, "gangway.dev/pod-template")))
		})
		summary := func(d *appsv1.Deployment) []any {
			return []any{d.UID, d.Labels, d.OwnerReferences, d.DeletionTimestamp, d.Spec}
		}
		noError(t, gangwaytesting.Equal(summary(before), summary(after)))

		c.admit(t, "waiting")
		c.runPod(t, "waiting", modelAddress)

		// The manager still regards the Workloads as its own, so it releases their quota.
		c.patchModel(t, "admitted", `[{"op": "add", "path": "/spec/replicas", "value": 0}]`)
		gangwaytesting.Eventually(t, "the Workloads are deleted", func(context.Context) error {
			return gangwaytesting.Equal(0, len(c.workloadsOf(t, "admitted")))
		})
	})
}

func TestRecordKueueWorkloads(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t, kueueFlag)
	c.InstallCRDs(t, kubetest.Kueue)
	c.storeNode(t, "node", "8")
	admitted, waiting := newModel(t, "admitted", "node", ""), newModel(t, "waiting", "node", "")
	role := &admitted.Spec.Template.Roles[0]
	role.Replicas, role.WorkerReplicas, role.WorkerTemplate = new(int32(2)), 1, role.EntryTemplate.DeepCopy()
	admitted.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{role.Name: 1}}
	admitted.Spec.RecoveryPolicy = workloadv1alpha1.RecoverNone // Each lost Pod is recreated by itself.
	for _, ms := range []*workloadv1alpha1.ModelServing{admitted, waiting} {
		ms.Labels = map[string]string{kueue.LabelQueue: "team", kueue.LabelPriorityClass: "serving"}
		noError(t, c.Client.Create(t.Context(), ms))
	}
	objects := createInput(t, c.APIServer, "testdata/recorded-kueue.yaml")

	for i, workload := range []string{"admitted-0", "admitted-0.server-1"} {
		c.createWorkload(t, workload, 2)
		c.admit(t, "admitted")
		for _, pod := range c.members(t, workload) {
			c.startPod(t, pod, serviceAddresses[i], time.Now())
		}
	}
	c.createWorkload(t, "waiting-0", 1)
	c.awaitModel(t, "admitted", "is available", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.AvailableReplicas == 1 })
	c.awaitCondition(t, "admitted", workloadv1alpha1.ConditionReady, "")
	c.awaitCondition(t, "waiting", workloadv1alpha1.ConditionProgressing, workloadv1alpha1.ReasonWaitingForQuota)

	deployment := &appsv1.Deployment{ObjectMeta: inDefault("deployment")}
	gangwaytesting.Eventually(t, "the VLLMService uses its queue", func(ctx context.Context) error {
		v := &aiinfrav1alpha1.VLLMService{}
		key := client.ObjectKeyFromObject(deployment)
		err := errors.Join(c.Client.Get(ctx, key, deployment), c.Client.Get(ctx, key, v))
		return errors.Join(err,
			gangwaytesting.Equal("team", kueue.QueueOf(&deployment.Spec.Template)), gangwaytesting.Equal(v.Generation, v.Status.ObservedGeneration))
	})
	for _, o := range objects {
		noError(t, c.Client.Get(t.Context(), client.ObjectKeyFromObject(o), o))
	}
	c.recordObjects(t, kueueFile, slices.Concat(objects, c.list(t, workloadList()), []client.Object{deployment})...)
}

// workloadList is unstructured, because Gangway's own type has only some of a Workload's fields.
func workloadList() *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kueue.GroupVersion.WithKind(workloadKind + "List"))
	return list
}

// workloadsOf returns the Workloads that the manager has labelled for a model.
func (c modelCluster) workloadsOf(t *testing.T, model string) []client.Object {
	t.Helper()
	return c.list(t, workloadList(), client.MatchingLabels{names.LabelModelServing: model})
}

func (c modelCluster) podsOf(t *testing.T, model string) []*corev1.Pod {
	t.Helper()
	return c.podsWithLabel(t, names.LabelModelServing, model)
}

func (c modelCluster) members(t *testing.T, workload string) []*corev1.Pod {
	t.Helper()
	return c.podsWithLabel(t, kueue.LabelGroup, workload)
}

func (c modelCluster) podsWithLabel(t *testing.T, key, value string) (pods []*corev1.Pod) {
	t.Helper()
	for _, o := range c.list(t, &corev1.PodList{}, client.MatchingLabels{key: value}) {
		pods = append(pods, o.(*corev1.Pod))
	}
	return pods
}

// createWorkload waits until a Pod group has its size, and creates a Workload without quota for it. It returns when the manager has
// adopted that Workload.
func (c modelCluster) createWorkload(t *testing.T, name string, size int) {
	t.Helper()
	var pods []*corev1.Pod
	gangwaytesting.Eventually(t, "the Pod group "+name+" is complete", func(context.Context) error {
		pods = c.members(t, name)
		return gangwaytesting.Equal(size, len(pods))
	})
	var owners []metav1.OwnerReference
	byRole := map[string][]*corev1.Pod{}
	for _, pod := range pods {
		owners = append(owners, metav1.OwnerReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, UID: pod.UID})
		role := pod.Annotations[kueue.Prefix+"role-hash"]
		byRole[role] = append(byRole[role], pod)
	}
	var podSets []any
	for _, role := range slices.Sorted(maps.Keys(byRole)) {
		spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&byRole[role][0].Spec)
		noError(t, err)
		podSets = append(podSets, map[string]any{"name": role, "count": int64(len(byRole[role])), "template": map[string]any{"spec": spec}})
	}
	workload := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"queueName": kueue.QueueOf(pods[0]), "podSets": podSets}}}
	workload.SetGroupVersionKind(kueue.API.GangKind())
	workload.SetNamespace("default")
	workload.SetName(name)
	workload.SetAnnotations(map[string]string{kueuepod.AnnotationGroupWorkload: "true"})
	workload.SetOwnerReferences(owners)
	noError(t, c.Client.Create(t.Context(), workload))
	c.setWorkloadConditions(t, workload, metav1.ConditionFalse, "Pending", "QuotaReserved")

	gangwaytesting.Eventually(t, "the model owns "+name, func(ctx context.Context) error {
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(workload), workload)
		return errors.Join(err, gangwaytesting.Equal(size+1, len(workload.GetOwnerReferences())))
	})
}

// admit gives quota to the Workloads of a model, and removes the scheduling gates of their Pods.
func (c modelCluster) admit(t *testing.T, model string) {
	t.Helper()
	for _, workload := range c.workloadsOf(t, model) {
		c.setWorkloadConditions(t, workload, metav1.ConditionTrue, "Admitted", "QuotaReserved", "Admitted")
		for _, pod := range c.members(t, workload.GetName()) {
			noError(t, c.Client.Patch(t.Context(), pod, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"schedulingGates": null}}`))))
		}
	}
}

func (c modelCluster) setWorkloadConditions(t *testing.T, workload client.Object, status metav1.ConditionStatus, reason string, conditionTypes ...string) {
	t.Helper()
	var conditions []metav1.Condition
	for _, conditionType := range conditionTypes {
		conditions = append(conditions, metav1.Condition{
			Type: conditionType, Status: status, Reason: reason, Message: "Set by the test", LastTransitionTime: metav1.Now(),
		})
	}
	patch, err := json.Marshal(map[string]any{"status": map[string]any{"conditions": conditions}})
	noError(t, err)
	noError(t, c.Client.Status().Patch(t.Context(), workload, client.RawPatch(types.MergePatchType, patch)))
}
