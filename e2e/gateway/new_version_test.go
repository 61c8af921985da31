package gateway

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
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
)

// versionedSpecs have a model with the alias chat, by kind. A rollout starts each new server before it stops an old one.
var versionedSpecs = map[string]string{
	"ModelServing": `
spec:
  replicas: $REPLICAS
  weights: $WEIGHTS
  plugins: [{name: vllm}]
  rolloutStrategy: {rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}}
  gatewayRef: {name: $GATEWAY, sectionName: http, host: $HOST, models: [$NAME], aliases: [chat], drainSeconds: 1}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: $IMAGE
            args: $ARGS
            env: $ENV
            ports: [{name: http, containerPort: $PORT}]
            readinessProbe: {httpGet: {path: /health, port: http}, periodSeconds: 1, timeoutSeconds: 10}`,
	"VLLMService": `
spec:
  replicas: $REPLICAS
  weights: $WEIGHTS
  modelPath: $PATH
  modelName: $NAME
  port: $PORT
  engineArgs: {omit: [maxModelLen]}
  image: $IMAGE
  env: $ENV
  resources: {limits: {nvidia.com/gpu: 1}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  gatewayRef: {name: $GATEWAY, sectionName: http, host: $HOST, models: [$NAME], aliases: [chat], drainSeconds: 3}`,
}

// modelVersion is what one edit changes of a model. Its weights are org/NAME.
type modelVersion struct {
	name string
	port int
}

var firstVersion, secondVersion = modelVersion{"first", 8000}, modelVersion{"second", 9000}

// versionedModel is a model that moves from the firstVersion to the secondVersion.
type versionedModel struct {
	client.Object
	kind, image string
	gateway     *gatewayv1.Gateway
	replicas    int
	// env sets the speed of its servers.
	env []corev1.EnvVar
	// downloads says that its weights come from the hub of a weightsNamespace.
	downloads bool
}

func (m *versionedModel) address() string { return hostURL(hostOf(m.gateway.Namespace, "llm")) }

func (m *versionedModel) manifest(t *testing.T, v modelVersion) []byte {
	t.Helper()
	env, _ := json.Marshal(m.env) // It has only strings.
	path := "org/" + v.name
	weights, args := "null", fmt.Sprintf("[%s, --served-model-name=%s]", path, v.name)
	if m.downloads {
		weights, args = fmt.Sprintf("{model: %s, claimName: models, secretName: hub}", path), "[--served-model-name="+v.name+"]"
	}
	manifest, err := yaml.YAMLToJSON([]byte(strings.NewReplacer(
		"$GATEWAY", gatewayName, "$HOST", hostOf(m.gateway.Namespace, "llm"), "$IMAGE", m.image, "$REPLICAS", fmt.Sprint(m.replicas),
		"$NAME", v.name, "$PORT", fmt.Sprint(v.port), "$PATH", path, "$WEIGHTS", weights, "$ARGS", args, "$ENV", string(env),
	).Replace(versionedSpecs[m.kind])))
	if err != nil {
		t.Fatal(err)
	}
	return manifest
}

func (m *versionedModel) deploy(t *testing.T) {
	t.Helper()
	m.Object = &workloadv1alpha1.ModelServing{}
	if m.kind == "VLLMService" {
		m.Object = &aiinfrav1alpha1.VLLMService{}
	}
	if err := yaml.UnmarshalStrict(m.manifest(t, firstVersion), m.Object); err != nil {
		t.Fatal(err)
	}
	m.SetNamespace(m.gateway.Namespace)
	m.SetName("llm")
	create(t, m.gateway, m.Object)
	m.waitFor(t, firstVersion)
	waitForDataPlanes(t, m.gateway)
	m.waitServes(t, firstVersion)
}

func (m *versionedModel) update(t *testing.T) {
	t.Helper()
	if err := k8s.Patch(t.Context(), m.Object, client.RawPatch(types.MergePatchType, m.manifest(t, secondVersion))); err != nil {
		t.Fatal(err)
	}
}

// servers returns the names of the Ready Pods of a version, and the number of all other Pods of the model.
func (m *versionedModel) servers(t *testing.T, v modelVersion) (ready []string, others int) {
	t.Helper()
	for _, p := range listPods(t, client.InNamespace(m.GetNamespace())) {
		switch ports := p.Spec.Containers[0].Ports; {
		case p.Spec.Containers[0].Image != m.image, len(ports) == 0: // It is a data plane, or a download.
		case isReady(p) && int(ports[0].ContainerPort) == v.port:
			ready = append(ready, p.Name)
		default:
			others++
		}
	}
	return ready, others
}

