package route

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/plan/names"
)

// ownerReference returns the controller reference to o.
func (o Owner) ownerReference() metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion:         o.APIVersion,
		Kind:               o.Kind,
		Name:               o.Name,
		UID:                o.UID,
		Controller:         new(true),
		BlockOwnerDeletion: new(true),
	}
}

// Owns reports whether o controls obj. It compares UIDs, so an object of an earlier owner with the same name
// does not count.
func (o Owner) Owns(obj metav1.Object) bool {
	ref := metav1.GetControllerOfNoCopy(obj)
	return ref != nil && ref.UID == o.UID
}

// ConflictMessage returns the message for a conflict in which the Owner needs a name that the existing object obj
// already has. The message names obj's controller and says how to fix the conflict.
func (o Owner) ConflictMessage(kind string, obj metav1.Object) string {
	controller := "has no controller"
	if ref := metav1.GetControllerOfNoCopy(obj); ref != nil {
		controller = fmt.Sprintf("is controlled by %s %q", ref.Kind, ref.Name)
		if ref.Kind == o.Kind && ref.Name == o.Name {
			controller = fmt.Sprintf("is controlled by an earlier %s %q", ref.Kind, ref.Name)
		}
	}
	return fmt.Sprintf("%s %q already exists and %s; delete it, or use another name for the %s",
		kind, obj.GetName(), controller, o.Kind)
}

// SetMetadata sets the labels and the owner reference of an object that belongs to o. It keeps other labels,
// annotations and owner references, but removes labels that came from an earlier value of userLabels.
func (o Owner) SetMetadata(obj metav1.Object, own, userLabels map[string]string) {
	labels, annotations := mergeLabels(obj.GetLabels(), obj.GetAnnotations(), own, userLabels)
	obj.SetLabels(labels)
	obj.SetAnnotations(annotations)
	if !o.Owns(obj) {
		obj.SetOwnerReferences(append(obj.GetOwnerReferences(), o.ownerReference()))
	}
}

// mergeLabels adds the user's labels and Gangway's own labels to the observed labels, and Gangway's take precedence. It
// stores the keys of the user's labels in an annotation, so that they can be removed later.
func mergeLabels(labels, annotations, own, user map[string]string) (map[string]string, map[string]string) {
	labels, annotations = maps.Clone(labels), maps.Clone(annotations)
	if earlier := annotations[names.AnnotationUserLabels]; earlier != "" {
		for key := range strings.SplitSeq(earlier, ",") {
			delete(labels, key)
		}
	}
	if labels == nil {
		labels = map[string]string{}
	}
	user = maps.Clone(user)
	maps.DeleteFunc(user, func(key, _ string) bool { _, isOwn := own[key]; return isOwn })
	maps.Copy(labels, user)
	maps.Copy(labels, own)
	if len(user) == 0 {
		delete(annotations, names.AnnotationUserLabels)
		return labels, annotations
	}
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[names.AnnotationUserLabels] = strings.Join(slices.Sorted(maps.Keys(user)), ",")
	return labels, annotations
}
