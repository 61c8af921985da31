package validating_test

import (
	"fmt"
	"testing"

	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

const eightGPUs = ", resources: {limits: {nvidia.com/gpu: 8}}"

// engineCase is a new model with a plugin. Its roles, and any further members of its spec, are YAML.
func engineCase(name, plugin, roles, spec string) messageCase {
	return createdIn(name, engineModel(plugin, roles, spec), controlledBy(names.GatewayController))
}

func engineModel(plugin, roles, spec string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.Template = workloadv1alpha1.ServingGroup{}
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, "{plugins: [{name: %s}], template: {roles: [%s]}, %s}", plugin, roles, spec), &ms.Spec); err != nil {
		panic(err)
	}
	return ms
}

func engineTemplate(container string) string {
	return "{spec: {containers: [{name: c, image: i, " + container + "}]}}"
}

func engineRole(name string, workers int, container string) string {
	return fmt.Sprintf("{name: %s, workerReplicas: %d, entryTemplate: %s},", name, workers, engineTemplate(container))
}

func privilegedRole(name string) string {
	return "{name: " + name + ", entryTemplate: {spec: {hostNetwork: true, containers: [{name: c, image: i, args: [m], securityContext: {privileged: true}}]}}},"
}

func vllmCase(name string, workers int, container string) messageCase {
	return engineCase(name, "vllm", engineRole("a", workers, container), "")
}

func ownWorkerCase(name, entry, worker string) messageCase {
	return engineCase(name, "vllm", "{name: a, workerReplicas: 1, entryTemplate: "+engineTemplate(entry)+", workerTemplate: "+engineTemplate(worker)+"}", "")
}

const (
	routerRole  = "{name: router, entryTemplate: {spec: {containers: [{name: router, image: vllm/vllm-router}]}}},"
	withEFA     = ", resources: {limits: {vpc.amazonaws.com/efa: 1}}"
	splitSGLang = "gatewayRef: {prefillDecode: {protocol: SGLang}}"
)

