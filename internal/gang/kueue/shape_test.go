package kueue

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

func TestShapeChangesOnlyWithWhatKueueAdmits(t *testing.T) {
	gpus := func(n string) corev1.ResourceList {
		return corev1.ResourceList{"nvidia.com/gpu": resource.MustParse(n)}
	}
	shapeAfter := func(change func(*corev1.Pod)) shape {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Image: "llm:1", Resources: corev1.ResourceRequirements{Limits: gpus("1")}}}}}
		change(pod)
		return newShape("a", 0, "team", "", []*corev1.Pod{pod})
	}
	for name, tc := range map[string]struct {
		change     func(*corev1.Pod)
		keepsQuota bool
	}{
		"the image":                     {func(p *corev1.Pod) { p.Spec.Containers[0].Image = "llm:2" }, true},
		"a flag":                        {func(p *corev1.Pod) { p.Spec.Containers[0].Args = []string{"--verbose"} }, true},
		"a label":                       {func(p *corev1.Pod) { p.Labels = map[string]string{"app": "llm"} }, true},
		"a container without resources": {func(p *corev1.Pod) { p.Spec.Containers = append(p.Spec.Containers, corev1.Container{}) }, false},
		"the number of GPUs":            {func(p *corev1.Pod) { p.Spec.Containers[0].Resources.Limits = gpus("2") }, false},
		"the node selector":             {func(p *corev1.Pod) { p.Spec.NodeSelector = map[string]string{"gpu": "h100"} }, false},
		"a toleration":                  {func(p *corev1.Pod) { p.Spec.Tolerations = []corev1.Toleration{{Key: "spot"}} }, false},
		"a resource claim":              {func(p *corev1.Pod) { p.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpu"}} }, false},
		"the priority class":            {func(p *corev1.Pod) { p.Spec.PriorityClassName = "high" }, false},
		"a topology request":            {func(p *corev1.Pod) { p.Annotations = map[string]string{Prefix + "podset-required-topology": "rack"} }, false},
	} {
		if same := shapeAfter(tc.change) == shapeAfter(func(*corev1.Pod) {}); same != tc.keepsQuota {
			t.Errorf("changing %s keeps the shape: %t, want %t", name, same, tc.keepsQuota)
		}
	}
}

func TestPodSetNamesIdentifyTheirShape(t *testing.T) {
	for _, role := range []string{"a", "prefill-e", "decode-w-2"} {
		s := newShape(role, 1, "team", "", nil)
		if entry, worker := s.podSet(true), s.podSet(false); entry == worker || shapeOfPodSet(entry) != s || shapeOfPodSet(worker) != s {
			t.Errorf("the PodSets %q and %q do not identify %+v", entry, worker, s)
		}
	}
	if s := shapeOfPodSet("main"); s != (shape{}) {
		t.Errorf("Kueue's default PodSet has the shape %+v, want none", s)
	}
}
