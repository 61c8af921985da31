package engine

import "testing"

func TestVLLMShutdownSupport(t *testing.T) {
	for image, want := range map[string]Support{
		"vllm/vllm-openai:v0.18.0":                 Supported,
		"vllm/vllm-openai:v0.100.1-cu130":          Supported,
		"vllm/vllm-openai:v1.0.0":                  Supported,
		"vllm/vllm-openai:v0.33.0@sha256:0a1b":     Supported,
		"registry.example:5000/vllm-cpu:0.19.0rc1": Supported,
		"vllm/vllm-openai:v0.17.1":                 Unsupported,
		"vllm/vllm-openai:v0.6.3.post1":            Unsupported,
		"vllm/vllm-openai":                         SupportUnknown,
		"vllm/vllm-openai:latest":                  SupportUnknown,
		"vllm/vllm-openai@sha256:0a1b":             SupportUnknown,
		"registry.example/vllm:25.09-py3":          SupportUnknown,
		"registry.example/vllm-cuda:3.2.2":         SupportUnknown,
		"registry.example/vllm-openai:v2":          SupportUnknown,
		"vllm.example:5000/server:v0.20.0":         SupportUnknown,
	} {
		if got := VLLMShutdownSupport(image); got != want {
			t.Errorf("VLLMShutdownSupport(%q) = %d, want %d", image, got, want)
		}
	}
}
