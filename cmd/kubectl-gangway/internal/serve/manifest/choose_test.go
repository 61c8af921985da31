package manifest

import "testing"

func TestObjectNames(t *testing.T) {
	for repository, want := range map[string]string{
		"Qwen/Qwen2.5-7B": "qwen2-5-7b",
		"org/01_model":    "model-01-model",
		"org/_":           "model",
		"org/vLLM":        "model-vllm",
		"RedHatAI/Mistral-Small-3.1-24B-Instruct-2503-quantized.w4a16": "mistral-small-3-1-24b-instruc-quantized-w4a16",
	} {
		if got := objectName(repository); got != want {
			t.Errorf("%s gets the name %q, want %q", repository, got, want)
		}
	}
}
