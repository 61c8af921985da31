package gather

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// IndexOwner finds objects by the UID of the ModelServing that controls them. The UID differs from
	// that of a deleted ModelServing of the same name.
	IndexOwner = "gangway.controllerUID"
	// IndexTerminatingOnNode finds terminating Pods by their Node.
	IndexTerminatingOnNode = "gangway.terminatingOnNode"
)

// Index registers the indexes that Snapshot needs, without the index of PodGroups.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&corev1.Pod{}, &corev1.Service{}, &appsv1.ControllerRevision{}} {
		if err := indexer.IndexField(ctx, obj, IndexOwner, ownerUID); err != nil {
			return fmt.Errorf("index %T by owner: %w", obj, err)
		}
	}
	if err := indexer.IndexField(ctx, &corev1.Pod{}, IndexTerminatingOnNode, terminatingOn); err != nil {
		return fmt.Errorf("index terminating Pods by node: %w", err)
	}
	return nil
}

// IndexPodGroups registers the index of PodGroups. Call it when the cluster serves them. The first list
// waits until the cache is synced.
func IndexPodGroups(ctx context.Context, indexer client.FieldIndexer) error {
	if err := indexer.IndexField(ctx, volcano.API.NewGang(), IndexOwner, ownerUID); err != nil {
		return fmt.Errorf("index PodGroups by owner: %w", err)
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
		return []string{orphansOf(obj.GetLabels()[names.LabelModelServing])}
	}
	return nil
}

// orphansOf returns the value of IndexOwner for objects that have the label of a ModelServing and no controller.
func orphansOf(modelServing string) string { return "orphan/" + modelServing }

func terminatingOn(obj client.Object) []string {
	pod := obj.(*corev1.Pod)
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" {
		return nil
	}
	return []string{pod.Spec.NodeName}
}
