// Package kueueflavors describes which nodes and how much quota a Kueue queue offers, so that serve can size a model for them.
//
// It considers only what a queue could ever grant, and does not predict whether Kueue would admit a model now.
package kueueflavors

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/internal/words"
)

// Queue describes the flavors and quotas of the ClusterQueue behind a Kueue LocalQueue.
type Queue struct {
	ClusterQueue string
	// Groups holds the flavors of each resource group. Kueue assigns one flavor from every group that covers a resource
	// that the Pod requests.
	Groups [][]*Flavor
}

// Flavor is a ResourceFlavor with its quotas in one ClusterQueue.
type Flavor struct {
	Name string
	// NodeLabels and Tolerations are added to the Pods that get the flavor.
	NodeLabels  map[string]string
	Tolerations []corev1.Toleration
	// Taints are the flavor's nodeTaints that its Tolerations do not cover. A Pod must tolerate them to get the flavor.
	Taints []corev1.Taint
	Quotas map[corev1.ResourceName]Quota

	// group is the index of the flavor's resource group in Queue.Groups.
	group int
}

// Quota is a flavor's quota for one resource.
type Quota struct {
	Nominal resource.Quantity
	// BorrowingLimit is how much the ClusterQueue may borrow beyond Nominal. It is nil if only the cohort's quota
	// limits borrowing, and zero if there is no cohort.
	BorrowingLimit *resource.Quantity
}

func (q Quota) String() string {
	if q.BorrowingLimit == nil || q.BorrowingLimit.IsZero() {
		return q.Nominal.String()
	}
	return q.Nominal.String() + " plus a borrowing limit of " + q.BorrowingLimit.String()
}

// Basis selects which quota counts as available when Replicas computes how many replicas fit.
type Basis int

const (
	// Nominal counts only the ClusterQueue's own quota.
	Nominal Basis = iota
	// Borrowed also counts what the ClusterQueue may borrow from its cohort.
	Borrowed
	// Ignored treats all quotas as unlimited.
	Ignored
)

// Usage maps the name of a flavor to the quota that is in use.
type Usage map[string]corev1.ResourceList

// Assignment is a combination of flavors, at most one per resource group, that Kueue can assign to a Pod.
type Assignment struct {
	Flavors []*Flavor
	// NodeLabels combines the labels of all Flavors.
	NodeLabels labels.Set
}

// podResources are the resources that any Pod can request, with or without GPUs.
var podResources = []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory, corev1.ResourceEphemeralStorage, corev1.ResourcePods}

// Assignments returns the possible assignments for a Pod that requests podResources and a device, in the order in which Kueue tries them.
// device is empty for a Pod without GPUs.
func (q *Queue) Assignments(device corev1.ResourceName) []Assignment {
	all := []Assignment{{}}
	for _, group := range q.Groups {
		if !group[0].covers(device) && !slices.ContainsFunc(podResources, group[0].covers) {
			continue
		}
		var extended []Assignment
		for _, a := range all {
			for _, f := range group {
				if !labels.Conflicts(a.NodeLabels, f.NodeLabels) {
					extended = append(extended, Assignment{append(slices.Clip(a.Flavors), f), labels.Merge(a.NodeLabels, f.NodeLabels)})
				}
			}
		}
		all = extended
	}
	return all
}

func (f *Flavor) covers(name corev1.ResourceName) bool {
	_, isCovered := f.Quotas[name]
	return isCovered
}

// Covers reports whether the queue has a quota for a resource, even if that quota is zero.
func (q *Queue) Covers(name corev1.ResourceName) bool {
	return slices.ContainsFunc(q.Groups, func(group []*Flavor) bool { return group[0].covers(name) })
}

