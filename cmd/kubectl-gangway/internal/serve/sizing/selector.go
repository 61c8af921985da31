package sizing

import (
	"cmp"
	"slices"
	"sort"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/nodedistro"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
)

// selector returns node affinity terms that match all nodes of a pool and exclude GPUs that are known to be worse. It
// returns terms even if all current nodes are identical, because different nodes can be added later.
func (f nodeFinder) selector(p Pool) (terms []gpulabels.Term) {
	for _, k := range p.kinds {
		ofKind := []gpulabels.Term{nil}
		switch {
		case k.example != nil:
			ofKind[0] = gpulabels.Like(k.resource, k.example, p.LeastMiB)
		case k.gpu.MiB == 0:
			ofKind = gpulabels.NoLessThan(p.LeastMiB, k.resource, f.nodes)
		}
		for _, term := range ofKind {
			terms = append(terms, f.withoutWorse(term, k, func(gpu gpulabels.GPU) bool {
				// A node that does not report its GPU memory is acceptable only if the pool itself relies on
				// --gpu-memory.
				isSmaller := gpu.MiB < p.LeastMiB && (gpu.MiB > 0 || k.gpu.MiB > 0)
				return isSmaller || !f.canSubstitute(gpu, p.kinds[0])
			}))
		}
	}
	return terms
}

// leastMiB returns the minimum memory that a GPU must report for the engine to start with the layout's flags.
func (f nodeFinder) leastMiB(m *model.Model, l Layout, constraints Constraints) int {
	stated, memory := cmp.Or(l.Pool.GPU.MiB, int(f.GPUMemory/mib)), l.Pool.Memory
	tokens, sequences := cmp.Or(constraints.Context, leastContext), 0
	if l.Settings.Sequences == 0 {
		sequences = l.Sequences(m)
	}
	from := int(gpulabels.MinReportedMemoryFraction * float64(stated))
	if !l.FitsRequest(m, tokens) {
		return from // The user has overridden the estimate, and gets a note about it.
	}
	// A DRA claim also names the product, so its memory condition only has to rule out GPUs that are too small for the
	// model. Accepting less memory is safe only if the estimate is reliable and the flags do not depend on the memory.
	if l.Pool.UsesDRA() && !l.Pool.IsAssumed && l.Pool.GPU.MiB > 0 && m.Shape.IsKnown() && !m.Shape.IsGuess && sequences == 0 {
		from = min(from, int(gpulabels.MinReportedMemoryFraction*f.GPUMemory/mib))
	}
	full := f.memoryOf(l.Pool.kinds[0])
	l.Settings.BatchTokens = l.BatchTokens() // Hold the batch size constant, so that the binary search is monotonic.
	return from + sort.Search(stated-from, func(more int) bool {
		l.Pool.Memory = min(memory, full*float64(from+more)/float64(stated))
		return l.FitsRequest(m, tokens) && l.startsWith(m, sequences)
	})
}

// withoutWorse narrows a node kind's affinity term to exclude nodes with a worse GPU or an Obstacle. It also considers
// nodes that are cordoned or tainted, or whose device plugin is down, because those conditions can be temporary.
func (f nodeFinder) withoutWorse(term gpulabels.Term, k *nodeKind, isWorse func(gpulabels.GPU) bool) gpulabels.Term {
	for i := range f.nodes {
		node := &f.nodes[i]
		_, offers := node.Status.Allocatable[k.resource]
		switch {
		case !offers || !f.selects(node) || !term.Admits(node):
		case isWorse(gpulabels.OfNode(k.resource, node)):
			term = k.excluding(node, term, k.traitsOf(node))
		case IsInMIGMode(k.resource, node):
			term = k.excluding(node, term, []string{gpulabels.MIGConfig})
		case f.avoids(k.resource, node):
			term = k.excluding(node, term, slices.Concat(gpulabels.DriverLabels, nodedistro.PoolLabels, k.traitsOf(node)))
		}
	}
	if len(k.nodes) == 0 || f.Devices.ClassFor(k.resource) == nil {
		return term
	}
	// Kubernetes can also satisfy a request for the resource with a DRA device.
	for _, o := range f.deviceOffers(f.nodes) {
		if o.class == dra.ClassGPU && (isWorse(o.gpu) || o.isShared || o.isInMIGMode) && term.Admits(o.real) {
			term = k.excluding(o.real, term, slices.Concat(nodedistro.PoolLabels, k.traitsOf(o.real)))
		}
	}
	return term
}

// traitsOf returns the labels that a node affinity term can use to exclude the other node. It omits the memory labels
// if the two nodes report almost the same GPU memory. A change of driver or ECC mode could then make k's own nodes
// report the excluded amount.
func (k *nodeKind) traitsOf(other *corev1.Node) []string {
	traits := gpulabels.Traits(k.resource)
	if k.gpu.MiB == 0 || !gpulabels.IsSimilar(gpulabels.OfNode(k.resource, other).MiB, k.gpu.MiB) {
		return traits
	}
	amounts := gpulabels.MemoryLabels(k.resource)
	return slices.DeleteFunc(traits, func(key string) bool { return slices.Contains(amounts, key) })
}

// excluding returns term with an added requirement that all nodes of kind k meet, but the other node does not. It uses
// the first label key that tells them apart, and returns term unchanged if no key does.
func (k *nodeKind) excluding(other *corev1.Node, term gpulabels.Term, keys []string) gpulabels.Term {
	for _, key := range keys {
		narrower := term.With(key, corev1.NodeSelectorOpExists)
		if value, has := other.Labels[key]; has {
			narrower = term.Without(key, value)
		}
		isLeftOut := func(node *corev1.Node) bool { return !narrower.Admits(node) }
		// Nodes that do not exist yet have unknown labels, so do not require a label to exist.
		isGuess := len(k.nodes) == 0 && other.Labels[key] == ""
		if !isGuess && !slices.ContainsFunc(k.nodes, isLeftOut) {
			return narrower
		}
	}
	return term
}
