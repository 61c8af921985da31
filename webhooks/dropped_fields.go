package webhooks

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// droppedFields returns the paths of the fields that were sent to an API server and are not in its response. It drops
// without a word those that it is too old for, and those whose feature gate is off.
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

// missingIn does not compare values, which the API server rounds and defaults.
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
				value = nil // Without its feature gate, this field is reset instead.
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

// missingVolumes matches volumes, or their mounts, by name. Without its feature gate, Kubernetes 1.34 removes an image
// volume and its mounts from their lists.
func missingVolumes(stored, sent []any, path string) (paths []string) {
	member := func(item any, name string) any {
		fields, _ := item.(map[string]any)
		return fields[name]
	}
	for i, item := range sent {
		at := fmt.Sprintf("%s[%d]", path, i)
		switch {
		case len(stored) > 0 && member(stored[0], "name") == member(item, "name"):
			paths, stored = append(paths, missingIn(stored[0], item, at)...), stored[1:]
		case member(item, "image") != nil:
			paths = append(paths, at+".image")
		default:
			paths = append(paths, at)
		}
	}
	return paths
}
