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

// IsUnbound reports whether a claim, which may be nil, has no volume yet.
func IsUnbound(claim *corev1.PersistentVolumeClaim) bool {
	return claim != nil && claim.Status.Phase == corev1.ClaimPending
}

// BindsToANode reports whether the first Pod of a claim, which may be nil, can decide where all later ones must run.
func BindsToANode(claim *corev1.PersistentVolumeClaim) bool {
	return IsUnbound(claim) && claim.Spec.VolumeName == "" && !IsShared(claim)
}

// IsShared reports whether several nodes can mount a claim, which may be nil.
func IsShared(claim *corev1.PersistentVolumeClaim) bool {
	return claim != nil && slices.ContainsFunc(claim.Spec.AccessModes, func(mode corev1.PersistentVolumeAccessMode) bool {
		return mode == corev1.ReadWriteMany || mode == corev1.ReadOnlyMany
	})
}

// IsFull reports whether a quota has no place left of those that a finished Job and its Pod take.
func IsFull(quota *corev1.ResourceQuota) bool {
	return slices.ContainsFunc([]corev1.ResourceName{"count/jobs.batch", "count/pods"}, func(name corev1.ResourceName) bool {
		hard, isLimited := quota.Status.Hard[name]
		return isLimited && hard.Cmp(quota.Status.Used[name]) <= 0
	})
}
