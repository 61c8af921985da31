package vllmspec

import (
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

func TestTakesPositionalModel(t *testing.T) {
	for command, want := range map[string]bool{
		"vllm/vllm-openai":                             true,
		"vllm/vllm-openai:v0.12.0":                     true,
		"mirror.example/vllm/vllm-openai:v1.0.0-cu130": true,
		"mirror.example/vllm/vllm-openai:latest":       false,
		"vllm/vllm-openai:v0.11.0":                     false,
		"vllm/vllm-openai:v0.9.2":                      false,
		"vllm/vllm-openai@sha256:00":                   false,
		"vendor.example/vllm:v0.33.0":                  false,
		"vllm/vllm-openai:v0.33.0 --model=m":           false,
	} {
		words := strings.Fields(command)
		if got := TakesPositionalModel(&v1alpha1.VLLMServiceSpec{Image: words[0], ModelPath: "m", ExtraArgs: words[1:]}); got != want {
			t.Errorf("%s: got %t", command, got)
		}
	}
}

func TestCommandDecidesHowTheModelIsPassed(t *testing.T) {
	for _, tc := range []struct {
		image      string
		command    []string
		positional bool
	}{
		{"vendor/engine:1", []string{"vllm", "serve"}, true},
		{"vendor/engine:1", []string{"tini", "--", "/opt/venv/bin/vllm", "serve"}, true},
		{"vendor/engine:1", []string{"sh", "-c", `ulimit -n 65536; exec vllm serve "$@"`, "vllm"}, true},
		{"vllm/vllm-openai:v0.36.0", []string{"python3", "-m", "vllm.entrypoints.openai.api_server"}, false},
		{"vllm/vllm-openai:v0.36.0", []string{"/start.sh"}, false},
	} {
		spec := &v1alpha1.VLLMServiceSpec{Image: tc.image, Command: tc.command, ModelPath: "Qwen/Qwen3-0.6B"}
		if got := TakesPositionalModel(spec); got != tc.positional {
			t.Errorf("%q: got %t, want %t", tc.command, got, tc.positional)
		}
	}
}
