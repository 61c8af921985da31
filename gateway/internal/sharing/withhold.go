package sharing

import (
	"slices"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// withholdsFor reports whether the further replicas of a model come after the first replica of a waiting model.
func (m *member) withholdsFor(waiting *member) bool {
	return m != waiting && m.Pool == waiting.Pool && m.Priority <= waiting.Priority
}

// withhold keeps further replicas out of the room that is being freed. A model that only waits holds nobody back.
func (p *pass) withhold() {
	for _, m := range p.members {
		if m.helpers != nil || slices.Contains(p.claimants, m) {
			p.withholdFor(m)
		}
	}
}

func (p *pass) withholdFor(m *member) {
	others := slices.DeleteFunc(slices.Clone(p.members), func(other *member) bool {
		return !other.withholdsFor(m) || len(other.Further) == 0 || other.isLeaving()
	})
	wanted := firstReplicas(p.claimants)
	if !slices.Contains(p.claimants, m) {
		wanted = append(wanted, m.Replica...)
	}
	for _, other := range others {
		wanted = append(wanted, slices.Concat(other.Further...)...)
	}
	soon := p.soon(m, m.helpers)
	nodes, exceedsLimit := reach(m.Replica, soon), !soon.WithinLimits(wanted)
	room := &capacity.Cluster{Nodes: slices.DeleteFunc(soon.Nodes, func(node capacity.Node) bool { return !nodes.Has(node.Name) })}
	for _, other := range others {
		if exceedsLimit || reach(slices.Concat(other.Further...), room).Len() > 0 {
			other.withholds = true
		}
	}
}
