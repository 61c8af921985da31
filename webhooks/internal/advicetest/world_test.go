package advicetest

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// world is a cluster as one document, which entries edit. Its keys are:
//
//   - model, the ModelServing or VLLMService under test, and other, a second one;
//   - policy and otherPolicy, which can also be AIServices and ModelAutoscalers, and route, an HTTPRoute of a user;
//   - member, a Pod that a user creates;
//   - gateway, class, issuer, queue and claim;
//   - cluster, with the fields of the type settings.
type world struct {
	t        *testing.T
	document map[string]any
	// running is the world before an update, or nil.
	running *world
	// deployments has the result of deploy for each model.
	deployments map[string]*deployment
}

// settings are the facts that are in no object.
type settings struct {
	NoVolcano, NoGatewayAPI, RequireGateway bool
	// VolcanoActions and VolcanoPlugins are the configuration of its scheduler.
	VolcanoActions string
	VolcanoPlugins []string
	// Kueue is neither installed nor enabled by default.
	Kueue kueueSettings
	// ManagerMiB is the memory of the manager.
	ManagerMiB int64
	// Scales says that spec.replicas is changed through the subresource scale.
	Scales bool
	// DryRuns lets admission ask the API server about the first Pod template, which takes time.
	DryRuns bool
	// EnforcesBaseline gives the namespace that Pod Security Standard.
	EnforcesBaseline bool
	// GatewayReadsBodies and ClientsSendHeader are how a Gateway of another implementation can learn the model of a request.
	GatewayReadsBodies, ClientsSendHeader bool
	// Parameters are those of the Gateway and its class, if one of them names a ConfigMap.
	Parameters map[string]string
	// Variables are what containers get from a ConfigMap or a Secret, and ConfigFile are the flags in a file for --config.
	Variables  map[string]string
	ConfigFile []string
}

const (
	namespace = "team"
	// baselineNamespace stands for it in the API server, for EnforcesBaseline.
	baselineNamespace = "team-baseline"

	emptyCluster = `
		cluster: {volcanoActions: "enqueue, allocate, preempt, backfill", volcanoPlugins: [priority, gang, network-topology-aware]},
		queue: {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: default}, status: {state: Open}},
		class: {apiVersion: gateway.networking.k8s.io/v1, kind: GatewayClass, metadata: {name: class}, spec: {controllerName: gangway.dev/gateway-controller}},
		claim: {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: models}, spec: {accessModes: [ReadWriteMany]}, status: {phase: Bound}},
		gateway: ` + gateway
	gateway = `{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: llm}, spec: {gatewayClassName: class, listeners: [` + httpListener + `]}}`

	httpListener = `{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}`
	gatewayRef   = `{name: llm, sectionName: http, host: llm.example.com}`
	vllmImage    = `"vllm/vllm-openai:v0.36.0"`
	vllmTemplate = `{spec: {containers: [{name: vllm, image: ` + vllmImage + `, args: [Qwen/Qwen3-8B, --served-model-name=qwen], ports: [{containerPort: 8000}]}]}}`

	aModelServing = `{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, metadata: {name: chat},
		spec: {replicas: 2, gatewayRef: ` + gatewayRef + `, template: {roles: [{name: server, entryTemplate: ` + vllmTemplate + `}]}}}`
	aVLLMService = `{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, metadata: {name: chat},
		spec: {replicas: 2, gatewayRef: ` + gatewayRef + `, image: ` + vllmImage + `, modelName: qwen, modelPath: /data/qwen,
			resources: {}, storage: {pvcName: models, mountPath: /data}, engineArgs: {maxModelLen: 8192, maxNumSeqs: 32}}}`
)

// The edits with which entries begin.
const (
	modelServing = `model: ` + aModelServing
	vllmService  = `model: ` + aVLLMService

	twoRoles = `roles: [{name: prefill, replicas: 2, entryTemplate: ` + vllmTemplate + `}, {name: decode, replicas: 2, entryTemplate: ` + vllmTemplate + `}]`
	plugin   = `spec.plugins: [{name: vllm}]`
	// sglang follows twoRoles.
	sglang = `spec.plugins: [{name: sglang}], container: ` + sglangContainer + `, container2: ` + sglangContainer

	sglangContainer = `{name: sglang, image: "lmsysorg/sglang:v1.0.1", args: [Qwen/Qwen3-8B, --served-model-name=qwen]}`
	prefillDecode   = `ref.prefillDecode: {protocol: vLLM}`
	weights         = `spec.weights: {model: Qwen/Qwen3-8B, claimName: models}, container.args.0: $(MODEL_PATH)`
	vllmWeights     = `spec.weights: {claimName: models}, spec.modelPath: Qwen/Qwen3-8B, spec.storage: null`
	otherGateway    = `class.spec.controllerName: istio.io/gateway-controller`
	ownGateway      = `class.spec.controllerName: gangway.dev/gateway-controller`
)

