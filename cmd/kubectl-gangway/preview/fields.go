package preview

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
)

// changes returns the differences between two versions of an object, limited to the fields that kubectl apply can
// change.
func changes(before, after *unstructured.Unstructured) []fields.Change {
	return slices.Concat([]fields.Change{},
		fields.Compare("metadata.labels", withoutLastApplied(before.GetLabels()), withoutLastApplied(after.GetLabels())),
		fields.Compare("metadata.annotations", withoutLastApplied(before.GetAnnotations()), withoutLastApplied(after.GetAnnotations())),
		changedFields(before, after, "metadata", "finalizers"),
		changedFields(before, after, "metadata", "ownerReferences"),
		changedFields(before, after, "spec"),
	)
}

// withoutLastApplied returns labels or annotations as a generic map for comparison. It omits kubectl's
// last-applied-configuration annotation, which differs after every change.
func withoutLastApplied(values map[string]string) any {
	all := map[string]any{}
	for key, value := range values {
		if key != corev1.LastAppliedConfigAnnotation {
			all[key] = value
		}
	}
	return all
}

func changedFields(before, after *unstructured.Unstructured, path ...string) []fields.Change {
	from, _, _ := unstructured.NestedFieldNoCopy(before.Object, path...)
	to, _, _ := unstructured.NestedFieldNoCopy(after.Object, path...)
	return fields.Compare(strings.Join(path, "."), from, to)
}
