package dra

import (
	resourcev1 "k8s.io/api/resource/v1"
)

// Alternatives returns the subrequests that can satisfy a device request, in order of preference. An unset count
// becomes 1, which is the API server's default.
func Alternatives(request *resourcev1.DeviceRequest) []resourcev1.DeviceSubRequest {
	var all []resourcev1.DeviceSubRequest
	if e := request.Exactly; e != nil {
		all = append(all, resourcev1.DeviceSubRequest{
			DeviceClassName: e.DeviceClassName, Selectors: e.Selectors, AllocationMode: e.AllocationMode, Count: e.Count,
			Tolerations: e.Tolerations, Capacity: e.Capacity,
		})
	}
	all = append(all, request.FirstAvailable...)
	for i := range all {
		all[i].Count = max(1, all[i].Count)
	}
	return all
}

// GPUCount returns how many GPUs a container gets from the named request of a ResourceClaim, or from all of its
// requests if request is "". It counts only the DeviceClasses that IsGPUClass accepts. isKnown is false if the number
// depends on the node, as with allocationMode All or alternatives of different sizes.
func GPUCount(spec *resourcev1.ResourceClaimSpec, request string) (n int64, isKnown bool) {
	for i := range spec.Devices.Requests {
		r := &spec.Devices.Requests[i]
		if request != "" && request != r.Name {
			continue
		}
		var first int64
		for j, alternative := range Alternatives(r) {
			var count int64
			if IsGPUClass(alternative.DeviceClassName) {
				count = alternative.Count
			}
			if j > 0 && count != first || count > 0 && alternative.AllocationMode == resourcev1.DeviceAllocationModeAll {
				return 0, false
			}
			first = count
		}
		n += first
	}
	return n, true
}
