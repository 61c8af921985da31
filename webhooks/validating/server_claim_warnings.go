package validating

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/engine"
)

const claimsFields = "spec.resources.claims, *Template.spec.containers[].resources.claims"

var warnClaimedGPUs = newRule(Rule{
	ID: "claim-gpu-count", Effect: Warns, Field: claimsFields,
	Requirement: "the container claims fewer GPUs than the engine has parallel workers",
	Example:     "--tensor-parallel-size=4 with a ResourceClaimTemplate for 2 GPUs",
	Fix:         "claim a GPU for each worker, or lower the sizes",
})

var warnClaimUnused = newRule(Rule{
	ID: "resource-claim-unused", Effect: Warns, Field: "spec.resourceClaims[], *Template.spec.resourceClaims[]",
	Requirement: "a container receives a claim's devices only if its resources.claims lists the claim",
	Example:     "resourceClaims: [{name: gpu}] without resources.claims",
	Fix:         "add its name to resources.claims",
})

// claimUseWarnings reports the first DRA resource claim in each Pod that no container lists. Such a Pod reserves
// devices that it cannot use.
func claimUseWarnings(state ClusterState, servers ...server) (warnings []Warning) {
	for _, s := range servers {
		used := map[string]bool{}
		for _, container := range slices.Concat(s.pod.InitContainers, s.pod.Containers) {
			for _, claim := range container.Resources.Claims {
				used[claim.Name] = true
			}
		}
		for i, claim := range s.pod.ResourceClaims {
			// For a ModelServing, report only GPU claims. Its Pods can also claim network interfaces, which work
			// without a reference from a container.
			if !used[claim.Name] && (s.service != nil || hasGPUs(claimSpec(s.pod, claim.Name, state))) {
				warnings = append(warnings, warnClaimUnused.warn(s.podPath.Child("resourceClaims").Index(i), "add {name: %q} to resources.claims", clip(claim.Name)))
				break
			}
		}
	}
	return warnings
}

// hasGPUs reports whether a DRA resource claim is known to request GPUs.
func hasGPUs(spec *resourcev1.ResourceClaimSpec) bool {
	if spec == nil {
		return false
	}
	count, _ := dra.GPUCount(spec, "")
	return count > 0
}

// computeDomainClassPrefix is the name prefix of NVIDIA's DeviceClasses for multi-node NVLink, whose devices are not
// GPUs.
const computeDomainClassPrefix = "compute-domain-"

// claimedGPUs returns the number of GPUs that a server with resource claims gets, including those from a device
// plugin. isKnown is false for a server without claims, and for one that might have other accelerators.
func claimedGPUs(s *engine.Server, state ClusterState) (gpus int, isKnown bool) {
	container := s.Container()
	if len(container.Resources.Claims) == 0 || s.ReachesOtherDevices() {
		return 0, false
	}
	for _, name := range engine.Devices(container) {
		switch limit := container.Resources.Limits[name]; {
		case slices.Contains(dra.WholeGPUResources, name):
			gpus += int(limit.Value())
		case dra.IsGPUResource(name), strings.Contains(string(name), "gpu"):
			return 0, false // The limit is for other accelerators, for parts of GPUs, or for their memory.
		}
	}
	for _, use := range container.Resources.Claims {
		spec := claimSpec(&s.Template().Spec, use.Name, state)
		if spec == nil || slices.ContainsFunc(spec.Devices.Requests, hasOtherClass) {
			return 0, false
		}
		count, isKnown := dra.GPUCount(spec, use.Request)
		if !isKnown {
			return 0, false
		}
		if !isRedundant(use, container) {
			gpus += int(count)
		}
	}
	return gpus, gpus > 0
}

// isRedundant reports whether use names one request of a claim that the container also lists as a whole. Such an entry
// adds no devices.
func isRedundant(use corev1.ResourceClaim, container *corev1.Container) bool {
	return use.Request != "" && slices.Contains(container.Resources.Claims, corev1.ResourceClaim{Name: use.Name})
}

