package assembly

import (
	"cmp"

	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backendservers"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// backend returns the configuration of a backend on one Gateway, with its servers added and its policies applied.
func (in Input) backend(use attachment.BackendUse) *policy.Backend {
	b, found := in.Backends.Get(use.Backend), in.Servers.Of(use.Backend)
	plain := policy.Backend{Backend: b.Backend, Addresses: found.Addresses, FollowsTLSListener: use.Encrypted}
	plain.ScaleToZero.Unschedulable = plain.ScaleToZero.Unschedulable || found.CannotActivate
	// If the model is waiting to be swapped in, keep WaitsForQuota as it is. The control plane's leader has already
	// decided whether the model is waiting for Kueue or for another model.
	if !plain.ScaleToZero.WaitsForTurn {
		plain.ScaleToZero.WaitsForQuota = found.WaitsForQuota
	}
	if use.Encrypted {
		plain.Name = b.NameWithTLS()
	}
	result := in.Policies.ApplyToBackend(use.Gateway, b, plain)
	result.Balancing = in.withChecked(result.Balancing, b.OfModel)
	if in.Cluster.RunsEnvoy(use.Gateway) {
		// Envoy can neither buffer nor report requests, and it gets only the decode servers of a prefill/decode model.
		result.ScaleToZero = demand.Settings{}
		return &result
	}
	result.Balancing = in.withSizes(withRoles(result.Balancing, found.Roles), b)
	if hasRequests(b) {
		result.Balancing = withPods(result.Balancing, found)
	}
	return &result
}

func hasRequests(b *backends.Backend) bool { return b.Protocol != ir.TCP && b.Protocol != ir.UDP }

// The following functions take a policy's load balancing settings, which can be nil. If they add anything, they return
// a copy.

// withChecked returns the settings with the list of servers that healthCheck.generate must check, if that health check
// is enabled for a model.
func (in Input) withChecked(settings *balancing.Settings, of backends.ModelPort) *balancing.Settings {
	if settings == nil || !settings.HealthCheck.Generate || !of.Model.IsModel() {
		return settings
	}
	own := *settings
	own.Checked = in.Servers.Checked(of)
	return &own
}

// withRoles returns the settings with the model's prefill and decode servers added, if it has those roles.
func withRoles(settings *balancing.Settings, roles *balancing.PrefillDecode) *balancing.Settings {
	if roles == nil {
		return settings
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.PrefillDecode = roles
	return &own
}

// withPods returns the settings with the server details that come from a model's Pods: model names, data-parallel
// ranks, versions and lost workers.
func withPods(settings *balancing.Settings, found *backendservers.Servers) *balancing.Settings {
	if found.Names == nil && found.Ranks == nil && found.Versions == nil && found.LostWorkers == nil {
		return settings
	}
	own := ptr.Deref(settings, balancing.Settings{})
	own.Names, own.Ranks, own.Versions, own.LostWorkers = found.Names, found.Ranks, found.Versions, found.LostWorkers
	return &own
}

// withSizes returns the settings with the capacity of each server added, if a queue, an autoscaler or the load balancer
// needs it.
func (in Input) withSizes(settings *balancing.Settings, b *backends.Backend) *balancing.Settings {
	own := ptr.Deref(settings, balancing.Settings{})
	watchesEngines := in.watchesEngines(own.Queue, b)
	// The prefix-aware load balancer uses each server's number of slots (the requests that it can run concurrently).
	// That does not apply with prefill and decode roles, where it chooses among prefill servers, which do not have
	// slots.
	picksBySlots := hasRequests(b) && cmp.Or(own.Type, balancing.PrefixAware) == balancing.PrefixAware && own.PrefillDecode == nil
	var sizes backendservers.Sizes
	if b.OfModel.Model.IsModel() && (watchesEngines || picksBySlots) {
		sizes = *in.Servers.Sizes(b.OfModel)
	}
	if !watchesEngines && len(sizes.ByAddress) == 0 {
		return settings
	}
	own.SetSizes(sizes.ByAddress, watchesEngines)
	if own.Queue.FollowsEngines {
		own.Queue.RequestsPerServer = cmp.Or(sizes.Mean, own.Queue.RequestsPerServer)
	}
	return &own
}

// watchesEngines reports whether the proxy must monitor the backend's engines for a queue or an autoscaler. Even a
// model's queue with a fixed number of concurrent requests per server needs monitoring, because the queue must know how
// fast the model processes prompts.
func (in Input) watchesEngines(queue balancing.Queue, b *backends.Backend) bool {
	model := b.OfModel.Model
	return queue.FollowsEngines || model.IsModel() && hasRequests(b) && (queue.RequestsPerServer > 0 || in.Cluster.IsAutoscaled(model))
}
