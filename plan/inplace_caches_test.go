package plan_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

const cuda12Image = "vllm/vllm-openai:v0.36.0-cu129"

var cachingWeights = map[string]workloadv1alpha1.WeightsSpec{
	"hostPath": {Model: "org/model", HostPath: "/var/lib/models"},
	"claim":    {Model: "org/model", ClaimName: "models"},
}

// newCachingFixture returns a running model with an entry and a worker that cache FlashInfer's kernels.
func newCachingFixture(t *testing.T, weights workloadv1alpha1.WeightsSpec, method, image string) *fixture {
	f := newReadyFixture(t, withDerivedWorker())
	f.Weights.Claim = &corev1.PersistentVolumeClaim{}
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Weights = &weights })
	f.set("method", method)
	f.setImage(0, image)
	f.settle()
	return f
}

// workspaces returns FLASHINFER_WORKSPACE_BASE of the entry and the worker, as the kubelet resolves it when it starts them.
func (f *fixture) workspaces() (all [2]string) {
	for i, name := range []string{"ms-0-a-0-0", "ms-0-a-0-1"} {
		pod, env := f.pod(name), map[string]string{}
		for _, v := range pod.Spec.Containers[0].Env {
			value := v.Value
			for earlier, replacement := range env {
				value = strings.ReplaceAll(value, "$("+earlier+")", replacement)
			}
			if v.ValueFrom != nil && v.ValueFrom.FieldRef != nil {
				value = "FIELD"
				if key, isAnnotation := strings.CutPrefix(v.ValueFrom.FieldRef.FieldPath, "metadata.annotations['"); isAnnotation {
					value = pod.Annotations[strings.TrimSuffix(key, "']")]
				}
			}
			env[v.Name] = value
		}
		all[i] = env["FLASHINFER_WORKSPACE_BASE"]
	}
	return all
}

func TestInPlaceUpdateGivesEachImageItsOwnKernels(t *testing.T) {
	for place, weights := range cachingWeights {
		t.Run(place, func(t *testing.T) {
			f := newCachingFixture(t, weights, "InPlace", cuda12Image)
			for _, image := range []string{"vllm/vllm-openai:v0.36.0", "vllm/vllm-openai:v0.37.0", cuda12Image} {
				before := f.workspaces()
				f.setImage(0, image)
				f.expectRecreated("an update to "+image, 0)
				ofNewPods := newCachingFixture(t, weights, "Recreate", image).workspaces()
				if got := f.workspaces(); got != ofNewPods || got[0] == before[0] || got[1] == before[1] {
					t.Errorf("%s has the workspaces %q after %q, want %q", image, got, before, ofNewPods)
				}
			}
		})
	}
}

// Pods that were created without updateMethod: InPlace have a fixed workspace, like all Pods of Gangway 0.8.0.
func TestPodsAreRecreatedIfTheirCachesDoNotSuitTheImage(t *testing.T) {
	for name, c := range map[string]struct {
		createdWith string
		// images are set in turn. Only the last one may recreate Pods.
		images    []string
		recreated int
	}{
		"no new image":                  {"Recreate", []string{cuda12Image}, 0},
		"another CUDA version":          {"Recreate", []string{"vllm/vllm-openai:v0.36.0"}, 2},
		"another release and CUDA":      {"Recreate", []string{"vllm/vllm-openai:v0.37.0-cu130"}, 2},
		"two releases":                  {"Recreate", []string{"vllm/vllm-openai:v0.37.0-cu129", "vllm/vllm-openai:v0.38.0-cu129"}, 0},
		"a release, and then CUDA":      {"Recreate", []string{"vllm/vllm-openai:v0.37.0-cu129", "vllm/vllm-openai:v0.37.0"}, 2},
		"a mirror and a digest":         {"Recreate", []string{"mirror.example:5000/" + cuda12Image + "@sha256:0a"}, 0},
		"a custom image":                {"InPlace", []string{"example/vllm-openai:v0.36.0-cu129"}, 2},
		"an image with its own kernels": {"InPlace", []string{"vllm/vllm-openai:v0.31.0-cu129"}, 2},
	} {
		for place, weights := range cachingWeights {
			t.Run(name+"/"+place, func(t *testing.T) {
				f := newCachingFixture(t, weights, c.createdWith, cuda12Image)
				f.set("method", "InPlace")
				for _, image := range c.images[:len(c.images)-1] {
					f.setImage(0, image)
					f.expectRecreated("an update to "+image, 0)
				}
				f.setImage(0, c.images[len(c.images)-1])
				f.expectRecreated("the last update", c.recreated)
			})
		}
	}
}

func TestCustomImageDoesNotInheritTheBytecodeCache(t *testing.T) {
	f := newCachingFixture(t, cachingWeights["hostPath"], "InPlace", "vllm/vllm-openai:v0.31.0")
	f.setImage(0, "example/vllm-openai:v0.31.0")
	f.expectRecreated("an update to a custom image", 2)
	f.setImage(0, "example/vllm-openai:v0.31.1")
	f.expectRecreated("an update to another custom image", 0)
}

func TestPodsThatArePreparedForUpdatesAreRecognizedWithoutTheirRevisionLabel(t *testing.T) {
	f := newCachingFixture(t, cachingWeights["hostPath"], "InPlace", cuda12Image)
	for _, pod := range f.Pods {
		delete(pod.Labels, names.LabelRevision)
		delete(pod.Labels, names.LabelRoleTemplateHash)
	}
	f.expectRecreated("the loss of the labels", 0)
}
