// Package ownerindex finds the objects of a ModelServing in a cache.
package ownerindex

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Field is the name of the index. Its value is the UID of the ModelServing that controls an object, or else OrphansOf.
const Field = "gangway.controllerUID"

// Add indexes a kind.
func Add(ctx context.Context, indexer client.FieldIndexer, kind client.Object) error {
	if err := indexer.IndexField(ctx, kind, Field, ownerUID); err != nil {
		return fmt.Errorf("index %T by owner: %w", kind, err)
	}
	return nil
}

// Owner returns the reference to the ModelServing that controls obj; nil when none does.
func Owner(obj metav1.Object) *metav1.OwnerReference {
	ref := metav1.GetControllerOf(obj)
	if ref == nil || ref.Kind != workloadv1alpha1.ModelServingKind {
		return nil
	}
	if gv, err := schema.ParseGroupVersion(ref.APIVersion); err != nil || gv.Group != workloadv1alpha1.GroupName {
		return nil
	}
	return ref
}

func ownerUID(obj client.Object) []string {
	if ref := Owner(obj); ref != nil {
		return []string{string(ref.UID)}
	}
	if metav1.GetControllerOfNoCopy(obj) == nil {
		return []string{OrphansOf(obj.GetLabels()[podmeta.LabelModelServing])}
	}
	return nil
}

// OrphansOf returns the value of the index for objects that have the label of a ModelServing and no controller.
func OrphansOf(modelServing string) string { return "orphan/" + modelServing }
