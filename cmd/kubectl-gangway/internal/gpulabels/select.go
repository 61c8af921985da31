package gpulabels

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
)

// Term is a node selector term. It selects the nodes that meet all of its requirements.
type Term []corev1.NodeSelectorRequirement

// With returns a copy of the term with one more requirement.
func (t Term) With(key string, operator corev1.NodeSelectorOperator, values ...string) Term {
	return append(slices.Clip(t), corev1.NodeSelectorRequirement{Key: key, Operator: operator, Values: values})
}

// Without returns a copy of the term that also excludes the nodes on which the label key has the given value.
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

// Admits reports whether a node meets all of the term's requirements. An empty term admits every node.
func (t Term) Admits(node *corev1.Node) bool {
	selector := nodeaffinity.NewLazyErrorNodeSelector(&corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: t}}})
	matches, _ := selector.Match(node) // Like the scheduler, treat a term that cannot be parsed as not matching.
	return matches || len(t) == 0
}

// Like returns a term that selects the nodes with the same GPUs as the given node, including nodes that are added later. Their GPUs
// may report a slightly different amount of memory, but no less than leastMiB. The term prefers the cloud provider's labels, because
// an autoscaler does not add a node for a label that is set only after the node has started.
func Like(resource corev1.ResourceName, node *corev1.Node, leastMiB int) (t Term) {
	labels := node.Labels
	if leastOf(cloudSources, labels) > 0 {
		t = t.withSimilar(cloudSources, labels, leastMiB)
	}
	if len(t) == 0 || OfNode(resource, node).IsPart() {
		t = t.withSimilar(vendorSources(resource), labels, leastMiB)
		for _, key := range exactLabels(resource) {
			if value, has := labels[key]; has {
				t = t.With(key, corev1.NodeSelectorOpIn, value)
			}
		}
	}
	// GKE gives the same product label to a node pool that partitions or shares its GPUs. Exclude such pools even if
	// they currently have no nodes.
	for _, key := range []string{gkeSlice, gkeShares} {
		if labels[gkeProduct] != "" && labels[key] == "" {
			t = t.With(key, corev1.NodeSelectorOpDoesNotExist)
		}
	}
	return t
}

// exactLabels returns the labels that tell GPUs with similar memory apart, such as a T4 and a V100.
func exactLabels(resource corev1.ResourceName) []string {
	return []string{nameInLabels(resource) + ".replicas", gkeSlice, gkeShares, gkeSharing, amdSlice, earlierAMDSlice, nvidiaMajor, nvidiaMinor}
}

// LikeLabels returns all labels that Like can use in a term.
func LikeLabels(resource corev1.ResourceName) []string {
	keys := exactLabels(resource)
	for _, s := range slices.Concat(vendorSources(resource), cloudSources) {
		keys = append(keys, s.key)
	}
	return keys
}

// withSimilar extends the node selector term with a requirement for each source of the GPU's memory size that is
// present in the labels. If the source is a product name, it must match exactly. If it is an amount of memory, it must
// be close to the amount in the labels.
func (t Term) withSimilar(sources []memorySource, labels map[string]string, leastMiB int) Term {
	for _, s := range sources {
		stated := float64(s.mib(labels[s.key]))
		least, most := max(leastMiB, int(math.Ceil(stated*MinReportedMemoryFraction))), int(stated/MinReportedMemoryFraction)
		switch {
		case stated == 0:
		case !s.isAmount():
			t = t.With(s.key, corev1.NodeSelectorOpIn, labels[s.key])
		case s.isInGiB: // List the values, because the Gt and Lt operators cannot compare a value such as "80G".
			var values []string
			for gib := (min(least, int(stated)) + 1023) >> 10; gib <= most>>10; gib++ {
				values = append(values, strconv.Itoa(gib)+"G")
			}
			t = t.With(s.key, corev1.NodeSelectorOpIn, values...)
		default:
			t = t.With(s.key, corev1.NodeSelectorOpGt, strconv.Itoa(least-1)).With(s.key, corev1.NodeSelectorOpLt, strconv.Itoa(most+1))
		}
	}
	return t
}

// NoLessThan returns alternative node selector terms for nodes with at least mib MiB of GPU memory according to their
// labels. The terms also match nodes whose labels do not state the memory. It uses a cloud provider's labels only if
// the given nodes show that the cluster uses them.
func NoLessThan(mib int, resource corev1.ResourceName, nodes []corev1.Node) []Term {
	terms := []Term{nil}
	ofClouds := slices.DeleteFunc(slices.Clone(cloudSources), func(s memorySource) bool { return !s.isUsedBy(nodes) })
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

func (s memorySource) isUsedBy(nodes []corev1.Node) bool {
	for i := range nodes {
		for key := range nodes[i].Labels {
			if strings.HasPrefix(key, s.cloud) {
				return true
			}
		}
	}
	return false
}

// Traits returns the labels that can distinguish nodes with different GPUs, with the most informative label first.
func Traits(resource corev1.ResourceName) (keys []string) {
	name := nameInLabels(resource)
	keys = append(keys, gkeSlice, gkeShares, amdSlice, earlierAMDSlice, name+".replicas", name+".sharing-strategy")
	for _, s := range slices.Concat(vendorSources(resource), cloudSources) {
		keys = append(keys, s.key)
	}
	return slices.Concat(keys, vendorLabels[domainOf(resource)], cloudLabels, []string{nvidiaMajor, nvidiaMinor, corev1.LabelHostname})
}
