package advicetest

import (
	"errors"
	"fmt"

	"github.com/gangway-serving/gangway/plan/names"
)

const (
	hybrid    = "--data-parallel-hybrid-lb"
	multiPort = "--data-parallel-multi-port-external-lb"
	external  = "--data-parallel-external-lb"
)

// inTwoPods returns a model with the plugin vllm and one worker. Its flags begin at the index 2 of args.
func inTwoPods(devices int, flags string, more ...string) []string {
	return append([]string{
		modelServing, plugin, `role.workerReplicas: 1, container.args: [Qwen/Qwen3-8B, --served-model-name=qwen, ` + flags + `]`, gpus(devices),
	}, more...)
}

var rankEntries = []entry{
	{
		rule: "engine-data-parallel", given: given(inTwoPods(2, `--data-parallel-size=3, `+hybrid)...), harm: doesNotRun, because: "cannot be divided",
		advice: ways{`use a multiple of 2`: `container.args.2: --data-parallel-size=4`, `change workerReplicas`: `role.workerReplicas: 2, ` + gpus(1)},
	},
	{
		rule: "engine-data-parallel", given: given(inTwoPods(2, `--data-parallel-size=4, `+hybrid+`, `+multiPort)...), harm: doesNotRun, because: "more than one",
		advice: ways{`remove ` + hybrid: `container.args.3: null`},
	},
	{
		rule: "engine-data-parallel", given: given(inTwoPods(1, `--data-parallel-size=2, `+multiPort)...), harm: doesNotRun, because: "local >= 2",
		advice: ways{`replace it with ` + hybrid: `container.args.3: ` + hybrid},
	},
	{
		rule: "engine-data-parallel", given: given(inTwoPods(2, `--data-parallel-size=4, `+external)...), harm: doesNotRun, because: "no Pod starts",
		advice: ways{`replace it with ` + multiPort: `container.args.3: ` + multiPort},
	},
	{
		rule: "engine-data-parallel", given: given(inTwoPods(2, `--data-parallel-size=4, `+hybrid+`, --data-parallel-size-local=1`)...), harm: doesNotRun, because: "no Pod starts",
		advice: ways{`remove the flag`: `container.args.4: null`, `change workerReplicas`: `role.workerReplicas: 3, ` + gpus(1)},
	},
	{
		rule: "engine-data-parallel", given: given(inTwoPods(2, `--data-parallel-size=4, --data-parallel-start-rank=0`)...), harm: doesNotRun, because: "rank 0 is taken",
		advice: ways{`replace the flag with ` + hybrid: `container.args.3: ` + hybrid},
	},
	{
		rule: "engine-data-parallel", harm: doesNotRun, because: "headless",
		given: given(inTwoPods(2, `--data-parallel-size=4, `+hybrid,
			`role.workerTemplate: {spec: {containers: [{name: vllm, image: `+vllmImage+`, args: [Qwen/Qwen3-8B, --data-parallel-size=4], resources: {limits: {nvidia.com/gpu: 2}}}]}}`)...),
		advice: ways{`give them that flag`: `role.workerTemplate.spec.containers.0.args.+: ` + hybrid, `remove it from the entry`: `container.args.3: null`},
	},
	{
		rule: "engine-replica-ranks", given: given(inTwoPods(2, `--data-parallel-size=4, --data-parallel-size-local=1`)...), harm: doesNotRun, because: "no Pod starts",
		advice: ways{`pass --data-parallel-size-local=2 in every Pod`: `container.args.3: --data-parallel-size-local=2`},
	},
	{
		rule: "engine-replica-ranks", harm: doesNotRun, because: "node rank 1 is taken",
		given: given(inTwoPods(1, `--tensor-parallel-size=2, --node-rank=1`,
			`role.workerTemplate: {spec: {containers: [{name: vllm, image: `+vllmImage+`, args: [Qwen/Qwen3-8B, -tp=2], resources: {limits: {nvidia.com/gpu: 1}}}]}}`)...),
		advice: ways{`pass --node-rank=$(WORKER_INDEX) in every Pod`: `container.args.3: --node-rank=$(WORKER_INDEX)`},
	},
	{
		rule: "engine-replica-ranks", given: given(vllmService, `spec.extraArgs: [--nnodes=2]`), harm: doesNotRun, because: "it expects 2 nodes",
		advice: ways{`remove --nnodes`: `spec.extraArgs: []`},
	},
	{
		rule: "engine-gpu-count", given: given(inTwoPods(2, `--tensor-parallel-size=8, --nnodes=2`)...), harm: doesNotRun, because: "need more than the 2 devices",
		advice: ways{`set workerReplicas from 1 to 3 and --nnodes to 4`: `role.workerReplicas: 3, container.args.3: --nnodes=4`},
	},
	{
		rule: "engine-rank-flags", given: given(vllmService, `spec.extraArgs: [--data-parallel-size=2, `+multiPort+`], spec.resources.limits: {nvidia.com/gpu: 2}`),
		harm: doesNotRun, because: "local >= 2",
		advice: ways{`add --data-parallel-size-local`: `spec.extraArgs.+: --data-parallel-size-local=2`},
	},
	{
		rule: "other-gateway-ranks", given: given(inTwoPods(2, `--data-parallel-size=4, `+hybrid, otherGateway)...), harm: ranksStayIdle, because: "2 of 4 ranks",
		advice: ways{`use Gangway's own Gateway`: `class.spec.controllerName: ` + string(names.GatewayController), `remove ` + hybrid: `container.args.3: null`},
	},
}

