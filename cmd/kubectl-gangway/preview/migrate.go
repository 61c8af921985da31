package preview

import (
	"bytes"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
)

// migrate simulates how kubectl apply --server-side removes fields from an object that was previously applied
// client-side. kubectl sends two more requests: the first takes ownership of the client-side fields, and the second
// removes the fields that are no longer in the manifest. Dry runs cannot reproduce that, because each starts from the
// stored object.
func (a *applier) migrate(after *unstructured.Unstructured) error {
	annotation := fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "annotations", corev1.LastAppliedConfigAnnotation))
	earlier := csaupgrade.FindFieldsOwners(after.GetManagedFields(), metav1.ManagedFieldsOperationUpdate, annotation)
	if len(earlier) == 0 {
		return nil
	}
	removed, kept := fieldpath.NewSet(), annotation
	for _, entry := range after.GetManagedFields() {
		fields := fieldpath.NewSet()
		if entry.FieldsV1 == nil {
			continue
		}
		if err := fields.FromJSON(bytes.NewReader(entry.FieldsV1.GetRawBytes())); err != nil {
			return fmt.Errorf("read the managed fields of %s %q: %w", after.GetKind(), after.GetName(), err)
		}
		if slices.ContainsFunc(earlier, func(e metav1.ManagedFieldsEntry) bool {
			return e.Manager == entry.Manager && e.Operation == entry.Operation && e.Subresource == entry.Subresource
		}) {
			removed = removed.Union(fields)
		} else {
			kept = kept.Union(fields)
		}
	}
	removed.Difference(kept).Iterate(func(path fieldpath.Path) {
		if !hasBelow(kept, path) {
			after.Object = removeField(after.Object, path).(map[string]any)
		}
	})
	_, err := a.schemas.Default(after)
	return err
}

// hasBelow reports whether set contains any field that is nested under path.
func hasBelow(set *fieldpath.Set, path fieldpath.Path) bool {
	for _, element := range path {
		set = set.WithPrefix(element)
	}
	return !set.Empty()
}

// removeField removes the field at path from an unstructured value, which it may modify in place, and returns the
// result.
func removeField(value any, path fieldpath.Path) any {
	switch v := value.(type) {
	case map[string]any:
		if path[0].FieldName == nil {
			return v
		}
		name := *path[0].FieldName
		if _, ok := v[name]; !ok {
			return v
		}
		if len(path) == 1 {
			delete(v, name)
		} else {
			v[name] = removeField(v[name], path[1:])
		}
	case []any:
		i := slices.IndexFunc(v, func(item any) bool { return matches(item, path[0]) })
		if i < 0 {
			return v
		}
		if len(path) == 1 {
			return slices.Delete(v, i, i+1)
		}
		v[i] = removeField(v[i], path[1:])
	}
	return value
}

// matches reports whether a list item has the key values that a path element specifies or, in a set, is that element.
func matches(item any, element fieldpath.PathElement) bool {
	if element.Value != nil {
		return fields.Equal(item, (*element.Value).Unstructured())
	}
	values, ok := item.(map[string]any)
	if !ok || element.Key == nil {
		return false
	}
	for _, key := range *element.Key {
		if !fields.Equal(values[key.Name], key.Value.Unstructured()) {
			return false
		}
	}
	return true
}
