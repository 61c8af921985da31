package gather

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/kube/ownerindex"
)

// owned returns the objects of a kind that ms controls.
func owned[T client.Object](ctx context.Context, g *ModelServings, ms *workloadv1alpha1.ModelServing, kind T, list client.ObjectList) ([]T, error) {
	// Read the informer's index directly if possible. Even without a deep copy, List copies each struct, which takes
	// longer than computing the plan.
	if indexer := indexerOf(ctx, g.Cache, kind); indexer != nil {
		items, err := indexer.ByIndex("field:"+ownerindex.Field, ms.Namespace+"/"+string(ms.UID))
		if err != nil {
			return nil, fmt.Errorf("list the %T of ModelServing %q: %w", list, ms.Name, err)
		}
		return typed[T](items), nil
	}
	if err := g.list(ctx, ms, string(ms.UID), list); err != nil {
		return nil, err
	}
	items, err := meta.ExtractList(list)
	if err != nil {
		return nil, fmt.Errorf("read the %T: %w", list, err)
	}
	return typed[T](items), nil
}

// indexerOf returns the indexer of the reader's informer for a kind, or nil unless there is exactly one such informer
// and it has synced. A cache that is limited to certain namespaces has several informers per kind.
func indexerOf(ctx context.Context, reader client.Reader, kind client.Object) toolscache.Indexer {
	informers, ok := reader.(cache.Informers)
	if !ok {
		return nil
	}
	informer, err := informers.GetInformer(ctx, kind)
	if shared, ok := informer.(toolscache.SharedIndexInformer); err == nil && ok && shared.HasSynced() {
		return shared.GetIndexer()
	}
	return nil
}

func typed[T runtime.Object, Item any](items []Item) []T {
	if len(items) == 0 {
		return nil
	}
	out := make([]T, len(items))
	for i, item := range items {
		out[i] = any(item).(T)
	}
	return out
}
