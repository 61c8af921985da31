package compilecache

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const officialImage = "vllm/vllm-openai:v0.36.0"

var onNode = workloadv1alpha1.WeightsSpec{HostPath: "/models"}

// extendedPod returns a Pod in the namespace "team". The container can mount the volumes "shared" and "empty".
func extendedPod(c corev1.Container, spec workloadv1alpha1.WeightsSpec) *corev1.PodSpec {
	c.Name, c.Image, spec.Model = "server", cmp.Or(c.Image, officialImage), "org/m"
	pod := &corev1.PodSpec{Containers: []corev1.Container{c}, Volumes: []corev1.Volume{
		{Name: "shared", HostPath: &corev1.HostPathVolumeSource{Path: "/shared"}},
		{Name: "empty", EmptyDir: &corev1.EmptyDirVolumeSource{}},
	}}
	weightsmount.Mount(pod, weightsmount.Files{Spec: &spec, Namespace: "team"})
	SeparateNodes(pod, spec.Model, "")
	weightsmount.AvoidSubPaths(pod)
	Extend(pod, spec.Model)
	return pod
}

func TestWhatExtendGivesAPod(t *testing.T) {
	data, err := yaml.Marshal(extendedPod(corev1.Container{}, onNode))
	must(t, err)
	gangwaytesting.Golden(t, "testdata/extended.yaml", data)
}

func TestExtendLeavesTheSettingsOfUsersAndOtherImagesAlone(t *testing.T) {
	withEnv := func(name, value string) corev1.Container {
		return corev1.Container{Env: []corev1.EnvVar{{Name: name, Value: value}}}
	}
	withEnvFrom := func(from corev1.EnvFromSource) corev1.Container {
		return corev1.Container{EnvFrom: []corev1.EnvFromSource{from}}
	}
	withMount := func(volume, at string) corev1.Container {
		return corev1.Container{VolumeMounts: []corev1.VolumeMount{{Name: volume, MountPath: at}}}
	}
	for name, c := range map[string]struct {
		container            corev1.Container
		weights              *workloadv1alpha1.WeightsSpec
		bytecode, flashInfer bool
	}{
		"vLLM":                       {bytecode: true, flashInfer: true},
		"SGLang in a mirror":         {container: corev1.Container{Image: "example.com/lmsysorg/sglang:v1.0.1"}, bytecode: true, flashInfer: true},
		"an old vLLM":                {container: corev1.Container{Image: "vllm/vllm-openai:v0.11.0"}, bytecode: true},
		"a moving tag":               {container: corev1.Container{Image: "vllm/vllm-openai:latest"}, bytecode: true},
		"a custom image":             {container: corev1.Container{Image: "example/vllm-openai:v0.36.0"}},
		"a claim":                    {weights: &workloadv1alpha1.WeightsSpec{ClaimName: "models"}, flashInfer: true},
		"weights in the Pod":         {weights: &workloadv1alpha1.WeightsSpec{}},
		"the user's prefix":          {container: withEnv(envBytecode, "/own"), flashInfer: true},
		"an empty prefix":            {container: withEnv(envBytecode, ""), flashInfer: true},
		"bytecode turned off":        {container: withEnv("PYTHONDONTWRITEBYTECODE", "1"), flashInfer: true},
		"the user's workspace":       {container: withEnv(envFlashInfer, "/own"), bytecode: true},
		"the user's SGLang cache":    {container: withEnv("SGLANG_CACHE_DIR", "/own"), bytecode: true},
		"kernels moved for noexec":   {container: withEnv("TRITON_CACHE_DIR", "/tmp/triton"), bytecode: true},
		"envFrom with settings":      {container: withEnvFrom(corev1.EnvFromSource{ConfigMapRef: &corev1.ConfigMapEnvSource{}})},
		"envFrom with a token":       {container: withEnvFrom(corev1.EnvFromSource{SecretRef: &corev1.SecretEnvSource{}}), bytecode: true, flashInfer: true},
		"a persistent home":          {container: withMount("shared", "/root"), bytecode: true},
		"a persistent workspace":     {container: withMount("shared", "/root/.cache/flashinfer"), bytecode: true},
		"a temporary home":           {container: withMount("empty", "/root"), bytecode: true, flashInfer: true},
		"caches on the user's mount": {container: withMount("shared", weightsmount.CachesPath), flashInfer: true},
	} {
		pod := extendedPod(c.container, *cmp.Or(c.weights, &onNode))
		added := map[string]bool{}
		for _, v := range pod.Containers[0].Env {
			added[v.Name] = added[v.Name] || strings.HasPrefix(v.Value, weightsmount.CachesPath)
		}
		if added[envBytecode] != c.bytecode || added[envFlashInfer] != c.flashInfer {
			t.Errorf("%s: got the variables %v", name, pod.Containers[0].Env)
		}
		if c.weights == nil && (len(pod.InitContainers) == 1) != c.bytecode {
			t.Errorf("%s: got %d init containers", name, len(pod.InitContainers))
		}
	}
}

