package validating_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func TestBothKindsHaveTheSameRulesForWeights(t *testing.T) {
	longest := strings.Repeat("a", 96)
	for _, c := range []struct {
		format, err      string
		valid, malformed []string
	}{
		{
			"model: %q", "weights-model spec.weights.model",
			[]string{"gpt2", "Qwen/Qwen2.5-1.5B-Instruct", "_a/b_", "a.b/c", "a/b", "hf_team/hf_model", longest + "/" + longest},
			[]string{"..", "a/..", "../a", "a/b/c", "a//b", "a/", "a--b/c", "a/b..c", "-a/b", "a/b.", "a/b.git", "a/café", "a/$(id)", "a\\b", "a/b\n", "a/b" + longest},
		},
		{
			"revision: %q", "weights-revision spec.weights.revision",
			[]string{"main", "v1.0", "refs/pr/1", "4.0bpw", "step1000-tokens4B", "gptq+4", strings.Repeat("ab", 20)},
			[]string{"..", "a/../b", "/main", "main/", "a//b", ".a", "a/.b", "-a", "a b", "main\n", "a?b", "a\\b", "a.lock", "@", "a@{1}", "a\u200b"},
		},
		{
			"include: [%q]", "weights-include spec.weights.include[0]",
			[]string{"*", "**/*.json", "original/", "model-0000[1-4]-of-?????.bin", ".gitattributes", "a..b", "my model.gguf"},
			[]string{"", " ", "/", "/etc/*", "..", "a/../../b", "./a", "a//b", `a\b`, "a\n"},
		},
	} {
		check := func(value string, want ...string) {
			weights := fmt.Sprintf(c.format, value)
			t.Run(weights, func(t *testing.T) {
				ms := servingWithWeights(weights, "")
				errs, warnings := validating.ModelServing(ms, installed)
				expectResult(t, errs, warnings, want, nil)
				errs, warnings = validating.VLLMService(qwen(usingWeights(fmt.Sprintf("modelPath: %q, weights: {%s}", ms.Spec.Weights.Model, weights))), installed)
				expectResult(t, errs, warnings, want, nil)
			})
		}
		for _, value := range c.valid {
			check(value)
		}
		for _, value := range c.malformed {
			check(value, c.err)
		}
	}
}

func TestMessagesAboutWeightsRepeatNoCredential(t *testing.T) {
	token := "hf_" + strings.Repeat("Hush", 8) + "ab"
	for _, value := range []string{
		token, "Bearer " + token, "https://" + token + "@hub.example/a/b", "https://me:Hush@hub.example/a/b", "https://me:Hu/sh@Hush@hub.example/a/b",
		"https://me:12/Hush@hub.example/a/b", "me:Hush@hub.example/a/b", "https://hub.example/a/b?token=Hush", "s3://key:Hush/Hush@bucket/a", "a/b@" + token,
	} {
		for _, spec := range []string{
			"modelPath: %q", "weights: {model: %q}", "weights: {revision: %q}", "weights: {claimName: %q}", "weights: {secretName: %q}", "weights: {image: %q}",
			"weights: {additional: [{model: %q}]}", "weights: {additional: [{model: a/b, revision: %q}]}",
		} {
			spec = fmt.Sprintf(spec, value)
			errs, warnings := validating.VLLMService(qwen(usingWeights(spec)), installed)
			if messages := fmt.Sprint(errs, warnings); len(errs) == 0 || strings.Contains(messages, "Hush") {
				t.Errorf("%s: want an error without the credential, got %s", spec, messages)
			}
		}
	}
}

func TestSoundSourcesOfWeightsGetNoWarning(t *testing.T) {
	for _, container := range []string{
		"args: [$(MODEL_PATH), --served-model-name, Qwen/Qwen3-8B, --revision=main]",
		`command: [sh, -c, "vllm serve ${MODEL_PATH} --tokenizer $MODEL_PATH --chat-template examples/tools.jinja"]`,
		`args: [--model=$(MODEL_PATH)/a.gguf, --lora-modules, team/sql=/data/sql, '{"name": "a/b", "path": "/a", "base_model_name": "Qwen/Qwen3-8B"}']`,
		`args: [$(MODEL_PATH), --speculative-config, '{"model": "ngram"}']`,
		`args: [$(MODEL_PATH), --tokenizer=a/b], env: [{name: HF_HUB_OFFLINE, value: "0"}]`,
	} {
		errs, warnings := validating.ModelServing(servingWithWeights("", container), installed)
		expectResult(t, errs, warnings, nil, nil)
	}
	for _, spec := range []string{
		"", "storage: {pvcName: adapters, mountPath: /adapters}", "extraArgs: [--model=$(MODEL_PATH)/a.gguf]",
		"weights: {additional: [{model: a/b}]}, extraArgs: [--tokenizer=a/b], env: [{name: HF_HOME, value: /data}]",
		"volumes: [{name: gangway-weights, persistentVolumeClaim: {claimName: models}}]",
		"volumeMounts: [{name: a, mountPath: /gangway/caches}, {name: a, mountPath: /gangway/volumes}]",
		"weights: null, modelPath: /gangway/volume/a, volumes: [{name: gangway-weights}], volumeMounts: [{name: a, mountPath: /gangway/volume}]",
		"weights: null, modelPath: s3://bucket/qwen", "weights: null, modelPath: gs://bucket/qwen, extraArgs: [--revision=v1]",
		"weights: null, modelPath: /oci/qwen, volumes: [{name: oci, image: {reference: qwen}}], volumeMounts: [{name: oci, mountPath: /oci}]",
	} {
		errs, warnings := validating.VLLMService(qwen(usingWeights(spec)), installed)
		expectResult(t, errs, warnings, nil, nil)
	}
}

