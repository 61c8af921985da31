package names

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// OwnerReference returns the reference that makes the ModelServing the controller of an object. A
// foreground deletion of the ModelServing waits until the object is deleted.
func OwnerReference(ms *workloadv1alpha1.ModelServing) metav1.OwnerReference {
	return podmeta.OwnerReference(ms)
}
