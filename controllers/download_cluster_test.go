package controllers_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// limitRange returns a rule of a namespace for the memory of containers.
func limitRange(set func(item *corev1.LimitRangeItem, to corev1.ResourceList), memory string) func(*routeEnv) {
	return func(r *routeEnv) {
		item := corev1.LimitRangeItem{Type: corev1.LimitTypeContainer}
		set(&item, corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(memory)})
		r.create(&corev1.LimitRange{Name: "rule", Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{item}}})
	}
}

// podPolicy returns a rule of a namespace that admits only the Pods for which an expression is true.
func podPolicy(expression string) func(*routeEnv) {
	return func(r *routeEnv) {
		pods := admissionv1.RuleWithOperations{
			Operations: []admissionv1.OperationType{admissionv1.Create},
			APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"},
		}
		name := metav1.ObjectMeta{Name: r.team}
		r.must(r.client.Create(background, &admissionv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: r.team}},
				ResourceRules:     []admissionv1.NamedRuleWithOperations{{RuleWithOperations: pods}},
			},
			Validations: []admissionv1.Validation{{Expression: expression}},
		}}))
		r.must(r.client.Create(background, &admissionv1.ValidatingAdmissionPolicyBinding{ObjectMeta: name, Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: r.team, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
		}}))
	}
}

func TestTheJobPassesTheRulesThatTheEnginePasses(t *testing.T) {
	t.Parallel()
	for name, addRule := range map[string]func(*routeEnv){
		"a ratio":          limitRange(func(item *corev1.LimitRangeItem, to corev1.ResourceList) { item.MaxLimitRequestRatio = to }, "1"),
		"a minimum":        limitRange(func(item *corev1.LimitRangeItem, to corev1.ResourceList) { item.Min = to }, "16Gi"),
		"a required label": podPolicy(`has(object.metadata.labels) && "team" in object.metadata.labels`),
		"GKE Autopilot": podPolicy(`"nvidia.com/gpu" in object.spec.containers[0].resources.limits || ` +
			`!has(object.spec.nodeSelector) && !(has(object.spec.tolerations) && object.spec.tolerations.exists(t, t.key == "nvidia.com/gpu"))`),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRouteEnv(t)
			addRule(r)
			gangwaytesting.Eventually(r, "the rule applies", func(ctx context.Context) error {
				small := corev1.ResourceRequirements{
					Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("1Gi")},
					Limits:   corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("2Gi")},
				}
				probe := &corev1.Pod{Namespace: r.team, Name: "probe", Spec: corev1.PodSpec{
					NodeSelector: map[string]string{"pool": "gpu"}, Containers: []corev1.Container{{Name: "c", Image: "image", Resources: small}},
				}}
				return gangwaytesting.Equal(true, r.client.Create(ctx, probe, client.DryRunAll) != nil)
			})

			v := vllmService("qwen")
			v.Spec.Storage, v.Spec.Weights = aiinfrav1alpha1.Storage{}, &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}
			v.Spec.Labels, v.Spec.NodeSelector = map[string]string{"team": "chat"}, map[string]string{"cloud.google.com/gke-accelerator": "nvidia-l4"}
			v.Spec.Resources = corev1.ResourceRequirements{Limits: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("1"), "memory": resource.MustParse("32Gi")}}
			r.create(claim(), v)
			_, hasGPU := r.waitForJob(v).Spec.Template.Spec.Containers[0].Resources.Limits["nvidia.com/gpu"]
			r.must(gangwaytesting.Equal(false, hasGPU))
			r.endDownload(v, completeReport) // This creates the Job's Pod.
			r.waitForServerWithWeights(v)
		})
	}
}

func TestServersGetTheFormatThatTheJobHasFound(t *testing.T) {
	t.Parallel()
	for name, claimName := range map[string]string{"on a claim": "models", "in the Pod": ""} {
		t.Run(name, func(t *testing.T) {
			eachKindWithWeights(t, func(t *testing.T, model client.Object) {
				switch m := model.(type) {
				case *aiinfrav1alpha1.VLLMService:
					m.Spec.Weights.ClaimName = claimName
				case *workloadv1alpha1.ModelServing:
					m.Spec.Weights.ClaimName = claimName
				}
				r := newRouteEnv(t)
				r.create(claim(), model)
				r.endDownload(model, `{"commit": "`+weightsCommit+`", "format": "Mistral", "complete": true}`)
				r.waitForServerWithWeights(model)
				r.must(gangwaytesting.Equal(true, strings.Contains(fmt.Sprint(r.serverEnv(model)), weightsCommit+"-mistral")))
				r.expectNoWrites(model)
			})
		})
	}
}

func TestFinishedJobMakesRoomInAQuota(t *testing.T) {
	eachKindWithWeights(t, func(t *testing.T, model client.Object) {
		r := newRouteEnv(t)
		r.create(claim(), model)
		r.endDownload(model, completeReport)
		r.waitForServerWithWeights(model)
		job := &batchv1.Job{ObjectMeta: r.waitForJob(model).ObjectMeta}

		quota := r.forbidJobs()
		gangwaytesting.Eventually(r, "the Job is gone", func(context.Context) error { return gangwaytesting.Equal(false, r.exists(job)) })
		r.delete(quota)
		r.clock.shift.Add(int64(time.Minute))
		r.expectNoWrites(model)
		r.must(gangwaytesting.Equal(false, r.exists(job)))

		change(r, model, func(model client.Object) { model.SetAnnotations(map[string]string{"gangway.dev/check-weights": "now"}) })
		r.waitForJob(model)
	})
}
