package capacity

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// This file counts ResourceClaims as pkg/quota/v1/evaluator/core/resource_claims.go of Kubernetes does. A full quota does not reject
// the Pod. It rejects the claim that Kubernetes then creates from the Pod's template, and the Pod stays Pending without a reason.

const keyOfAllClaims = "count/resourceclaims.resource.k8s.io"

// claimMeasure returns what a claim takes of a quota.
type claimMeasure func(*resourcev1.ResourceClaimSpec) int64

// parseClaimKey returns a nil measure if claims do not count against a key of a quota.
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
		// A quota on an extended resource also counts the claims for the class that provides this resource.
		name, isRequest := strings.CutPrefix(string(key), corev1.DefaultResourceRequestsPrefix)
		provider := d.Catalog.ClassFor(corev1.ResourceName(name))
		if !isRequest || provider == nil || provider.Spec.ExtendedResourceName == nil {
			return "", nil
		}
		class, resource = provider.Name, corev1.ResourceName(name)
	}
	return resource, func(spec *resourcev1.ResourceClaimSpec) int64 { return quotaUsage(spec, class) }
}

// quotaUsage returns the most devices of a class that a claim could get.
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

// takenByClaims returns what a Pod's own claims take. A shared claim counts whether or not the Pod exists.
func (d *DRA) takenByClaims(pod *corev1.Pod, measure claimMeasure) (sum int64) {
	for _, c := range d.claimsOf(pod) {
		if !c.isShared && c.spec != nil {
			sum += measure(c.spec)
		}
	}
	return sum
}

// withClaimUses adds the existing claims of a namespace to the uses of its Pods. countsPods means that these uses already include
// the extended resources for which the scheduler has created claims.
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
		} else if pod := d.pod(namespace, owner.Name, owner.UID); pod != nil { // Otherwise, the claim is about to be deleted.
			byPod[pod] += measure(&claim.Spec)
		}
	}
	for pod, amount := range byPod {
		// If the quota has rejected a Pod's claim, the Pod must not be listed as a user, or its request would count as already granted.
		if amount > 0 {
			uses = append(uses, limitUse{pod: pod, amount: amount})
		}
	}
	return uses
}

// BlocksClaims reports whether some existing Pods wait for something other than free devices: a missing template or class, or a quota
// that rejects their claims. A scheduler does not consider a Pod until its claims exist, so it reports nothing about most such Pods.
func (v View) BlocksClaims(pods []*corev1.Pod) bool {
	if v.DRA.problemOf(pods) != nil {
		return true
	}
	limit := v.Limits.FirstExceeded(pods)
	return limit != nil && limit.Kind == KindQuota
}