func engineMessages() []messageCase {
	one, decode := engineRole("a", 0, "command: [vllm, serve, m]"), engineRole("decode", 0, "args: [m]")
	return []messageCase{
		engineCase("both engines on one role", "vllm}, {name: sglang", one, ""),
		engineCase("an engine only for entries", "vllm, scope: {target: Entry}", one, ""),
		engineCase("a router in the scope of an engine", "vllm", routerRole+one, ""),
		engineCase("an unknown program in the scope of an engine", "vllm", one+engineRole("proxy", 0, ""), ""),
		engineCase("the plugin of the other engine", "sglang", one, ""),
		engineCase("the protocol of the other engine", "vllm", engineRole("prefill", 0, "args: [m]")+decode, splitSGLang),
		engineCase("RDMA in one role", "sglang", engineRole("prefill", 0, "args: [m], resources: {limits: {rdma/ib: 1}}")+decode, splitSGLang),
		engineCase("EFA in one role", "sglang", engineRole("prefill", 0, "args: [m]"+withEFA)+decode, splitSGLang),
		engineCase("privileged Pods on the host's network", "sglang", privilegedRole("prefill")+privilegedRole("decode"), splitSGLang),
		engineCase("EFA with a connector that lacks its backend", "vllm", engineRole("decode", 0, "args: [m]"+withEFA)+
			engineRole("prefill", 0, `args: [m, '--kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_both"}']`+withEFA),
			"gatewayRef: {prefillDecode: {protocol: vLLM}}"),
		engineCase("workers on the host's network with another DNS policy", "vllm",
			"{name: a, workerReplicas: 1, entryTemplate: {spec: {hostNetwork: true, dnsPolicy: ClusterFirst, containers: [{name: c, image: i, args: [m, -tp=2]}]}}}", ""),
		engineCase("names that SGLang cannot serve", "sglang", decode, "gatewayRef: {models: ['qwen:8b', --chat]}"),
		engineCase("a sidecar before the engine", "vllm", `{name: a, entryTemplate: {spec: {containers: [
  {name: exporter, image: e, ports: [{containerPort: 9400}]}, {name: vllm, image: i, args: [m]}]}}}`, ""),
		vllmCase("an engine without a model", 0, "args: [--dtype, half]"),
		vllmCase("an engine on the loopback device", 0, "args: [m, --host, localhost]"),
		vllmCase("too few GPUs in all Pods", 1, "args: [m, -tp, '16', --pipeline_parallel_size=$(GROUP_SIZE)]"+eightGPUs),
		vllmCase("too few GPUs for fixed sizes, as in the README", 1, "args: [m, --tensor-parallel-size=16, --pipeline-parallel-size=2]"+eightGPUs),
		engineCase("too few GPUs for SGLang", "sglang", engineRole("a", 0, "args: [m, --tp=8, --dp=2]"+eightGPUs), ""),
		engineCase("copies of SGLang's model on two nodes", "sglang", engineRole("a", 1, "args: [m, --tp=8, --dp=2]"+eightGPUs), ""),
		engineCase("a sidecar on the engine's port", "vllm", `{name: a, entryTemplate: {spec: {containers: [
  {name: proxy, image: p, ports: [{containerPort: 8000}]}, {name: vllm, image: i, args: [m]}]}}}`, ""),
		vllmCase("idle GPUs", 1, "args: [m, -tp=8]"+eightGPUs),
		vllmCase("workers without parallel sizes", 1, "args: [m]"+eightGPUs),
		vllmCase("ranks that do not divide", 2, "args: [m, -tp=16]"+eightGPUs),
		vllmCase("another number of nodes", 1, "args: [m, -tp=4, -n=4]"),
		vllmCase("one rank for all Pods", 1, "args: [m, -tp=2, --node-rank=0]"),
		vllmCase("data-parallel ranks that do not divide", 2, "args: [m, -dp=16, -tp=3, -dph]"),
		vllmCase("two layouts", 1, "args: [m, -dp=16, -dph, -dpm]"),
		vllmCase("a layout without ranks", 1, "args: [m, -tp=16, -dph]"),
		vllmCase("a port for each rank, and one rank in each Pod", 1, "args: [m, -dp=2, -dpm]"),
		vllmCase("one rank in each Pod, and too few Pods", 1, "args: [m, -dp=16, -dpe]"),
		vllmCase("another local size", 1, "args: [m, -dp=16, -dpl=4, -dph]"),
		vllmCase("one first rank for all Pods", 1, "args: [m, -dp=16, -dpl=8, -dpr=0]"),
		vllmCase("too few GPUs for a port for each rank", 1, "args: [m, -dp=32, -dpm]"+eightGPUs),
		ownWorkerCase("a headless worker behind a hybrid entry", "args: [m, -dp=4, -dph]", "args: [m, -dp=4, --headless]"),
		engineCase("two kinds of data parallelism in SGLang", "sglang", engineRole("a", 0, "args: [m, --tp=4, --dp=2, --attn-dp-size=4]"+eightGPUs), ""),
		createdIn("servers on workers behind another Gateway", engineModel("vllm", engineRole("a", 1, "args: [m, -dp=16, -dph]"+eightGPUs), ""),
			controlledBy("istio.io/gateway-controller")),
		vllmCase("Ray without a worker template", 1, "args: [m, --distributed-executor-backend=ray]"),
		vllmCase("the API server as a worker", 1, "command: [python3, -m, vllm.entrypoints.openai.api_server, --model=m]"),
		vllmCase("a shell line on two nodes", 1, "command: [sh, -c, vllm serve m -tp 2]"),
		vllmCase("a mistake is reported once, not for the derived workers", 1, "args: [m, -tp=2, --seed 1]"),
		ownWorkerCase("a worker with other sizes", "args: [m, -tp=2]", "args: [m, -tp=4]"),
		ownWorkerCase("a worker that inherits the entry's rank", "args: [m, -tp=2, --node-rank=0]", ""),
		ownWorkerCase("a worker with the entry's rank", "args: [m, -tp=2]", "args: [m, -tp=2, --node-rank=0]"),
		ownWorkerCase("Ray without a command for the workers", "args: [m, --distributed-executor-backend=ray]", ""),
		ownWorkerCase("a worker with fewer GPUs", "args: [m, -tp=16]"+eightGPUs, "resources: {limits: {nvidia.com/gpu: 4}}"),
	}
}

