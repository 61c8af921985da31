// Package templatematch decides whether a running Pod was created from a template, and rebuilds a template from a Pod.
// Defaulting, admission webhooks and the scheduler all add to a Pod, so it can have more labels, containers,
// environment variables, volumes and tolerations than its template.
package templatematch

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// Match checks whether pod contains every value in the labels, annotations and spec of wanted. If so, it returns the
// number of those values. Otherwise it returns 0.
func Match(wanted, pod *corev1.Pod) int {
	want, err := valuesOf(wanted)
	if err != nil {
		return 0
	}
	have, err := valuesOf(pod)
	if err != nil {
		return 0
	}
	if n, ok := contains(want, have); ok {
		return n
	}
	return 0
}

func valuesOf(pod *corev1.Pod) (map[string]any, error) {
	part := &corev1.Pod{Labels: pod.Labels, Annotations: pod.Annotations, Spec: pod.Spec}
	part.Spec.SchedulingGates = nil // Scheduling gates are removed before a Pod runs.
	return runtime.DefaultUnstructuredConverter.ToUnstructured(part)
}

func contains(want, have any) (values int, ok bool) {
	switch want := want.(type) {
	case nil:
		return 0, true
	case map[string]any:
		object, _ := have.(map[string]any)
		return containsFields(want, object)
	case []any:
		list, _ := have.([]any)
		for _, item := range want {
			n := 0
			if !slices.ContainsFunc(list, func(other any) (found bool) { n, found = contains(item, other); return found }) {
				return 0, false
			}
			values += n
		}
		return values, true
	default:
		return 1, want == have
	}
}

func containsFields(want, have map[string]any) (values int, ok bool) {
	// These fields must match exactly. Their meaning changes if the Pod has a longer value, or if only the Pod sets
	// them.
	for _, key := range [...]string{"command", "args", "value"} {
		if !reflect.DeepEqual(want[key], have[key]) {
			return 0, false
		}
	}
	for key, value := range want {
		n, ok := contains(value, have[key])
		// An admission webhook may prefix an image with the address of a registry mirror.
		if !ok && (key != "image" || !strings.HasSuffix(fmt.Sprint(have[key]), fmt.Sprint("/", value))) {
			return 0, false
		}
		values += n
	}
	return values, true
}
