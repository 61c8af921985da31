package advicetest

import (
	"errors"
	"fmt"
	"strconv"
)

// gpus returns the edit for the GPUs of the first container.
func gpus(n int) string {
	return "container.resources.limits: {nvidia.com/gpu: " + strconv.Itoa(n) + "}"
}

const (
	oneSGLang = `spec.plugins: [{name: sglang}], container: ` + sglangContainer
	// twoNodes is one server on an entry and a worker, for the plugin.
	twoNodes = `role.workerReplicas: 1, container.args.+: --tensor-parallel-size=2`
)

var engineEntries = []entry{
	{
		rule: "engine-plugins", given: given(modelServing, twoRoles, `ref.role: decode, container2: `+sglangContainer+`, spec.plugins: [{name: vllm}, {name: sglang}]`), harm: doesNotRun, because: "starts no engine",
		advice: ways{`give each its own scope.roles`: `spec.plugins.0.scope.roles: [prefill], spec.plugins.1.scope.roles: [decode]`},
	},
	{
		rule: "engine-plugins", given: given(modelServing, `container: `+sglangContainer+`, spec.plugins: [{name: vllm}, {name: sglang}]`), harm: doesNotRun, because: "starts no engine",
		advice: ways{`remove one`: `spec.plugins.0: null`},
	},
	{
		rule: "engine-container", given: given(modelServing, plugin, `container: `+sglangContainer), harm: doesNotRun, because: "starts no engine",
		advice: ways{`change the plugins`: `spec.plugins: [{name: sglang}]`},
	},
	{
		rule: "engine-model", given: given(modelServing, plugin, `container.args: null`), harm: doesNotRun, because: "no model",
		advice: ways{`set spec.weights`: `spec.weights: {model: Qwen/Qwen3-8B, claimName: models}`, `the first argument`: `container.args: [Qwen/Qwen3-8B]`},
	},
	{
		rule: "engine-served-name", given: given(modelServing, oneSGLang, `container.args: [Qwen/Qwen3-8B], ref.models: ["qwen:8b"]`), harm: requestFails("qwen:8b"), because: "colon",
		advice: ways{`use another name, and move this one to gatewayRef.aliases`: `ref.models: [qwen], ref.aliases: ["qwen:8b"]`},
	},
	{
		rule: "engine-one-name", given: given(modelServing, oneSGLang, `container.args: [Qwen/Qwen3-8B], ref.models: [qwen, chat]`), harm: engineGetsOtherName("chat"), because: "chat",
		advice: ways{`move the others to gatewayRef.aliases`: `ref.models: [qwen], ref.aliases: [chat]`},
	},
	{
		rule: "engine-flags-withheld", harm: doesNotRun, because: "it expects 1 nodes",
		given: given(modelServing, plugin, `role.workerReplicas: 1, container.command: [sh, -c], container.args: [vllm serve Qwen/Qwen3-8B -tp 2]`),
		advice: ways{`pass --nnodes=$(GROUP_SIZE) --node-rank=$(WORKER_INDEX) --master-addr=$(ENTRY_ADDRESS) --headless (workers only)`: `container.args: [
			'if [ $WORKER_INDEX = 0 ]; then vllm serve Qwen/Qwen3-8B -tp 2 --nnodes=$(GROUP_SIZE) --node-rank=$(WORKER_INDEX) --master-addr=$(ENTRY_ADDRESS);
			else vllm serve Qwen/Qwen3-8B -tp 2 --nnodes=$(GROUP_SIZE) --node-rank=$(WORKER_INDEX) --master-addr=$(ENTRY_ADDRESS) --headless; fi']`},
	},
	{
		rule: "engine-port", given: given(modelServing, plugin, `pod.containers: [{name: metrics, image: exporter, ports: [{containerPort: 9400}]}, {name: vllm, image: `+vllmImage+`, args: [Qwen/Qwen3-8B, --served-model-name=qwen]}]`),
		harm: requestFails(), because: "port 9400",
		advice: ways{`set it to 8000 for the engine`: `ref.port: 8000`},
	},
	{
		rule: "engine-port-taken", given: given(modelServing, plugin, `container.ports: null, pod.containers.+: {name: proxy, image: proxy, ports: [{containerPort: 8000}]}`),
		harm: doesNotRun, because: "address already in use",
		advice: ways{`use --port to give the engine another port`: `container.args.+: --port=8001`},
	},
	{
		rule: "engine-probe", given: given(modelServing, plugin, `container.args.+: --host=127.0.0.1, container.ports: null, pod.containers.+: {name: proxy, image: proxy, ports: [{containerPort: 8080}]}`),
		harm: isReadyBeforeLoading, because: "no probe",
		advice: ways{`add a readinessProbe`: `container.readinessProbe: {exec: {command: [curl, -f, "localhost:8000/health"]}}`},
	},
	{
		rule: "engine-gpu-count", given: given(modelServing, plugin, gpus(8), `container.args.+: --tensor-parallel-size=16`), harm: doesNotRun, because: "need more than the 8 devices",
		advice: ways{`request 16 in each Pod`: gpus(16), `set workerReplicas from 0 to 1`: `role.workerReplicas: 1`, `lower the sizes`: `container.args.2: --tensor-parallel-size=8`},
	},
	{
		rule: "engine-idle-gpus", given: given(modelServing, plugin, gpus(8), `role.workerReplicas: 1, container.args.+: --tensor-parallel-size=8`), harm: devicesAreIdle, because: "4 of 8",
		advice: ways{`raise the product from 8 to 16`: `container.args.2: --tensor-parallel-size=16`, `request 4 in each Pod`: gpus(4)},
	},
	{
		rule: "engine-ranks", given: given(modelServing, plugin, gpus(8), `role.workerReplicas: 1`), harm: doesNotRun, because: "cannot be divided",
		advice: ways{`add a flag such as --tensor-parallel-size=16`: `container.args.+: --tensor-parallel-size=16`, `remove workerReplicas and use --tensor-parallel-size=8`: `role.workerReplicas: null, container.args.+: --tensor-parallel-size=8`},
	},
	{
		rule: "engine-ranks", given: given(modelServing, plugin, twoNodes, `role.workerReplicas: 2`), harm: doesNotRun, because: "cannot be divided",
		advice: ways{`change the sizes`: `container.args.2: --tensor-parallel-size=3`, `or workerReplicas`: `role.workerReplicas: 1`},
	},
	{
		rule: "engine-nodes", given: given(modelServing, plugin, twoNodes, `container.args.+: --node-rank=0`), harm: doesNotRun, because: "node rank 0 is taken",
		advice: ways{`remove the flag`: `container.args.3: null`},
	},
	{
		rule: "engine-nodes", given: given(modelServing, plugin, twoNodes, `role.workerReplicas: 0`, `container.args.+: --nnodes=2`, `container.resources.limits: {habana.ai/gaudi: 2}`), harm: doesNotRun, because: "it expects 2 nodes",
		advice: ways{`remove the flag`: `container.args.3: null`, `set workerReplicas from 0 to 1`: `role.workerReplicas: 1`},
	},
	{
		rule: "engine-nodes", given: given(modelServing, plugin, twoNodes, `container.args.+: --distributed-executor-backend=ray`), harm: doesNotRun, because: "cluster of Ray",
		advice: ways{
			`add the template`: `role.workerTemplate: {spec: {containers: [{name: vllm, image: ` + vllmImage + `, command: [ray, start, --block, "--address=$(ENTRY_ADDRESS):6379"]}]}}`,
			`remove that flag`: `container.args.3: null`,
		},
	},
	{
		rule: "arguments-in-one-string", given: given(vllmService, `spec.extraArgs: [--seed 1]`), harm: doesNotRun, because: "unrecognized arguments: --seed 1",
		advice: ways{`replace "--seed 1" with ["--seed", "1"]`: `spec.extraArgs: [--seed, "1"]`},
	},
	{
		rule: "arguments-in-one-string", given: given(modelServing, `container.command: [vllm serve]`), harm: doesNotRun, because: "starts no engine",
		advice: ways{`replace "vllm serve" with ["vllm", "serve"]`: `container.command: [vllm, serve]`},
	},
	{
		rule: "typographic-dash", given: given(modelServing, `container.args.+: "\u2014enforce-eager"`), harm: doesNotRun, because: "unrecognized arguments",
		advice: ways{`with "--enforce-eager"`: `container.args.2: --enforce-eager`},
	},
}

// engineGetsOtherName returns the harm that a request arrives with a name which the engine does not list as its own.
func engineGetsOtherName(model string) harm {
	return inEachEngine(func(w *world, p *process) error {
		got, err := w.send(request{"model", chatPath, model})
		if err == nil && got.rules.Model != p.names()[0] {
			return fmt.Errorf("the engine of %s is asked for %s", p.names()[0], model)
		}
		return err
	})
}

var isReadyBeforeLoading = inEachEngine(func(_ *world, p *process) error {
	if p.container.ReadinessProbe == nil {
		return errors.New("the engine has no probe")
	}
	return nil
})

var devicesAreIdle = inEachReplica(func(_ *world, replica []*process) error {
	if used := replica[0].ranks() / len(replica); used < replica[0].devices() {
		return fmt.Errorf("a Pod uses %d of %d devices", used, replica[0].devices())
	}
	return nil
})
