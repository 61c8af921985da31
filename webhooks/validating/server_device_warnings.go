package validating

import (
	"fmt"
	"slices"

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
		ID: "device-count", Effect: Warns, Field: limitsFields + ", " + claimsFields,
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

// podsOfRanks returns the number of Pods across which a server's parallel ranks are divided, or 0 if that is unknown.
func podsOfRanks(s server, layout engine.Layout) int {
	switch {
	case s.hasPlugin && layout.WorldSize > 0, s.Pods > 1 && !layout.HasOwnCluster && (s.hasPlugin || layout.Nodes == s.Pods):
		return s.Pods
	case s.Pods <= 1 && !layout.MaySpread:
		return 1
	default:
		return 0
	}
}

// neededGPUs returns the minimum number of devices that one Pod needs for its ranks. It returns 1 if an unknown number
// of ranks can run on other nodes.
func neededGPUs(s server, layout engine.Layout) int {
	ranks, _ := layout.Sizes.Product()
	if pods := podsOfRanks(s, layout); pods > 0 {
		return max(1, ranks/pods)
	}
	return 1
}

// orLowerSizes returns the advice to lower the parallel sizes. It returns "" if the Pod has one GPU and its flags require at least two
// ranks in each Pod.
func orLowerSizes(s *engine.Server, gpus int, sizes string) string {
	if s.Ranks().Ports == engine.PortForEachRank && gpus == 1 {
		return ""
	}
	return adviceLower + sizes
}

// wholeGPUs returns how many GPUs a server gets from a device plugin and from claims, or 0 if they cannot be counted.
func wholeGPUs(s *engine.Server, state ClusterState) int {
	_, requested := s.GPUs()
	claimed, _ := claimedGPUs(s, state)
	return max(requested, claimed)
}

// gpuPath returns the path of the field that sets a server's number of GPUs.
func gpuPath(s server, state ClusterState) *field.Path {
	resources := s.containerPath.Child("resources")
	switch resource, _ := s.GPUs(); {
	case resource != "":
		return resources.Child("limits").Key(string(resource))
	case claimsGPUs(s, state):
		return resources.Child("claims")
	default:
		return resources.Child("limits")
	}
}

// idleGPUWarnings reports the GPUs that the servers of one role do not use.
func idleGPUWarnings(servers []server, state ClusterState) (warnings []Warning) {
	for _, s := range servers {
		layout, gpus := s.Layout(), wholeGPUs(s.Server, state)
		pods, needed := podsOfRanks(s, layout), neededGPUs(s, layout)
		if needed >= gpus || pods == 0 || layout.WorldSize != needed*pods {
			continue
		}
		fix := fmt.Sprintf("request %d in each Pod", needed)
		// All Pods run the same number of ranks, so larger sizes would not fit a Pod that has fewer GPUs.
		if !slices.ContainsFunc(servers, func(other server) bool { return wholeGPUs(other.Server, state) < gpus }) {
			fix = fmt.Sprintf("raise the product from %d to %d, or %s", layout.WorldSize, gpus*pods, fix)
		}
		warnings = append(warnings, warnIdleGPUs.warn(gpuPath(s, state), "%s", fix))
	}
	return warnings
}

// shortageWarnings reports a Pod that has fewer devices than parallel workers.
func shortageWarnings(s server, l roleLayout) []Warning {
	if failures := claimedGPUFailures(s, l); len(failures) > 0 {
		return []Warning{failures[0].Warning}
	}
	claimed, isKnown := claimedDevices(s.Server, l.state)
	if !isKnown || s.ReachesOtherDevices() {
		return nil
	}
	layout, limits := s.Layout(), s.containerPath.Child("resources", "limits")
	needed, devices := neededGPUs(s, layout), wholeGPUs(s.Server, l.state)
	if devices == 0 {
		for _, name := range engine.Devices(s.Container()) {
			limit := s.Container().Resources.Limits[name]
			devices = max(devices, int(limit.Value()))
		}
		devices += claimed
	}
	isRefused := s.service != nil && len(validateGPUs(s.service, s.podPath)) > 0
	switch {
	case needed <= max(devices, 1), isRefused:
		return nil
	case devices == 0:
		return []Warning{warnNoGPU.warn(limits, "add a limit such as nvidia.com/gpu: %d, unless the workers run on CPUs", needed)}
	case claimed > 0:
		claims := s.containerPath.Child("resources", "claims")
		return []Warning{warnFewDevices.warn(claims, "claim %d instead of %d, unless one device counts as several", needed, devices)}
	default:
		return []Warning{warnFewDevices.warn(limits, "request %d instead of %d, unless one device counts as several", needed, devices)}
	}
}
