package gather

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
)

const (
	// IndexOwner is the name of the index of objects by the UID of their controlling ModelServing. Using the UID
	// excludes the objects of a deleted ModelServing with the same name.
	IndexOwner = ownerindex.Field
	// IndexTerminatingOnNode is the name of the index of terminating Pods by node name. It is kept for programs written
	// against earlier releases.
	IndexTerminatingOnNode = "gangway.terminatingOnNode"
)

// Index registers the cache indexes that Snapshot needs, except for the PodGroup index, whose API may not be served.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&corev1.Pod{}, &corev1.Service{}, &appsv1.ControllerRevision{}} {
		if err := ownerindex.Add(ctx, indexer, obj); err != nil {
			return err
		}
	}
	if err := indexer.IndexField(ctx, &corev1.Pod{}, IndexTerminatingOnNode, terminatingOn); err != nil {
		return fmt.Errorf("index terminating Pods by node: %w", err)
	}
	if err := indexer.IndexField(ctx, &corev1.Node{}, indexDisrupted, disruptedIndexValues); err != nil {
		return fmt.Errorf("index the Nodes that may go away: %w", err)
	}
	return nil
}

// IndexPodGroups registers the owner index for Volcano's PodGroups. Call it once the cluster serves them. The first
// List call afterwards blocks until the cache has synced.
func IndexPodGroups(ctx context.Context, indexer client.FieldIndexer) error {
	return ownerindex.Add(ctx, indexer, volcano.API.NewGang())
}

// Owner returns the reference to the ModelServing that controls obj, or nil if there is none.
func Owner(obj metav1.Object) *metav1.OwnerReference { return ownerindex.Owner(obj) }

func terminatingOn(obj client.Object) []string {
	pod := obj.(*corev1.Pod)
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" {
		return nil
	}
	return []string{pod.Spec.NodeName}
}
