package capacity

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// This file counts ResourceClaims against quotas in the same way as pkg/quota/v1/evaluator/core/resource_claims.go in
// Kubernetes. An exhausted quota does not reject the Pod. It rejects the claim that Kubernetes then creates from the
// Pod's template, and the Pod stays Pending without a reason.

const keyOfAllClaims = "count/resourceclaims.resource.k8s.io"

// claimMeasure returns how much of a quota's limit a ResourceClaim uses.
type claimMeasure func(*resourcev1.ResourceClaimSpec) int64

// parseClaimKey returns the resource that a ResourceQuota key limits, and a function that measures a ResourceClaim's
// usage of it. The function is nil if claims do not count against the key.
func (d *DRA) parseClaimKey(quota *corev1.ResourceQuotaSpec, key corev1.ResourceName) (corev1.ResourceName, claimMeasure) {
	if d == nil || len(quota.Scopes) > 0 || quota.ScopeSelector != nil {
		return "", nil
	}
	if key == keyOfAllClaims {
		return key, func(*resourcev1.ResourceClaimSpec) int64 { return 1 }
	}
	class, isClassKey := strings.CutSuffix(string(key), corev1.ResourceClaimsPerClass)
	resource := corev1.ResourceName(classPrefix + class)
	if !isClassKey {
		// A quota on an extended resource also counts the claims for the DeviceClass that provides this resource.
		name, isRequest := strings.CutPrefix(string(key), corev1.DefaultResourceRequestsPrefix)
		provider := d.Catalog.ClassFor(corev1.ResourceName(name))
		if !isRequest || provider == nil || provider.Spec.ExtendedResourceName == nil {
			return "", nil
		}
		class, resource = provider.Name, corev1.ResourceName(name)
	}
	return resource, func(spec *resourcev1.ResourceClaimSpec) int64 { return quotaUsage(spec, class) }
}

// quotaUsage returns the maximum number of devices of a DeviceClass that a ResourceClaim could get, which is what a
// quota charges for the claim.
func quotaUsage(spec *resourcev1.ResourceClaimSpec, class string) (sum int64) {
	for i := range spec.Devices.Requests {
		var most int64
		for _, alternative := range dra.Alternatives(&spec.Devices.Requests[i]) {
			if alternative.AllocationMode == resourcev1.DeviceAllocationModeAll {
				alternative.Count = resourcev1.AllocationResultsMaxSize
			}
			if alternative.DeviceClassName == class {
				most = max(most, min(alternative.Count, maxAmount))
			}
		}
		sum += most
	}
	return sum
}

// takenByClaims returns how much of a quota the Pod's own ResourceClaims use. Shared claims are left out, because they
// count against the quota whether or not the Pod exists.
func (d *DRA) takenByClaims(pod *corev1.Pod, measure claimMeasure) (sum int64) {
	for _, c := range d.claimsOf(pod) {
		if !c.isShared && c.spec != nil {
			sum += measure(c.spec)
		}
	}
	return sum
}

// withClaimUses adds the quota usage of a namespace's existing ResourceClaims to podUses, which is the usage of the
// namespace's Pods, and returns the result. countsPods is true if podUses already includes the extended resources for
// which the scheduler has created claims.
func (d *DRA) withClaimUses(podUses []limitUse, namespace string, measure claimMeasure, countsPods bool) (uses []limitUse) {
	byPod := map[*corev1.Pod]int64{}
	for _, u := range podUses {
		byPod[u.pod] += u.amount
	}
	for i := range d.Claims {
		claim := &d.Claims[i]
		if claim.Namespace != namespace || countsPods && claim.Annotations[resourcev1.ExtendedResourceClaimAnnotation] != "" {
			continue
		}
		owner := metav1.GetControllerOfNoCopy(claim)
		if owner == nil || owner.Kind != "Pod" || d.UnreadPods.has(namespace) {
			byPod[placeholder(claim)] = measure(&claim.Spec)
		} else if pod := d.pod(namespace, owner.Name, owner.UID); pod != nil { // If the Pod is gone, the claim is about to be deleted.
			byPod[pod] += measure(&claim.Spec)
		}
	}
	for pod, amount := range byPod {
		// If the quota has rejected a Pod's ResourceClaim, the Pod must not be listed as using the quota. Otherwise,
		// its request would count as already granted.
		if amount > 0 {
			uses = append(uses, limitUse{pod: pod, amount: amount})
		}
	}
	return uses
}

// BlocksClaims reports whether any of the existing Pods is waiting for something other than free devices, such as a
// missing template or DeviceClass, or a quota that rejects its ResourceClaims. A scheduler does not consider a Pod
// until its claims exist, so it reports nothing about most of these Pods.
func (v View) BlocksClaims(pods []*corev1.Pod) bool {
	if v.DRA.problemOf(pods) != nil {
		return true
	}
	limit := v.Limits.FirstExceeded(pods)
	return limit != nil && limit.Kind == KindQuota
}
