// Package hostindex uses a cache index to find the models whose hostnames overlap on a Gateway listener. Its keys have
// the form LISTENER/HOST.
package hostindex

import (
	"context"
	"fmt"
	"path"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// below is the prefix of the index values through which a wildcard host finds the hosts that it covers.
const below = "below "

// IndexValues returns the index values for an object with the given key: the key itself, and one value for each
// wildcard that covers its host.
func IndexValues(key string) []string { return append(wildcards(below, key), key) }

func wildcards(mark, key string) []string {
	listener, host := path.Split(key)
	keys := hostpattern.Wildcards(host)
	for i := range keys {
		keys[i] = mark + listener + keys[i]
	}
	return keys
}

// List returns the ModelServings and VLLMServices whose host overlaps with the host in key, excluding any that are
// being deleted. The objects share memory with the cache.
func List(ctx context.Context, cache client.Reader, index, key string) ([]client.Object, error) {
	var found []client.Object
	add := func(item runtime.Object) error {
		if o := item.(client.Object); o.GetDeletionTimestamp() == nil {
			found = append(found, o)
		}
		return nil
	}
	for _, value := range append([]string{key, below + key}, wildcards("", key)...) {
		for _, list := range []client.ObjectList{&workloadv1alpha1.ModelServingList{}, &aiinfrav1alpha1.VLLMServiceList{}} {
			if err := cache.List(ctx, list, client.MatchingFields{index: value}, client.UnsafeDisableDeepCopy); err != nil {
				return nil, fmt.Errorf("list the models on the host %s: %w", key, err)
			}
			_ = meta.EachListItem(list, add) // This cannot fail, because both values are lists and add never returns an error.
		}
	}
	return found, nil
}
