package validating_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

const (
	officialImage = "vllm/vllm-openai:v0.33.0"
	withVLLM      = "plugins: [{name: vllm}]"
)

// modelOf returns a model with one role. Its container, and any further members of its spec, are YAML.
func modelOf(image, container, spec string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.Template = workloadv1alpha1.ServingGroup{}
	const form = "{template: {roles: [{name: a, entryTemplate: {spec: {containers: [{name: c, image: %q, %s}]}}}]}, %s}"
	if err := yaml.UnmarshalStrict(fmt.Appendf(nil, form, image, container, spec), &ms.Spec); err != nil {
		panic(err)
	}
	return ms
}

func serviceOf(spec string) *aiinfrav1alpha1.VLLMService {
	return qwen(func(v *aiinfrav1alpha1.VLLMService) {
		if err := yaml.UnmarshalStrict([]byte("{"+spec+"}"), &v.Spec); err != nil {
			panic(err)
		}
	})
}

func newModel(name string, ms *workloadv1alpha1.ModelServing) messageCase {
	return createdIn(name, ms, controlledBy(names.GatewayController))
}

func editedModel(name string, old, ms *workloadv1alpha1.ModelServing) messageCase {
	return messageCase{name, func() (field.ErrorList, []validating.Warning) {
		return validating.ModelServingUpdate(ms, old, controlledBy(names.GatewayController))
	}}
}

// ignoringPlugins gives a model the status of a release that ignored its plugins.
func ignoringPlugins(ms *workloadv1alpha1.ModelServing) *workloadv1alpha1.ModelServing {
	plain, _, _, err := revision.Resolve(engineplugin.WithoutPlugins(ms), nil)
	if err != nil {
		panic(err)
	}
	ms.Status.UpdateRevision = plain.Labels[names.LabelRevision]
	return ms
}

func serverMessages() []messageCase {
	vllm := func(container string) *workloadv1alpha1.ModelServing { return modelOf(officialImage, container, "") }
	return []messageCase{
		engineCase("the variables of a LeaderWorkerSet", "sglang", engineRole("a", 1,
			`args: [m, --tp=16, --nnodes=$(LWS_GROUP_SIZE), --node-rank=$(LWS_WORKER_INDEX), "--dist-init-addr=$(LWS_LEADER_ADDRESS):20000"]`+eightGPUs), ""),
		newModel("variables without a value", vllm("args: [$(MODEL_PATH), --seed=$SEED, --tokenizer=$(TOKENIZER)]")),
		newModel("a word for a number", vllm("args: [m, -tp=auto]")),
		newModel("a shell without a script", vllm("command: [sh, -c], args: [vllm, serve, m]")),
		newModel("no subcommand", vllm("command: [vllm], args: [--model=m]")),
		newModel("no model and no plugin", modelOf("i", "command: [sglang, serve, --host=0.0.0.0, --port=8000]", "")),
		newModel("SGLang on its default host", modelOf("i", "command: [sglang, serve, m, --port=8000]", "")),
		newModel("another port than the route's", vllm("args: [m, --port=9000]")),
		newModel("a name that the engine lacks", modelOf(officialImage, "args: [m]", "gatewayRef: {models: [chat]}")),
		editedModel("an edit that cannot start", vllm("args: [m]"), vllm("args: [m, --node-rank=$(LWS_WORKER_INDEX)]")),
	}
}

func rulesOf(errs field.ErrorList, warnings []validating.Warning) (rules []string) {
	for _, err := range errs {
		rules = append(rules, "error "+err.Origin)
	}
	for _, w := range warnings {
		rules = append(rules, w.Rule)
	}
	return rules
}

