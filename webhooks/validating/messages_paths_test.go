package validating_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func withPaths(models int, paths ...string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	for i := range models {
		*ms.Spec.GatewayRef.Models = append(*ms.Spec.GatewayRef.Models, fmt.Sprint(i))
	}
	ms.Spec.GatewayRef.Paths = new(append([]string{}, paths...))
	return ms
}

// engine returns a model whose server has a command and variables such as "A=1". One without "=" comes from a Secret.
func engine(paths *[]string, command string, variables ...string) *workloadv1alpha1.ModelServing {
	ms := withModels()
	ms.Spec.GatewayRef.Paths = paths
	server := &ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0]
	server.Command = []string{"sh", "-c", command}
	for _, text := range variables {
		name, value, plain := strings.Cut(text, "=")
		v := corev1.EnvVar{Name: name, Value: value}
		if !plain {
			v.ValueFrom = &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{Key: "key"}}
		}
		server.Env = append(server.Env, v)
	}
	return ms
}

const otherController = "example.com/gateway"

func pathMessages() []messageCase {
	own := controlledBy(names.GatewayController)
	foreign := engine(&[]string{"/v1"}, "vllm serve", "VLLM_ALLOW_RUNTIME_LORA_UPDATING=True")
	foreign.Spec.GatewayRef.TransferParams = workloadv1alpha1.TransferParamsRemove
	besideModel := besideQwen("default")
	besideModel.ControllerName = otherController
	return []messageCase{
		createdIn("malformed paths", withPaths(0, "/v1", "/v1/", "", "v1", "/v1/*", "/v1/.*", "*", "/v1/responses/{id}", "https://llm.example.com/v1", "/slots?id=1",
			"/v1//models", "/v1/..", "/v1 ", "/v1%2Fmodels", "/%76%31", "/mod\u00e8le", "/a\r\nb", "/100%", "/"+strings.Repeat("x", 1024)), own),
		createdIn("no paths", withPaths(0), own),
		createdIn("more paths than an HTTPRoute has room for", withPaths(43, "/v1", "/tokenize", "/detokenize"), own),
		createdIn("an engine with a key, the development mode, runtime adapters and a prefix",
			engine(nil, "VLLM_SERVER_DEV_MODE=1 vllm serve --api_key=$KEY --root-path /llm", "VLLM_ALLOW_RUNTIME_LORA_UPDATING=true"), own),
		createdIn("what only Gangway's data plane can keep from an engine", foreign, controlledBy(otherController)),
		createdIn("a default with paths beside a model on another implementation", withPaths(0, "/v1"), besideModel),
		{"a VLLMService with a key from a Secret", func() (field.ErrorList, []validating.Warning) {
			v := qwen()
			v.Spec.Env = engine(nil, "", "VLLM_API_KEY").Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Env
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com"}
			return validating.VLLMService(v, own)
		}},
		{"a VLLMService with a malformed path", func() (field.ErrorList, []validating.Warning) {
			v := qwen()
			v.Spec.GatewayRef = &aiinfrav1alpha1.GatewayReference{Name: "llm", SectionName: "http", Host: "llm.example.com", Paths: &[]string{"v1/"}}
			return validating.VLLMService(v, own)
		}},
	}
}

func TestOperatorPathsBelowAPrefixAreWarnedOf(t *testing.T) {
	for name, c := range map[string]struct {
		model *workloadv1alpha1.ModelServing
		want  int
	}{
		"vLLM":                   {engine(nil, "vllm serve --root_path=/llm"), 1},
		"SGLang":                 {engine(nil, "sglang serve m --host 0.0.0.0 --port 8000 --fastapi-root-path /llm"), 1},
		"llama.cpp":              {engine(nil, "llama-server --api-prefix /llm"), 1},
		"a variable":             {engine(nil, "llama-server", "LLAMA_ARG_API_PREFIX=/llm"), 1},
		"a variable in a script": {engine(nil, "LLAMA_ARG_API_PREFIX=/llm llama-server"), 1},
		"a variable of a Secret": {engine(nil, "llama-server", "LLAMA_ARG_API_PREFIX"), 1},
		"the prefix is listed":   {engine(&[]string{"/health", "/llm/"}, `vllm serve --root-path "/llm"`), 1},
		"its parent is listed":   {engine(&[]string{"/v1"}, "llama-server", "LLAMA_ARG_API_PREFIX=/v1/llm"), 1},
		"other paths are listed": {engine(&[]string{"/llm/v1", "/ll"}, "vllm serve --root-path /llm"), 0},
		"all paths are open":     {engine(&[]string{"/"}, "vllm serve --root-path /llm"), 0},
		"an empty prefix":        {engine(nil, "llama-server", "LLAMA_ARG_API_PREFIX="), 0},
	} {
		errs, warnings := createdIn(name, c.model, controlledBy(names.GatewayController)).validate()
		if len(errs) > 0 || len(warnings) != c.want || strings.Count(fmt.Sprint(warnings), "under a prefix") != c.want {
			t.Errorf("%s: got %v and %v, want %d warnings", name, errs, warnings, c.want)
		}
	}
}

func TestPathsAreAccepted(t *testing.T) {
	own := controlledBy(names.GatewayController)
	for _, c := range []messageCase{
		createdIn("all kinds of prefixes", withPaths(0, "/", "/v1/", "/v1/a:b@c", "/.well-known", "/mod%C3%A8le", "/"+strings.Repeat("x", 1023)), own),
		createdIn("a full HTTPRoute", withPaths(64, "/v1", "/tokenize"), own),
		createdIn("a default with paths beside a model", withPaths(0, "/v1"), besideQwen("default")),
		createdIn("an engine with paths", engine(&[]string{"/v1"}, "vllm serve --api-key k", "VLLM_SERVER_DEV_MODE=1", "VLLM_ALLOW_RUNTIME_LORA_UPDATING=1"), own),
		createdIn("variables that are off", engine(nil, "vllm serve", "VLLM_API_KEY=", "VLLM_SERVER_DEV_MODE=0", "VLLM_ALLOW_RUNTIME_LORA_UPDATING=False"), own),
		createdIn("the key of another engine", engine(nil, "llama-server --api-key k"), own),
	} {
		if errs, warnings := c.validate(); len(errs)+len(warnings) > 0 {
			t.Errorf("%s: %v, %v", c.name, errs, warnings)
		}
	}
}
