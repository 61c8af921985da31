package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	gpu = "nvidia.com/gpu"
	// gpusPerNode is also what each model of a pool needs.
	gpusPerNode = 2
	// takesTurns lets a model sleep only for another, so that each sleep of a test needs a reason.
	takesTurns = "{idleSeconds: 86400, yieldSeconds: 1, holdSeconds: 120}"
	yieldTime  = time.Second
	// tokensPerSecond is the speed of the fake engines in the manifests.
	tokensPerSecond = 20
)

// The manifests of a pool have no drain and no shutdown timeout, so the deletion of a Pod cuts its streams.
const (
	sharedRef = `
  gatewayRef: {name: GATEWAY, sectionName: http, host: HOST, models: [NAME], drainSeconds: 0, scaleToZero: SLEEP}`
	onePod = `
spec:` + sharedRef + `
  schedulerName: SCHEDULER
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: registry.example.com/vllm-openai:v1
            args: [--model=/models/NAME, --served-model-name=NAME]
            env: [{name: MODELSERVER_TOKEN_INTERVAL, value: 50ms}]
            ports: [{name: http, containerPort: 8000}]
            readinessProbe: {httpGet: {path: /health, port: http}, timeoutSeconds: 10}
            resources: {limits: {nvidia.com/gpu: GPUS}}`
	withAWorker = onePod + `
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - name: vllm
            image: registry.example.com/vllm-openai:v1
            args: [--model=/models/NAME, --served-model-name=NAME, --headless]
            resources: {limits: {nvidia.com/gpu: GPUS}}`
	oneVLLMService = `
spec:` + sharedRef + `
  schedulerName: SCHEDULER
  image: registry.example.com/vllm-openai:v1
  modelPath: /models/NAME
  modelName: NAME
  shutdownTimeoutSeconds: 0
  env: [{name: MODELSERVER_TOKEN_INTERVAL, value: 50ms}]
  resources: {limits: {nvidia.com/gpu: GPUS}}`
)

// shape says how a model uses its GPUs.
type shape struct {
	manifest, scheduler string
	pods                int
}

var (
	volcanoPod     = shape{onePod, "volcano", 1}
	volcanoGang    = shape{withAWorker, "volcano", 2}
	kubernetesPods = shape{withAWorker, corev1.DefaultSchedulerName, 2}
	kubernetesVLLM = shape{oneVLLMService, corev1.DefaultSchedulerName, 1}
)

// pool is a namespace with nodes of its own, and a Gateway with two data planes. Its models share one host.
type pool struct {
	namespace string
	gateway   *gatewayv1.Gateway
	// requests are those of pooledModel.ask. Their server is the name of the model.
	requests streams
	history  *gpuHistory
}

// newPool returns a pool with GPUs for a number of models.
func newPool(t testing.TB, models int) *pool {
	t.Helper()
	requiresGangway(t)
	ns := namespace(t, nil)
	p := &pool{namespace: ns, gateway: makeGateway(ns, listener(nil)), history: watchGPUs(t, ns)}
	create(t, p.gateway)
	for range models {
		addReservedNode(t, ns, corev1.ResourceList{gpu: *resource.NewQuantity(gpusPerNode, resource.DecimalSI)})
	}
	gangwaytesting.Eventually(t, "two data planes are Ready", func(ctx context.Context) error {
		addresses, err := dataPlanes(ctx, ns)
		return errors.Join(err, gangwaytesting.Equal(2, len(addresses)))
	})
	waitForDataPlanes(t, p.gateway)
	return p
}

func (p *pool) host() string { return hostOf(p.namespace, "llm") }

type pooledModel struct {
	*sleeper
	pool  *pool
	shape shape
	// object is its name for kubectl.
	object string
	chat   *chatClient
}

// add creates a model that takes turns.
func (p *pool) add(t testing.TB, name string, s shape) *pooledModel {
	t.Helper()
	return p.addWith(t, name, s, takesTurns)
}

