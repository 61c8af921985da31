package children

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// OwnerReference returns the owner reference for the objects that a ModelServing owns.
//
// Deprecated: Use [names.OwnerReference].
func OwnerReference(ms *workloadv1alpha1.ModelServing) metav1.OwnerReference {
	return names.OwnerReference(ms)
}
