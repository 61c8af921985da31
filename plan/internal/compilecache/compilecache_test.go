package compilecache

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

func podWith(image string, spec workloadv1alpha1.WeightsSpec) *corev1.PodSpec {
	pod := &corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: image}}}
	spec.Model = "org/m"
	weightsmount.Mount(pod, weightsmount.Files{Spec: &spec})
	SeparateNodes(pod, spec.Model, spec.Image)
	return pod
}

func TestOnlyAClaimIsSeparatedAndOnlyAKnownImageCopies(t *testing.T) {
	for name, c := range map[string]struct {
		image, claim, download string
		moved, initContainers  int
	}{
		"vLLM":                         {"vllm/vllm-openai", "models", "", 4, 1},
		"SGLang":                       {"lmsysorg/sglang", "models", "example/python", 4, 1},
		"a build of the user":          {"example/vllm", "models", "", 4, 1},
		"a build that may lack Python": {"example/vllm", "models", "example/python", 4, 0},
		"another image":                {"example/distroless", "models", "", 4, 0},
		"no claim":                     {"vllm/vllm-openai", "", "", 0, 0},
	} {
		pod, moved := podWith(c.image, workloadv1alpha1.WeightsSpec{ClaimName: c.claim, Image: c.download}), 0
		for _, v := range pod.Containers[0].Env {
			moved += strings.Count(v.Value, "/gangway/caches/org--m/nodes/$(GANGWAY_NODE_NAME)/")
		}
		if moved != c.moved || len(pod.InitContainers) != c.initContainers {
			t.Errorf("%s: %d variables name the node, and there are %d init containers", name, moved, len(pod.InitContainers))
		}
	}
}

func TestANodeGetsWhatOthersHaveCompiled(t *testing.T) {
	caches := t.TempDir()
	large := strings.Repeat("x", 1<<20)
	before := hubtest.Files{
		"triton/OLD/kernel.cubin":             []byte("of 0.4.0"),
		"nodes/a/triton/A/__grp__kernel.json": []byte(caches + "/nodes/a/triton/A/kernel.cubin"),
		"nodes/a/triton/A/tmp.pid_1/part":     []byte("unfinished"),
		"nodes/a/inductor/locks/held":         {},
		"nodes/a/vllm/graph":                  []byte(large),
		"nodes/b/triton/B/kernel.cubin":       []byte("of b"),
		"nodes/b/triton/C/kernel.cubin":       []byte("of b"),
		"nodes/c/triton/C/kernel.cubin":       []byte("its own"),
	}
	for name, content := range before {
		must(t, os.MkdirAll(filepath.Dir(filepath.Join(caches, name)), 0o755))
		must(t, os.WriteFile(filepath.Join(caches, name), content, 0o600))
	}
	command := podWith("vllm/vllm-openai", workloadv1alpha1.WeightsSpec{ClaimName: "models"}).InitContainers[0].Command
	if out, err := exec.CommandContext(t.Context(), command[0], append(command[1:4], caches, "c")...).CombinedOutput(); err != nil || len(out) > 0 {
		t.Fatalf("%v: %s", err, out)
	}

	want := before
	want["nodes/c/.seeded"] = []byte{}
	want["nodes/c/triton/OLD/kernel.cubin"] = []byte("of 0.4.0")
	want["nodes/c/triton/A/__grp__kernel.json"] = []byte(caches + "/nodes/c/triton/A/kernel.cubin")
	want["nodes/c/triton/B/kernel.cubin"] = []byte("of b")
	want["nodes/c/vllm/graph"] = []byte(large)
	must(t, gangwaytesting.Equal(want, hubtest.ReadFiles(t, caches)))
	ofA, errA := os.Stat(caches + "/nodes/a/vllm/graph")
	ofC, errC := os.Stat(caches + "/nodes/c/vllm/graph")
	if errA != nil || errC != nil || !os.SameFile(ofA, ofC) {
		t.Errorf("the volume has the large file twice: %v, %v", errA, errC)
	}
}

func TestAFailedCopyLetsTheEngineStart(t *testing.T) {
	command := podWith("vllm/vllm-openai", workloadv1alpha1.WeightsSpec{ClaimName: "models"}).InitContainers[0].Command
	out, err := exec.CommandContext(t.Context(), command[0], append(command[1:4], os.DevNull, "c")...).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "NotADirectoryError") {
		t.Errorf("want success, and the cause in the log; got %v: %s", err, out)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
