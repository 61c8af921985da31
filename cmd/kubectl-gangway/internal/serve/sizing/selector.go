package sizing

import (
	"cmp"
	"slices"
	"sort"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/platform"
	"github.com/gangway-serving/gangway/internal/devices"
)

// selector returns terms that admit all nodes of the layout's pool, and no GPU that is known to be worse. There are terms also
// if all nodes are equal now, since other nodes can be added later.
func (s survey) selector(m *model.Model, l Layout, wish Wish) (terms []gpulabels.Term) {
	first := l.Pool.kinds[0]
	least := first.gpu.MiB
	if least == 0 {
		least = s.leastStated(m, l, wish)
	}
	for _, k := range l.Pool.kinds {
		ofKind := []gpulabels.Term{k.like}
		if k.gpu.MiB == 0 {
			ofKind = gpulabels.NoLessThan(least, k.resource, s.nodes)
		}
		for _, term := range ofKind {
			terms = append(terms, s.withoutWorse(term, k, func(gpu gpulabels.GPU) bool {
				// Only the user can vouch for a node that states nothing.
				isSmaller := gpu.MiB < least && (gpu.MiB > 0 || k.gpu.MiB > 0)
				return isSmaller || !s.canStandIn(gpu, first)
			}))
		}
	}
	return terms
}

// leastStated returns the MiB that a GPU must state to pass for one with GPUMemory: a little less, if the model still starts.
func (s survey) leastStated(m *model.Model, l Layout, wish Wish) int {
	nominal, memory := int(s.GPUMemory/mib), l.Pool.Memory
	from := int(statedShare * float64(nominal))
	if !l.Holds(m, cmp.Or(wish.Context, leastContext)) {
		return from // The user insists, and a note says so.
	}
	return from + sort.Search(nominal-from, func(more int) bool {
		l.Pool.Memory = memory * float64(from+more) / float64(nominal)
		return l.Holds(m, cmp.Or(wish.Context, leastContext))
	})
}

// withoutWorse narrows the term of a kind until it admits no node with a worse GPU or an obstacle. Nodes that are cordoned or
// tainted count too, as do those whose device plugin is down, since all that can end.
func (s survey) withoutWorse(term gpulabels.Term, k *kind, isWorse func(gpulabels.GPU) bool) gpulabels.Term {
	for i := range s.nodes {
		node := &s.nodes[i]
		_, offers := node.Status.Allocatable[k.resource]
		switch {
		case !offers || !s.selects(node) || !term.Admits(node):
		case isWorse(gpulabels.OfNode(k.resource, node)):
			term = k.excluding(node, term, gpulabels.Traits(k.resource))
		case s.avoids(k.resource, node):
			term = k.excluding(node, term, slices.Concat(gpulabels.DriverLabels, platform.PoolLabels, gpulabels.Traits(k.resource)))
		}
	}
	if len(k.nodes) == 0 || s.Devices.ClassFor(k.resource) == nil {
		return term
	}
	// Kubernetes can also satisfy a request for the resource with a DRA device.
	for _, o := range s.deviceOffers(s.nodes) {
		if o.class == devices.ClassGPU && isWorse(o.gpu) && term.Admits(o.real) {
			term = k.excluding(o.real, term, slices.Concat(platform.PoolLabels, gpulabels.Traits(k.resource)))
		}
	}
	return term
}

// excluding adds a requirement that all nodes of the kind meet, and another node does not. It uses the first of the keys
// that tells the nodes apart.
func (k *kind) excluding(other *corev1.Node, term gpulabels.Term, keys []string) gpulabels.Term {
	for _, key := range keys {
		narrower := term.With(key, corev1.NodeSelectorOpExists)
		if value, has := other.Labels[key]; has {
			narrower = term.Without(key, value)
		}
		isLeftOut := func(node *corev1.Node) bool { return !narrower.Admits(node) }
		// Of nodes that do not exist yet, it is not known which labels they have.
		isGuess := len(k.nodes) == 0 && other.Labels[key] == ""
		if !isGuess && !slices.ContainsFunc(k.nodes, isLeftOut) {
			return narrower
		}
	}
	return term
}
