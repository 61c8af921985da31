package weightsjob

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Node is a node with the Pods that run on it, if those were read.
type Node struct {
	*corev1.Node
	Pods      []corev1.Pod
	KnowsPods bool
}

// IsUnbound reports whether a PersistentVolumeClaim is still waiting for a volume. claim may be nil.
func IsUnbound(claim *corev1.PersistentVolumeClaim) bool {
	return claim != nil && claim.Status.Phase == corev1.ClaimPending
}

// BindsToANode reports whether a PersistentVolumeClaim is unbound and cannot be shared across nodes, so that its first
// Pod can determine where all later Pods must run. claim may be nil.
func BindsToANode(claim *corev1.PersistentVolumeClaim) bool {
	return IsUnbound(claim) && claim.Spec.VolumeName == "" && !IsShared(claim)
}

// IsShared reports whether several nodes can mount a PersistentVolumeClaim. claim may be nil.
func IsShared(claim *corev1.PersistentVolumeClaim) bool {
	return claim != nil && slices.ContainsFunc(claim.Spec.AccessModes, func(mode corev1.PersistentVolumeAccessMode) bool {
		return mode == corev1.ReadWriteMany || mode == corev1.ReadOnlyMany
	})
}

// IsFull reports whether a quota has reached its limit on the number of Jobs or Pods. A finished Job and its Pod still
// count toward these limits.
func IsFull(quota *corev1.ResourceQuota) bool {
	return slices.ContainsFunc([]corev1.ResourceName{"count/jobs.batch", "count/pods"}, func(name corev1.ResourceName) bool {
		hard, isLimited := quota.Status.Hard[name]
		return isLimited && hard.Cmp(quota.Status.Used[name]) <= 0
	})
}
