package source

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func TestACachedPodShowsWhetherItHasLostItsReadiness(t *testing.T) {
	now := time.Now()
	for _, restarts := range []bool{false, true} {
		pod := &gangwaytesting.PodWrapper{}
		pod.Spec.Containers = []corev1.Container{{Name: "server"}}
		pod.Ready(now.Add(-time.Hour)).NotReady(now.Add(-time.Minute))
		if restarts {
			pod.Restarted(now)
		}
		// A cache can transform an object more than once.
		for range 2 {
			if _, err := strip(pod.Obj()); err != nil || podstate.HasLostReadiness(pod.Obj()) == restarts {
				t.Errorf("with a restart: %t, the cache has %+v, %v", restarts, pod.Status, err)
			}
		}
	}
}

func TestACachedPodShowsItsDrainHook(t *testing.T) {
	for name, want := range map[string]bool{podstate.EnvPodIP: true, "HOME": false} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Env: []corev1.EnvVar{{Name: name}}}}}}
		if _, err := strip(pod); err != nil || podstate.HasDrainHook(pod) != want {
			t.Errorf("with %s, the cache has %+v, %v", name, pod.Spec, err)
		}
	}
}

func TestTheCacheKeepsTheNamesThatAModelHasOnItsHost(t *testing.T) {
	ms, v := &workloadv1alpha1.ModelServing{}, &aiinfrav1alpha1.VLLMService{}
	ms.Status.Host, v.Status.Host = &workloadv1alpha1.HostStatus{Models: []string{"sql"}}, &aiinfrav1alpha1.HostStatus{Models: []string{"sql"}}
	for _, o := range []any{ms, v} {
		if _, err := strip(o); err != nil {
			t.Fatal(err)
		}
	}
	if ms.Status.Host == nil || v.Status.Host == nil {
		t.Errorf("the cache has the statuses %+v and %+v", ms.Status, v.Status)
	}
}

func TestTheCacheKeepsTheNamesOfAVLLMServiceAndOfItsPods(t *testing.T) {
	v := &aiinfrav1alpha1.VLLMService{Spec: aiinfrav1alpha1.VLLMServiceSpec{
		Image: "vllm/vllm-openai", ModelPath: "org/model", ModelName: "first",
		ExtraArgs: []string{"--enable-lora", "--lora-modules", "sql=/sql"}, Env: []corev1.EnvVar{{Name: engine.VLLMRuntimeAdapters, Value: "true"}},
	}}
	pod := &corev1.Pod{Spec: vllm.Deployment(v).Spec.Template.Spec}
	for _, o := range []any{v, pod} {
		if _, err := strip(o); err != nil {
			t.Fatal(err)
		}
	}
	if got := modelbackends.ServedRevisionsOfVLLMService(v, []*corev1.Pod{pod}, 8000); got.Names != nil || got.Ports != nil {
		t.Errorf("a Pod of the spec differs from it: %+v, %v", got.Names, got.Ports)
	}
	v.Spec.ModelName = "second"
	want := &balancing.Names{Revisions: []balancing.Revision{
		{Models: []string{"first"}, Adapters: []string{"sql"}, Others: balancing.MayHaveOthers},
		{Models: []string{"second"}, Adapters: []string{"sql"}, Others: balancing.MayHaveOthers},
	}}
	if err := gangwaytesting.Equal(want, modelbackends.ServedRevisionsOfVLLMService(v, []*corev1.Pod{pod}, 8000).Names); err != nil {
		t.Error(err)
	}
}

func TestCacheKeepsTheStandbyAnnotation(t *testing.T) {
	pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server"}}}}
	pod.Annotations = map[string]string{podreport.AnnotationStandby: "true", "example.com/other": "true"}
	if _, err := strip(pod); err != nil || !modelbackends.IsStandby(pod) || len(pod.Annotations) != 1 {
		t.Errorf("the cache keeps the annotations %v: %v", pod.Annotations, err)
	}
}
