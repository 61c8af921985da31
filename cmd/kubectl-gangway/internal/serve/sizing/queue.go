package sizing

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/kueueflavors"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// With a Kueue queue, only the nodes of its flavors count, and a replica must fit into the nodes and the quota of one flavor.
//
// Kueue assigns the first flavor that has quota and whose nodeLabels do not contradict the Pod. It does not look at nodes, so it would also
// assign a flavor whose nodes lack the GPU labels that the Pod selects. To rule out such a flavor, the Pod's node affinity must exclude one
// of the flavor's own nodeLabels.

// chooseLayoutInQueue returns the best layout and its node affinity terms, taking the model's Kueue queue into account
// if there is one. It prefers the queue's own quota to borrowed quota. If neither is enough, it returns the layout that
// more quota would allow.
func (f nodeFinder) chooseLayoutInQueue(m *model.Model, constraints Constraints) (l Layout, terms []gpulabels.Term, err error) {
	if f.Queue == nil {
		return f.chooseLayout(m, constraints)
	}
	f.basis = kueueflavors.Borrowed
	if kinds, hint := f.kinds(); len(kinds) == 0 && hint != nil {
		return Layout{}, nil, hint // Some nodes have quota, and the hint says how to make them usable.
	}
	for _, basis := range []kueueflavors.Basis{kueueflavors.Nominal, kueueflavors.Borrowed, kueueflavors.Ignored} {
		f.basis = basis
		l, terms, err = f.chooseLayout(m, constraints)
		if err == nil && !l.Pool.LacksKernels {
			break
		}
	}
	if err != nil {
		return Layout{}, nil, err
	}
	return l, f.withoutOtherFlavors(terms, l.Assignments, l.Pool.MatchingNodes()), nil
}

// chooseCPUFlavors returns the Kueue flavor assignments whose nodes can run a CPU-only model that needs the given
// memory, and node affinity terms that exclude the other flavors.
func (h Hardware) chooseCPUFlavors(nodes []corev1.Node, bytes float64) ([]kueueflavors.Assignment, []gpulabels.Term, error) {
	all := h.assignments("")
	if len(all) == 0 {
		return nil, nil, errNoFlavor
	}
	large := slices.DeleteFunc(slices.Clone(nodes), func(node corev1.Node) bool { return node.Status.Allocatable.Memory().AsApproximateFloat64() < bytes })
	usable := slices.DeleteFunc(slices.Clone(all), func(a kueueflavors.Assignment) bool {
		return !slices.ContainsFunc(large, func(node corev1.Node) bool {
			isReserved := slices.ContainsFunc(withoutToleratedTaints(&node, a).Spec.Taints, func(taint corev1.Taint) bool {
				return isForGPUs(taint) && !slices.Contains(h.Tolerated, taint.Key)
			})
			return h.reaches(a, &node) && !isReserved
		})
	})
	if len(usable) == 0 {
		return all, nil, nil // The nodes are unknown, or an autoscaler must add them.
	}
	return usable, h.withoutOtherFlavors([]gpulabels.Term{nil}, usable, large), nil
}

// quotaName returns the resource name under which the queue counts GPUs. class is empty for a device plugin.
func (h Hardware) quotaName(gpus corev1.ResourceName, class string) corev1.ResourceName {
	if class != "" {
		return h.Queue.ResourceOfClass(class, gpus)
	}
	return gpus
}

// QuotaName returns the resource name under which the model's queue counts the pool's GPUs.
func (p Pool) QuotaName() corev1.ResourceName { return p.hardware.quotaName(p.Resource, p.Claim.Class) }

// assignments returns the Kueue queue's flavor assignments that --node-selector and --tolerate allow. device is the GPU
// resource, or empty for a Pod without GPUs.
func (h Hardware) assignments(device corev1.ResourceName) []kueueflavors.Assignment {
	return slices.DeleteFunc(h.Queue.Assignments(device), func(a kueueflavors.Assignment) bool {
		return labels.Conflicts(a.NodeLabels, h.NodeSelector) || h.untoleratedByFlavors(a, device != "") != ""
	})
}

// untoleratedByFlavors returns the key of a flavor's taint that the Pod does not tolerate, or "".
func (h Hardware) untoleratedByFlavors(a kueueflavors.Assignment, hasGPUs bool) string {
	for _, f := range a.Flavors {
		for _, taint := range f.Taints {
			if isTolerated := hasGPUs && isForGPUs(taint) || slices.Contains(h.Tolerated, taint.Key); !isTolerated {
				return taint.Key
			}
		}
	}
	return ""
}

