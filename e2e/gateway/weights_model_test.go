package gateway

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	hubModel    = "org/model"
	weightsFile = "model.safetensors"
	// With fakeEngineImage, Jobs have vLLM's real Python, and servers are fakes that read the model's files.
	fakeEngineImage = "vllm/vllm-openai:v0.35.0"
	// weightsWaitLimit is for a download or a rollout, beside those of the other tests.
	weightsWaitLimit = 3 * time.Minute
)

// weightsManifests have the models as a user would write them, by kind.
var weightsManifests = map[string]string{
	"ModelServing": `
spec:
  plugins: [{name: vllm}]
  weights: {model: org/model, claimName: models, secretName: hub}
  gatewayRef: {name: GATEWAY, sectionName: http, host: HOST, models: [NAME], drainSeconds: 0}
  replicas: REPLICAS
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - {name: vllm, image: IMAGE, resources: {limits: {nvidia.com/gpu: 1}}}`,
	"VLLMService": `
spec:
  modelPath: org/model
  modelName: NAME
  weights: {claimName: models, secretName: hub}
  gatewayRef: {name: GATEWAY, sectionName: http, host: HOST, drainSeconds: 0}
  replicas: REPLICAS
  image: IMAGE
  shutdownTimeoutSeconds: 0
  resources: {limits: {nvidia.com/gpu: 1}}`,
}

// filesOf returns a model of a size in MiB, all of whose files differ from those of another version.
func filesOf(version string, size int) hubtest.Files {
	sum := sha256.Sum256([]byte(version))
	return hubtest.Files{
		"config.json":    fmt.Appendf(nil, `{"version": %q}`, version),
		"tokenizer.json": fmt.Appendf(nil, `{"tokens": [%q]}`, version),
		weightsFile:      bytes.Repeat(sum[:], size<<20/len(sum)),
	}
}

// weightsNamespace has a claim, and a Secret that names a hub of its own. Tests that send requests create its Gateway.
type weightsNamespace struct {
	name    string
	hub     *hubtest.Hub
	claim   *corev1.PersistentVolumeClaim
	secret  *corev1.Secret
	gateway *gatewayv1.Gateway
}

func newWeightsNamespace(t testing.TB, claimSize string) *weightsNamespace {
	t.Helper()
	requiresVLLM(t)
	name, hub := namespace(t, nil), hubtest.Start(t)
	ns := &weightsNamespace{
		name: name, hub: hub, claim: sharedClaim(name, claimSize), gateway: makeGateway(name, listener(nil)),
		secret: &corev1.Secret{Namespace: name, Name: "hub", Data: map[string][]byte{"HF_ENDPOINT": []byte(hub.URL)}},
	}
	create(t, ns.claim, ns.secret)
	return ns
}

func (ns *weightsNamespace) expandClaim(t *testing.T, size string) {
	t.Helper()
	edit(t, ns.claim, func(c *corev1.PersistentVolumeClaim) {
		c.Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse(size)
	})
}

func (ns *weightsNamespace) setToken(t *testing.T, token string) {
	t.Helper()
	edit(t, ns.secret, func(s *corev1.Secret) { s.Data["HF_TOKEN"] = []byte(token) })
}

func (ns *weightsNamespace) wantDownloads(t *testing.T, want int) {
	t.Helper()
	if got := ns.hub.Downloads(weightsFile); got != want {
		t.Errorf("the weights were downloaded %d times, want %d", got, want)
	}
}

func (ns *weightsNamespace) jobPods(t testing.TB) []corev1.Pod {
	t.Helper()
	return listPods(t, client.InNamespace(ns.name), client.HasLabels{batchv1.JobNameLabel})
}

// gpuPods returns the UIDs of all Pods that have or wait for a GPU.
func (ns *weightsNamespace) gpuPods(t *testing.T) (uids []types.UID) {
	t.Helper()
	for _, p := range listPods(t, client.InNamespace(ns.name)) {
		if _, hasGPU := p.Spec.Containers[0].Resources.Limits["nvidia.com/gpu"]; hasGPU {
			uids = append(uids, p.UID)
		}
	}
	return uids
}

func listPods(t testing.TB, options ...client.ListOption) []corev1.Pod {
	t.Helper()
	var list corev1.PodList
	if err := k8s.List(t.Context(), &list, options...); err != nil {
		t.Fatal(err)
	}
	return list.Items
}

// downloadedModel is a ModelServing or VLLMService with weights.
type downloadedModel struct {
	*sleeper
	ns *weightsNamespace
	// object is its name for kubectl.
	object string
}

// newModel returns a model that has not been created yet.
func (ns *weightsNamespace) newModel(t testing.TB, kind, image string, replicas int) *downloadedModel {
	t.Helper()
	name := strings.ToLower(kind)
	s, label := (&model{ModelServing: &workloadv1alpha1.ModelServing{}}).service(), names.LabelModelServing
	if kind == "VLLMService" {
		s, label = serviceOf(&aiinfrav1alpha1.VLLMService{}), names.LabelVLLMService
	}
	values := strings.NewReplacer("GATEWAY", gatewayName, "HOST", hostOf(ns.name, name), "NAME", name, "IMAGE", image, "REPLICAS", fmt.Sprint(replicas))
	if err := yaml.UnmarshalStrict([]byte(values.Replace(weightsManifests[kind])), s.Object); err != nil {
		t.Fatal(err)
	}
	s.SetNamespace(ns.name)
	s.SetName(name)
	c := httpClient(ns.gateway.DeepCopy(), nil)
	c.Timeout = weightsWaitLimit
	pods := []client.ListOption{client.InNamespace(ns.name), client.MatchingLabels{label: name}}
	return &downloadedModel{&sleeper{s, c, pods}, ns, name + "/" + name}
}

