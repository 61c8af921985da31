package gateway

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// The files engine_*_test.go have the scenarios that both vLLM and SGLang pass. The names of their tests begin with TestVLLM
// or TestSGLang. They keep the cores busy, so they run one at a time, and make runs them apart from the others.

// realEngine is what those scenarios must know of an engine.
type realEngine struct {
	*realengine.Engine
	// scheduler begins the title of the process that computes the tokens.
	scheduler string
	// receivedLine is in the log of a server once for each chat, and crashLine when its scheduler fails.
	receivedLine, crashLine string
	// nameThePod makes a server name its Pod in each response.
	nameThePod func(*corev1.Container)
	// computedByDecode counts the prompts that the decode servers have computed themselves.
	computedByDecode func(*disaggregated, *testing.T) int
	// heldCache returns how much of a server's cache is in use.
	heldCache func(*disaggregated, *testing.T, *corev1.Pod) float64
	// watchTransfers returns a check that prompts have moved from prefill to decode since the call.
	watchTransfers func(*onePair, *testing.T) (check func(answers []answer))
}

func realEngineOf(image string) *realEngine {
	if realengine.OfImage(image) == realengine.SGLang {
		return sglangEngine()
	}
	return vllmEngine()
}

// require returns the directory of the installation.
func (e *realEngine) require(t testing.TB) string {
	t.Helper()
	requiresGangway(t)
	dir, err := e.Installation(filepath.Join(root, "bin"))
	skipUnlessCI(t, err)
	return dir
}

func readRepositoryFile(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, path))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// modelOfPage returns the first ModelServing of a page of the documentation that has the engine's image, after a heading.
func (e *realEngine) modelOfPage(t *testing.T, path, heading string) *model {
	t.Helper()
	_, section, _ := strings.Cut(string(readRepositoryFile(t, path)), "# "+heading)
	for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(section, -1) {
		if strings.Contains(block[1], "image: "+e.Image+"\n") {
			return e.modelOf(t, []byte(block[1]))
		}
	}
	t.Fatalf("%s has no manifest with the image %s", path, e.Image)
	return nil
}

// forTheCPU replaces the models of the samples and guides, and gives a Pod one rank instead of one for each of its eight GPUs.
var forTheCPU = strings.NewReplacer(
	"Qwen/Qwen3-0.6B", realengine.RandomModel, "--served-model-name=qwen", "--served-model-name=llm",
	"/models/llama-405b", realengine.RandomModel, "--served-model-name=llama", "--served-model-name=llm",
	"--tensor-parallel-size=8", "--tensor-parallel-size=1", "--tensor-parallel-size=16", "--tensor-parallel-size=2", "--tp-size=16", "--tp-size=2",
)

// modelOf returns a ModelServing that was written for GPUs, with the random model, no resources, and the names of the tests.
// Its probes and most of its flags stay as they are.
func (e *realEngine) modelOf(t *testing.T, manifest []byte) *model {
	t.Helper()
	e.require(t)
	var written workloadv1alpha1.ModelServing
	if err := yaml.UnmarshalStrict([]byte(forTheCPU.Replace(string(manifest))), &written); err != nil {
		t.Fatal(err)
	}
	m := newModel(t, engine{})
	ref := m.Spec.GatewayRef
	if written.Spec.GatewayRef != nil {
		ref.Paths, ref.PrefillDecode = written.Spec.GatewayRef.Paths, written.Spec.GatewayRef.PrefillDecode
	}
	m.Spec = written.Spec
	m.Spec.GatewayRef = ref
	if m.Spec.Weights != nil {
		e.offerRandomModel(t, m)
	}
	m.Spec.Replicas = cmp.Or(m.Spec.Replicas, new(int32(1)))
	for i := range m.Spec.Template.Roles {
		role := &m.Spec.Template.Roles[i]
		role.Replicas = cmp.Or(role.Replicas, new(int32(1)))
		e.nameThePod(&role.EntryTemplate.Spec.Containers[0])
		e.fitToTheNode(t, &role.EntryTemplate.Spec)
		if role.WorkerTemplate != nil {
			e.fitToTheNode(t, &role.WorkerTemplate.Spec)
		}
	}
	return m
}

// offerRandomModel puts the random model on a hub, under the name that the weights have, and creates their claim.
func (e *realEngine) offerRandomModel(t *testing.T, m *model) {
	t.Helper()
	hub := hubtest.Start(t)
	hub.Push(m.Spec.Weights.Model, hubtest.ReadFiles(t, filepath.Join(e.require(t), realengine.RandomModel)))
	secret := &corev1.Secret{Namespace: m.Namespace, Name: "hub", StringData: map[string]string{"HF_ENDPOINT": hub.URL}}
	create(t, sharedClaim(m.Namespace, "256Mi"), secret)
	m.Spec.Weights.SecretName = secret.Name
	for i := range m.Spec.Template.Roles {
		c := &m.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0]
		c.Args = append(c.Args, "--served-model-name=llm")
	}
}

func (e *realEngine) fitToTheNode(t *testing.T, pod *corev1.PodSpec) {
	t.Helper()
	c := &pod.Containers[0]
	if c.Image != e.Image {
		t.Fatalf("the manifest has the image %s, and the tested one is %s", c.Image, e.Image)
	}
	c.Resources = corev1.ResourceRequirements{}
	c.Env, c.Args = append(c.Env, slowSteps), withoutParsers(c.Args)
	// The node has the random model where the guide mounts its claim.
	c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == realengine.Models })
	pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil })
}

// withoutParsers removes the flags for tools and reasoning, whose tokens the random model does not have.
func withoutParsers(args []string) []string {
	return slices.DeleteFunc(args, regexp.MustCompile(`^--(enable-auto-tool-choice$|(tool-call|reasoning)-parser=)`).MatchString)
}

// slowSteps makes a server write ten tokens a second.
var slowSteps = corev1.EnvVar{Name: "PLAINCPU_STEP_SECONDS", Value: "0.1"}
