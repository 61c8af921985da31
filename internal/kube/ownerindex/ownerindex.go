// Package ownerindex indexes a cache by owner, so that the objects of a ModelServing can be found quickly.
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

// Field is the name of the index. An object's index value is the UID of the ModelServing that controls it, or the
// result of OrphansOf if it has no controller.
const Field = "gangway.controllerUID"

// Add registers the owner index for a kind.
func Add(ctx context.Context, indexer client.FieldIndexer, kind client.Object) error {
	if err := indexer.IndexField(ctx, kind, Field, ownerUID); err != nil {
		return fmt.Errorf("index %T by owner: %w", kind, err)
	}
	return nil
}

// Owner returns the reference to the ModelServing that controls obj, or nil if no ModelServing does.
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

// OrphansOf returns the index value for objects that carry the named ModelServing's label but have no controller.
func OrphansOf(modelServing string) string { return "orphan/" + modelServing }
