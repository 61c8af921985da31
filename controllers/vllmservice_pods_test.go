package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/controllers"
	"github.com/gangway-serving/gangway/controllers/apply"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

func podOfReplicaSet(ns, name, replicaSet string) *corev1.Pod {
	pod := &corev1.Pod{
		Namespace: ns, Name: name, Labels: map[string]string{names.LabelVLLMService: "qwen", "pod-template-hash": "abc"},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: replicaSet, UID: "set", Controller: new(true)}},
	}
	pod.Spec.Containers = []corev1.Container{{Name: "vllm", Image: "vllm"}}
	return pod
}

func TestAVLLMServiceDeletesOnlyThePodsOfItsDeployment(t *testing.T) {
	t.Parallel()
	for replicaSet, want := range map[string]bool{"qwen-abc": true, "qwen-other-abc": false} {
		c, ns := shared.Client, shared.Namespace(t, nil)
		v := &aiinfrav1alpha1.VLLMService{Namespace: ns, Name: "qwen", UID: "qwen"}
		pod := podOfReplicaSet(ns, "pod", replicaSet)
		if err := c.Create(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		cached, _ := controllers.KeepSpecAndStatus(pod)
		stages := action.Stages([]action.Action{{Verb: action.Delete, Object: cached.(*corev1.Pod)}})
		faults := (&apply.Writer{Client: c}).Do(t.Context(), v, apply.Work{Sequences: []action.Sequence{{Stages: stages}}}).Faults
		left := &corev1.PodList{}
		if err := c.List(t.Context(), left, client.InNamespace(ns)); err != nil || (len(left.Items) == 0) != want {
			t.Errorf("a Pod of %s: %d left, faults %v, error %v", replicaSet, len(left.Items), faults, err)
		}
	}
}

func TestAVLLMServiceRemovesRejectedAndLostPods(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	r.create(v)
	r.waitForObject(deploymentOf(v))
	createPod := func(name string, phase corev1.PodPhase) *corev1.Pod {
		pod := podOfReplicaSet(v.Namespace, name, "qwen-abc")
		pod.Spec.NodeName = "deleted-node"
		r.create(pod)
		pod.Status.Phase = phase
		if err := r.client.Status().Update(t.Context(), pod); err != nil {
			t.Fatal(err)
		}
		return pod
	}
	for _, name := range []string{"rejected-c", "rejected-b", "rejected-a"} {
		createPod(name, corev1.PodFailed)
	}
	createPod("loading", corev1.PodPending)
	if err := r.client.Delete(t.Context(), createPod("lost", corev1.PodRunning), client.GracePeriodSeconds(1)); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(r, "only the current Pod and the last rejected one", func(ctx context.Context) error {
		var pods corev1.PodList
		if err := r.client.List(ctx, &pods, client.InNamespace(v.Namespace)); err != nil {
			return err
		}
		var left []string
		for _, pod := range pods.Items {
			left = append(left, pod.Name)
		}
		if !slices.Equal(left, []string{"loading", "rejected-a"}) {
			return fmt.Errorf("the Pods are %v", left)
		}
		return nil
	})
	r.waitForCondition(v, "Available", metav1.ConditionFalse, "ReplicasNotReady", `Pod "loading": its containers have not started yet`)
}

func TestAnOldPodOnANodeKeepsItsNameAndPort(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen", r.routedTo("llm", r.infra+".example.com"))
	v.Spec.GatewayRef.Models = &[]string{"qwen"}
	r.create(r.gateway("llm"), v)
	d := deploymentOf(v)
	r.waitForObject(d)
	route, service := routeOf(v), serviceOf(v)
	r.waitForObject(route)
	pod := podOfReplicaSet(v.Namespace, "old", "qwen-abc")
	pod.Spec = d.Spec.Template.Spec
	pod.Spec.NodeName = "node"
	r.create(pod)
	r.waitForCondition(v, "Available", metav1.ConditionFalse, "ReplicasNotReady", `Pod "old"`)

	change(r, v, func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.ModelName, v.Spec.Port, v.Spec.GatewayRef.Models = "next", 9000, &[]string{"next"}
	})
	gangwaytesting.Eventually(r, "the route has both names, and the Service reaches both ports", func(ctx context.Context) error {
		key := client.ObjectKeyFromObject(v)
		if err := errors.Join(r.client.Get(ctx, key, route), r.client.Get(ctx, key, service)); err != nil {
			return err
		}
		var routed []string
		for _, match := range route.Spec.Rules[0].Matches {
			routed = append(routed, match.Headers[0].Value)
		}
		return errors.Join(
			gangwaytesting.Equal([]string{"next", "qwen"}, routed),
			gangwaytesting.Equal(names.PortHTTP, service.Spec.Ports[0].TargetPort.String()),
		)
	})
}
