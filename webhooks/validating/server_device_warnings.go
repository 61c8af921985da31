package validating

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/engine"
)

const limitsFields = "spec.resources.limits, *Template.spec.containers[].resources.limits"

var (
	warnNoGPU = newRule(Rule{
		ID: "gpu-missing", Effect: Warns, Field: limitsFields,
		Requirement: "the engine uses parallel workers, but its container does not request any devices",
		Example:     "tensorParallelSize: 4 without nvidia.com/gpu",
		Fix:         "request a GPU for each worker, unless they run on CPUs",
	})
	warnFewDevices = newRule(Rule{
		ID: "device-count", Effect: Warns, Field: limitsFields,
		Requirement: "the container requests fewer devices than the engine has parallel workers",
		Example:     "tensorParallelSize: 4 with habana.ai/gaudi: 1",
		Fix:         "request a device for each worker, unless one device counts as several",
	})
	warnIdleGPUs = newRule(Rule{
		ID: "engine-idle-gpus", Effect: Warns, Field: limitsFields,
		Requirement: "the engine uses only as many GPUs as the product of its parallel sizes",
		Example:     "--tensor-parallel-size=8 in two Pods with nvidia.com/gpu: 8",
		Fix:         "raise the sizes, which count the GPUs of all Pods, or request fewer",
	})
)

// podsOfRanks returns the number of Pods among which the ranks of a server are divided, or 0 if that is unknown.
func podsOfRanks(s server, layout engine.Layout) int {
	switch {
	case s.Pods > 1 && !layout.HasOwnCluster && (s.hasPlugin || layout.Nodes == s.Pods):
		return s.Pods
	case s.Pods <= 1 && !layout.MaySpread:
		return 1
	default:
		return 0
	}
}

// neededGPUs returns how many devices one Pod needs at least. It is 1 if ranks can be on other nodes.
func neededGPUs(s server, layout engine.Layout) int {
	ranks, _ := layout.Sizes.Product()
	if pods := podsOfRanks(s, layout); pods > 0 {
		return max(1, ranks/pods)
	}
	return 1
}

// idleGPUWarnings reports, at the field that requests them, the GPUs of a Pod that the engine does not use.
func idleGPUWarnings(s server, gpus int, path *field.Path) []Warning {
	layout := s.Layout()
	pods, needed := podsOfRanks(s, layout), neededGPUs(s, layout)
	if needed >= gpus || pods == 0 || layout.WorldSize != needed*pods {
		return nil
	}
	return []Warning{warnIdleGPUs.warn(path, "raise the product from %d to %d, or request %d in each Pod", layout.WorldSize, gpus*pods, needed)}
}

// deviceWarnings compares the parallel sizes with the devices of a Pod.
func deviceWarnings(s server) []Warning {
	if s.HasUncountedDevices() {
		return nil
	}
	layout, limits := s.Layout(), s.containerPath.Child("resources", "limits")
	resource, gpus := s.GPUs()
	if idle := idleGPUWarnings(s, gpus, limits.Key(string(resource))); idle != nil {
		return idle
	}
	needed, devices := neededGPUs(s, layout), gpus
	if gpus == 0 {
		for _, name := range engine.Devices(s.Container()) {
			limit := s.Container().Resources.Limits[name]
			devices = max(devices, int(limit.Value()))
		}
	}
	isRefused := gpus > 0 && (s.hasPlugin && layout.WorldSize > 0 || s.service != nil && len(validateGPUs(s.service, s.podPath)) > 0)
	switch {
	case needed <= max(devices, 1), isRefused:
		return nil
	case devices == 0:
		return []Warning{warnNoGPU.warn(limits, "add a limit such as nvidia.com/gpu: %d, unless the workers run on CPUs", needed)}
	default:
		return []Warning{warnFewDevices.warn(limits, "request %d instead of %d, unless one device counts as several", needed, devices)}
	}
}
