package mutating

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// Missing returns the error for a Pod whose ModelServing does not exist.
//
// Deprecated: Use [OwnerNotFound].
func Missing(ref *metav1.OwnerReference, namespace string) *field.Error {
	return OwnerNotFound(ref, namespace)
}
