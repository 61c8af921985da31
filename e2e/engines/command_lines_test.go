package engines

import (
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
	planvllm "github.com/gangway-serving/gangway/plan/vllm"
)

// commandLine is what follows the name of an engine's program.
type commandLine struct {
	Args []string `json:"args"`
	// Env has the names of the container's variables.
	Env    []string `json:"env"`
	engine *engine
	source string
	// isInManifest is false for a command of a shell. weights is the model that a ModelServing downloads.
	isInManifest bool
	weights      string
}

// programs has the words that start each engine. With an image, they are the entrypoint of all images with that text in their name.
var programs = []struct {
	engine       *engine
	words, image string
}{
	{vllm, "vllm serve", "vllm"},
	{sglang, "sglang serve", ""},
	{sglang, "-m sglang.launch_server", ""},
	{llamaCpp, "llama-server", "llama.cpp"},
}

// podVariables are those that Gangway and LeaderWorkerSet add to a Pod.
var podVariables = map[string]string{
	names.EnvGroupSize: "2", names.EnvWorkerIndex: "1", names.EnvEntryAddress: "entry.default",
	"LWS_GROUP_SIZE": "2", "LWS_WORKER_INDEX": "1", "LWS_LEADER_ADDRESS": "leader.default",
}

var (
	codeBlock = regexp.MustCompile("(?m)^ *```(\\w*)\n((?:.*\n)*?) *```")
	// omission is the line that ends an excerpt.
	omission = regexp.MustCompile(`(?m)^ +\.\.\.$`)
	// appliedManifest is a here-document for kubectl.
	appliedManifest = regexp.MustCompile(`(?m)-f - <<'?END'?\n((?:.*\n)*?)END$`)
)

// documentedCommandLines returns those of the samples, the demo's manifests and the pages.
func documentedCommandLines(t *testing.T) (lines []commandLine) {
	for _, file := range filesIn(t, "README.md", "CONTRIBUTING.md", "docs", "config/samples", "hack/demo", "hack/tour") {
		switch path.Ext(file) {
		case ".yaml":
			lines = append(lines, inManifests(t, file, readFile(t, file))...)
		case ".md":
			lines = append(lines, inPage(t, file, readFile(t, file))...)
		}
	}
	return lines
}

// generatedCommandLines returns those for the planner's test data, which set every field of a VLLMService. An image that
// shows no version gets other arguments than the tested one.
func generatedCommandLines(t *testing.T) (lines []commandLine) {
	for _, file := range filesIn(t, "plan/vllm/testdata") {
		if !strings.HasSuffix(file, ".in.yaml") {
			continue
		}
		for _, image := range []string{realengine.VLLM.Image, "registry.example/vllm-openai@sha256:0a1b"} {
			v := &aiinfrav1alpha1.VLLMService{}
			if err := yaml.Unmarshal([]byte(readFile(t, file)), v); err != nil {
				t.Fatal(err)
			}
			v.Spec.Image, v.Spec.ExtraArgs = image, nil // They are the user's, and can name files.
			lines = append(lines, inVLLMService(t, file, v)...)
		}
	}
	return lines
}

// pluginCommandLines returns those for the test data of the Pod plugins, which get every flag that these can add.
func pluginCommandLines(t *testing.T) (lines []commandLine) {
	for _, file := range filesIn(t, "internal/engine/engineplugin/testdata") {
		if strings.HasSuffix(file, ".in.yaml") {
			lines = append(lines, inManifests(t, file, readFile(t, file))...)
		}
	}
	return lines
}

// serveCommands has an engine and its flags on each line. The tests of kubectl gangway serve write it.
const serveCommands = "cmd/kubectl-gangway/internal/serve/testdata/commands.golden"

// serveCommandLines returns those for popular models, for each parser of a family, and for whole manifests.
func serveCommandLines(t *testing.T) (lines []commandLine) {
	for line := range strings.Lines(readFile(t, serveCommands)) {
		words := strings.Fields(line)
		e := map[string]*engine{"vllm": vllm, "sglang": sglang}[words[0]]
		lines = append(lines, commandLine{Args: append([]string{"/model"}, words[1:]...), engine: e, source: serveCommands})
	}
	for _, name := range []string{"cpu.yaml", "one-gpu.yaml", "two-nodes.yaml", "experts.yaml", "experts-sglang.yaml", "kv-offload.yaml"} {
		file := path.Join(path.Dir(serveCommands), name)
		lines = append(lines, inManifests(t, file, readFile(t, file))...)
	}
	return lines
}