// waitFor waits until all Pods are Ready and have a version.
func (m *versionedModel) waitFor(t *testing.T, v modelVersion) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the Pods of "+v.name, func(context.Context) error {
		if ready, others := m.servers(t, v); len(ready) != m.replicas || others > 0 {
			return fmt.Errorf("%q are Ready, beside %d others", ready, others)
		}
		return nil
	})
}

// waitServes waits until all data planes reach servers with the name and the weights of a version.
func (m *versionedModel) waitServes(t *testing.T, v modelVersion) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Gateway serves "+v.name, func(ctx context.Context) error {
		for range 4 {
			r, err := modelserver.Request(ctx, httpClient(m.gateway, nil), http.MethodGet, m.address()+"/v1/models/"+v.name, "")
			if err != nil {
				return err
			}
			// The folder of a download has two hyphens in place of the slash.
			if root := strings.ReplaceAll(gjson.GetBytes(r.Body, "root").Str, "--", "/"); !strings.Contains(root, "org/"+v.name) {
				return fmt.Errorf("status %d: %s", r.Code, r.Body)
			}
		}
		return nil
	})
}

// wantStreamsOutlastTheRollout waits for the end of the rollout, and for a stream that begins after it.
func (m *versionedModel) wantStreamsOutlastTheRollout(t *testing.T, s *streams) {
	t.Helper()
	m.waitFor(t, secondVersion)
	ended := time.Now()
	m.waitServes(t, secondVersion)
	gangwaytesting.Eventually(t, "a stream from the new servers", func(context.Context) error {
		return gangwaytesting.Equal(true, len(s.where(func(r stream) bool { return r.sent.After(ended) && !r.ended.IsZero() })) > 0)
	})
	s.wantAllComplete(t)
}

func TestNewWeightsNameAndPortInOneEdit(t *testing.T) {
	requiresGangway(t)
	t.Parallel()
	for kind := range versionedSpecs {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			m := &versionedModel{
				kind: kind, image: fakeEngineImage, replicas: 2, gateway: makeGateway(namespace(t, nil), listener(nil)),
				// A start takes longer than a stream, so each client sends a request while an old and a new server are Ready.
				env: []corev1.EnvVar{{Name: modelserver.EnvTokenInterval, Value: "100ms"}, {Name: modelserver.EnvStartDelay, Value: "5s"}},
			}
			m.deploy(t)
			old, _ := m.servers(t, firstVersion)
			// These streams last longer than the hook of a Pod, so they survive only if the drain counts them.
			s := startStreams(t, newChatClient(t, m.gateway, m.address(), "chat"), streamClients, strings.Repeat("word ", contextTokens), 4*time.Second)
			s.waitOpenOn(t, old...)
			m.update(t)
			m.wantStreamsOutlastTheRollout(t, s)

			onNew := s.where(func(r stream) bool { return !slices.Contains(old, r.server) })
			lastOnOld := slices.MaxFunc(s.where(func(r stream) bool { return slices.Contains(old, r.server) }), func(a, b stream) int { return a.sent.Compare(b.sent) })
			if !slices.ContainsFunc(onNew, func(r stream) bool { return r.sent.Before(lastOnOld.sent) }) {
				t.Error("the old servers have got no request since a new one got its first")
			}
		})
	}
}

func TestVLLMMovesToNewWeightsNameAndPortInOneEdit(t *testing.T) {
	gangwaytesting.Variant(t)
	for kind := range versionedSpecs {
		t.Run(kind, func(t *testing.T) {
			ns := newWeightsNamespace(t, "512Mi")
			for name, folder := range map[string]string{firstVersion.name: realengine.RandomModel, secondVersion.name: realengine.RandomModel + "-2048"} {
				ns.hub.Push("org/"+name, hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), folder)))
			}
			m := &versionedModel{kind: kind, image: realengine.VLLM.Image, replicas: 1, gateway: ns.gateway, env: []corev1.EnvVar{slowSteps}, downloads: true}
			m.deploy(t)
			c := newChatClient(t, m.gateway, m.address(), "chat")
			c.tokensIn = countWords
			s := startStreams(t, c, 4, "hello", 4*time.Second)
			s.waitOpenOn(t, "chat") // Without a middleware, a stream knows only the model in its chunks.
			m.update(t)
			m.wantStreamsOutlastTheRollout(t, s)
		})
	}
}
