package capacity

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	resourcehelper "k8s.io/component-helpers/resource"
	"k8s.io/utils/ptr"
)

// This file counts ResourceQuota usage in the same way as pkg/quota/v1/evaluator/core/pods.go in Kubernetes.

// IsQuotaRefusal reports whether a message contains the words with which the API server rejects an object that exceeds
// a ResourceQuota. The text must be matched, because the ResourceQuota admission plugin does not set a typed cause.
func IsQuotaRefusal(message string) bool { return strings.Contains(message, quotaRefusal) }

// BeginsWithQuotaRefusal reports whether a rejection message begins with "exceeded quota". Unlike IsQuotaRefusal, it
// returns false for a rejection by a webhook or an admission policy, which begins with the webhook's or policy's name
// and may quote the same words.
func BeginsWithQuotaRefusal(reason string) bool { return strings.HasPrefix(reason, quotaRefusal) }

const quotaRefusal = "exceeded quota"

// keyOfAllPods is the ResourceQuota key that counts all Pod objects, including Pods that have finished.
const keyOfAllPods = "count/pods"

func (r *Rules) quotaLimits(pods []corev1.Pod) (limits []limit) {
	for i := range r.Quotas {
		quota := &r.Quotas[i]
		hard := quota.Status.Hard
		if len(hard) == 0 { // The quota controller has not processed this new quota yet.
			hard = quota.Spec.Hard
		}
		for _, key := range slices.Sorted(maps.Keys(hard)) {
			resource, measure := parseQuotaKey(key)
			claimed, measureClaim := r.DRA.parseClaimKey(&quota.Spec, key)
			if resource = cmp.Or(resource, claimed); resource != "" {
				l := Limit{KindQuota, quota.Namespace, quota.Name, key, resource, amountOf(resource, hard[key])}
				limits = append(limits, r.quotaLimit(l, quota, pods, measure, measureClaim))
			}
		}
	}
	return limits
}

// quotaLimit returns the limit for one key of a ResourceQuota, which counts Pods, their ResourceClaims, or both.
// measure or measureClaim is nil if the key does not count that kind of object.
func (r *Rules) quotaLimit(l Limit, quota *corev1.ResourceQuota, pods []corev1.Pod, measure func(*corev1.Pod) Amounts, measureClaim claimMeasure) limit {
	takenByPod := func(pod *corev1.Pod) int64 {
		if pod.Namespace != quota.Namespace || measure == nil {
			return 0
		}
		pod = r.afterAdmission(pod)
		if !isInScopes(pod, &quota.Spec) {
			return 0
		}
		return measure(pod)[l.Resource]
	}
	takes := func(pod *corev1.Pod) int64 {
		if pod.Namespace != quota.Namespace || measureClaim == nil {
			return takenByPod(pod)
		}
		return takenByPod(pod) + r.DRA.takenByClaims(pod, measureClaim)
	}
	return limit{Limit: l, takes: takes, uses: sync.OnceValue(func() []limitUse {
		uses, isComplete := r.usesOfQuota(quota.Namespace, pods, takenByPod), !r.UnreadPods.has(quota.Namespace) && l.Key != keyOfAllPods
		if measureClaim != nil {
			uses, isComplete = r.DRA.withClaimUses(uses, quota.Namespace, measureClaim, measure != nil), isComplete && !r.DRA.UnreadClaims.has(quota.Namespace)
		}
		if !isComplete {
			return withUnknownPods(uses, amountOf(l.Resource, quota.Status.Used[l.Key]))
		}
		return uses
	})}
}

// usesOfQuota computes a quota's usage from the namespace's Pods. If all Pods are known, this is better than the
// quota's status. The status still counts a Pod for a moment after the Pod is deleted, and during that moment a second
// model would be swapped out unnecessarily.
func (r *Rules) usesOfQuota(namespace string, pods []corev1.Pod, takes func(*corev1.Pod) int64) (uses []limitUse) {
	for i := range pods {
		if pod := &pods[i]; pod.Namespace == namespace && !isFinished(pod) && !r.isStuck(pod) {
			uses = append(uses, limitUse{pod: pod, amount: takes(pod)})
		}
	}
	return uses
}

// isStuck reports whether a Pod has been terminating for so long that quotas stop counting it, as happens on a lost
// node.
func (r *Rules) isStuck(pod *corev1.Pod) bool {
	grace := pod.DeletionGracePeriodSeconds
	return isTerminating(pod) && grace != nil && r.Now.After(pod.DeletionTimestamp.Add(time.Duration(*grace)*time.Second))
}

// parseQuotaKey returns the resource that a ResourceQuota key limits, and a function that measures a Pod's usage. The
// function is nil for a key that does not limit Pods, such as "services" or "limits.nvidia.com/gpu".
func parseQuotaKey(key corev1.ResourceName) (_ corev1.ResourceName, measure func(*corev1.Pod) Amounts) {
	if key == corev1.ResourcePods || key == keyOfAllPods {
		return corev1.ResourcePods, Requests
	}
	name, isRequest := strings.CutPrefix(string(key), corev1.DefaultResourceRequestsPrefix)
	name, isLimit := strings.CutPrefix(name, "limits.")
	resource := corev1.ResourceName(name)
	isBasic := resource == corev1.ResourceCPU || resource == corev1.ResourceMemory || resource == corev1.ResourceEphemeralStorage
	switch {
	case isLimit && isBasic:
		return resource, resourceLimits
	case isLimit:
	case isBasic, strings.HasPrefix(name, corev1.ResourceHugePagesPrefix), isRequest && isDevice(resource):
		return resource, Requests
	}
	return "", nil
}