// withRandomModel returns a model for the real vLLM, and puts its files on the hub.
func (ns *weightsNamespace) withRandomModel(t testing.TB, kind string, replicas int) *downloadedModel {
	t.Helper()
	ns.hub.Push(hubModel, hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), realengine.RandomModel)))
	return ns.newModel(t, kind, realengine.VLLM.Image, replicas)
}

// eachKindWithWeights runs a test for both kinds at once. Their servers are fakes, and their claims have 8 MiB.
func eachKindWithWeights(t *testing.T, replicas int, test func(*testing.T, *downloadedModel)) {
	t.Parallel()
	for kind := range weightsManifests {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			test(t, newWeightsNamespace(t, "8Mi").newModel(t, kind, fakeEngineImage, replicas))
		})
	}
}

// patch merges YAML into the spec.
func (m *downloadedModel) patch(t testing.TB, spec string) {
	t.Helper()
	patch, err := yaml.YAMLToJSON([]byte("spec: {" + spec + "}"))
	if err == nil {
		err = k8s.Patch(t.Context(), m.Object, client.RawPatch(types.MergePatchType, patch))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// setModel changes the name on the hub, in the field where the manifest has it.
func (m *downloadedModel) setModel(t *testing.T, name string) {
	t.Helper()
	if m.isModelServing() {
		m.patch(t, "weights: {model: "+name+"}")
	} else {
		m.patch(t, "modelPath: "+name)
	}
}

func (m *downloadedModel) isModelServing() bool {
	_, is := m.Object.(*workloadv1alpha1.ModelServing)
	return is
}

// waitWeights waits for a state of the condition WeightsReady, and returns its message. Any reason matches "".
func (m *downloadedModel) waitWeights(t testing.TB, status metav1.ConditionStatus, reason string) string {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "the weights of "+m.object, func(ctx context.Context) error {
		return m.condition(ctx, workloadv1alpha1.ConditionWeightsReady, status, reason)
	})
	_, conditions, _ := m.status()
	return meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionWeightsReady).Message
}

var loadedFile = regexp.MustCompile(`Loaded (\S+) with SHA-256 (\w+)`)

// waitLoaded waits until the model has that many Pods, and each is Ready and has read exactly these files at its only start.
func (m *downloadedModel) waitLoaded(t *testing.T, replicas int, files hubtest.Files) {
	t.Helper()
	var want []string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		want = append(want, fmt.Sprintf("Loaded %s with SHA-256 %x", name, sha256.Sum256(files[name])))
	}
	gangwaytesting.EventuallyWithin(t, weightsWaitLimit, "the Pods of "+m.object, func(ctx context.Context) error {
		pods := listPods(t, m.pods...)
		if err := wantReady(pods, replicas); err != nil {
			return err
		}
		for _, p := range pods {
			log, err := m.run(ctx, "bin/assets/kubectl", "logs", p.Name)
			if err := errors.Join(err, gangwaytesting.Equal(want, loadedFile.FindAllString(log, -1))); err != nil {
				return fmt.Errorf("%s: %w", p.Name, err)
			}
		}
		return nil
	})
}

// wantReady returns nil if there are that many Pods, and all are Ready without a restart.
func wantReady(pods []corev1.Pod, want int) error {
	for _, p := range pods {
		if !isReady(p) || p.Status.ContainerStatuses[0].RestartCount > 0 {
			return fmt.Errorf("%s is not Ready, or has restarted: %+v", p.Name, p.Status)
		}
	}
	return gangwaytesting.Equal(want, len(pods))
}

// run runs kubectl or its plugin in the namespace of the model.
func (m *downloadedModel) run(ctx context.Context, program string, args ...string) (string, error) {
	args = append(args, "--kubeconfig="+local.Kubeconfig(), "--namespace="+m.ns.name)
	out, err := exec.CommandContext(ctx, filepath.Join(root, program), args...).CombinedOutput()
	return string(out), err
}

// waitFailure waits until the download has failed, and checks that the status and kubectl gangway why have the advice.
func (m *downloadedModel) waitFailure(t *testing.T, reason, advice string) {
	t.Helper()
	message := m.waitWeights(t, metav1.ConditionFalse, reason)
	why, _ := m.run(t.Context(), "bin/kubectl-gangway", "why", m.object) // Its exit code says that the model is not Ready.
	for _, text := range []string{message, why} {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), advice) {
			t.Errorf("want %q in:\n%s", advice, text)
		}
	}
	t.Logf("$ kubectl gangway why %s\n%s", m.object, why)
}

// chat sends a chat through the Gateway, and returns an error unless the model answers it.
func (m *downloadedModel) chat(ctx context.Context) error {
	r, err := modelserver.Request(ctx, m.client, http.MethodPost, hostURL(hostOf(m.ns.name, m.GetName()))+chatPath, chatBody(m.GetName(), "hello"))
	if err == nil && gjson.GetBytes(r.Body, "choices.0.message.content").String() == "" {
		return fmt.Errorf("status %d: %s", r.Code, r.Body)
	}
	return err
}

// waitAnswers waits until the model answers through all data planes. New connections go to each of them in turn.
func (m *downloadedModel) waitAnswers(t testing.TB) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the model answers", func(ctx context.Context) error {
		return errors.Join(m.chat(ctx), m.chat(ctx), m.chat(ctx), m.chat(ctx))
	})
}