// Each row is tried as a new object and as an edit of one that runs: in a VLLMService, and in a ModelServing with and without the plugin.
func TestChecksOfTheCommandApplyToBothKinds(t *testing.T) {
	const refused = "error edit-cannot-start"
	for _, tc := range []struct {
		args, more, rule string
		cannotStart      bool
	}{
		{args: "--seed=$(SEED)", more: "env: [{name: SEED, value: '1'}]"},
		{args: "--seed=$(SEED)", more: "envFrom: [{configMapRef: {name: c}}]"},
		{args: "--response-role=$$(ROLE), --root=$(KUBERNETES_SERVICE_HOST)"},
		{args: "--seed=$(SEED)", rule: "variable-not-replaced"},
		{args: "--seed=$(A)", more: "env: [{name: A, value: $(B)}, {name: B, value: '1'}]", rule: "variable-not-replaced"},
		{args: "-pp=$(INJECTED_BY_A_POLICY)", rule: "variable-not-replaced"},
		{args: "-pp=$(LWS_GROUP_SIZE)", more: "envFrom: [{configMapRef: {name: c}}]", rule: "variable-not-replaced"},
		{args: "-pp=$(LWS_GROUP_SIZE)", rule: "variable-not-replaced", cannotStart: true},
		{args: "-pp, '${SIZE}'", rule: "variable-not-replaced", cannotStart: true},
		{args: "-pp=two", rule: "engine-flag-number", cannotStart: true},
		{args: "--seed 1", rule: "arguments-in-one-string", cannotStart: true},
		{args: "-O 3", rule: "arguments-in-one-string"},
		{args: "--response-role, --a b", rule: "arguments-in-one-string"},
		{args: "--dtype=bf16", rule: "engine-dtype", cannotStart: true},
		{args: "--host=localhost", more: "readinessProbe: {}", rule: "engine-localhost"},
		{args: "--config=/c.yaml", rule: "config-joined"},
		{args: "--seed=1", more: "resources: {limits: {nvidia.com/gpu: 2}}", rule: "engine-idle-gpus"},
		{args: "-pp=2", more: "resources: {limits: {nvidia.com/gpu: 0}}", rule: "gpu-missing"},
		{args: "-pp=2", more: "resources: {limits: {nvidia.com/gpu: 0, habana.ai/gaudi: 1}}", rule: "device-count"},
	} {
		const omit = "shutdownTimeoutSeconds: 60, engineArgs: {omit: [dtype, maxModelLen, maxNumSeqs]}, "
		v, container := serviceOf(omit+"extraArgs: ["+tc.args+"], "+tc.more), "args: [m, "+tc.args+"], "+tc.more
		results := map[string][2][]string{"VLLMService": {
			rulesOf(validating.VLLMService(v, installed)), rulesOf(validating.VLLMServiceUpdate(v, serviceOf(omit), installed)),
		}}
		for _, spec := range []string{"", withVLLM} {
			ms := modelOf(officialImage, container, spec)
			results["ModelServing "+spec] = [2][]string{
				rulesOf(newModel("", ms).validate()), rulesOf(editedModel("", modelOf(officialImage, "args: [m]", spec), ms).validate()),
			}
		}
		want := [2][]string{strings.Fields(tc.rule), strings.Fields(tc.rule)}
		if tc.cannotStart {
			want[1] = []string{refused}
		}
		for kind, got := range results {
			if !slices.Equal(got[0], want[0]) || !slices.Equal(got[1], want[1]) {
				t.Errorf("%s, %s %s: the new object and the edit get %q, want %q", kind, tc.args, tc.more, got, want)
			}
		}
	}
}

func TestSizesThatOnlyThisReleaseCountsAreWarnings(t *testing.T) {
	for _, spec := range []string{
		"extraArgs: [--prefill-context-parallel-size=2]",
		"extraArgs: [--pipeline-parallel=2]",
		"extraArgs: [-pp=$(SIZE)], env: [{name: SIZE, value: '2'}]",
	} {
		if got := rulesOf(validating.VLLMServiceUpdate(serviceOf(spec), qwen(), installed)); !slices.Equal(got, []string{"device-count"}) {
			t.Errorf("%s: got %q", spec, got)
		}
	}
}

