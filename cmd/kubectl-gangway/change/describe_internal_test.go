package change

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/revision"
)

func TestDescribeChanges(t *testing.T) {
	role := func(name string) *RoleWrapper { return MakeRole(name).Replicas(4).Workers(1).Port(8000) }
	env := func(vars ...corev1.EnvVar) func(*workloadv1alpha1.PodTemplateSpec) {
		return func(p *workloadv1alpha1.PodTemplateSpec) { p.Spec.Containers[0].Env = vars }
	}
	annotation := func(key string) func(*workloadv1alpha1.PodTemplateSpec) {
		return func(p *workloadv1alpha1.PodTemplateSpec) {
			p.Metadata = &workloadv1alpha1.PodMetadata{Annotations: map[string]string{key: "1"}}
		}
	}
	sidecar := func(p *workloadv1alpha1.PodTemplateSpec) {
		p.Spec.Containers = append(p.Spec.Containers, corev1.Container{Name: "proxy", Image: "proxy:1"})
	}
	withPlugins := func(plugins ...workloadv1alpha1.PluginSpec) *ModelServingWrapper {
		ms := Sample()
		ms.Spec.Plugins = plugins
		return ms
	}
	labels, service := workloadv1alpha1.PluginSpec{Name: "lws-standard-labels"}, workloadv1alpha1.PluginSpec{Name: "headless-service"}
	scoped := workloadv1alpha1.PluginSpec{Name: labels.Name, Scope: &workloadv1alpha1.PluginScope{Target: "Entry"}}
	const newImage = "registry.example/llm:2"
	cases := map[string]struct {
		from, to *ModelServingWrapper
		want     []string
	}{
		"nothing": {Sample(), Sample(), []string{}},
		"the image of all Pods": {
			Sample(), Sample().Role(role("prefill").Image(newImage).Obj()).Role(role("decode").Image(newImage).Obj()),
			[]string{"image registry.example/llm:1 -> registry.example/llm:2 (prefill, decode)"},
		},
		"the image of the workers of one role": {
			Sample(), Sample().Role(role("decode").WorkerImage(newImage).Obj()),
			[]string{"image registry.example/llm:1 -> registry.example/llm:2 (decode workers)"},
		},
		"roles": {
			Sample(), MakeModelServing("sample").Role(role("prefill").Workers(3).Obj()).Role(MakeRole("router").Obj()),
			[]string{"workerReplicas 1 -> 3 (prefill)", "role router added", "role decode removed"},
		},
		"the scheduler": {Sample(), Sample().SchedulerName("other"), []string{"schedulerName volcano -> other"}},
		"variables": {
			MakeModelServing("m").Role(MakeRole("a").Entry(env(corev1.EnvVar{Name: "OLD", Value: "1"}, corev1.EnvVar{Name: "SIZE", Value: "1"})).Obj()),
			MakeModelServing("m").Role(MakeRole("a").Entry(env(corev1.EnvVar{Name: "SIZE", Value: "2"}, corev1.EnvVar{Name: "NEW", Value: "1"})).Obj()),
			[]string{"env[NEW] added (a)", "env[OLD] removed (a)", "env[SIZE].value 1 -> 2 (a)"},
		},
		"resources": {
			MakeModelServing("m").Role(MakeRole("a").Obj()), MakeModelServing("m").Role(MakeRole("a").Limit("nvidia.com/gpu", "8").Obj()),
			[]string{"resources.limits[nvidia.com/gpu] 8 added (a)"},
		},
		"a second container": {
			MakeModelServing("m").Role(MakeRole("a").Obj()), MakeModelServing("m").Role(MakeRole("a").Entry(sidecar).Obj()),
			[]string{"containers[proxy] added (a)"},
		},
		"a restart": {
			MakeModelServing("m").Role(MakeRole("a").Obj()), MakeModelServing("m").Role(MakeRole("a").Entry(annotation(podmeta.AnnotationRestartedAt)).Obj()),
			[]string{"restarted (a)"},
		},
		"an annotation": {
			MakeModelServing("m").Role(MakeRole("a").Entry(annotation("team")).Obj()), MakeModelServing("m").Role(MakeRole("a").Obj()),
			[]string{"annotations.team removed (a)"},
		},
		"long values": {
			MakeModelServing("m").Role(MakeRole("a").Entry(env(corev1.EnvVar{Name: "A", Value: "1"})).Obj()),
			MakeModelServing("m").Role(MakeRole("a").Entry(env(corev1.EnvVar{Name: "A", Value: "first line\nsecond line"})).Obj()),
			[]string{"env[A].value changed (a)"},
		},
		"the first plugin":     {Sample(), withPlugins(labels), []string{"plugin lws-standard-labels added"}},
		"another plugin":       {withPlugins(labels), withPlugins(service), []string{"plugin headless-service added", "plugin lws-standard-labels removed"}},
		"a plugin's scope":     {withPlugins(labels, service), withPlugins(scoped, service), []string{"plugin lws-standard-labels changed"}},
		"the order of plugins": {withPlugins(labels, service), withPlugins(service, labels), []string{"plugin order"}},
		"the order of roles and an image": {
			MakeModelServing("m").Role(MakeRole("a").Obj()).Role(MakeRole("b").Obj()),
			MakeModelServing("m").Role(MakeRole("b").Image(newImage).Obj()).Role(MakeRole("a").Obj()),
			[]string{"image registry.example/llm:1 -> registry.example/llm:2 (b)", "role order"},
		},
		"the order of roles": {
			MakeModelServing("m").Role(MakeRole("a").Obj()).Role(MakeRole("b").Obj()),
			MakeModelServing("m").Role(MakeRole("b").Obj()).Role(MakeRole("a").Obj()),
			[]string{"role order"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			got := describeChanges(revision.TemplateOf(tc.from.Obj()), revision.TemplateOf(tc.to.Obj()))
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("changes (-want +got):\n%s", diff)
			}
		})
	}
}
