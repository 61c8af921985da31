package images

import "testing"

func TestOnlyAKnownTagHasFacts(t *testing.T) {
	for reference, want := range map[string]Image{
		VLLM.Name: VLLM,
		"registry.example.com:5000/hub/" + SGLang.Name: SGLang,
		VLLMForCUDA12.Name + "@sha256:0123":            VLLMForCUDA12,
		"lmsysorg/sglang:v1.0.1":                       previousSGLang,
		VLLM.Name + "-slim":                            {},
		"my-" + VLLM.Name:                              {},
		"vllm/vllm-openai:latest":                      {},
		"":                                             {},
	} {
		if got := Find(reference); got != want {
			t.Errorf("Find(%q) = %+v, want %+v", reference, got, want)
		}
	}
}