func TestEditsOfWhatStartsTheEngine(t *testing.T) {
	const (
		refused = "error edit-cannot-start"
		plugin  = "plugins: [{name: sglang}], gatewayRef: null"
		module  = "command: [python3, -m, sglang.launch_server, --host=0.0.0.0, --port=8000]"
	)
	vllm := func(container string) *workloadv1alpha1.ModelServing { return modelOf(officialImage, container, "") }
	sglang := func(container, spec string) *workloadv1alpha1.ModelServing {
		return modelOf("lmsysorg/sglang:v1.0.1", container, spec)
	}
	withWorker := func(args string) *workloadv1alpha1.ModelServing {
		ms := modelOf(officialImage, "args: [m, -pp=2], resources: {limits: {nvidia.com/gpu: 1}}", withVLLM)
		role := &ms.Spec.Template.Roles[0]
		role.WorkerReplicas, role.WorkerTemplate = 1, role.EntryTemplate.DeepCopy()
		role.WorkerTemplate.Spec.Containers[0].Args = strings.Fields(args)
		return ms
	}
	runs := vllm("args: [m]")
	for name, tc := range map[string]struct {
		old, ms *workloadv1alpha1.ModelServing
		want    string
	}{
		"vLLM's entrypoint twice":    {runs, vllm("args: [vllm, serve, m]"), refused},
		"the same with the plugin":   {runs, modelOf(officialImage, "args: [vllm, serve, m]", withVLLM), refused},
		"its subcommand twice":       {runs, vllm("args: [serve, m]"), refused},
		"a shell as its model":       {runs, vllm("args: [sh, -c, vllm serve m]"), refused},
		"an image without one":       {runs, modelOf("own/vllm", "args: [vllm, serve, m]", ""), ""},
		"SGLang loses its plugin":    {sglang("args: [/model]", plugin), sglang("args: [/model]", "gatewayRef: null"), refused},
		"SGLang loses its command":   {sglang(module+", args: [--model-path=m]", ""), sglang("args: [--model-path=m]", ""), refused},
		"SGLang loses its model":     {sglang(module+", args: [--model-path=m]", ""), sglang(module, ""), refused},
		"SGLang gets a program":      {sglang(module+", args: [--model-path=m]", ""), sglang("args: [/app/run]", ""), "engine-command"},
		"an ignored plugin goes":     {ignoringPlugins(sglang("args: [/app/run]", plugin)), sglang("args: [/app/run]", "gatewayRef: null"), "engine-command"},
		"a shell gets only Python":   {runs, vllm("command: [sh, -c], args: [python3, -m, vllm.entrypoints.openai.api_server, --model=m]"), refused},
		"a wrapper may cope":         {runs, vllm("command: [/start.sh, vllm, serve, m, -r, $RANK]"), "variable-not-replaced"},
		"the plugin's wait does not": {withWorker("m -pp=2"), withWorker("m -pp=2 --node-rank=$(LWS_WORKER_INDEX)"), refused},
		"a policy sets those of LWS": {vllm("args: [m, -r=$(LWS_WORKER_INDEX)]"), vllm("args: [m, -n=$(LWS_GROUP_SIZE)]"), "variable-not-replaced"},
		"a variable moves to envFrom": {
			vllm("args: [m, -n=$(LWS_GROUP_SIZE)], env: [{name: LWS_GROUP_SIZE, value: '1'}]"),
			vllm("args: [m, -n=$(LWS_GROUP_SIZE)], envFrom: [{configMapRef: {name: c}}]"), "variable-not-replaced",
		},
	} {
		if got := strings.Join(rulesOf(editedModel(name, tc.old, tc.ms).validate()), ","); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestEditsKeepAModelAbleToStart(t *testing.T) {
	const (
		refused  = "error edit-cannot-start"
		weights  = "weights: {model: org/m, claimName: models}"
		lws      = "args: [m, -pp=$(LWS_GROUP_SIZE)]"
		oldImage = "vllm/vllm-openai:v0.11.0"
	)
	vllm := func(container, spec string) *workloadv1alpha1.ModelServing {
		return modelOf(officialImage, container, spec)
	}
	ignored := func(container, spec string) *workloadv1alpha1.ModelServing {
		return ignoringPlugins(modelOf("llm:1", container, spec))
	}
	for name, tc := range map[string]struct {
		old, ms *workloadv1alpha1.ModelServing
		want    string
	}{
		"its variable goes":        {vllm("args: [m, -tp=$(TP)], env: [{name: TP, value: '1'}]", ""), vllm("args: [m, -tp=$(TP)]", ""), refused},
		"its weights go":           {vllm("args: [$(MODEL_PATH)]", weights), vllm("args: [$(MODEL_PATH)]", ""), refused},
		"an image that is too old": {vllm("args: [m, --shutdown-timeout=9]", ""), modelOf(oldImage, "args: [m, --shutdown-timeout=9]", ""), refused},
		"it has the fault already": {vllm(lws, ""), vllm(lws, "replicas: 5"), "variable-not-replaced"},
		"an entrypoint may cope":   {modelOf("own/vllm", "args: [m]", ""), modelOf("own/vllm", lws, ""), "variable-not-replaced"},
		"a script may cope":        {vllm("args: [m]", ""), vllm("command: [sh, -c, 'vllm serve m -r $LWS_WORKER_INDEX']", ""), "variable-not-replaced"},
		"a script calls a program": {vllm("args: [m]", ""), vllm("command: [sh, -c, 'vllm serve m --seed $(nproc) -r ${LWS_WORKER_INDEX:-0}']", ""), ""},

		"ignored plugin: a new image":   {ignored("", withVLLM), modelOf("llm:2", "", withVLLM), "engine-model"},
		"ignored plugin: its arguments": {ignored(lws, withVLLM), modelOf("llm:2", lws, withVLLM), refused},
		"ignored plugin: more replicas": {ignored("", withVLLM), modelOf("llm:1", "", withVLLM+", replicas: 5"), "engine-model"},
		"ignored plugin: it is removed": {ignored("", withVLLM), modelOf("llm:2", "", ""), ""},
		"a plugin that is in effect":    {modelOf("llm:1", "args: [m]", withVLLM), modelOf("llm:2", "args: [m]", withVLLM), ""},
	} {
		if got := strings.Join(rulesOf(editedModel(name, tc.old, tc.ms).validate()), ","); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
