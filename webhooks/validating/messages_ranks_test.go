package validating_test

import (
	"fmt"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func serving(engine, flags string) string {
	return fmt.Sprintf("command: [%s, serve], args: [m, --host=0.0.0.0, --port=8000, %s]%s", engine, flags, eightGPUs)
}

func inShell(script string) string { return fmt.Sprintf("command: [sh, -c, %q]%s", script, eightGPUs) }

func roleWithWorkers(workers int, entry, worker string) string {
	return fmt.Sprintf("{name: a, workerReplicas: %d, entryTemplate: %s, workerTemplate: %s},", workers, engineTemplate(entry), engineTemplate(worker))
}

func withoutPlugin(name, roles string) messageCase {
	ms := engineModel("vllm", roles, "")
	ms.Spec.Plugins = nil
	return newModel(name, ms)
}

func sameInAllPods(name string, workers int, container string) messageCase {
	return withoutPlugin(name, roleWithWorkers(workers, container, container))
}

func serviceWithFlags(name, flags string) messageCase {
	return messageCase{name, func() (field.ErrorList, []validating.Warning) {
		return validating.VLLMService(serviceOf("extraArgs: ["+flags+"]"), controlledBy(names.GatewayController))
	}}
}

const ownRanks = "-dp=16, -dpl=8, -dpa=$(ENTRY_ADDRESS)"

func rankMessages() []messageCase {
	return []messageCase{
		vllmCase("two Pods start half of the data-parallel ranks", 1, serving("vllm", "-dp=16, -dpl=4")),
		vllmCase("data-parallel ranks that the nodes cannot share", 1, "args: [m, -dp=3, -tp=2]"),
		vllmCase("more workers would contradict --nnodes", 1, serving("vllm", "-tp=32, --nnodes=2")),
		vllmCase("--nnodes asks for workers whose GPUs would be idle", 1, serving("vllm", "-tp=16, --nnodes=4")),
		vllmCase("a port for each rank, and one GPU", 0, "args: [m, -dp=2, -dpm], resources: {limits: {nvidia.com/gpu: 1}}"),
		vllmCase("a port for each rank, and a local size of 1", 1, serving("vllm", "-dp=16, -dpl=1, -dpm")),
		ownWorkerCase("no Pod has node rank 0", serving("vllm", "-tp=16, -r=1"), serving("vllm", "-tp=16, -r=1")),
		ownWorkerCase("a node rank out of range", serving("vllm", "-tp=16"), serving("vllm", "-tp=16, --node_rank, '2'")),
		ownWorkerCase("the same product of other sizes", serving("vllm", "-tp=16"), serving("vllm", "-tp=8, -pp=2")),
		ownWorkerCase("a worker without its first rank", serving("vllm", ownRanks), serving("vllm", ownRanks+", --headless")),
		withoutPlugin("workers with the same first rank", roleWithWorkers(2, serving("vllm", ownRanks+", -dp=24"), serving("vllm", ownRanks+", -dp=24, -dpr=8, --headless"))),
		sameInAllPods("nodes without ranks", 1, serving("sglang", "--tp=16, --nnodes=2")),
		withoutPlugin("a headless worker without nodes", roleWithWorkers(1, serving("vllm", "-tp=16"), serving("vllm", "-tp=16, --headless"))),
		sameInAllPods("ranks without nodes", 1, serving("sglang", "--tp=16, --node-rank=$(WORKER_INDEX)")),
		sameInAllPods("too few Pods for the nodes", 1, serving("vllm", "-tp=32, -n4, -r=$(WORKER_INDEX)")),
		sameInAllPods("nodes that cannot share the ranks", 2, serving("sglang", "--tp=16, --nnodes=3, --node-rank=$(WORKER_INDEX)")),
		sameInAllPods("copies of SGLang's model without the plugin", 1, serving("sglang", "--tp=8, --dp=2, --nnodes=2, --node-rank=$(WORKER_INDEX)")),
		sameInAllPods("a script with one rank for all Pods", 1, inShell("RANK=0; exec vllm serve m -tp 16 -n $GROUP_SIZE -r $RANK")),
		sameInAllPods("one rank in each Pod, and too few Pods without the plugin", 1, serving("vllm", "-dp=4, -tp=8, -dpn=$(WORKER_INDEX)")),
		serviceWithFlags("a VLLMService that waits for another node", "--nnodes=2"),
		serviceWithFlags("a VLLMService that waits for data-parallel ranks", "-dp=2, -dpl=1"),
		serviceWithFlags("a VLLMService with a rank beyond those of its peers", "-dp=2, -dpn=2, -dpa=head"),
	}
}

func TestCompleteOrUnknownRanksGetNoWarning(t *testing.T) {
	const head = "-tp=16, -n=2, --master-addr=head"
	expectNoFindings(t,
		sameInAllPods("SGLang on three nodes", 2, serving("sglang", "--tp=8, --pp=3, --nnodes=$(GROUP_SIZE), --node-rank=$(WORKER_INDEX)")),
		sameInAllPods("separate servers", 1, serving("vllm", "-dp=8")),
		sameInAllPods("one rank in each Pod", 2, serving("vllm", "-dp=3, -tp=8, -dpn=$(WORKER_INDEX), -dpa=$(ENTRY_ADDRESS)")),
		sameInAllPods("a rank from a variable", 1, serving("sglang", "--tp=16, --nnodes=2, --node-rank=$(RANK)")+", env: [{name: RANK, value: $(WORKER_INDEX)}]"),
		sameInAllPods("a rank from a file", 1, serving("vllm", "-tp=16, -n=2, --config, /c.yaml")),
		sameInAllPods("a rank that a script computes", 1, inShell("exec vllm serve m -tp 16 -n 2 -r ${HOSTNAME##*-}")),
		sameInAllPods("a script that runs another program on workers", 1, inShell("if [ $WORKER_INDEX = 0 ]; then vllm serve m -tp 16 -n 2 -r 0; else /join; fi")),
		withoutPlugin("a value without a separator", roleWithWorkers(1, serving("vllm", "-tp=16, -n2"), serving("vllm", "-tp=16, -n2, -r1, --headless"))),
		withoutPlugin("nodes in two roles", engineRole("a", 0, serving("vllm", head))+engineRole("b", 0, serving("vllm", head+", -r=1, --headless"))),
		withoutPlugin("an entry Pod without ranks", roleWithWorkers(1, serving("vllm", ownRanks+", -dp=8, -dpl=0"), serving("vllm", ownRanks+", -dp=8, --headless"))),
		withoutPlugin("Pods with different numbers of ranks", roleWithWorkers(1, serving("vllm", ownRanks+", -dp=12"), serving("vllm", ownRanks+", -dp=12, -dpl=4, -dpr=8, --headless"))),
		vllmCase("a data-parallel rank on two nodes", 3, serving("vllm", "-dp=2, -tp=16")),
		vllmCase("ranks that Ray places", 0, serving("vllm", "-dp=16, -dpl=8, --data-parallel-backend=ray")),
	)
}

func TestEditsThatEarlierReleasesAcceptedStayValid(t *testing.T) {
	model := func(workers int, flags string) *workloadv1alpha1.ModelServing {
		return engineModel("vllm", engineRole("a", workers, serving("vllm", flags)), "")
	}
	for _, c := range []messageCase{
		editedModel("an edit loses ranks", model(1, "-dp=16, -dpl=8"), model(1, "-dp=16, -dpl=4")),
		editedModel("an edit changes only the advice of an old error", model(0, "-tp=8, --nnodes=2"), model(0, "-tp=16, --nnodes=2")),
	} {
		errs, warnings := c.validate()
		if len(errs) > 0 || !slices.ContainsFunc(warnings, func(w validating.Warning) bool { return slices.Contains(layoutRules, w.Rule) }) {
			t.Errorf("%s: got %v and %v, want only warnings", c.name, errs, warnings)
		}
	}
}
