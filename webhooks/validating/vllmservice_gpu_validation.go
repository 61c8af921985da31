package validating

import (
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

var ruleGPUCount = newRule(Rule{
	ID: "gpu-count", Effect: Rejects, Field: "spec.resources.limits",
	Requirement: "vLLM needs as many GPUs as the product of its tensor, pipeline and data parallel sizes",
	Example:     "tensorParallelSize: 4 with nvidia.com/gpu: 1",
	Fix:         "request that many, or lower the sizes; use a ModelServing for several nodes",
})

// validateGPUs rejects a VLLMService that requests fewer GPUs than its parallel sizes need. It counts only the sizes
// that earlier releases also rejected: literal numbers for the tensor, pipeline or data parallel size, set in a field
// or with an unabbreviated flag in extraArgs. Other sizes only cause a warning.
func validateGPUs(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	resource, gpus := vllmServer(s).GPUs()
	literal := vllmServer(&aiinfrav1alpha1.VLLMServiceSpec{EngineArgs: s.EngineArgs, ExtraArgs: s.ExtraArgs})
	layout := literal.Layout()
	layout.Sizes = slices.DeleteFunc(layout.Sizes, func(size engine.ParallelSize) bool {
		_, err := strconv.Atoi(size.Written.Value)
		return err != nil || size.Names[0] == engine.VLLMContextSizeFlag || !slices.Contains(size.Names, size.Written.Name)
	})
	if needed := neededGPUs(literal, layout); gpus > 0 && gpus < needed {
		limit := s.Resources.Limits[resource]
		return field.ErrorList{ruleGPUCount.invalid(spec.Child("resources", "limits").Key(string(resource)), limit.String(),
			"request %d, or lower the sizes; use a ModelServing for several nodes", needed)}
	}
	return nil
}