// filesIn returns the paths of the files below some paths of the repository, without those of npm and the invalid samples.
func filesIn(t *testing.T, paths ...string) (files []string) {
	for _, top := range paths {
		err := fs.WalkDir(os.DirFS(inRoot(t, ".")), top, func(file string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.Name() == "node_modules", entry.Name() == "invalid":
				return fs.SkipDir
			case !entry.IsDir():
				files = append(files, file)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return files
}

func readFile(t *testing.T, file string) string {
	content, err := os.ReadFile(inRoot(t, file))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func inPage(t *testing.T, source, page string) (lines []commandLine) {
	for _, block := range codeBlock.FindAllStringSubmatch(page, -1) {
		language, code := block[1], block[2]
		if language == "yaml" {
			lines = append(lines, inManifests(t, source, omission.ReplaceAllString(code, ""))...)
			continue
		}
		for _, manifest := range appliedManifest.FindAllStringSubmatch(code, -1) {
			lines = append(lines, inManifests(t, source, manifest[1])...)
		}
		code = expandAsKubelet(code, podVariables) // The block can be the output of kubectl gangway plan.
		lines = append(lines, inScript(t, source, appliedManifest.ReplaceAllString(code, ""), nil, podVariables)...)
	}
	return lines
}

func inManifests(t *testing.T, source, text string) (lines []commandLine) {
	documents := yaml.NewYAMLToJSONDecoder(strings.NewReader(text))
	for {
		var document any
		err := documents.Decode(&document)
		if errors.Is(err, io.EOF) {
			return lines
		}
		if err != nil {
			t.Fatalf("%s: %v", source, err)
		}
		for _, l := range inValue(t, source, document) {
			l.isInManifest = true
			lines = append(lines, l)
		}
	}
}

// inValue looks for models and containers at any depth, so that it needs to know no other kind.
func inValue(t *testing.T, source string, value any) (lines []commandLine) {
	children, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		switch {
		case object["kind"] == "VLLMService" && object["spec"] != nil:
			return inVLLMService(t, source, convert[aiinfrav1alpha1.VLLMService](t, object))
		case object["kind"] == "ModelServing" && hasPlugins(object):
			return inModelServing(t, source, convert[workloadv1alpha1.ModelServing](t, object))
		case object["image"] != nil && object["name"] != nil:
			return inContainer(t, source, convert[corev1.Container](t, object))
		}
		for _, key := range slices.Sorted(maps.Keys(object)) {
			children = append(children, object[key])
		}
	}
	for _, child := range children {
		lines = append(lines, inValue(t, source, child)...)
	}
	return lines
}

func convert[T any](t *testing.T, object map[string]any) *T {
	typed := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object, typed); err != nil {
		t.Fatalf("%v: %v", object, err)
	}
	return typed
}

func hasPlugins(object map[string]any) bool {
	spec, _ := object["spec"].(map[string]any)
	return spec["plugins"] != nil
}

func inModelServing(t *testing.T, source string, ms *workloadv1alpha1.ModelServing) []commandLine {
	templates, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&engineplugin.Expand(ms).Spec.Template)
	if err != nil {
		t.Fatal(err)
	}
	lines := inValue(t, source, templates)
	if weights := ms.Spec.Weights; weights != nil {
		for i := range lines {
			lines[i].weights = weights.Model
		}
	}
	return lines
}

func inVLLMService(t *testing.T, source string, v *aiinfrav1alpha1.VLLMService) []commandLine {
	snapshot := planvllm.Snapshot{VLLMService: v, Route: route.ForVLLMService(v)}
	// With weights, the Deployment is created only after their download.
	status := planvllm.Compute(snapshot, time.Now()).Status
	v.Status.Weights, _ = weightsjob.AssumeComplete(status.Weights, status.Conditions)
	plan := planvllm.Compute(snapshot, time.Now())
	for _, sequence := range plan.Sequences {
		for _, a := range slices.Concat(sequence.Stages...) {
			if d, isDeployment := a.Object.(*appsv1.Deployment); isDeployment {
				return inContainer(t, source, &d.Spec.Template.Spec.Containers[0])
			}
		}
	}
	t.Fatalf("%s: VLLMService %s gets no Deployment", source, v.Name)
	return nil
}

func inContainer(t *testing.T, source string, c *corev1.Container) []commandLine {
	env := maps.Clone(podVariables)
	for _, e := range c.Env {
		env[e.Name] = e.Value
	}
	words := slices.Concat(c.Command, c.Args)
	for i := range words {
		words[i] = withLocalTemplate(expandAsKubelet(words[i], env), c.VolumeMounts)
	}
	isScript := len(c.Command) > 1 && c.Command[1] == "-c"
	if isScript && !strings.HasSuffix(words[2], `exec "$@"`) {
		return inScript(t, source, words[2], words[3:], env)
	}
	for _, p := range programs {
		args, runs := after(words, strings.Fields(p.words))
		if isEntrypoint := len(c.Command) == 0 && p.image != "" && strings.Contains(c.Image, p.image); isEntrypoint {
			args, runs = words, true
		}
		if runs {
			return []commandLine{{Args: args, Env: slices.Sorted(maps.Keys(env)), engine: p.engine, source: source}}
		}
	}
	return nil
}

// withLocalTemplate replaces a chat template on a mounted volume with a local file, because vLLM's parser checks that
// the file exists. Any other path is left for the parser to reject.
func withLocalTemplate(arg string, mounts []corev1.VolumeMount) string {
	const flag = "--chat-template="
	if slices.ContainsFunc(mounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(arg, flag+m.MountPath+"/") }) {
		return flag + os.DevNull
	}
	return arg
}

