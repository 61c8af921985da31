package weights

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
)

// waitsForClaim reports whether an unbound PersistentVolumeClaim is what keeps the download Job from starting. Most
// claims are bound only after the Pod has found a node, so any other scheduling problem is reported first.
func waitsForClaim(in *Input, a *attempt) bool {
	isWaiting := in.JobPod != nil && (a.phase == starting || a.phase == blocked)
	if !weightsjob.IsUnbound(in.Claim) || !isWaiting || in.Now.Before(startTime(in.Job, in.Now).Add(weightsjob.StartGrace)) {
		return false
	}
	return schedulingProblem(in.JobPod) == "" || isAboutVolume(in.JobPod) || in.ClaimWarning != ""
}

// isAboutVolume reports whether a Pod is unschedulable because of a volume. It looks for the word "volume" in the
// scheduler's message, as in "unbound immediate PersistentVolumeClaims" and "persistent volumes to bind".
func isAboutVolume(pod *corev1.Pod) bool {
	return strings.Contains(strings.ToLower(schedulingProblem(pod)), "volume")
}

func describeUnboundClaim(in *Input) string {
	spec := &in.Claim.Spec
	class := ptr.Deref(spec.StorageClassName, "")
	var cause string
	switch {
	case spec.VolumeName != "":
		cause = fmt.Sprintf("PersistentVolume %q is missing, already bound, or does not match the claim", spec.VolumeName)
	case spec.StorageClassName == nil:
		cause = "it does not specify a StorageClass, and the cluster has no default StorageClass"
	case class == "":
		cause = "its storageClassName is empty, and no available PersistentVolume matches"
	default:
		cause = fmt.Sprintf("StorageClass %q has not provisioned a volume", class)
		if slices.Contains(spec.AccessModes, corev1.ReadWriteMany) {
			cause += " with ReadWriteMany, which block storage classes do not support"
		}
	}
	if evidence := cmp.Or(in.ClaimWarning, schedulingProblem(in.JobPod)); evidence != "" {
		cause += " (" + strings.TrimRight(evidence, ". ") + ")"
	}
	return fmt.Sprintf("PersistentVolumeClaim %q is not bound: %s; recreate it with a StorageClass and an access mode that the cluster supports, "+
		"or remove weights.claimName so that each Pod downloads the files", in.Spec.ClaimName, cause)
}
