package controllers_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/controllers"
	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestAVLLMServiceDeletesOnlyThePodsOfItsDeployment(t *testing.T) {
	t.Parallel()
	for replicaSet, want := range map[string]bool{"qwen-abc": true, "qwen-other-abc": false} {
		c, ns := shared.Client, shared.Namespace(t, nil)
		v := &aiinfrav1alpha1.VLLMService{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "qwen", UID: "qwen"}}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: ns, Name: "pod", Labels: map[string]string{names.LabelVLLMService: "qwen", "pod-template-hash": "abc"},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: replicaSet, UID: "set", Controller: new(true)}},
		}}
		pod.Spec.Containers = []corev1.Container{{Name: "vllm", Image: "vllm"}}
		if err := c.Create(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		cached, _ := controllers.KeepStatus(pod)
		stages := action.Stages([]action.Action{{Verb: action.Delete, Object: cached.(*corev1.Pod)}})
		faults := (&apply.Writer{Client: c}).Do(t.Context(), v, apply.Work{Sequences: []action.Sequence{{Stages: stages}}}).Faults
		left := &corev1.PodList{}
		if err := c.List(t.Context(), left, client.InNamespace(ns)); err != nil || (len(left.Items) == 0) != want {
			t.Errorf("a Pod of %s: %d left, faults %v, error %v", replicaSet, len(left.Items), faults, err)
		}
	}
}
