package assembly

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/servers"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// backend returns a backend with its servers and its policies.
func (in Input) backend(use attachment.Use) *policy.Backend {
	b, found := in.Backends.Get(use.Backend), in.Servers.Of(use.Backend)
	plain := policy.Backend{Backend: b.Backend, Addresses: found.Addresses, FollowsTLSListener: use.Encrypted}
	plain.ScaleToZero.Unschedulable = plain.ScaleToZero.Unschedulable || found.CannotWake
	if use.Encrypted {
		plain.Name = b.NameWithTLS()
	}
	result := in.Policies.ApplyToBackend(use.Gateway, b, plain)
	result.Balancing = in.withChecked(result.Balancing, b.OfModel)
	if in.Cluster.RunsEnvoy(use.Gateway) {
		// It can neither hold nor report requests, and gets only the decode servers of a model.
		result.ScaleToZero = demand.Settings{}
		return &result
	}
	result.Balancing = in.withSizing(withRoles(result.Balancing, found.Roles), b)
	if b.Protocol != ir.TCP && b.Protocol != ir.UDP {
		result.Balancing = in.withStatedSizes(withPods(result.Balancing, found), b.OfModel)
	}
	return &result
}

// The following functions get the settings of a policy, which can be nil. They return a copy if they add something.

// withChecked adds the servers that healthCheck.generate must follow.
func (in Input) withChecked(settings *balancing.Settings, of backends.ModelPort) *balancing.Settings {
	if settings == nil || !settings.HealthCheck.Generate || !of.Model.IsModel() {
		return settings
	}
	own := *settings
	own.Checked = in.Servers.Checked(of)
	return &own
}

// withRoles adds the servers for prefill and decode.
func withRoles(settings *balancing.Settings, roles *balancing.PrefillDecode) *balancing.Settings {
	if roles == nil {
		return settings
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.PrefillDecode = roles
	return &own
}

// withPods adds what the Pods of a model show of its servers.
func withPods(settings *balancing.Settings, found *servers.Servers) *balancing.Settings {
	if found.Names == nil && found.Ranks == nil && found.Versions == nil && found.LostWorkers == nil {
		return settings
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.Names, own.Ranks, own.Versions, own.LostWorkers = found.Names, found.Ranks, found.Versions, found.LostWorkers
	return &own
}

// nothingStated is for a backend whose Pods are not known.
var nothingStated servers.Sizes

// withSizing adds the sizes of the servers, if the queue or an autoscaler needs them. Connections are not requests.
func (in Input) withSizing(settings *balancing.Settings, b *backends.Backend) *balancing.Settings {
	isModel, hasRequests := b.OfModel.Model.IsModel(), b.Protocol != ir.TCP && b.Protocol != ir.UDP
	followsEngines := settings != nil && settings.Queue.FollowsEngines
	// A queue with a fixed number of slots still needs to know how fast a model reads prompts.
	hasQueue := settings != nil && settings.Queue.RequestsPerServer > 0
	watchesModel := isModel && hasRequests && (hasQueue || in.Cluster.IsAutoscaled(b.OfModel.Model))
	if !followsEngines && !watchesModel {
		return settings
	}
	stated := &nothingStated
	if isModel {
		stated = in.Servers.Sizes(b.OfModel)
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.Sizing = &stated.Sizing
	if followsEngines {
		own.Queue.RequestsPerServer = cmp.Or(stated.Mean, own.Queue.RequestsPerServer)
	}
	return &own
}

// withStatedSizes adds the sizes of a model's servers for prefix-aware picking, unless the settings have them already. With
// prefill and decode, that rule chooses among prefill servers, which have no slots.
func (in Input) withStatedSizes(settings *balancing.Settings, of backends.ModelPort) *balancing.Settings {
	own := ptr.Deref(settings, balancing.Settings{})
	isPrefixAware := own.Type == "" || own.Type == balancing.PrefixAware
	if !of.Model.IsModel() || !isPrefixAware || own.Sizing != nil || own.PrefillDecode != nil {
		return settings
	}
	own.Stated = &in.Servers.Sizes(of).Sizing
	if len(own.Stated.Flags) == 0 {
		return settings
	}
	return &own
}
