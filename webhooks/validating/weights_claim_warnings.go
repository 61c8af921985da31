package validating

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/vllm"
)

var (
	warnWeightsClaim = newRule(Rule{
		ID: "weights-claim", Effect: Warns, Field: "spec.weights.claimName",
		Requirement: "the download requires a writable claim",
		Example:     "a missing or ReadOnlyMany claim",
		Fix:         "create the claim, or specify another one",
	})
	warnWeightsAccess = newRule(Rule{
		ID: "weights-access-mode", Effect: Warns, Field: "spec.weights.claimName",
		Requirement: "the download and all of the model's Pods must be able to mount the claim",
		Example:     "a ReadWriteOnce claim with replicas: 2",
		Fix:         "use a claim with the ReadWriteMany access mode",
	})
)

// WeightsClaim returns the warnings about the PersistentVolumeClaim in a ModelServing's or VLLMService's
// weights.claimName. claim is nil if it does not exist. autoscaler describes an autoscaler that can scale the model
// beyond one replica, or is empty if there is none.
func WeightsClaim(model metav1.Object, name string, claim *corev1.PersistentVolumeClaim, autoscaler string) []Warning {
	warn := func(rule *Rule, problem string) []Warning {
		return []Warning{rule.warn(weightsPath.Child("claimName"), "%q %s", clip(name), problem)}
	}
	if claim == nil {
		return warn(warnWeightsClaim, "does not exist in this namespace: "+warnWeightsClaim.Fix)
	}
	// The status lists the bound volume's access modes, which may be more than the claim requested.
	modes := sets.New(slices.Concat(claim.Spec.AccessModes, claim.Status.AccessModes)...)
	switch {
	case claim.DeletionTimestamp != nil:
		return warn(warnWeightsClaim, "is being deleted: specify another claim")
	case ptr.Deref(claim.Spec.VolumeMode, "") == corev1.PersistentVolumeBlock:
		return warn(warnWeightsClaim, "is a block device: use a claim with volumeMode Filesystem")
	case modes.Has(corev1.ReadWriteMany):
		return nil
	case modes.Has(corev1.ReadWriteOncePod):
		return warn(warnWeightsAccess, "is ReadWriteOncePod, so a second Pod or another download cannot start "+
			"while a server is running: "+warnWeightsAccess.Fix)
	case !modes.Has(corev1.ReadWriteOnce):
		return warn(warnWeightsClaim, "is read-only: "+warnWeightsAccess.Fix)
	}
	pods, cause := podsOf(model)
	cause = cmp.Or(cause, autoscaler)
	if cause == "" || shareANode(pods) {
		return nil
	}
	return warn(warnWeightsAccess, fmt.Sprintf("is ReadWriteOnce, so only one node can mount it, but the model has %s: %s, "+
		"or select one node with the label %s", cause, warnWeightsAccess.Fix, corev1.LabelHostname))
}

// podsOf returns a model's Pod specs, and the reason why the model can have more than one Pod, such as "2 replicas".
// The reason is "" for a single Pod.
func podsOf(model metav1.Object) (pods []*corev1.PodSpec, severalBecauseOf string) {
	switch m := model.(type) {
	case *aiinfrav1alpha1.VLLMService:
		deployment := vllm.Deployment(m).Spec
		rolling := deployment.Strategy.RollingUpdate
		surges := rolling != nil && rolling.MaxSurge != nil && !isZero(rolling.MaxSurge)
		return []*corev1.PodSpec{&deployment.Template.Spec}, severalReplicas(m.Spec.Replicas, surges)
	case *workloadv1alpha1.ModelServing:
		for _, pod := range podSpecs(m) {
			pods = append(pods, pod)
		}
		return pods, severalPods(m)
	}
	return nil, ""
}

func severalPods(ms *workloadv1alpha1.ModelServing) string {
	if len(ms.Spec.Template.Roles) != 1 {
		return fmt.Sprintf("%d roles", len(ms.Spec.Template.Roles))
	}
	role := &ms.Spec.Template.Roles[0]
	if role.WorkerReplicas > 0 {
		return "workers"
	}
	// Invalid limits are reported as errors.
	limits, _ := rollout.GroupLimits(&ms.Spec, 1)
	if rollout.IsRoleRollingUpdate(&ms.Spec) {
		limits, _ = rollout.RoleLimits(role, 1)
	}
	return cmp.Or(severalReplicas(ms.Spec.Replicas, false), severalReplicas(role.Replicas, limits.MaxSurge > 0))
}

func severalReplicas(replicas *int32, surges bool) string {
	switch {
	case ptr.Deref(replicas, 1) > 1:
		return fmt.Sprintf("%d replicas", *replicas)
	case surges:
		return "a maxSurge"
	}
	return ""
}

func shareANode(pods []*corev1.PodSpec) bool {
	nodes := sets.New[string]()
	for _, pod := range pods {
		nodes.Insert(cmp.Or(pod.NodeName, pod.NodeSelector[corev1.LabelHostname]))
	}
	return nodes.Len() == 1 && !nodes.Has("")
}
