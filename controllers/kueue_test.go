package controllers_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// These tests simulate Kueue by writing Workloads against its real CRD. The phase e2e-kueue runs Kueue itself.

func queued(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	ms.Labels, ms.Spec.SchedulerName = map[string]string{kueue.LabelQueue: "team"}, corev1.DefaultSchedulerName
	return ms
}

func testKueueInstalledLater(t *testing.T, server *kubetest.APIServer) {
	env := newTestEnvOn(t, server)
	env.kueue = true
	env.start()
	ms := queued(gangwaytesting.MakeModelServing("ms").Replicas(1).Role(gangwaytesting.MakeRole("main").Replicas(2).Obj()).Obj())
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonKueueUnavailable, "install Kueue")
	gangwaytesting.Eventually(env, "two Pods", func(context.Context) error { return gangwaytesting.Equal(2, len(env.pods(ms))) })
	for name, pod := range env.pods(ms) {
		if !kueue.API.AwaitsQuota(pod) || kueue.API.GangOf(pod) != "ms-0" {
			t.Fatalf("Pod %s has the gates %v and the group %q, want Kueue's gate and ms-0", name, pod.Spec.SchedulingGates, kueue.API.GangOf(pod))
		}
	}

	server.InstallCRDs(t, kubetest.Kueue)
	workload := env.createWorkload(env.pods(ms)["ms-0-main-0-0"], 2)
	env.setWorkloadConditions(workload, "QuotaReserved", "False", "insufficient unused quota for cpu")
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonWaitingForQuota,
		`queue "team"`, "insufficient unused quota for cpu")

	env.setWorkloadConditions(workload, "Admitted", "True", "admitted")
	for _, pod := range env.pods(ms) {
		pod.Spec.SchedulingGates = nil
		env.must(env.client.Update(background, pod))
	}
	env.waitForAvailable(ms, 1)
	env.waitForCondition(ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionTrue, workloadv1alpha1.ReasonGangScheduled)
	env.expectNoWrites(ms)
	env.get(workload)
	if owners := workload.GetOwnerReferences(); len(owners) != 2 || owners[1].UID != ms.UID || ptr.Deref(owners[1].Controller, false) {
		t.Errorf("the Workload has the owners %v, want the Pod and the model, which must not be the controller", owners)
	}

	// Scaling the role down releases one place, and the patch keeps the fields that Gangway does not read.
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(int32(1)) })
	env.setWorkloadConditions(workload, "Admitted", "True", "admitted", "WaitingForReplacementPods", "True", "a Pod is missing")
	gangwaytesting.Eventually(env, "a smaller Workload", func(context.Context) error {
		env.get(workload)
		sets, _, _ := unstructured.NestedSlice(workload.Object, "spec", "podSets")
		set := sets[0].(map[string]any)
		containers, _, _ := unstructured.NestedSlice(set, "template", "spec", "containers")
		total := env.pods(ms)["ms-0-main-0-0"].Annotations[kueue.Prefix+"pod-group-total-count"]
		return gangwaytesting.Equal("count 1, 1 container, total 1", fmt.Sprintf("count %d, %d container, total %s", set["count"], len(containers), total))
	})

	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(0)) })
	gangwaytesting.Eventually(env, "the deletion of the Workload", func(ctx context.Context) error {
		err := env.client.Get(ctx, client.ObjectKeyFromObject(workload), workload)
		return gangwaytesting.Equal(true, apierrors.IsNotFound(err))
	})
}

// Kueue's CRDs are already installed when this test runs.
func testKueueIsIgnoredByDefault(t *testing.T, server *kubetest.APIServer) {
	env := newTestEnvOn(t, server)
	var requests atomic.Int64
	env.net.onResponse = func(req *http.Request, _ int) {
		if strings.Contains(req.URL.Path, "kueue") {
			requests.Add(1)
		}
	}
	env.start()
	ms := queued(single(1).Obj())
	env.create(ms)
	env.waitForAvailable(ms, 1)
	if pod := env.pods(ms)["ms-0-main-0-0"]; kueue.QueueOf(pod) != "" {
		t.Errorf("the Pod has the labels %v, want none of Kueue's", pod.Labels)
	}
	if n := requests.Load(); n > 0 {
		t.Errorf("the manager sent %d requests for Kueue's API, want none", n)
	}
}

// createWorkload creates the Workload of a group whose Pods are all like one member.
func (env *testEnv) createWorkload(member *corev1.Pod, count int64) *unstructured.Unstructured {
	env.Helper()
	workload := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"queueName": kueue.QueueOf(member),
		"podSets": []any{map[string]any{
			"name": member.Annotations[kueue.Prefix+"role-hash"], "count": count,
			"template": map[string]any{"spec": map[string]any{"containers": []any{map[string]any{"name": "engine"}}}},
		}},
	}}}
	workload.SetGroupVersionKind(kueue.API.GangKind())
	workload.SetName(kueue.API.GangOf(member))
	workload.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "v1", Kind: "Pod", Name: member.Name, UID: member.UID}})
	env.create(workload)
	return workload
}

// setWorkloadConditions replaces a Workload's conditions. Each condition takes three arguments: its type, status and message.
func (env *testEnv) setWorkloadConditions(workload *unstructured.Unstructured, fields ...string) {
	env.Helper()
	var conditions []metav1.Condition
	for c := range slices.Chunk(fields, 3) {
		conditions = append(conditions, metav1.Condition{
			Type: c[0], Status: metav1.ConditionStatus(c[1]), Reason: "Test", Message: c[2], LastTransitionTime: metav1.Now(),
		})
	}
	patch, err := json.Marshal(map[string]any{"status": map[string]any{"conditions": conditions}})
	env.must(err)
	env.must(env.client.Status().Patch(background, workload, client.RawPatch(types.MergePatchType, patch)))
}