func resourceLimits(pod *corev1.Pod) Amounts { return amountsOf(limitList(pod)) }

func limitList(pod *corev1.Pod) corev1.ResourceList {
	return resourcehelper.PodLimits(pod, resourcehelper.PodResourcesOptions{UseStatusResources: true})
}

func isInScopes(pod *corev1.Pod, quota *corev1.ResourceQuotaSpec) bool {
	scopes := slices.Clone(ptr.Deref(quota.ScopeSelector, corev1.ScopeSelector{}).MatchExpressions)
	for _, name := range quota.Scopes {
		scopes = append(scopes, corev1.ScopedResourceSelectorRequirement{ScopeName: name, Operator: corev1.ScopeSelectorOpExists})
	}
	return !slices.ContainsFunc(scopes, func(scope corev1.ScopedResourceSelectorRequirement) bool { return !isInScope(pod, scope) })
}

func isInScope(pod *corev1.Pod, scope corev1.ScopedResourceSelectorRequirement) bool {
	switch scope.ScopeName {
	case corev1.ResourceQuotaScopeTerminating:
		return pod.Spec.ActiveDeadlineSeconds != nil
	case corev1.ResourceQuotaScopeNotTerminating:
		return pod.Spec.ActiveDeadlineSeconds == nil
	case corev1.ResourceQuotaScopeBestEffort:
		return isBestEffort(pod)
	case corev1.ResourceQuotaScopeNotBestEffort:
		return !isBestEffort(pod)
	case corev1.ResourceQuotaScopeCrossNamespacePodAffinity:
		return hasAffinityToOtherNamespaces(pod)
	case corev1.ResourceQuotaScopePriorityClass:
		class := pod.Spec.PriorityClassName
		isNamed := class != "" && (len(scope.Values) == 0 || slices.Contains(scope.Values, class))
		return isNamed == (scope.Operator == corev1.ScopeSelectorOpIn || scope.Operator == corev1.ScopeSelectorOpExists)
	}
	return false
}

func isBestEffort(pod *corev1.Pod) bool {
	if pod.Status.QOSClass != "" {
		return pod.Status.QOSClass == corev1.PodQOSBestEffort
	}
	all := Requests(pod)
	all.add(resourceLimits(pod), 1)
	return all[corev1.ResourceCPU] == 0 && all[corev1.ResourceMemory] == 0
}

func hasAffinityToOtherNamespaces(pod *corev1.Pod) bool {
	affinity := ptr.Deref(pod.Spec.Affinity, corev1.Affinity{})
	near, far := ptr.Deref(affinity.PodAffinity, corev1.PodAffinity{}), ptr.Deref(affinity.PodAntiAffinity, corev1.PodAntiAffinity{})
	terms := slices.Concat(near.RequiredDuringSchedulingIgnoredDuringExecution, far.RequiredDuringSchedulingIgnoredDuringExecution)
	for _, weighted := range slices.Concat(near.PreferredDuringSchedulingIgnoredDuringExecution, far.PreferredDuringSchedulingIgnoredDuringExecution) {
		terms = append(terms, weighted.PodAffinityTerm)
	}
	return slices.ContainsFunc(terms, func(t corev1.PodAffinityTerm) bool { return len(t.Namespaces) > 0 || t.NamespaceSelector != nil })
}

// afterAdmission returns a Pod as admission would create it, with the default PriorityClass and the LimitRange defaults
// applied. It leaves init containers unchanged, because Gangway's own init containers opt out of a default that would
// exceed a quota.
func (r *Rules) afterAdmission(pod *corev1.Pod) *corev1.Pod {
	if isCreated(pod) {
		return pod
	}
	pod = &corev1.Pod{ObjectMeta: pod.ObjectMeta, Spec: pod.Spec}
	pod.Spec.PriorityClassName = cmp.Or(pod.Spec.PriorityClassName, r.DefaultPriorityClass)
	pod.Spec.Containers = withDefaultRequests(pod.Spec.Containers)
	for i := range r.LimitRanges {
		for _, item := range r.LimitRanges[i].Spec.Limits {
			if r.LimitRanges[i].Namespace == pod.Namespace && item.Type == corev1.LimitTypeContainer {
				addDefaults(pod.Spec.Containers, item)
			}
		}
	}
	return pod
}

func addDefaults(containers []corev1.Container, item corev1.LimitRangeItem) {
	withDefaults := func(own, defaults corev1.ResourceList) corev1.ResourceList {
		all := corev1.ResourceList{}
		maps.Copy(all, defaults)
		maps.Copy(all, own)
		return all
	}
	for i := range containers {
		own := &containers[i].Resources
		own.Requests, own.Limits = withDefaults(own.Requests, item.DefaultRequest), withDefaults(own.Limits, item.Default)
	}
}
