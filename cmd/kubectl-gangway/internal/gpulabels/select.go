package gpulabels

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
)

// Term selects the nodes that meet all of its requirements.
type Term []corev1.NodeSelectorRequirement

// With returns the term with a further requirement.
func (t Term) With(key string, operator corev1.NodeSelectorOperator, values ...string) Term {
	return append(slices.Clip(t), corev1.NodeSelectorRequirement{Key: key, Operator: operator, Values: values})
}

// Without returns the term with the requirement that a label has not a value.
func (t Term) Without(key, value string) Term {
	i := slices.IndexFunc(t, func(r corev1.NodeSelectorRequirement) bool {
		return r.Key == key && r.Operator == corev1.NodeSelectorOpNotIn
	})
	if i < 0 {
		return t.With(key, corev1.NodeSelectorOpNotIn, value)
	}
	t = slices.Clone(t)
	t[i].Values = append(slices.Clip(t[i].Values), value)
	return t
}

// Admits reports whether a node meets all requirements.
func (t Term) Admits(node *corev1.Node) bool {
	selector := nodeaffinity.NewLazyErrorNodeSelector(&corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: t}}})
	matches, _ := selector.Match(node) // The scheduler also takes a term that it cannot parse as one that does not match.
	return matches || len(t) == 0
}

// Like returns a term for the nodes that have the same GPUs as a node, also for those that are added later.
// It prefers the labels of the cloud, since an autoscaler adds no node for a label that only a running node gets.
func Like(resource corev1.ResourceName, node *corev1.Node, withGeneration bool) (t Term) {
	labels, name := node.Labels, nameInLabels(resource)
	var keys []string
	if leastOf(cloudSources, labels) > 0 {
		keys = keysInUse(cloudSources, labels)
	}
	if len(keys) == 0 || OfNode(resource, node).IsPart() {
		keys = append(keys, keysInUse(vendorSources(resource), labels)...)
		keys = append(keys, name+".replicas", gkeSlice, gkeShares, gkeSharing, amdSlice, earlierAMDSlice)
		if withGeneration {
			keys = append(keys, nvidiaMajor, nvidiaMinor)
		}
	}
	for _, key := range keys {
		if value, has := labels[key]; has {
			t = t.With(key, corev1.NodeSelectorOpIn, value)
		}
	}
	// GKE gives a pool that divides its GPUs the same product, and such a pool may have no nodes now.
	for _, key := range []string{gkeSlice, gkeShares} {
		if labels[gkeProduct] != "" && labels[key] == "" {
			t = t.With(key, corev1.NodeSelectorOpDoesNotExist)
		}
	}
	return t
}

func keysInUse(sources []source, labels map[string]string) (keys []string) {
	for _, s := range sources {
		if s.mib(labels[s.key]) > 0 {
			keys = append(keys, s.key)
		}
	}
	return keys
}

// NoLessThan returns terms for the nodes that state at least so much memory, or none. Of the labels of clouds, it takes those
// that some nodes show to be in use.
func NoLessThan(mib int, resource corev1.ResourceName, nodes []corev1.Node) []Term {
	terms := []Term{nil}
	ofClouds := slices.DeleteFunc(slices.Clone(cloudSources), func(s source) bool { return !s.isUsedBy(nodes) })
	for _, s := range append(ofClouds, vendorSources(resource)...) {
		smaller := slices.DeleteFunc(slices.Sorted(maps.Keys(s.values)), func(value string) bool { return s.values[value] >= mib })
		var narrower []Term
		for _, t := range terms {
			switch {
			case s.values == nil:
				narrower = append(narrower, t.With(s.key, corev1.NodeSelectorOpGt, strconv.Itoa(mib-1)), t.With(s.key, corev1.NodeSelectorOpDoesNotExist))
			case len(smaller) > 0:
				narrower = append(narrower, t.With(s.key, corev1.NodeSelectorOpNotIn, smaller...))
			default:
				narrower = append(narrower, t)
			}
		}
		terms = narrower
	}
	return terms
}

func (s source) isUsedBy(nodes []corev1.Node) bool {
	for i := range nodes {
		for key := range nodes[i].Labels {
			if strings.HasPrefix(key, s.cloud) {
				return true
			}
		}
	}
	return false
}

// Traits returns the labels in which nodes with different GPUs differ, those that say most first.
func Traits(resource corev1.ResourceName) (keys []string) {
	name := nameInLabels(resource)
	keys = append(keys, gkeSlice, gkeShares, amdSlice, earlierAMDSlice, name+".replicas", name+".sharing-strategy")
	for _, s := range slices.Concat(vendorSources(resource), cloudSources) {
		keys = append(keys, s.key)
	}
	return slices.Concat(keys, vendorLabels[domainOf(resource)], cloudLabels, []string{nvidiaMajor, nvidiaMinor, corev1.LabelHostname})
}
