package change

import (
	"encoding/json"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// valueAt returns the JSON value at a dotted path, or nil. The result shares memory with object.
func valueAt(object map[string]any, path string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(object, strings.Split(path, ".")...)
	return value
}

// setSpecField sets the field at a dotted path to a copy of a JSON value. It removes the field if the value is nil.
func setSpecField(obj *unstructured.Unstructured, path string, value any) error {
	keys := strings.Split("spec."+path, ".")
	if value == nil {
		unstructured.RemoveNestedField(obj.Object, keys...)
		return nil
	}
	return unstructured.SetNestedField(obj.Object, value, keys...)
}

func decodeModelServing(obj *unstructured.Unstructured) (*workloadv1alpha1.ModelServing, error) {
	ms := &workloadv1alpha1.ModelServing{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, ms); err != nil {
		return nil, fmt.Errorf("read its fields: %w", err)
	}
	return ms, nil
}

// asJSON returns value as JSON text. The value must be of a type for which encoding cannot fail, such as a value that
// was decoded from JSON.
func asJSON(value any) string {
	text, _ := json.Marshal(value) //nolint:errchkjson // See above.
	return string(text)
}
