package observe

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
)

// Files returns a Source that contains the given objects. If several have the same kind, namespace and name, the first
// one wins. Files do not show which APIs a cluster serves, so the Source assumes that all are served.
func Files(objects []*unstructured.Unstructured) (Source, error) {
	store := memoryclient.New(nil)
	seen := sets.New[string]()
	for _, obj := range objects {
		id := fmt.Sprint(obj.GroupVersionKind().GroupKind(), "/", obj.GetNamespace(), "/", obj.GetName())
		if seen.Has(id) {
			continue
		}
		seen.Insert(id)
		if err := store.Put(obj); err != nil {
			return nil, err
		}
	}
	return store, nil
}
