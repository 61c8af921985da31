package memoryclient

import (
	"context"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Indexes emulates the field indexes of the manager's cache, because neither an API server nor a Store supports them.
type Indexes map[indexKey]client.IndexerFunc

// indexKey identifies a field index. It uses the Go type instead of the kind, because two schedulers both define a kind
// named PodGroup.
type indexKey struct {
	goType reflect.Type
	field  string
}

// IndexField registers a field index for Filter to evaluate. It implements client.FieldIndexer.
func (x Indexes) IndexField(_ context.Context, obj client.Object, field string, extract client.IndexerFunc) error {
	x[indexKey{reflect.TypeOf(obj), field}] = extract
	return nil
}

// Filter removes the items from list whose indexed fields do not match selector. A nil selector keeps all items.
func (x Indexes) Filter(list client.ObjectList, selector fields.Selector) error {
	if selector == nil {
		return nil
	}
	items, err := meta.ExtractList(list)
	if err != nil {
		return err
	}
	return meta.SetList(list, slices.DeleteFunc(items, func(item runtime.Object) bool {
		return slices.ContainsFunc(selector.Requirements(), func(requirement fields.Requirement) bool {
			extract := x[indexKey{reflect.TypeOf(item), requirement.Field}]
			return extract == nil || !slices.Contains(extract(item.(client.Object)), requirement.Value)
		})
	}))
}
