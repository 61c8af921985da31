package e2e

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// sample returns the ModelServing of config/samples/modelserving-pd.yaml in a new Namespace, with the default
// rollout settings.
func sample(t *testing.T) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	readManifest(t, "config/samples/modelserving-pd.yaml", ms)
	ms.Namespace, ms.Spec.RolloutStrategy = namespace(t), nil
	prepare(ms)
	return ms
}

// singleRole returns a ModelServing with one role in a new Namespace. Each group has one entry Pod and its
// workers.
func singleRole(t *testing.T, replicas, workers int32) *workloadv1alpha1.ModelServing {
	t.Helper()
	template := func() *workloadv1alpha1.PodTemplateSpec {
		return &workloadv1alpha1.PodTemplateSpec{
			Metadata: &workloadv1alpha1.PodMetadata{},
			Spec:     corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: imageName(1)}}},
		}
	}
	ms := &workloadv1alpha1.ModelServing{
		Name: "single", Namespace: namespace(t),
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas: new(replicas),
			Template: workloadv1alpha1.ServingGroup{
				Roles: []workloadv1alpha1.Role{{
					Name: "server", EntryTemplate: *template(), WorkerReplicas: workers, WorkerTemplate: template(),
				}},
			},
		},
	}
	prepare(ms)
	return ms
}

// setImage sets the image of a role. It ends the effect of annotations on simulated Pods.
func setImage(ms *workloadv1alpha1.ModelServing, role int, image string) {
	for _, template := range templates(&ms.Spec.Template.Roles[role]) {
		template.Spec.Containers[0].Image = image
		template.Metadata = &workloadv1alpha1.PodMetadata{}
	}
}

// setSlowImage sets the image of the first role. Its Pods take 500 ms to start and 300 ms to stop.
func setSlowImage(ms *workloadv1alpha1.ModelServing, image int) {
	setImage(ms, 0, imageName(image))
	setDelays(ms, 500*time.Millisecond, 300*time.Millisecond)
}

// templates returns the templates of a role.
func templates(r *workloadv1alpha1.Role) []*workloadv1alpha1.PodTemplateSpec {
	if r.WorkerTemplate == nil {
		return []*workloadv1alpha1.PodTemplateSpec{&r.EntryTemplate}
	}
	return []*workloadv1alpha1.PodTemplateSpec{&r.EntryTemplate, r.WorkerTemplate}
}

// missingImage cannot be pulled.
const missingImage = "registry.example/no-such:1"

func imageName(n int) string { return fmt.Sprintf("registry.example/llm:%d", n) }

// rollingUpdate returns the RollingUpdateConfiguration of the ModelServing, and adds it if there is none.
func rollingUpdate(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.RollingUpdateConfiguration {
	if ms.Spec.RolloutStrategy == nil {
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{}
	}
	if ms.Spec.RolloutStrategy.RollingUpdateConfiguration == nil {
		ms.Spec.RolloutStrategy.RollingUpdateConfiguration = &workloadv1alpha1.RollingUpdateConfiguration{}
	}
	return ms.Spec.RolloutStrategy.RollingUpdateConfiguration
}

// requestGPUs sets the number of GPUs that each Pod requests.
func requestGPUs(ms *workloadv1alpha1.ModelServing, gpus string) {
	resources := corev1.ResourceRequirements{
		Requests: corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(gpus)},
		Limits:   corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(gpus)},
	}
	for i := range ms.Spec.Template.Roles {
		for _, template := range templates(&ms.Spec.Template.Roles[i]) {
			template.Spec.Containers[0].Resources = resources
		}
	}
}

// prefer lets the scheduler choose a node if it is available.
func prefer(ms *workloadv1alpha1.ModelServing, node string) {
	setAffinity(ms, &corev1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []corev1.PreferredSchedulingTerm{
		{Weight: 100, Preference: onNode(node)},
	}})
}

// require lets the Pods run only on one node.
func require(ms *workloadv1alpha1.ModelServing, node string) {
	setAffinity(ms, &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{
		NodeSelectorTerms: []corev1.NodeSelectorTerm{onNode(node)},
	}})
}

func onNode(name string) corev1.NodeSelectorTerm {
	return corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{
		{Key: "metadata.name", Operator: corev1.NodeSelectorOpIn, Values: []string{name}},
	}}
}

func setAffinity(ms *workloadv1alpha1.ModelServing, a *corev1.NodeAffinity) {
	for i := range ms.Spec.Template.Roles {
		for _, template := range templates(&ms.Spec.Template.Roles[i]) {
			template.Spec.Affinity = &corev1.Affinity{NodeAffinity: a}
		}
	}
}