// ResourceOfClass guesses the resource name under which the queue counts the GPUs of a DeviceClass. The real mapping is
// in Kueue's configuration file, which serve cannot read. A GPU resource outside the vendor's domain is assumed to come
// from that mapping. The fallback is ofVendor, the vendor's resource name.
func (q *Queue) ResourceOfClass(class string, ofVendor corev1.ResourceName) corev1.ResourceName {
	var candidates []corev1.ResourceName
	for _, group := range q.Groups {
		for _, name := range slices.Sorted(maps.Keys(group[0].Quotas)) {
			if !isInVendorDomain(name) && (mentions(name, "gpu") || mentions(name, "mig")) {
				candidates = append(candidates, name)
			}
		}
	}
	isMIG := mentions(corev1.ResourceName(class), "mig")
	if i := slices.IndexFunc(candidates, func(name corev1.ResourceName) bool { return mentions(name, "mig") == isMIG }); i >= 0 {
		return candidates[i]
	}
	if len(candidates) > 0 && !q.Covers(ofVendor) {
		return candidates[0]
	}
	return ofVendor
}

func isInVendorDomain(name corev1.ResourceName) bool {
	return strings.HasPrefix(string(name), "nvidia.com/") || strings.HasPrefix(string(name), "amd.com/")
}

func mentions(name corev1.ResourceName, word string) bool {
	return strings.Contains(strings.ToLower(string(name)), word)
}

// Replicas returns how many replicas fit into the quota of the assignments, after subtracting used. It ignores requests for resources that
// the queue does not cover.
func Replicas(assignments []Assignment, requests corev1.ResourceList, basis Basis, used Usage) int {
	if len(assignments) == 0 {
		return 0
	}
	byGroup := map[int]int{}
	for _, f := range Of(assignments) {
		byGroup[f.group] += f.replicas(requests, basis, used[f.Name])
	}
	least := math.MaxInt32
	for _, replicas := range byGroup {
		least = min(least, replicas)
	}
	return least
}

func (f *Flavor) replicas(requests corev1.ResourceList, basis Basis, used corev1.ResourceList) int {
	least := float64(math.MaxInt32)
	for name, request := range requests {
		quota, isCovered := f.Quotas[name]
		if !isCovered || request.IsZero() || basis == Ignored || basis == Borrowed && quota.BorrowingLimit == nil {
			continue
		}
		free := quota.Nominal.DeepCopy()
		if basis == Borrowed {
			free.Add(*quota.BorrowingLimit)
		}
		free.Sub(used[name])
		least = min(least, free.AsApproximateFloat64()/request.AsApproximateFloat64())
	}
	return int(max(0, least))
}

// Of returns the distinct flavors of the assignments.
func Of(assignments []Assignment) (all []*Flavor) {
	for _, a := range assignments {
		for _, f := range a.Flavors {
			if !slices.Contains(all, f) {
				all = append(all, f)
			}
		}
	}
	return all
}

// Alternatives returns the other flavors that Kueue could choose instead of the assigned ones.
func (q *Queue) Alternatives(assignments []Assignment) (others []*Flavor) {
	chosen := Of(assignments)
	for _, f := range slices.Concat(q.Groups...) {
		if !slices.Contains(chosen, f) && slices.ContainsFunc(chosen, func(c *Flavor) bool { return c.group == f.group }) {
			others = append(others, f)
		}
	}
	return others
}

// Apply returns a copy of a Pod with the tolerations that Kueue would add for the assignments. If there is only one assignment, the copy
// also gets its node labels.
func Apply(pod *corev1.Pod, assignments []Assignment) *corev1.Pod {
	admitted := *pod
	for _, f := range Of(assignments) {
		admitted.Spec.Tolerations = slices.Concat(admitted.Spec.Tolerations, f.Tolerations)
	}
	if len(assignments) == 1 {
		admitted.Spec.NodeSelector = labels.Merge(admitted.Spec.NodeSelector, assignments[0].NodeLabels)
	}
	return &admitted
}

// Describe lists flavors with their node labels, as in "the flavor l4 (accelerator=l4)".
func Describe(all []*Flavor) string {
	var texts []string
	for _, f := range all {
		nodes := cmp.Or(labels.Set(f.NodeLabels).String(), "any node")
		if len(f.Taints) > 0 {
			nodes += ", with the taint " + f.Taints[0].Key
		}
		texts = append(texts, f.Name+" ("+nodes+")")
	}
	if len(texts) == 1 {
		return "the flavor " + texts[0]
	}
	return "the flavors " + words.Join(texts)
}
