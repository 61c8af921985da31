package translate

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// A user states the size of an engine once, in its flags. This file passes it to the data planes. It comes from each Pod and
// not from the model's spec, because the Pods of a rollout differ.

// statedSizes is what the Pods of a model say of their sizes.
type statedSizes struct {
	sizing balancing.Sizing
	// mean is that of the servers that have slots, which prefill servers do not. It is 0 if none states a size.
	mean int
}

// nothingStated is for a backend whose Pods are not known. Backends are compared by pointer.
var nothingStated statedSizes

func (b *builder) statedSizes(of modelPort) *statedSizes {
	flags := map[string]demand.Size{}
	var withSlots []demand.Size
	for _, s := range b.serversAmong(models.Newest(b.podsOf(of.pods())), of) {
		size := engine.Read(&s.pod.Spec).Size()
		// With the network of the host, a Pod that terminates can have the address of its successor.
		isSucceeded := s.pod.DeletionTimestamp != nil && flags[s.Address].IsKnown()
		if !size.IsKnown() || podAddress(s.pod) == "" || isSucceeded {
			continue
		}
		flags[s.Address] = size
		if s.Role != balancing.Prefill {
			withSlots = append(withSlots, size)
		}
	}
	return &statedSizes{balancing.Sizing{Flags: flags}, demand.MeanSize(withSlots).Slots}
}

// withSizing returns a copy of the settings of a backend, which can be nil, with the sizes of its servers, if its queue or an
// autoscaler needs them.
func (x *translation) withSizing(settings *balancing.Settings, of *backend) *balancing.Settings {
	followsEngines := settings != nil && settings.Queue.FollowsEngines
	if !followsEngines && !x.isAutoscaled(of) {
		return settings
	}
	stated := &nothingStated
	if of.ofModel != (modelPort{}) {
		stated = x.sizes.get(x.index, of.ofModel, func(b *builder) *statedSizes { return b.statedSizes(of.ofModel) })
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.Sizing = &stated.sizing
	if followsEngines {
		own.Queue.RequestsPerServer = cmp.Or(stated.mean, own.Queue.RequestsPerServer)
	}
	return &own
}

// isAutoscaled reports whether a ModelAutoscaler follows the requests of a backend. Connections are not requests.
func (x *translation) isAutoscaled(of *backend) bool {
	model := of.ofModel.model
	if model.kind == "" || of.Protocol == ir.TCP || of.Protocol == ir.UDP {
		return false
	}
	return x.resources.AutoscaledModels.Has(demand.Key(model.kind, model.name.Namespace, model.name.Name))
}