// The workers that a plugin derives have no template in the manifest, so a warning must not name one.
func TestWeightsWithAnEnginePlugin(t *testing.T) {
	unused := []string{"weights-unused spec.template.roles[0].entryTemplate.spec.containers[0]"}
	for _, c := range []struct {
		plugin, args string
		want         []string
	}{
		{"vllm", "--tensor-parallel-size=2", nil},
		{"vllm", "Qwen/Qwen3-8B, --tensor-parallel-size=2", unused},
		{"sglang", "--tp-size=2", nil},
		{"sglang", "--model-path=Qwen/Qwen3-8B, --tp-size=2", unused},
	} {
		ms := servingWithWeights("", "args: ["+c.args+"], resources: {limits: {nvidia.com/gpu: 1}}")
		setFields(&ms.Spec, "plugins: [{name: "+c.plugin+"}]")
		ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
		setFields(&ms.Spec.Template.Roles[0], "workerReplicas: 1, workerTemplate: null")
		errs, warnings := validating.ModelServing(ms, installed)
		expectResult(t, errs, warnings, nil, c.want)
	}
}

func TestClaimOfOneNodeGetsAWarningOnlyIfTheModelNeedsMore(t *testing.T) {
	serving := func(role *RoleWrapper) *ModelServingWrapper { return MakeModelServing("llm").Role(role.Obj()) }
	surgingRole := serving(MakeRole("a")).Rollout(workloadv1alpha1.RoleRollingUpdate).Obj()
	setFields(&surgingRole.Spec.Template.Roles[0], "maxSurge: 1")
	pin := func(p *workloadv1alpha1.PodTemplateSpec) {
		p.Spec.NodeSelector = map[string]string{corev1.LabelHostname: "gpu-1"}
	}
	for name, c := range map[string]struct {
		model metav1.Object
		cause string
	}{
		"one Pod":              {serving(MakeRole("a")).Obj(), ""},
		"groups":               {serving(MakeRole("a")).Replicas(2).Obj(), "2 replicas"},
		"replicas of a role":   {serving(MakeRole("a").Replicas(3)).Obj(), "3 replicas"},
		"roles":                {serving(MakeRole("a")).Role(MakeRole("b").Obj()).Obj(), "2 roles"},
		"workers":              {serving(MakeRole("a").Workers(1).Entry(pin)).Obj(), "workers"},
		"all on one node":      {serving(MakeRole("a").Workers(1).Entry(pin).Worker(pin)).Obj(), ""},
		"surge":                {serving(MakeRole("a")).MaxSurge("10%").Obj(), "a maxSurge"},
		"surge of a role":      {surgingRole, "a maxSurge"},
		"VLLMService":          {qwen(usingWeights("")), ""},
		"its surge by default": {qwen(usingWeights("strategy: {rollingUpdate: {maxUnavailable: 0}}")), "a maxSurge"},
		"an invalid strategy":  {qwen(usingWeights("strategy: {type: Recreate, rollingUpdate: {}}")), ""},
	} {
		claim := setFields(&corev1.PersistentVolumeClaim{}, "spec: {accessModes: [ReadWriteOnce, ReadOnlyMany]}")
		got := validating.WeightsClaim(c.model, "models", claim, "")
		if (len(got) == 0) != (c.cause == "") || !strings.Contains(fmt.Sprint(got), c.cause) {
			t.Errorf("%s: the warnings are %v, want the cause %q", name, got, c.cause)
		}
		if got := validating.WeightsClaim(c.model, "models", setFields(claim, "status: {accessModes: [ReadWriteMany]}"), ""); len(got) > 0 {
			t.Errorf("%s: a volume that all nodes can mount gets %v", name, got)
		}
	}
}