func expandAsKubelet(text string, env map[string]string) string {
	for name, value := range env {
		text = strings.ReplaceAll(text, "$("+name+")", value)
	}
	return text
}

// after returns the words that follow a program.
func after(words, program []string) (args []string, found bool) {
	for end := len(program); end <= len(words); end++ {
		if slices.Equal(words[end-len(program):end], program) {
			return words[end:], true
		}
	}
	return nil, false
}

// inScript lets a shell split and expand the arguments of each engine in a script. The parameters begin with $0.
func inScript(t *testing.T, source, script string, parameters []string, env map[string]string) (lines []commandLine) {
	script = strings.ReplaceAll(script, "\\\n", " ")
	for _, p := range programs {
		call := regexp.MustCompile(regexp.QuoteMeta(p.words) + ` ([^;&|<>\n]+)`)
		for _, match := range call.FindAllStringSubmatch(script, -1) {
			cmd := exec.CommandContext(t.Context(), "sh", slices.Concat([]string{"-uc", `printf '%s\0' ` + match[1]}, parameters)...)
			for name, value := range env {
				cmd.Env = append(cmd.Env, name+"="+value)
			}
			out, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%s: expand %s: %v: %s", source, match[0], err, out)
			}
			args := strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00")
			lines = append(lines, commandLine{Args: args, Env: slices.Sorted(maps.Keys(env)), engine: p.engine, source: source})
		}
	}
	return lines
}

func TestCommandLinesAreFoundInEachForm(t *testing.T) {
	const fence = "```"
	page := fence + `yaml
containers:
- {name: entrypoint, image: vllm/vllm-openai, args: [a, --nnodes=$(GROUP_SIZE)]}
- {name: command, image: other, command: [python3, -m, sglang.launch_server], args: [b]}
- {name: other, image: vllm-ray, command: [ray, start]}
- {name: wrapped, image: other, command: [sh, -c, 'exec "$@"', sh, vllm, serve], args: [w]}
- name: script
  image: other
  command:
  - sh
  - -c
  - |
    until true; do sleep 2; done; exec vllm serve 'c d' \
      --node-rank="$WORKER_INDEX" "$@"
  - name
  args: [e]
` + fence + "\ntext with vllm serve\n" + fence + `sh
bin/llama-server f &
kubectl apply -f - <<'END'
{name: here, image: other, command: [sglang, serve, g]}
END
` + fence
	var got []string
	for _, l := range inPage(t, "page", page) {
		got = append(got, l.engine.name+": "+strings.Join(l.Args, ","))
	}
	want := []string{"vllm: a,--nnodes=2", "sglang: b", "vllm: w", "vllm: c d,--node-rank=1,e", "sglang: g", "llama.cpp: f"}
	if !slices.Equal(got, want) {
		t.Errorf("found %q, want %q", got, want)
	}
}
