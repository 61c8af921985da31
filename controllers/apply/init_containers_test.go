package apply_test

import (
	"context"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/controllers/apply"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// Under an admission policy, each update has the planner's template instead of the stored one.
func TestALimitRangeChangesATemplateOnlyWithARollout(t *testing.T) {
	t.Parallel()
	const gpu = "nvidia.com/gpu"
	c, ns := server.Client, server.Namespace(t, nil)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	v := &aiinfrav1alpha1.VLLMService{Namespace: ns, Name: "qwen", UID: "qwen"}
	v.Spec.Image, v.Spec.Resources.Limits = "vllm:1", corev1.ResourceList{gpu: resource.MustParse("1")}
	v.Spec.InitContainers = []corev1.Container{{Name: initcontainer.Container, Image: "vllm:1"}}
	d := vllm.Deployment(v)
	must(c.Create(t.Context(), d))
	maximum := corev1.LimitRangeItem{Type: corev1.LimitTypeContainer, Max: corev1.ResourceList{gpu: resource.MustParse("4")}}
	must(c.Create(t.Context(), &corev1.LimitRange{
		Namespace: ns, Name: "gpus", Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{maximum}},
	}))
	gangwaytesting.Eventually(t, "the LimitRange applies", func(ctx context.Context) error {
		pod := &corev1.Pod{Namespace: ns, Name: "probe", Spec: *d.Spec.Template.Spec.DeepCopy()}
		must(c.Create(ctx, pod, client.DryRunAll))
		return gangwaytesting.Equal(maximum.Max, pod.Spec.InitContainers[0].Resources.Limits)
	})

	scale := func() corev1.ResourceList {
		d.Spec.Template, d.Spec.Replicas = vllm.Deployment(v).Spec.Template, new(*d.Spec.Replicas+1)
		stages := action.Stages([]action.Action{{Verb: action.Update, Object: d}})
		if faults := (&apply.Writer{Client: c, Live: c}).Do(t.Context(), v, apply.Work{Sequences: []action.Sequence{{Stages: stages}}}).Faults; len(faults) > 0 {
			t.Fatal(faults)
		}
		key := client.ObjectKeyFromObject(d)
		d = &appsv1.Deployment{}
		must(c.Get(t.Context(), key, d))
		return d.Spec.Template.Spec.InitContainers[0].Resources.Limits
	}
	must(gangwaytesting.Equal(0, len(scale())))
	v.Spec.Image = "vllm:2"
	for range 2 {
		must(gangwaytesting.Equal(corev1.ResourceList{gpu: resource.MustParse("0")}, scale()))
	}
}
