package intern

import (
	"reflect"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

func pod() *corev1.Pod {
	return &corev1.Pod{
		Labels: map[string]string{"a": "1", "b": ""},
		Spec: corev1.PodSpec{Priority: ptr.To[int32](1), Containers: []corev1.Container{{
			Command: []string{"vllm"}, Args: []string{"a", "b"},
			Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"cpu": resource.MustParse("1")}},
		}}},
		Status: corev1.PodStatus{StartTime: new(metav1.Unix(1, 0))},
	}
}

func TestSharingChangesNoValue(t *testing.T) {
	for name, change := range map[string]func(*corev1.Pod){
		"nothing":   func(*corev1.Pod) {},
		"label":     func(p *corev1.Pod) { p.Labels["a"] = "2" },
		"other key": func(p *corev1.Pod) { p.Labels = map[string]string{"a": "1", "c": ""} },
		"more keys": func(p *corev1.Pod) { p.Labels["c"] = "" },
		"number":    func(p *corev1.Pod) { *p.Spec.Priority = 2 },
		"nil":       func(p *corev1.Pod) { p.Spec.Priority = nil },
		"length":    func(p *corev1.Pod) { p.Spec.Containers[0].Args = []string{"a"} },
		"quantity":  func(p *corev1.Pod) { p.Spec.Containers[0].Resources.Limits["cpu"] = resource.MustParse("2") },
		"time":      func(p *corev1.Pod) { *p.Status.StartTime = metav1.Unix(2, 0) },
	} {
		got, want, similar := pod(), pod(), pod()
		change(got)
		change(want)
		With(got, similar)
		if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(similar, pod()) {
			t.Errorf("%s: got %v and %v", name, got, similar)
		}
		if &got.Spec.Containers[0].Command[0] != &similar.Spec.Containers[0].Command[0] {
			t.Errorf("%s: the command is not shared", name)
		}
	}
}
