package validating_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// spellingMessages are for values that mean something other than their author thinks.
func spellingMessages() []messageCase {
	cases := []messageCase{
		{"lists and command lines in one string", func() (field.ErrorList, []validating.Warning) {
			ms := gangwaytesting.MakeModelServing("llm").Replicas(2).Role(gangwaytesting.MakeRole("main").Obj()).GatewayRef("gw", "http", "llm.example.com").Obj()
			ref, server := ms.Spec.GatewayRef, &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
			ref.Paths, ref.Models, ref.Aliases = &[]string{"/v1,/health"}, &[]string{"[qwen]", "a;b"}, &[]string{"chat,gpt-4o"}
			server.Command, server.Args = []string{"vllm serve"}, []string{"--port 8000"}
			ms.Spec.SchedulerName = "Volcano"
			return validating.ModelServing(ms, validating.ClusterState{})
		}},
		createdVLLM("paths in one string", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "gw", SectionName: "http", Host: "llm.example.com", Paths: &[]string{"/v1,", "/health /ping"}}
		}),
		createdVLLM("arguments in one string", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ExtraArgs = []string{
				"--seed 1", "-tp\u00a02", "--enforce-eager ", "--seed=1 --enforce-eager", "--enable-lora,--enforce-eager",
				`--hf-overrides '{"a": 1}'`, "\u2014enforce-eager", "--lora-modules", "a=/a b=/b", "--lora_modules=a=/a,b=/b",
			}
		}),
		createdVLLM("other spellings", func(v *aiinfrav1alpha1.VLLMService) {
			v.Spec.ModelName, v.Spec.EngineArgs.Dtype, v.Spec.SchedulerName = "qwen chat", "bf16", "default"
			v.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{TopologyKey: "zone,hostname"}}
		}),
	}
	for _, command := range [][]string{
		{"vllm"}, {"vllm", "serve", "Qwen/Qwen3-8B"}, {"/bin/sh", "-c"}, {"bash", "-ec", "vllm serve Qwen/Qwen3-8B"}, {"sh", "-c", `vllm serve "$@"`},
	} {
		cases = append(cases, createdVLLM(fmt.Sprintf("the command %q", command), func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Command = command }))
	}
	for _, spec := range []gangwayv1alpha1.AIServiceSpec{{Provider: "Anthropic"}, {Provider: "antropic"}, {Provider: "Ollama", Model: "qwen,llama"}} {
		cases = append(cases, messageCase{"AIService: " + spec.Provider, func() (field.ErrorList, []validating.Warning) {
			return nil, validating.Policy(&gangwayv1alpha1.AIService{Spec: spec}, validating.PolicyState{})
		}})
	}
	return cases
}

func TestCorrectCommandLinesGetNoWarning(t *testing.T) {
	for _, command := range [][]string{
		{"vllm", "serve"},
		{"python3", "-m", "vllm.entrypoints.openai.api_server"},
		{"bash", "/start.sh"},
		{"sh", "-c", `pip install --no-deps x && exec vllm serve "$@"`, "vllm"},
	} {
		v := qwen()
		v.Spec.Command = command
		v.Spec.ExtraArgs = []string{
			"--seed", "-1", `--hf-overrides={"a": " --b"}`, "--chat-template", "{{ a }} b, c", "--response-role=the assistant",
			"--lora-modules", `{"name": "a", "path": "/a"}`, "--collect-detailed-traces=model,worker",
		}
		v.Spec.InitContainers = []corev1.Container{{Command: []string{"sh", "-c", "fetch $0"}, Args: []string{"--retries 3"}}}
		if errs, warnings := validating.VLLMService(v, installed); len(errs)+len(warnings) > 0 {
			t.Errorf("%q: got %v and %v", command, errs, warnings)
		}
	}
}

func TestUnambiguousProvidersGetNoWarning(t *testing.T) {
	for _, spec := range []gangwayv1alpha1.AIServiceSpec{
		{}, {Provider: "anthropic"}, {Provider: "OpenAI"}, {Provider: "llama"}, {Provider: "Anthropic", Format: "openai-compat"},
	} {
		if warnings := validating.Policy(&gangwayv1alpha1.AIService{Spec: spec}, validating.PolicyState{}); len(warnings) > 0 {
			t.Errorf("%q: got %v", spec.Provider, warnings)
		}
	}
}