func TestEnginePluginsAccept(t *testing.T) {
	const large = "args: [m, --tensor-parallel-size=16]" + eightGPUs
	pair := engineRole("prefill", 1, large) + engineRole("decode", 1, large)
	expectNoFindings(t,
		engineCase("vLLM on two nodes for each role", "vllm", pair, "gatewayRef: {prefillDecode: {protocol: vLLM}}"),
		engineCase("SGLang on two nodes for each role", "sglang", pair, splitSGLang),
		engineCase("an engine for each role, and a router", "vllm, scope: {roles: [prefill]}}, {name: sglang, scope: {roles: [decode]}", pair+routerRole, ""),
		engineCase("data-parallel attention", "sglang", engineRole("a", 1, "args: [m, --tp=16, --dp=16, --enable-dp-attention]"+eightGPUs), ""),
		engineCase("data-parallel attention of SGLang 1.0", "sglang", engineRole("a", 1, "args: [m, --tp=16, --attn-dp-size=16]"+eightGPUs), ""),
		engineCase("copies of SGLang's model in one Pod", "sglang", engineRole("a", 0, "args: [m, --tp=4, --dp=2]"+eightGPUs), ""),
		engineCase("a port that only the route names", "vllm", engineRole("a", 1, large), "gatewayRef: {port: 9000}"),
		vllmCase("data-parallel ranks behind the entry", 1, "args: [m, -dp=16, --data-parallel-size-local=8]"+eightGPUs),
		vllmCase("a port for each Pod", 1, "args: [m, -dp=16, -ep, --data-parallel-hybrid-lb]"+eightGPUs),
		vllmCase("a port for each rank", 3, "args: [m, -dp=16, -tp=2, -ep, --data-parallel-multi-port-external-lb]"+eightGPUs),
		vllmCase("a port for each rank in one Pod", 0, "args: [m, -dp=8, -ep, -dpm]"+eightGPUs),
		vllmCase("one rank in each Pod", 1, "args: [m, -dp=2, -tp=8, -dpn=$(WORKER_INDEX), -dpa=$(ENTRY_ADDRESS)]"+eightGPUs),
		vllmCase("a layout with its address and local size", 1, "args: [m, -dp=16, -dpl=8, -dph, -dpa=$(ENTRY_ADDRESS), -dpp=13345]"+eightGPUs),
		vllmCase("a script that computes the first rank", 1, `command: [bash, -c, 'START=$((WORKER_INDEX * 8)); exec vllm serve m -ep -dpm
  -dp $((GROUP_SIZE * 8)) -dpl 8 -dpa ${ENTRY_ADDRESS} -dpr $START --data-parallel-supervisor-port 8008']`+eightGPUs),
		ownWorkerCase("a first rank for the worker", "args: [m, -dp=16, -dpl=8, -dph, -dpa=$(ENTRY_ADDRESS)]"+eightGPUs,
			"args: [m, -dp=16, -dpl=8, -dph, -dpa=$(ENTRY_ADDRESS), -dpr=8]"+eightGPUs),
		ownWorkerCase("a headless worker with its own ranks", "args: [m, -dp=16, -dpl=8, -dpa=$(ENTRY_ADDRESS)]"+eightGPUs,
			"args: [m, -dp=16, -dpl=8, -dpa=$(ENTRY_ADDRESS), -dpr=8, --headless]"+eightGPUs),
		engineCase("prefill and decode with a port for each rank", "vllm", engineRole("prefill", 1, "args: [m, -dp=16, -dpm]"+eightGPUs)+
			engineRole("decode", 3, "args: [m, -dp=32, -dpm]"+eightGPUs), "gatewayRef: {prefillDecode: {protocol: vLLM}}"),
		vllmCase("a script that announces the engine", 0, "command: [sh, -c, 'echo starting vllm serve; exec vllm serve m']"),
		vllmCase("a script with a branch for the workers", 1, `command: [sh, -c, 'F="-tp 2 -n 2 -r $WORKER_INDEX --master-addr $ENTRY_ADDRESS";
  if [ $WORKER_INDEX = 0 ]; then vllm serve m $F; else vllm serve m $F --headless; fi']`),
		engineCase("a program that gets all arguments", "vllm", engineRole("a", 0, "command: [/start, $(MODEL_PATH), --served-model-name=m]"),
			"weights: {model: org/m, claimName: models}"),
		vllmCase("all in a file", 1, "args: [--config, /c.yaml]"+eightGPUs),
		vllmCase("a size from a ConfigMap", 1, "args: [m, -tp=$(TP)], envFrom: [{configMapRef: {name: c}}]"+eightGPUs),
		ownWorkerCase("a rank for each of two Pods", "args: [m, -tp=2, --node-rank=0]", "args: [m, -tp=2, --node-rank=1]"),
		ownWorkerCase("Ray", "args: [m, -tp=16, --distributed-executor-backend=ray]"+eightGPUs, "command: [ray, start]"),
	)
}