// balancing returns vLLM's mode of load balancing, or "" for its internal one.
func (p *process) balancing() string {
	for _, flag := range []string{multiPort, external, hybrid} {
		if p.has(flag) {
			return flag
		}
	}
	if p.has("--data-parallel-start-rank") && !p.has("--headless") {
		return hybrid
	}
	return ""
}

// localRanks returns for how many data-parallel ranks the Pod takes requests.
func (p *process) localRanks() int {
	switch size := p.number("--data-parallel-size", 1); p.balancing() {
	case "":
		return size
	case external:
		return 1
	default:
		return p.number("--data-parallel-size-local", size/p.number("--nnodes", 1))
	}
}

// checkRanks refuses what vLLM refuses of data parallelism, and what would make it wait for ever.
func (p *process) checkRanks(entry *process, node int) error {
	size, nodes, local := p.number("--data-parallel-size", 1), p.number("--nnodes", 1), p.localRanks()
	switch first := p.number("--data-parallel-start-rank", node*local); {
	case entry.balancing() == "" && p.number("--data-parallel-size-local", size)*nodes < size:
		return errors.New("it waits for ranks that no Pod starts")
	case entry.balancing() == "":
		return nil
	case p.has("--headless"):
		return errors.New("a remote engine must not be headless in external or hybrid mode")
	case p.has(multiPort) && (p.has(hybrid) || p.has(external)):
		return errors.New("cannot use more than one data parallel load balancing mode")
	case p.has(multiPort) && p.number("--data-parallel-size-local", 0) < 2:
		return errors.New("it requires --data-parallel-size-local >= 2")
	case size%nodes != 0:
		return fmt.Errorf("%d ranks cannot be divided among %d nodes", size, nodes)
	case first != node*local:
		return fmt.Errorf("rank %d is taken", first)
	case local*nodes != size:
		return fmt.Errorf("it waits for %d ranks that no Pod starts", size-local*nodes)
	}
	return nil
}

// ranksStayIdle is the harm that the Gateway does not call all ports of a role replica. A Service has one port of its entry Pod.
var ranksStayIdle = inEachEngine(func(w *world, entry *process) error {
	size, reached := entry.number("--data-parallel-size", 1), entry.localRanks()
	if settings := w.backend().Balancing; settings != nil && settings.Ranks != nil {
		reached = 0
		for _, port := range settings.Ranks.Ports {
			if port.Replica == entry.pod.Name {
				reached += port.Count
			}
		}
	}
	if reached < size {
		return fmt.Errorf("only %d of %d ranks get requests", reached, size)
	}
	return nil
})