// addWith reads each patch, which is YAML, over the manifest.
func (p *pool) addWith(t testing.TB, name string, s shape, scaleToZero string, patches ...string) *pooledModel {
	t.Helper()
	object, kind, label := (&model{ModelServing: &workloadv1alpha1.ModelServing{}}).service(), "ms/", names.LabelModelServing
	if s.manifest == oneVLLMService {
		object, kind, label = serviceOf(&aiinfrav1alpha1.VLLMService{}), "vllm/", names.LabelVLLMService
	}
	values := strings.NewReplacer("GATEWAY", gatewayName, "HOST", p.host(), "NAME", name, "SLEEP", scaleToZero,
		"SCHEDULER", s.scheduler, "GPUS", fmt.Sprint(gpusPerNode/s.pods))
	for _, text := range append([]string{values.Replace(s.manifest)}, patches...) {
		if err := yaml.UnmarshalStrict([]byte(text), object.Object); err != nil {
			t.Fatal(err)
		}
	}
	object.SetNamespace(p.namespace)
	object.SetName(name)
	useReservedNodes(object.Object)
	create(t, object.Object)

	c := httpClient(p.gateway.DeepCopy(), nil)
	c.Timeout = 3 * timeout
	chat := chatClientOf(t, c, hostURL(p.host()), name)
	c.Transport.(*http.Transport).DisableKeepAlives = true // New connections go to each data plane in turn.
	pods := []client.ListOption{client.InNamespace(p.namespace), client.MatchingLabels{label: name}}
	return &pooledModel{&sleeper{object, c, pods}, p, s, kind + name, chat}
}

// ask returns an error unless the model streams a whole answer, which lasts for a time. It does not try again.
func (m *pooledModel) ask(ctx context.Context, length time.Duration) error {
	requests, r := &m.pool.requests, &stream{server: m.chat.model, sent: time.Now()}
	requests.locked(func() { requests.all = append(requests.all, r) })
	tokens, pod := max(minTokens, int(length.Seconds()*tokensPerSecond)), ""
	err := m.chat.stream(ctx, strings.Repeat("word ", tokens+1), tokens, func(server string) { pod = server })
	if err == nil && !strings.HasPrefix(pod, m.chat.model+"-") {
		err = fmt.Errorf("the answer is from the Pod %q", pod)
	}
	requests.locked(func() { r.ended, r.err = time.Now(), err })
	return err
}

func (m *pooledModel) wantAnswer(t testing.TB) {
	t.Helper()
	if err := m.ask(t.Context(), 0); err != nil {
		t.Fatalf("ask %s: %v\n%s", m.object, err, m.pool.history)
	}
}

// waitAwake waits until all Pods are Ready without a request, and returns their UIDs.
func (m *pooledModel) waitAwake(t testing.TB) []types.UID {
	t.Helper()
	gangwaytesting.Eventually(t, m.object+" is awake", func(ctx context.Context) error {
		return errors.Join(m.condition(ctx, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, ""), wantReady(listPods(t, m.pods...), m.shape.pods))
	})
	return m.podUIDs(t)
}

func (m *pooledModel) podUIDs(t testing.TB) (uids []types.UID) {
	t.Helper()
	for _, p := range listPods(t, m.pods...) {
		if p.DeletionTimestamp == nil {
			uids = append(uids, p.UID)
		}
	}
	return uids
}

// waitSleepsFor waits until the condition Asleep is True with a reason.
func (m *pooledModel) waitSleepsFor(t testing.TB, reason string) {
	t.Helper()
	gangwaytesting.Eventually(t, m.object+" sleeps", func(ctx context.Context) error {
		return m.condition(ctx, workloadv1alpha1.ConditionAsleep, metav1.ConditionTrue, reason)
	})
}

// wantWhy checks that kubectl gangway why has some texts.
func (m *pooledModel) wantWhy(t *testing.T, texts ...string) {
	t.Helper()
	why := command(t, "bin/kubectl-gangway", "why", m.object, "--namespace="+m.pool.namespace)
	t.Logf("$ kubectl gangway why %s\n%s", m.object, why)
	for _, text := range texts {
		if !strings.Contains(strings.Join(strings.Fields(why), " "), text) {
			t.Errorf("why lacks %q", text)
		}
	}
}

// useReservedNodes keeps a ModelServing or VLLMService on the reserved nodes of its namespace.
func useReservedNodes(o client.Object) {
	if v, is := o.(*aiinfrav1alpha1.VLLMService); is {
		v.Spec.NodeSelector, v.Spec.Tolerations = onReservedNodes(v.Namespace)
		return
	}
	(&model{ModelServing: o.(*workloadv1alpha1.ModelServing)}).useReservedNodes()
}
