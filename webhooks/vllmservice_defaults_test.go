package webhooks_test

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// The real kubectl runs, because the webhook depends on what it and the API server record of a manifest.
func TestApplyWarnsOnceOfTheSmallDefaults(t *testing.T) {
	const (
		manifest = `apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {name: %s}
spec: {image: "vllm/vllm-openai:v0.36.0", modelPath: Qwen/Qwen3-0.6B, modelName: qwen, resources: {limits: {nvidia.com/gpu: 1}}, %s}`
		both = "engineArgs: {omit: [maxModelLen, maxNumSeqs]}"
	)
	c := sharedCluster(t)
	kubeconfig := c.KubeConfig(t, "admin", "system:masters")
	for _, mode := range []string{"--server-side=false", "--server-side=true"} {
		namespace := c.Namespace(t, nil)
		for _, step := range []struct{ name, fields, advice string }{
			{"silent", "", both},
			{"silent", "replicas: 2", ""},
			{"silent", both, ""},
			{"explicit", "engineArgs: {maxModelLen: 4096, maxNumSeqs: 8}", ""},
			{"half", "engineArgs: {maxModelLen: 9000, omit: [dtype]}", "engineArgs: {omit: [dtype, maxNumSeqs]}"},
			{"half", "engineArgs: {maxNumSeqs: 64}", "engineArgs: {omit: [maxModelLen]}"},
		} {
			apply := exec.CommandContext(t.Context(), c.Environment.ControlPlane.KubectlPath,
				"apply", mode, "--kubeconfig", kubeconfig, "--cache-dir=", "--validate=false", "-n", namespace, "-f", "-")
			apply.Stdin = strings.NewReader(fmt.Sprintf(manifest, step.name, step.fields))
			out, err := apply.CombinedOutput()
			if err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			_, rest, _ := strings.Cut(string(out), "let vLLM choose with ")
			if advice, _, _ := strings.Cut(rest, "\n"); advice != step.advice {
				t.Errorf("%s %+v: got %s", mode, step, out)
			}
		}
	}
}