// grants reports whether the queue's quota could admit the given number of GPUs with flavor assignment a. It is always
// true if basis is Ignored.
func (h Hardware) grants(a kueueflavors.Assignment, device corev1.ResourceName, gpus int, basis kueueflavors.Basis) bool {
	return basis == kueueflavors.Ignored || h.Queue.Covers(device) && kueueflavors.Replicas([]kueueflavors.Assignment{a}, countOf(device, gpus), basis, nil) > 0
}

func countOf(name corev1.ResourceName, count int) corev1.ResourceList {
	return corev1.ResourceList{name: *resource.NewQuantity(int64(count), resource.DecimalSI)}
}

// offeredByQueue reports whether one of the queue's flavors offers a node's GPUs. If so, taint is the key of a taint that keeps the
// Pods off the node in all of those flavors, or "".
func (h Hardware) offeredByQueue(o offer) (isOffered bool, taint string) {
	if h.Queue == nil {
		return true, h.untolerated(o.node)
	}
	device := h.quotaName(o.resource, o.class)
	for _, a := range h.Queue.Assignments(device) {
		// Additional replicas can borrow quota, even if the first replica must fit into the nominal quota.
		if !selectsNode(a, o.real) || !h.grants(a, device, 1, max(h.basis, kueueflavors.Borrowed)) {
			continue
		}
		isOffered, taint = true, cmp.Or(h.untoleratedByFlavors(a, true), h.untolerated(withoutToleratedTaints(o.node, a)))
		if taint == "" {
			break
		}
	}
	return isOffered, taint
}

func selectsNode(a kueueflavors.Assignment, node *corev1.Node) bool {
	for key, value := range a.NodeLabels {
		if actual, has := node.Labels[key]; !has || actual != value {
			return false
		}
	}
	return true
}

// withoutToleratedTaints returns a copy of a node without the taints for which Kueue adds tolerations.
func withoutToleratedTaints(node *corev1.Node, a kueueflavors.Assignment) *corev1.Node {
	view := *node
	view.Spec.Taints = slices.DeleteFunc(slices.Clone(node.Spec.Taints), func(taint corev1.Taint) bool {
		return slices.ContainsFunc(a.Flavors, func(f *kueueflavors.Flavor) bool { return f.Tolerates(taint) })
	})
	return &view
}

// reaches reports whether a Pod with the given Kueue flavor assignment can be scheduled to a node.
func (h Hardware) reaches(a kueueflavors.Assignment, node *corev1.Node) bool {
	return selectsNode(a, node) && h.selects(node) && h.untolerated(withoutToleratedTaints(node, a)) == ""
}

// assumeInQueue returns the kinds of nodes that an autoscaler would add for Kueue flavors without nodes. For a flavor
// without labels, it assumes new nodes only if hasCandidates is false, which means that no existing nodes qualify.
// whyNone is the error to report if the caller ends up with no kinds.
func (f nodeFinder) assumeInQueue(hasCandidates bool) (kinds []*nodeKind, whyNone error) {
	resource, class := cmp.Or(f.Resource, NVIDIA), f.assumedClass()
	for _, a := range f.assignments(f.quotaName(resource, class)) {
		ofFlavors := f
		ofFlavors.NodeSelector = a.NodeLabels
		if len(a.NodeLabels) == 0 && hasCandidates || len(a.NodeLabels) > 0 && ofFlavors.FindsGPUs(f.nodes) && f.FindsGPUs(f.nodes) {
			continue
		}
		ofFlavors.NodeSelector = labels.Merge(a.NodeLabels, f.NodeSelector)
		k, err := ofFlavors.assume()
		if errors.Is(err, ErrNoGPUs) {
			whyNone = cmp.Or(whyNone, err)
		}
		if err != nil {
			continue
		}
		k.class, k.assumedFor = class, a.Flavors
		if gpulabels.Read(resource, a.NodeLabels).MiB > 0 && class == "" {
			k.selectLike(nodeWith(a.NodeLabels))
		}
		kinds = append(kinds, k)
	}
	return kinds, cmp.Or(whyNone, errNoFlavor)
}

var errNoFlavor = errors.New("none of the queue's flavors has nodes that match the flags: change or omit --node-selector, --gpu-memory, --gpu-vendor and --dra, " +
	"add --tolerate for a flavor's taint, or use another queue; if an autoscaler adds such nodes, select them with --node-selector")

func nodeWith(labels map[string]string) *corev1.Node {
	return &corev1.Node{Labels: labels}
}

