package vllm

import (
	"slices"
	"strconv"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
)

// arguments returns the arguments for vLLM's OpenAI-compatible server, which is the entrypoint of vLLM's images.
// extraArgs come last, because vLLM uses the last value of a repeated flag.
func arguments(v *aiinfrav1alpha1.VLLMService, end termination) []string {
	e := v.Spec.EngineArgs
	args := []string{
		"--model", v.Spec.ModelPath,
		"--served-model-name", v.Spec.ModelName,
		"--port", itoa(port(v)),
	}
	if vllmspec.GetsCachedTokens(&v.Spec) {
		args = append(args, engine.VLLMCachedTokens.Words()...)
	}
	for _, arg := range vllmspec.DefaultedArgs(&e) {
		if !arg.Omitted {
			args = append(args, arg.Flag, arg.Value)
		}
	}
	if vllmspec.TakesPositionalModel(&v.Spec) {
		args = args[1:] // Without "--model", the path is the positional argument.
	}
	if e.GPUMemoryUtilization != "" {
		args = append(args, "--gpu-memory-utilization", e.GPUMemoryUtilization)
	}
	if e.TensorParallelSize != nil {
		args = append(args, "--tensor-parallel-size", itoa(*e.TensorParallelSize))
	}
	if e.PipelineParallelSize != nil {
		args = append(args, "--pipeline-parallel-size", itoa(*e.PipelineParallelSize))
	}
	if e.Quantization != "" {
		args = append(args, "--quantization", e.Quantization)
	}
	return slices.Concat(args, end.arguments(), v.Spec.ExtraArgs)
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }
