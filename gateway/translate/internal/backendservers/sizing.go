package backendservers

import (
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A user states the size of an engine once, in its flags. This file finds it for the data planes. It comes from each Pod and
// not from the model's spec, because the Pods of a rollout differ.

// Sizes is what the Pods of a model say of their sizes.
type Sizes struct {
	ByAddress map[string]demand.Size
	// Mean is the mean number of slots, without the prefill servers, which have none. It is 0 if no server states a size.
	Mean int
}

func statedSizes(c *objectindex.Cluster, of backends.ModelPort, l modelbackends.ServedRevisions, r ranks) *Sizes {
	flags := map[string]demand.Size{}
	var withSlots []demand.Size
	add := func(address, role string, size demand.Size) {
		flags[address] = size
		if role != balancing.Prefill {
			withSlots = append(withSlots, size)
		}
	}
	for _, s := range serversAmong(c, modelbackends.Newest(c.PodsOfModel(of.Model)), of, l) {
		size := engine.SizeOf(&s.pod.Spec)
		// With the network of the host, a Pod that terminates can have the address of its successor.
		isSucceeded := s.pod.DeletionTimestamp != nil && flags[s.Address].IsKnown()
		if !size.IsKnown() || podAddress(s.pod) == "" || isSucceeded {
			continue
		}
		add(s.Address, s.Role, size)
		for _, p := range r.further[s.Address] {
			if p.size.IsKnown() {
				add(hostPort(p.Endpoint), s.Role, p.size)
			}
		}
	}
	return &Sizes{flags, demand.MeanSize(withSlots).Slots}
}