// claimSpec returns the device requests behind the Pod's named resource claim. It returns nil if the Pod has no such
// claim, or if its template or ResourceClaim could not be read.
func claimSpec(pod *corev1.PodSpec, name string, state ClusterState) *resourcev1.ResourceClaimSpec {
	for _, claim := range pod.ResourceClaims {
		switch {
		case claim.Name != name:
		case claim.ResourceClaimTemplateName != nil:
			return state.ResourceClaimTemplates[*claim.ResourceClaimTemplateName]
		default:
			return state.ResourceClaims[ptr.Deref(claim.ResourceClaimName, "")]
		}
	}
	return nil
}

// hasOtherClass reports whether a request might be for accelerators other than whole GPUs, such as MIG instances or TPUs.
// Administrators can also define classes with any name.
func hasOtherClass(request resourcev1.DeviceRequest) bool {
	for _, alternative := range dra.Alternatives(&request) {
		class := alternative.DeviceClassName
		if !dra.IsWholeGPUClass(class) && !strings.HasPrefix(class, computeDomainClassPrefix) {
			return true
		}
	}
	return false
}

// claimedDevices returns the maximum number of devices, of any class except compute domains, that a server can get from its claims.
func claimedDevices(s *engine.Server, state ClusterState) (total int, isKnown bool) {
	for _, use := range s.Container().Resources.Claims {
		if isRedundant(use, s.Container()) {
			continue
		}
		spec := claimSpec(&s.Template().Spec, use.Name, state)
		if spec == nil {
			return 0, false
		}
		for i := range spec.Devices.Requests {
			request, most := &spec.Devices.Requests[i], int64(0)
			for _, alternative := range dra.Alternatives(request) {
				switch {
				case use.Request != "" && use.Request != request.Name, strings.HasPrefix(alternative.DeviceClassName, computeDomainClassPrefix):
				case alternative.AllocationMode == resourcev1.DeviceAllocationModeAll:
					return 0, false
				default:
					most = max(most, alternative.Count)
				}
			}
			total += int(most)
		}
	}
	return total, true
}

// claimsGPUs reports whether any of a server's claims is known to request GPUs.
func claimsGPUs(s server, state ClusterState) bool {
	return slices.ContainsFunc(s.Container().Resources.Claims, func(use corev1.ResourceClaim) bool { return hasGPUs(claimSpec(s.pod, use.Name, state)) })
}

// claimedGPUFailures reports a server whose parallel sizes need more GPUs than it gets with its DRA claims. Earlier
// releases accepted any claim, so a shortage is a warning like every startupFailure, and only an edit that introduces
// it is rejected.
func claimedGPUFailures(s server, l roleLayout) []startupFailure {
	gpus, isKnown := claimedGPUs(s.Server, l.state)
	if !isKnown {
		return nil
	}
	layout := s.Layout()
	needed := neededGPUs(s, layout)
	if gpus >= needed {
		return nil
	}
	verb := "request"
	if claimsGPUs(s, l.state) {
		verb = "claim"
	}
	return []startupFailure{{
		Warning: warnClaimedGPUs.warn(gpuPath(s, l.state), "%s needs %d in each Pod, but it %ss %d: %[3]s %[2]d GPUs%[5]s%[6]s",
			clip(layout.Sizes.String()), needed, verb, gpus, l.orSetWorkers(", ", layout.WorldSize/gpus), orLowerSizes(s.Server, gpus, "parallel sizes")),
		value:     fmt.Sprintf("%d of %d", gpus, needed),
		isCertain: s.IsCertain() && layout.WorldSize > 0 && (s.Pods > 1 || !layout.MaySpread),
	}}
}

// addedClaimedGPUFailures returns the shortages of claimed GPUs that an edit introduces and that are certain to prevent
// startup. A model that already has a shortage can still be changed in other ways.
func addedClaimedGPUFailures(state ClusterState, servers, old []server) (added []startupFailure) {
	isOld := map[string]bool{}
	for _, s := range old {
		for _, failure := range claimedGPUFailures(s, roleLayout{state: state}) {
			isOld[failure.value] = true
		}
	}
	for _, s := range servers {
		added = append(added, claimedGPUFailures(s, s.layoutIn(state))...)
	}
	return slices.DeleteFunc(added, func(failure startupFailure) bool { return !failure.isCertain || isOld[failure.value] })
}