// withAssignments returns the layout with the Kueue flavor assignments whose nodes can hold one replica. isOffered is
// true if one of the assignments also has enough quota, or if the model has no queue.
func (l Layout) withAssignments() (_ Layout, isOffered bool) {
	h := l.Pool.hardware
	if h.Queue == nil {
		return l, true
	}
	device := l.Pool.QuotaName()
	l.Assignments = slices.DeleteFunc(h.assignments(device), func(a kueueflavors.Assignment) bool { return !l.fitsNodesOf(a) })
	l.isUncovered = !h.Queue.Covers(device)
	l.quotaReplicas = kueueflavors.Replicas(l.Assignments, countOf(device, l.GPUs), kueueflavors.Borrowed, nil)
	return l, slices.ContainsFunc(l.Assignments, func(a kueueflavors.Assignment) bool { return h.grants(a, device, l.GPUs, h.basis) })
}

func (l Layout) fitsNodesOf(a kueueflavors.Assignment) bool {
	pods := 0
	for _, k := range l.Pool.kinds {
		// An autoscaler can add nodes, so none have to exist yet if this kind of node was assumed for the flavors, or
		// if the flavors' labels select these GPUs.
		if len(k.nodes) == 0 && slices.Equal(k.assumedFor, a.Flavors) || selectsOnly(k.like, a.NodeLabels) {
			return true
		}
		for _, node := range k.nodes {
			if l.Pool.hardware.reaches(a, node) {
				pods += k.gpusOf(node) / l.gpusOfPod()
			}
			if pods >= l.Nodes {
				return true
			}
		}
	}
	return false
}

// selectsOnly reports whether the given node labels are enough to guarantee that a node has the GPUs that a node
// selector term selects.
func selectsOnly(term gpulabels.Term, nodeLabels map[string]string) bool {
	return len(term) > 0 && term.Admits(nodeWith(nodeLabels))
}

// withoutOtherFlavors narrows the node affinity terms so that Kueue can choose only among the given assignments. UnsuitableFlavors returns
// the flavors that no term can exclude.
func (h Hardware) withoutOtherFlavors(terms []gpulabels.Term, assignments []kueueflavors.Assignment, nodes []corev1.Node) []gpulabels.Term {
	var wanted []map[string]string
	for _, a := range assignments {
		known := len(wanted)
		for i := range nodes {
			if h.reaches(a, &nodes[i]) {
				wanted = append(wanted, nodes[i].Labels)
			}
		}
		if len(wanted) == known { // No node matches yet, so use the labels that new nodes would have.
			wanted = append(wanted, labels.Merge(a.NodeLabels, h.NodeSelector))
		}
	}
	terms = slices.Clone(terms)
	for _, f := range h.Queue.Alternatives(assignments) {
		key := distinguishingKey(f, wanted)
		for i, term := range terms {
			if key != "" && !labels.Conflicts(f.NodeLabels, h.NodeSelector) && !contradicts(term, f) {
				terms[i] = term.Without(key, f.NodeLabels[key])
			}
		}
	}
	return terms
}

// UnsuitableFlavors returns the flavors that Kueue can still assign to Pods with these node affinity terms, although they are not in
// Assigned. An example is a flavor without labels that lacks the toleration for the chosen nodes.
func (h Hardware) UnsuitableFlavors(terms []gpulabels.Term) []*kueueflavors.Flavor {
	return slices.DeleteFunc(h.Queue.Alternatives(h.Assigned), func(f *kueueflavors.Flavor) bool {
		isTainted := slices.ContainsFunc(f.Taints, func(taint corev1.Taint) bool { return !slices.Contains(h.Tolerated, taint.Key) })
		return isTainted || labels.Conflicts(f.NodeLabels, h.NodeSelector) || !slices.ContainsFunc(terms, func(t gpulabels.Term) bool { return !contradicts(t, f) })
	})
}

// distinguishingKey returns the key of one of the flavor's node labels: the label that is present on the fewest wanted
// nodes. It returns "" if every wanted node has all of the flavor's labels.
func distinguishingKey(f *kueueflavors.Flavor, wanted []map[string]string) (best string) {
	fewest := len(wanted)
	for _, key := range slices.Sorted(maps.Keys(f.NodeLabels)) {
		count := 0
		for _, nodeLabels := range wanted {
			if value, has := nodeLabels[key]; has && value == f.NodeLabels[key] {
				count++
			}
		}
		if count < fewest {
			best, fewest = key, count
		}
	}
	return best
}

// contradicts reports whether Kueue rejects a flavor for a node selector term. Kueue compares only the label keys that
// the flavor defines.
func contradicts(term gpulabels.Term, f *kueueflavors.Flavor) bool {
	compared := slices.DeleteFunc(slices.Clone(term), func(r corev1.NodeSelectorRequirement) bool { return !labels.Set(f.NodeLabels).Has(r.Key) })
	return !compared.Admits(nodeWith(f.NodeLabels))
}
