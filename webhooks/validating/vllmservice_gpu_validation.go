package validating

import (
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/vllm"
)

var (
	ruleGPUCount = newRule(Rule{
		ID: "gpu-count", Effect: Rejects, Field: "spec.resources.limits",
		Requirement: "vLLM needs as many GPUs as the product of its tensor, pipeline and data parallel sizes",
		Example:     "tensorParallelSize: 4 with nvidia.com/gpu: 1",
		Fix:         "request that many, or lower the sizes; use a ModelServing for several nodes",
	})
	warnNoGPU = newRule(Rule{
		ID: "gpu-missing", Effect: Warns, Field: "spec.resources.limits",
		Requirement: "vLLM has parallel workers, but its container requests no device",
		Example:     "tensorParallelSize: 4 without nvidia.com/gpu",
		Fix:         "request a GPU for each worker, unless they run on CPUs",
	})
	warnFewDevices = newRule(Rule{
		ID: "device-count", Effect: Warns, Field: "spec.resources.limits",
		Requirement: "vLLM has more parallel workers than its container requests devices",
		Example:     "tensorParallelSize: 4 with habana.ai/gaudi: 1",
		Fix:         "request a device for each worker, unless one device counts as several",
	})
	warnClaimUnused = newRule(Rule{
		ID: "resource-claim-unused", Effect: Warns, Field: "spec.resourceClaims[]",
		Requirement: "vLLM gets the devices of a claim only if resources.claims names it",
		Example:     "resourceClaims: [{name: gpu}] without resources.claims",
		Fix:         "add its name to resources.claims",
	})
)

// vllmServer returns the server of a VLLMService.
func vllmServer(s *aiinfrav1alpha1.VLLMServiceSpec) *engine.Server {
	return engine.Read(&vllm.Deployment(&aiinfrav1alpha1.VLLMService{Spec: *s}).Spec.Template.Spec)
}

// neededGPUs returns how many one Pod needs at least for some parallel sizes. It is 1 if ranks can be on other nodes.
func neededGPUs(layout engine.Layout) int {
	if layout.MaySpread {
		return 1
	}
	ranks, _ := layout.Sizes.Product()
	return ranks
}

// validateGPUs counts only the sizes that released versions refuse an object for: numbers, after the whole name of the tensor,
// pipeline or data parallel size, in a field or in extraArgs. The others lead to a warning.
func validateGPUs(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	resource, gpus := vllmServer(s).GPUs()
	layout := vllmServer(&aiinfrav1alpha1.VLLMServiceSpec{EngineArgs: s.EngineArgs, ExtraArgs: s.ExtraArgs}).Layout()
	layout.Sizes = slices.DeleteFunc(layout.Sizes, func(size engine.ParallelSize) bool {
		_, err := strconv.Atoi(size.Written.Value)
		return err != nil || size.Names[0] == engine.VLLMContextSizeFlag || !slices.Contains(size.Names, size.Written.Name)
	})
	if needed := neededGPUs(layout); gpus > 0 && gpus < needed {
		limit := s.Resources.Limits[resource]
		return field.ErrorList{ruleGPUCount.invalid(spec.Child("resources", "limits").Key(string(resource)), limit.String(),
			"request %d, or lower the sizes; use a ModelServing for several nodes", needed)}
	}
	return nil
}

func gpuWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) []Warning {
	used := map[string]bool{}
	for _, claim := range s.Resources.Claims {
		used[claim.Name] = true
	}
	for i, claim := range s.ResourceClaims {
		if !used[claim.Name] {
			return []Warning{warnClaimUnused.warn(spec.Child("resourceClaims").Index(i), "add {name: %q} to resources.claims", clip(claim.Name))}
		}
	}
	server := vllmServer(s)
	if _, gpus := server.GPUs(); gpus > 0 || server.HasUncountedDevices() {
		return nil
	}
	var devices int
	for _, name := range engine.Devices(server.Container()) {
		devices = max(devices, int(s.Resources.Limits.Name(name, "").Value()))
	}
	switch needed, limits := neededGPUs(server.Layout()), spec.Child("resources", "limits"); {
	case needed <= max(devices, 1):
		return nil
	case devices == 0:
		return []Warning{warnNoGPU.warn(limits, "add for example nvidia.com/gpu: %d, unless they run on CPUs", needed)}
	default:
		return []Warning{warnFewDevices.warn(limits, "request %d instead of %d, unless one device counts as several", needed, devices)}
	}
}
