package controllers_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestHubModelWithVolumesAndAnnotations(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen")
	v.Spec.ModelPath, v.Spec.Storage = "Qwen/Qwen3-0.6B", aiinfrav1alpha1.Storage{}
	v.Spec.PodAnnotations = map[string]string{"removed": "1"}
	v.Spec.Command = []string{"vllm", "serve"}
	v.Spec.PodSecurityContext = &corev1.PodSecurityContext{FSGroup: new(int64(2000))}
	v.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{
		MaxSkew: 1, TopologyKey: corev1.LabelTopologyZone, WhenUnsatisfiable: corev1.DoNotSchedule, MatchLabelKeys: []string{"pod-template-hash"},
	}}
	// The API server adds defaults to these.
	v.Spec.InitContainers = []corev1.Container{{Name: "prepare", Image: "example.com/prepare"}}
	v.Spec.Volumes = []corev1.Volume{
		{Name: "token", Secret: &corev1.SecretVolumeSource{SecretName: "token"}},
	}
	r.create(v)
	d := deploymentOf(v)
	r.waitForObject(d)

	change(r, d, func(d *appsv1.Deployment) { d.Spec.Template.Annotations["foreign"] = "1" })
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.PodAnnotations = map[string]string{"added": "1"} })
	gangwaytesting.Eventually(r, "the new annotations", func(context.Context) error {
		d := deploymentOf(v)
		r.waitForObject(d)
		if got := d.Spec.Template.Annotations; !maps.Equal(got, map[string]string{"added": "1", "foreign": "1"}) {
			return fmt.Errorf("the template has %v", got)
		}
		return nil
	})
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionFalse, "DeploymentProgressing")
	if c := meta.FindStatusCondition(v.Status.Conditions, "StorageReady"); c != nil {
		t.Errorf("got %+v without a claim", c)
	}
	r.expectNoWrites(v)
}

// The newest Kubernetes adds defaults to an image volume, and 1.34 drops it. With both, the Deployment comes to rest.
func TestImageVolume(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	r.createBoundPVC()
	v := vllmService("qwen")
	v.Spec.Volumes = []corev1.Volume{
		{Name: "adapter", Image: &corev1.ImageVolumeSource{Reference: "example.com/adapter:1"}},
	}
	r.create(v)
	r.waitForCondition(v, "DeploymentReady", metav1.ConditionFalse, "DeploymentProgressing")
	r.pass(v)
	d := deploymentOf(v)
	r.waitForObject(d)
	if d.Generation != 1 {
		t.Errorf("the Deployment has generation %d", d.Generation)
	}
	if kept := slices.ContainsFunc(d.Spec.Template.Spec.Volumes, func(v corev1.Volume) bool { return v.Image != nil }); kept {
		r.expectNoWrites(v)
	}
}
