package controllers_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestRevertReturnsToTheReplicaSetOfAnEarlierRelease(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	working := v.Spec.Image
	v.Spec.Image = "vllm/vllm-openai:typo"
	r.create(v)
	d := deploymentOf(v)
	r.waitForObject(d)

	// Gangway 0.7.0 ran the startup probe every 10 seconds, and did not record its templates.
	earlier := v.DeepCopy()
	earlier.Spec.Image = working
	earlier.Spec.StartupProbe = &aiinfrav1alpha1.Probe{PeriodSeconds: new(int32(10))}
	set := &appsv1.ReplicaSet{
		Name: d.Name + "-abc", Annotations: map[string]string{"gangway.dev/pod-defaults": "7"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(d, appsv1.SchemeGroupVersion.WithKind("Deployment"))},
		Spec:            appsv1.ReplicaSetSpec{Selector: d.Spec.Selector, Template: vllm.Deployment(earlier).Spec.Template},
	}
	set.Spec.Template.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = "abc"
	r.create(set)
	pod := r.createPodOf(&appsv1.Deployment{ObjectMeta: d.ObjectMeta, Spec: appsv1.DeploymentSpec{Template: set.Spec.Template}}, "old", "")
	changeStatus(r, d, func(d *appsv1.Deployment) {
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 2, UpdatedReplicas: 1}
	})
	changeStatus(r, pod, func(pod *corev1.Pod) {
		waiting := &corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: "of the old Pod"}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "vllm", State: corev1.ContainerState{Waiting: waiting}}}
	})
	gangwaytesting.Eventually(r, "the manager has seen the old Pod", func(context.Context) error {
		r.exists(v)
		return gangwaytesting.Equal(true, strings.Contains(fmt.Sprint(v.Status.Conditions), "of the old Pod"))
	})

	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Image = working })
	delete(set.Spec.Template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	gangwaytesting.Eventually(r, "the Deployment has the template of the old Pod", func(context.Context) error {
		r.exists(d)
		return gangwaytesting.Equal(set.Spec.Template, d.Spec.Template)
	})
	r.expectNoWrites(v)
}
