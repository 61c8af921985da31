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
	// IndexOwner finds objects by the UID of the ModelServing that controls them. The UID differs from
	// that of a deleted ModelServing of the same name.
	IndexOwner = ownerindex.Field
	// IndexTerminatingOnNode finds terminating Pods by their Node. It stays for programs written against earlier releases.
	IndexTerminatingOnNode = "gangway.terminatingOnNode"
)

// Index registers the indexes that Snapshot needs, without the index of PodGroups.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&corev1.Pod{}, &corev1.Service{}, &appsv1.ControllerRevision{}} {
		if err := ownerindex.Add(ctx, indexer, obj); err != nil {
			return err
		}
	}
	if err := indexer.IndexField(ctx, &corev1.Pod{}, IndexTerminatingOnNode, terminatingOn); err != nil {
		return fmt.Errorf("index terminating Pods by node: %w", err)
	}
	if err := indexer.IndexField(ctx, &corev1.Node{}, indexMayGoAway, mayGoAway); err != nil {
		return fmt.Errorf("index the Nodes that may go away: %w", err)
	}
	return nil
}

// IndexPodGroups registers the index of Volcano's PodGroups. Call it when the cluster serves them. The first list
// waits until the cache is synced.
func IndexPodGroups(ctx context.Context, indexer client.FieldIndexer) error {
	return ownerindex.Add(ctx, indexer, volcano.API.NewGang())
}

// Owner returns the reference to the ModelServing that controls obj; nil when none does.
func Owner(obj metav1.Object) *metav1.OwnerReference { return ownerindex.Owner(obj) }

func terminatingOn(obj client.Object) []string {
	pod := obj.(*corev1.Pod)
	if pod.DeletionTimestamp == nil || pod.Spec.NodeName == "" {
		return nil
	}
	return []string{pod.Spec.NodeName}
}
