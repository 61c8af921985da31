package webhooks

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// droppedFields returns the paths of the Pod spec fields that were sent to the API server but are missing from its
// response. The API server silently drops fields that it is too old to know, and fields whose feature gate is off.
func droppedFields(sent, stored *corev1.PodSpec) ([]string, error) {
	a, err := runtime.DefaultUnstructuredConverter.ToUnstructured(sent)
	if err != nil {
		return nil, err
	}
	b, err := runtime.DefaultUnstructuredConverter.ToUnstructured(stored)
	if err != nil {
		return nil, err
	}
	return missingIn(b, a, "spec"), nil
}

// missingIn returns the paths of the fields that are present in sent but not in stored. It does not compare values,
// because the API server rounds and defaults them.
func missingIn(stored, sent any, path string) (paths []string) {
	switch sent := sent.(type) {
	case nil:
	case map[string]any:
		fields, ok := stored.(map[string]any)
		if !ok && len(sent) > 0 {
			return []string{path}
		}
		for _, name := range slices.Sorted(maps.Keys(sent)) {
			value := fields[name]
			if name == "procMount" && value != sent[name] {
				value = nil // If its feature gate is off, this field is reset rather than dropped.
			}
			paths = append(paths, missingIn(value, sent[name], path+"."+name)...)
		}
	case []any:
		items, _ := stored.([]any)
		if strings.HasSuffix(path, ".volumes") || strings.HasSuffix(path, ".volumeMounts") {
			return missingVolumes(items, sent, path)
		}
		if len(items) < len(sent) {
			return []string{path}
		}
		for i := range sent {
			paths = append(paths, missingIn(items[i], sent[i], fmt.Sprintf("%s[%d]", path, i))...)
		}
	default:
		if stored == nil {
			return []string{path}
		}
	}
	return paths
}

// missingVolumes returns the paths that are missing from a stored list of volumes or volume mounts. It matches the
// items by name, because Kubernetes 1.34 removes an image volume and its mounts from their lists if the feature gate is
// off.
func missingVolumes(stored, sent []any, path string) (paths []string) {
	fieldOf := func(item any, name string) any {
		fields, _ := item.(map[string]any)
		return fields[name]
	}
	for i, item := range sent {
		at := fmt.Sprintf("%s[%d]", path, i)
		switch {
		case len(stored) > 0 && fieldOf(stored[0], "name") == fieldOf(item, "name"):
			paths, stored = append(paths, missingIn(stored[0], item, at)...), stored[1:]
		case fieldOf(item, "image") != nil:
			paths = append(paths, at+".image")
		default:
			paths = append(paths, at)
		}
	}
	return paths
}