func TestCachedCodeIsPrivateToTheNamespaceAndTheUser(t *testing.T) {
	pod := extendedPod(corev1.Container{SecurityContext: &corev1.SecurityContext{RunAsUser: new(int64(1000))}}, onNode)
	engine, linker := &pod.Containers[0], pod.InitContainers[0]
	for _, name := range []string{envBytecode, envFlashInfer} {
		if value := valueOf(engine, name); !strings.HasPrefix(value, "/gangway/caches/org--m--1000/") {
			t.Errorf("%s is %q", name, value)
		}
	}
	must(t, gangwaytesting.Equal("/models/team/caches", sourceOf(pod, linker.VolumeMounts[0]).HostPath.Path))
	must(t, gangwaytesting.Equal(engine.VolumeMounts[1], linker.VolumeMounts[0]))
	must(t, gangwaytesting.Equal(engine.SecurityContext, linker.SecurityContext))
}

func TestFlashInferHasAWorkspaceForEachImageAndNode(t *testing.T) {
	workspace := func(image string) string {
		return valueOf(&extendedPod(corev1.Container{Image: image}, workloadv1alpha1.WeightsSpec{ClaimName: "models"}).Containers[0], envFlashInfer)
	}
	first, second := workspace(officialImage), workspace(officialImage+"-cu129")
	if !strings.HasPrefix(first, "/gangway/caches/org--m/nodes/$(GANGWAY_NODE_NAME)/flashinfer/") || first == second {
		t.Errorf("got the workspaces %q and %q", first, second)
	}
}

// pythonImage is a directory of packages, and a cache that outlives their containers.
type pythonImage struct {
	*testing.T
	packages, cache string
}

// install replaces the packages, as a new image does.
func (p pythonImage) install(version string, built time.Time, precompile bool) {
	p.Helper()
	must(p.T, os.RemoveAll(p.packages))
	for _, name := range []string{"engine/__init__.py", "engine/models/__init__.py", "namespace/inner/__init__.py"} {
		file := filepath.Join(p.packages, name)
		must(p.T, os.MkdirAll(filepath.Dir(file), 0o755))
		must(p.T, os.WriteFile(file, []byte("version = '"+version+"'"), 0o600))
		must(p.T, os.Chtimes(file, built, built))
	}
	if precompile {
		p.python("", "-m", "compileall", p.packages)
	}
	must(p.T, os.Chtimes(p.packages, built, built))
}

func (p pythonImage) python(prefix string, args ...string) string {
	p.Helper()
	cmd := exec.CommandContext(p.Context(), "python3", args...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "PYTHONPATH=" + p.packages, envBytecode + "=" + prefix}
	out, err := cmd.CombinedOutput()
	if err != nil {
		p.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

// start runs the init container and imports the packages. It checks their version, and how many modules Python compiles.
func (p pythonImage) start(what, version string, wantCompiled int) {
	p.Helper()
	// The option -S hides the packages of this machine.
	linker := extendedPod(corev1.Container{}, onNode).InitContainers[0].Command
	if out := p.python("", append(append([]string{"-S"}, linker[1:len(linker)-1]...), p.cache)...); out != "" {
		p.Fatalf("%s: %s", what, out)
	}
	out := p.python(p.cache, "-S", "-v", "-c", "import engine.models, namespace.inner; print('version', engine.models.version)")
	if compiled := strings.Count(out, "# code object from "+p.packages); compiled != wantCompiled || !strings.Contains(out, "version "+version+"\n") {
		p.Errorf("%s: Python compiled %d modules, want %d and the version %s:\n%s", what, compiled, wantCompiled, version, out)
	}
}

func TestNoStartCompilesBytecodeThatTheImageOrTheNodeHas(t *testing.T) {
	p, built := pythonImage{t, filepath.Join(t.TempDir(), "packages"), t.TempDir()}, time.Unix(1e9, 0)
	p.install("1", built, true)
	p.start("the first start of a precompiled image", "1", 0)
	p.start("its second start", "1", 0)

	p.install("2", built.Add(time.Hour), false)
	p.start("the first start of an image without bytecode", "2", 3)
	p.start("its second start", "2", 0)

	p.install("3", built.Add(2*time.Hour), true)
	p.start("the first start of another precompiled image", "3", 0)
}

func TestAnUnwritableBytecodeCacheLetsTheEngineStart(t *testing.T) {
	command := extendedPod(corev1.Container{}, onNode).InitContainers[0].Command
	out, err := exec.CommandContext(t.Context(), command[0], append(command[1:len(command)-1], os.DevNull)...).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "NotADirectoryError") {
		t.Errorf("want success, and the cause in the log; got %v: %s", err, out)
	}
}
