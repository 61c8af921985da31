package backendservers

import (
	"github.com/gangway-serving/gangway/gateway/internal/modelbackends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A user specifies an engine's capacity only once, in the engine's flags. This file extracts the capacity for the proxy
// Pods. It reads each Pod instead of the model's spec, because the Pods differ during a rollout.

// Sizes contains the capacity of a model's servers, as the engine flags in their Pods specify it.
type Sizes struct {
	ByAddress map[string]demand.Size
	// Mean is the mean number of slots (concurrent requests) per server, excluding prefill servers, which do not have
	// slots. It is 0 if no server specifies its capacity.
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
		// With host networking, a terminating Pod can have the same address as its replacement.
		isSucceeded := s.pod.DeletionTimestamp != nil && flags[s.Address].IsKnown()
		if !size.IsKnown() || podAddress(s.pod) == "" || isSucceeded {
			continue
		}
		add(s.Address, s.Role, size)
		for _, p := range r.extraPorts[s.Address] {
			if p.size.IsKnown() {
				add(hostPort(p.Endpoint), s.Role, p.size)
			}
		}
	}
	return &Sizes{flags, demand.MeanSize(withSlots).Slots}
}
