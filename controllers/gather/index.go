package gather

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
)

// Index registers the cache indexes that Snapshot needs, except for those of gangs, whose APIs may not be served.
func Index(ctx context.Context, indexer client.FieldIndexer) error {
	for _, obj := range []client.Object{&corev1.Pod{}, &corev1.Service{}, &appsv1.ControllerRevision{}} {
		if err := ownerindex.Add(ctx, indexer, obj); err != nil {
			return err
		}
	}
	if err := indexer.IndexField(ctx, &corev1.Node{}, indexDisrupted, disruptedIndexValues); err != nil {
		return fmt.Errorf("index the Nodes that may go away: %w", err)
	}
	return nil
}
