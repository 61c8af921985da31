package validating

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/devices"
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

// claimUseWarnings reports the first claim of a Pod that no container lists. Such a Pod holds devices that it cannot use.
func claimUseWarnings(s server, state ClusterState) []Warning {
	used := map[string]bool{}
	for _, container := range slices.Concat(s.pod.InitContainers, s.pod.Containers) {
		for _, claim := range container.Resources.Claims {
			used[claim.Name] = true
		}
	}
	for i, claim := range s.pod.ResourceClaims {
		// The Pods of a ModelServing can also claim network interfaces, which work without a container's reference.
		if !used[claim.Name] && (s.service != nil || hasGPUs(claimSpec(s.pod, claim.Name, state))) {
			return []Warning{warnClaimUnused.warn(s.podPath.Child("resourceClaims").Index(i), "add {name: %q} to resources.claims", clip(claim.Name))}
		}
	}
	return nil
}

// hasGPUs reports whether a claim is known to request GPUs.
func hasGPUs(spec *resourcev1.ResourceClaimSpec) bool {
	if spec == nil {
		return false
	}
	count, _ := devices.GPUCount(spec, "")
	return count > 0
}

// computeDomainClassPrefix begins the names of NVIDIA's classes for multi-node NVLink, whose devices are not GPUs.
const computeDomainClassPrefix = "compute-domain-"

// claimedGPUs returns the number of GPUs that a server with resource claims gets, including those from a device
// plugin. isKnown is false for a server without claims, which deviceWarnings checks.
func claimedGPUs(s server, state ClusterState) (gpus int, isKnown bool) {
	container := s.Container()
	if len(container.Resources.Claims) == 0 || s.ReachesOtherDevices() {
		return 0, false
	}
	for _, name := range engine.Devices(container) {
		switch limit := container.Resources.Limits[name]; {
		case strings.HasSuffix(string(name), "/gpu"):
			gpus += int(limit.Value())
		case strings.Contains(string(name), "gpu"), strings.Contains(string(name), "/mig-"):
			return 0, false // The limit is for parts of GPUs or for their memory.
		}
	}
	for _, use := range container.Resources.Claims {
		spec := claimSpec(s.pod, use.Name, state)
		if spec == nil || slices.ContainsFunc(spec.Devices.Requests, hasUnknownClass) {
			return 0, false
		}
		count, isKnown := devices.GPUCount(spec, use.Request)
		if !isKnown {
			return 0, false
		}
		// A container can list a whole claim and also one of its requests, which adds no devices.
		if use.Request == "" || !slices.Contains(container.Resources.Claims, corev1.ResourceClaim{Name: use.Name}) {
			gpus += int(count)
		}
	}
	return gpus, gpus > 0
}

// claimSpec returns nil if the Pod has no claim with that name, or if its template or ResourceClaim could not be read.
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

// hasUnknownClass reports whether a request might be for GPUs although its class does not say so. Administrators can
// define classes with any name.
func hasUnknownClass(request resourcev1.DeviceRequest) bool {
	for _, alternative := range devices.Alternatives(&request) {
		if class := alternative.DeviceClassName; !devices.IsGPUClass(class) && !strings.HasPrefix(class, computeDomainClassPrefix) {
			return true
		}
	}
	return false
}

// claimFaults compares the parallel sizes with the claimed GPUs. Earlier releases accepted any claim, so a shortage is
// a warning like every startFault, and only an edit that introduces it is rejected.
func claimFaults(state ClusterState, servers ...server) (faults []startFault) {
	for _, s := range servers {
		gpus, isKnown := claimedGPUs(s, state)
		if !isKnown {
			continue
		}
		layout := s.Layout()
		needed := neededGPUs(s, layout)
		if gpus >= needed {
			continue
		}
		faults = append(faults, startFault{
			Warning: warnClaimedGPUs.warn(s.containerPath.Child("resources", "claims"),
				"%s needs %d in each Pod, but it claims %d: claim %[2]d GPUs, or lower the parallel sizes", clip(layout.Sizes.String()), needed, gpus),
			value:     fmt.Sprintf("%d of %d", gpus, needed),
			isCertain: s.IsCertain() && layout.WorldSize > 0,
		})
	}
	return faults
}

// claimedGPUWarnings reports servers that claim too few GPUs, or GPUs that they do not use.
func claimedGPUWarnings(state ClusterState, servers ...server) (warnings []Warning) {
	for _, s := range servers {
		warnings = append(warnings, claimUseWarnings(s, state)...)
		for _, fault := range claimFaults(state, s) {
			warnings = append(warnings, fault.Warning)
		}
		if gpus, isKnown := claimedGPUs(s, state); isKnown {
			warnings = append(warnings, idleGPUWarnings(s, gpus, s.containerPath.Child("resources", "claims"))...)
		}
	}
	return warnings
}

// addedClaimFaults returns the certain shortages that an edit introduces. A model that already has a shortage can
// still be changed in other ways.
func addedClaimFaults(state ClusterState, servers, old []server) []startFault {
	before := claimFaults(state, old...)
	return slices.DeleteFunc(claimFaults(state, servers...), func(fault startFault) bool {
		return !fault.isCertain || slices.ContainsFunc(before, func(old startFault) bool { return old.value == fault.value })
	})
}
