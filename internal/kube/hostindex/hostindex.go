// Package hostindex finds in a cache the models whose hosts overlap on a listener. Its keys have the form LISTENER/HOST.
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

// below marks the value under which a wildcard finds the hosts that it covers.
const below = "below "

// IndexValues returns the values of an object in the index.
func IndexValues(key string) []string { return append(wildcards(below, key), key) }

func wildcards(mark, key string) []string {
	listener, host := path.Split(key)
	keys := hostpattern.Wildcards(host)
	for i := range keys {
		keys[i] = mark + listener + keys[i]
	}
	return keys
}

// List returns the ModelServings and VLLMServices whose host overlaps with that of key, without those that are being
// deleted. They share their memory with the cache.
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
			_ = meta.EachListItem(list, add) // Both are lists, and add does not fail.
		}
	}
	return found, nil
}
