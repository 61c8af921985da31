package initcontainer

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// RequestDiskSpace makes a Pod request ephemeral storage for weights of the given size. It does nothing if the Pod has
// no download init container.
//
// Kubernetes computes a Pod's resources as the larger of an init container's resources and the sum over the regular
// containers. The init container therefore requests that sum in addition to the weights. The kubelet evicts a Pod whose
// emptyDirs exceed its limit, so the limit is raised as well.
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

// storageOfOthers returns the total ephemeral storage request and limit of the Pod's containers, excluding the init
// containers that Gangway has added.
func storageOfOthers(pod *corev1.PodSpec) (sum storageBytes) {
	for _, c := range slices.Concat(slices.DeleteFunc(slices.Clone(pod.InitContainers), IsAdded), pod.Containers) {
		limit := c.Resources.Limits[storage]
		request, isSet := c.Resources.Requests[storage]
		if !isSet {
			request = limit // The API server defaults the request to the limit.
		}
		sum.request += request.Value()
		sum.limit += limit.Value()
	}
	return sum
}

// PreferNodes adds a preferred node affinity for the named nodes to a Pod. Each node needs its own term, because a
// field selector accepts only one value.
func PreferNodes(pod *corev1.PodSpec, nodes []string) {
	if len(nodes) == 0 {
		return
	}
	pod.Affinity = cmp.Or(pod.Affinity, &corev1.Affinity{})
	pod.Affinity.NodeAffinity = cmp.Or(pod.Affinity.NodeAffinity, &corev1.NodeAffinity{})
	terms := &pod.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
	weight := weightBelow(*terms)
	for _, node := range nodes {
		*terms = append(*terms, preferenceFor(node, weight))
	}
}

func preferenceFor(node string, weight int32) corev1.PreferredSchedulingTerm {
	isNode := corev1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node}}
	return corev1.PreferredSchedulingTerm{Weight: weight, Preference: corev1.NodeSelectorTerm{MatchFields: []corev1.NodeSelectorRequirement{isNode}}}
}

// weightBelow returns a high node affinity weight that still lets the user's own preferences take precedence. A low
// weight would be enough for the default scheduler, but Volcano adds the weight to its other scores without scaling it.
func weightBelow(own []corev1.PreferredSchedulingTerm) int32 {
	weight := int32(100)
	for _, term := range own {
		weight = min(weight, max(term.Weight/2, 1))
	}
	return weight
}

// RemovePreference removes the node affinity that PreferNodes added, so that the Pod can be used as a template. Those
// terms come last, and their weight follows from the user's terms before them. A user's term can look the same, so the
// terms that the present template has are always kept.
func RemovePreference(pod, template *corev1.PodSpec) {
	isOnNode := slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == weightsmount.ClaimVolume && v.HostPath != nil })
	if Of(pod) == nil || !isOnNode || len(preferences(pod)) == 0 {
		return
	}
	terms := withoutAdded(preferences(pod), preferences(template))
	nodes := pod.Affinity.NodeAffinity
	nodes.PreferredDuringSchedulingIgnoredDuringExecution = terms
	if len(terms) == 0 && nodes.RequiredDuringSchedulingIgnoredDuringExecution == nil {
		pod.Affinity.NodeAffinity = nil
	}
	if *pod.Affinity == (corev1.Affinity{}) {
		pod.Affinity = nil
	}
}

func withoutAdded(terms, ofTemplate []corev1.PreferredSchedulingTerm) []corev1.PreferredSchedulingTerm {
	for end := range terms {
		weight := weightBelow(terms[:end])
		isUsers := func(t corev1.PreferredSchedulingTerm) bool {
			equals := func(other corev1.PreferredSchedulingTerm) bool { return equality.Semantic.DeepEqual(t, other) }
			fields := t.Preference.MatchFields
			looksAdded := len(fields) == 1 && len(fields[0].Values) == 1 && equals(preferenceFor(fields[0].Values[0], weight))
			return !looksAdded || slices.ContainsFunc(ofTemplate, equals)
		}
		if !slices.ContainsFunc(terms[end:], isUsers) {
			return terms[:end]
		}
	}
	return terms
}

func preferences(pod *corev1.PodSpec) []corev1.PreferredSchedulingTerm {
	if pod.Affinity == nil || pod.Affinity.NodeAffinity == nil {
		return nil
	}
	return pod.Affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution
}
