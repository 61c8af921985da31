package loranames

import (
	"os/exec"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// TestVLLMAdaptersNameTheHubOrTheFolderOfTheWeights in e2e/gateway gives such Pods to the real vLLM.

var resolverFolder = corev1.EnvVar{Name: "VLLM_LORA_RESOLVER_CACHE_DIR", Value: "/adapters"}

func podWith(c corev1.Container, downloadImage string) *corev1.PodSpec {
	files := weightsmount.Files{Spec: &workloadv1alpha1.WeightsSpec{Model: "org/m", ClaimName: "models"}, Commit: "COMMIT"}
	c.Name, c.Args = "vllm", []string{files.ModelPath(), "--served-model-name", "m", "--enable-lora"}
	pod := &corev1.PodSpec{Containers: []corev1.Container{c}}
	weightsmount.Mount(pod, files)
	AcceptBoth(pod, "org/m", downloadImage)
	KeepHubName(pod, "org/m")
	return pod
}

var official = corev1.Container{Image: "vllm/vllm-openai:v0.36.0", Env: []corev1.EnvVar{resolverFolder}}

func TestWhatPodsGet(t *testing.T) {
	data, err := yaml.Marshal(podWith(official, ""))
	if err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Golden(t, "testdata/pod.yaml", data)
}

func TestTheInstallerWritesThePluginAndItsMetadata(t *testing.T) {
	command, folder := podWith(official, "").InitContainers[0].Command, t.TempDir()+"/plugins"
	if out, err := exec.CommandContext(t.Context(), command[0], append(command[1:4], folder)...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	want := hubtest.Files{
		"gangway_adapters.py":                           []byte(resolver),
		"gangway_adapters-1.dist-info/METADATA":         []byte("Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n"),
		"gangway_adapters-1.dist-info/entry_points.txt": []byte("[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n"),
	}
	if err := gangwaytesting.Equal(want, hubtest.ReadFiles(t, folder)); err != nil {
		t.Error(err)
	}
}

func TestTheImageOfTheDownloadInstallsThePluginOfAnUnknownImage(t *testing.T) {
	for image, want := range map[string]string{official.Image: official.Image, "example/vllm": "example/python"} {
		pod := podWith(corev1.Container{Image: image, Env: official.Env}, "example/python")
		if got := pod.InitContainers[0].Image; got != want {
			t.Errorf("%s: got %s, want %s", image, got, want)
		}
	}
}

func TestWhatAContainerHasIsKept(t *testing.T) {
	for name, c := range map[string]struct {
		server     corev1.Container
		pythonPath string
	}{
		"no resolver":  {corev1.Container{Image: "vllm/vllm-openai"}, ""},
		"its own path": {corev1.Container{Env: []corev1.EnvVar{resolverFolder, {Name: "PYTHONPATH", Value: "/own"}}}, "/own:" + pluginFolder},
		"only envFrom": {corev1.Container{EnvFrom: []corev1.EnvFromSource{{}}}, "$(PYTHONPATH):" + pluginFolder},
	} {
		got, pythonPath := podWith(c.server, "").Containers[0], ""
		if v := variable(got.Env, "PYTHONPATH"); v != nil {
			pythonPath = v.Value
		}
		if pythonPath != c.pythonPath || got.WorkingDir != "" || got.Args[0] == "org/m" {
			t.Errorf("%s: got the PYTHONPATH %q, the working directory %q and the model %s", name, pythonPath, got.WorkingDir, got.Args[0])
		}
	}
}
