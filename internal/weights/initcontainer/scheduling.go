package initcontainer

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RequestDiskSpace makes a Pod that has the init container request room for files of that size on the disk of its node.
//
// Kubernetes takes the larger of an init container's resources and the sum of the containers' for the Pod. So the init
// container asks for that sum too. The kubelet evicts a Pod whose emptyDirs exceed its limit, so the limit grows as well.
func RequestDiskSpace(pod *corev1.PodSpec, bytes int64) {
	fetch := Of(pod)
	if fetch == nil || bytes <= 0 {
		return
	}
	const mebibyte = 1 << 20
	withFiles := func(others int64) resource.Quantity {
		return *resource.NewQuantity((others+bytes+mebibyte-1)/mebibyte*mebibyte, resource.BinarySI)
	}
	others := storageOfOthers(pod)
	fetch.Resources.Requests = with(fetch.Resources.Requests, storage, withFiles(others.request))
	if others.limit > 0 {
		fetch.Resources.Limits = with(fetch.Resources.Limits, storage, withFiles(max(others.limit, others.request)))
	}
}

type storageBytes struct{ request, limit int64 }

// storageOfOthers returns the ephemeral storage of the user's own containers.
func storageOfOthers(pod *corev1.PodSpec) (sum storageBytes) {
	for _, c := range slices.Concat(slices.DeleteFunc(slices.Clone(pod.InitContainers), IsAdded), pod.Containers) {
		limit := c.Resources.Limits[storage]
		request, isSet := c.Resources.Requests[storage]
		if !isSet {
			request = limit // The default of the API server.
		}
		sum.request += request.Value()
		sum.limit += limit.Value()
	}
	return sum
}

// PreferNodes makes a Pod prefer some nodes. Each node needs a term of its own, because a selector of fields takes one value.
func PreferNodes(pod *corev1.PodSpec, nodes []string) {
	if len(nodes) == 0 {
		return
	}
	pod.Affinity = cmp.Or(pod.Affinity, &corev1.Affinity{})
	pod.Affinity.NodeAffinity = cmp.Or(pod.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	terms := &pod.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
	weight := weightBelow(*terms)
	for _, node := range nodes {
		isNode := corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
		*terms = append(*terms, corev1.PreferredSchedulingTerm{
			Weight: weight, Preference: corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{isNode}},
		})
	}
}

// weightBelow returns the highest weight with which the user's own preferences still come first. A low weight would do for the
// default scheduler, but Volcano adds the weight to its other scores without scaling.
func weightBelow(own []corev1.PreferredSchedulingTerm) int32 {
	weight := int32(100)
	for _, term := range own {
		weight = min(weight, max(term.Weight/2, 1))
	}
	return weight
}

// RemovePreference takes back PreferNodes, for a Pod that becomes a template.
func RemovePreference(pod *corev1.PodSpec) {
	if Of(pod) == nil || pod.Affinity == nil || pod.Affinity.NodeAffinity == nil {
		return
	}
	nodes := pod.Affinity.NodeAffinity
	terms := slices.DeleteFunc(nodes.PreferredDuringSchedulingIgnoredDuringExecution, func(t corev1.PreferredSchedulingTerm) bool {
		return len(t.Preference.MatchFields) == 1 && len(t.Preference.MatchExpressions) == 0
	})
	nodes.PreferredDuringSchedulingIgnoredDuringExecution = terms
	if len(terms) == 0 && nodes.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		pod.Affinity.NodeAffinity = nil
	}
	if *pod.Affinity == (corev1.Affinity{}) {
		pod.Affinity = nil
	}
}
