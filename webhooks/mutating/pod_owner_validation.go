package mutating

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	ownerPath  = field.NewPath("metadata", "ownerReferences")
	labelsPath = field.NewPath("metadata", "labels")
)

// IsMember reports whether the Pod has both labels that the webhook configuration uses to select the Pods of
// ServingGroups.
func IsMember(pod *corev1.Pod) bool {
	_, hasModelServing := pod.Labels[names.LabelModelServing]
	_, hasGroup := pod.Labels[names.LabelGroup]
	return hasModelServing && hasGroup
}

// Owner returns the Pod's controller reference. It returns an error if the Pod has no controller, or if the controller
// is not a ModelServing. The caller must check that the ModelServing exists.
func Owner(pod *corev1.Pod) (*metav1.OwnerReference, *field.Error) {
	ref := metav1.GetControllerOf(pod)
	if ref == nil {
		return nil, ruleOwner.required(ownerPath, "remove the labels, or let the ModelServing create the Pod")
	}
	gv, err := schema.ParseGroupVersion(ref.APIVersion)
	if err != nil || gv.Group != workloadv1alpha1.GroupName || ref.Kind != workloadv1alpha1.ModelServingKind {
		return nil, ruleOwner.invalid(ownerPath, clip(ref.Kind)+"/"+ref.Name, "remove the labels from the Pod or its template")
	}
	return ref, nil
}

// OwnerNotFound returns the error for a Pod whose ModelServing does not exist or has another UID.
func OwnerNotFound(ref *metav1.OwnerReference, namespace string) *field.Error {
	return ruleOwnerExists.invalid(ownerPath, ref.Name,
		"ModelServing %s/%s with UID %q does not exist: use the UID of the current ModelServing, or let the ModelServing create its Pods",
		clip(namespace), clip(ref.Name), clip(string(ref.UID)))
}

// Owns returns true if ref refers to ms by name and UID.
func Owns(ms *workloadv1alpha1.ModelServing, ref *metav1.OwnerReference) bool {
	return ms.Name == ref.Name && ms.UID == ref.UID && ref.UID != ""
}

// checkLabels rejects a Pod that would join the gang of another ModelServing, or that has no role.
func checkLabels(pod *corev1.Pod, ms *workloadv1alpha1.ModelServing) *field.Error {
	if name := pod.Labels[names.LabelModelServing]; name != ms.Name {
		return ruleOwnLabels.invalid(labelsPath.Key(names.LabelModelServing), name, "use %q", ms.Name)
	}
	group := pod.Labels[names.LabelGroup]
	if _, ok := names.GroupOrdinal(ms.Name, group); !ok {
		return ruleOwnLabels.invalid(labelsPath.Key(names.LabelGroup), group, "use a value such as %q", names.Group(ms.Name, 0))
	}
	if pod.Labels[names.LabelRole] == "" {
		return ruleOwnLabels.required(labelsPath.Key(names.LabelRole), "add the role that the Pod belongs to")
	}
	return nil
}
