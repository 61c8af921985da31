package vllm

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// containerWith returns the container of a VLLMService with some fields of its spec, in YAML.
func containerWith(t *testing.T, fields string) corev1.Container {
	t.Helper()
	v := &v1alpha1.VLLMService{Spec: v1alpha1.VLLMServiceSpec{Image: "vllm/vllm-openai:v0.36.0", ModelPath: "/m", ModelName: "m"}}
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), &v.Spec); err != nil {
		t.Fatal(err)
	}
	return Deployment(v).Spec.Template.Spec.Containers[0]
}

func TestVLLMReportsCachedTokens(t *testing.T) {
	for fields, want := range map[string]bool{
		"":                                   true,
		"image: vllm/vllm-openai":            true,
		"image: 'mirror/vllm-cpu:v0.9.1'":    true,
		"image: own, command: [vllm, serve]": true,
		// These may not start with the flag.
		"image: 'vllm/vllm-openai:v0.6.3'": false,
		"image: own":                       false,
		// The user has decided, or may have.
		"extraArgs: [--no-enable-prompt-tokens-details]":            false,
		"extraArgs: [--enable_prompt_tokens_details]":               false,
		"extraArgs: [--config, /c.yaml]":                            false,
		"command: [vllm, serve, --no-enable-prompt-tokens-details]": false,
	} {
		if args := containerWith(t, fields).Args; slices.Contains(args, "--enable-prompt-tokens-details") != want {
			t.Errorf("%s: got %v, want the flag: %t", fields, args, want)
		}
	}
}

func TestDataParallelRanksHaveAsLongAsTheProbe(t *testing.T) {
	const ranks = "extraArgs: [-dp, '2'], "
	for fields, want := range map[string][]string{
		"":    nil,
		ranks: {"3600"},
		ranks + "startupProbe: {failureThreshold: 720}":                  {"7200"},
		ranks + "env: [{name: VLLM_ENGINE_READY_TIMEOUT_S, value: '5'}]": {"5"},
	} {
		var got []string
		for _, v := range containerWith(t, fields).Env {
			if v.Name == "VLLM_ENGINE_READY_TIMEOUT_S" {
				got = append(got, v.Value)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", fields, got, want)
		}
	}
}