// shortcuts stand for the beginning of a path.
var shortcuts = map[string]string{
	"metadata": "model.metadata", "spec": "model.spec", "ref": "spec.gatewayRef",
	"rollout": "spec.rolloutStrategy", "limits": "rollout.rollingUpdateConfiguration", "eviction": "rollout.evictionStrategy",
	"roles": "spec.template.roles", "gang": "spec.template.gangPolicy.minRoleReplicas",
	"role": "roles.0", "pod": "role.entryTemplate.spec", "container": "pod.containers.0",
	"role2": "roles.1", "container2": "role2.entryTemplate.spec.containers.0",
	"listeners": "gateway.spec.listeners",
}

func newWorld(t *testing.T, edits ...string) *world {
	w := (&world{t: t, document: map[string]any{}}).edited(emptyCluster)
	for _, edit := range edits {
		w = w.edited(edit)
	}
	return w
}

// edited returns a copy with an edit. That is the inside of a YAML map from paths to values, as in
// `spec.replicas: 3, container.args.+: --seed=1, role.maxSurge: null`. The index + appends, and null removes.
func (w *world) edited(edit string) *world {
	w.t.Helper()
	var written map[string]any
	text, err := yaml.YAMLToJSONStrict([]byte("{" + strings.ReplaceAll(edit, "\t", " ") + "}"))
	if err == nil {
		err = utiljson.Unmarshal(text, &written)
	}
	if err != nil {
		w.t.Fatalf("edit %s: %v", edit, err)
	}
	values := map[string]any{}
	for path, value := range written {
		values[expand(path)] = value
	}
	document := runtime.DeepCopyJSON(w.document)
	for _, path := range slices.Sorted(maps.Keys(values)) {
		set(document, strings.Split(path, "."), values[path])
	}
	return &world{t: w.t, document: document, running: w.running, deployments: map[string]*deployment{}}
}

// updated is edited for a model that runs already.
func (w *world) updated(edit string) *world {
	next := w.edited(edit)
	next.running = w
	return next
}

func expand(path string) string {
	first, _, _ := strings.Cut(path, ".")
	if long, isShortcut := shortcuts[first]; isShortcut {
		return expand(long + strings.TrimPrefix(path, first))
	}
	return path
}

// set returns a map or a list with a value at a path. It creates what is missing on the way.
func set(parent any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if index, err := strconv.Atoi(path[0]); err == nil {
		list := parent.([]any)
		list[index] = set(list[index], path[1:], value)
		return slices.DeleteFunc(list, func(item any) bool { return item == nil })
	}
	if path[0] == "+" {
		list, _ := parent.([]any)
		return append(list, set(nil, path[1:], value))
	}
	fields, exists := parent.(map[string]any)
	if !exists {
		fields = map[string]any{}
	}
	fields[path[0]] = set(fields[path[0]], path[1:], value)
	if fields[path[0]] == nil {
		delete(fields, path[0])
	}
	return fields
}

// value returns what is written at a path, or nil.
func (w *world) value(path string) any {
	var found any = w.document
	for key := range strings.SplitSeq(expand(path), ".") {
		switch parent := found.(type) {
		case map[string]any:
			found = parent[key]
		case []any:
			index, _ := strconv.Atoi(key)
			found = parent[index]
		default:
			return nil
		}
	}
	return found
}

func (w *world) decode(from, into any) {
	w.t.Helper()
	text, err := json.Marshal(from)
	if err == nil {
		decoder := json.NewDecoder(bytes.NewReader(text))
		decoder.DisallowUnknownFields()
		err = decoder.Decode(into)
	}
	if err != nil {
		w.t.Fatalf("decode %T: %v", into, err)
	}
}

func (w *world) settings() (s settings) {
	w.decode(w.document["cluster"], &s)
	return s
}

var scheme = kubetest.Scheme()

// object returns the object under a key as a webhook gets it, or nil. Those whose keys begin with "other" are older.
func (w *world) object(key string) client.Object {
	w.t.Helper()
	written, exists := w.document[key].(map[string]any)
	if !exists {
		return nil
	}
	stored := asStored(w.t, written, key)
	typed, err := scheme.New(stored.GroupVersionKind())
	if err != nil {
		w.t.Fatal(err)
	}
	w.decode(stored.Object, typed)
	return typed.(client.Object)
}

// get is object for a known type. It returns nil for an object of another one.
func get[T client.Object](w *world, key string) T {
	typed, _ := w.object(key).(T)
	return typed
}
