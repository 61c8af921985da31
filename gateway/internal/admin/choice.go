package admin

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const leastBusy = "the server with the fewest open requests"

// addChoices describes, for each backend of a route, how a proxy Pod chooses among the backend's servers.
func (e *explanation) addChoices(source *ir.Route, operation *inference.Operation) {
	backends := e.gateway.snapshot.Backends
	for i, weighted := range source.Backends {
		backend := &e.Backends[i]
		at := slices.IndexFunc(backends, func(b ir.Backend) bool { return b.Name == weighted.Backend })
		if at < 0 || weighted.Picker != nil || !hasSeveralServers(&backend.Backend) {
			continue
		}
		isEngine := backends[at].Model && !e.gateway.envoy
		if isEngine && operation.ResponseID != "" {
			backend.Choice = "the server that stored the response"
			continue
		}
		settings := cmp.Or(backends[at].Balancing, &balancing.Settings{})
		backend.Balancer = cmp.Or(settings.Type, balancing.LeastRequest)
		if isEngine && settings.Type == "" {
			backend.Balancer = balancing.PrefixAware
		}
		backend.Choice = e.describeBalancer(backend.Balancer, settings, operation)
		if session := cmp.Or(source.Session, &settings.Session); session.Name != "" {
			backend.Choice = fmt.Sprintf("the server of the session in %s, otherwise %s", session.Name, backend.Choice)
		}
	}
}

func hasSeveralServers(b *adminapi.Backend) bool {
	areSeveral := func(ports []string) bool { return len(ports) > 1 || len(ports) == 1 && len(b.Ranks[ports[0]]) > 1 }
	return areSeveral(b.Servers) || b.PrefillDecode != nil && areSeveral(b.PrefillDecode.Prefill)
}

func (e *explanation) describeBalancer(balancer string, settings *balancing.Settings, operation *inference.Operation) string {
	switch balancer {
	case balancing.PrefixAware:
		if operation.Prompt == nil {
			return "the least busy server, because the operation has no prompt to continue"
		}
		return "the server with the lowest expected time to first token, based on its pending prompts and how much of this prompt it has cached"
	case balancing.RoundRobin:
		return "round robin across the servers"
	case balancing.Random:
		return "a random server"
	case balancing.ConsistentHash:
		return e.describeHash(settings)
	default:
		return leastBusy
	}
}

// describeHash describes how consistent hashing picks a server for the request. It does not quote the header's value,
// which can be a credential.
func (e *explanation) describeHash(settings *balancing.Settings) string {
	switch {
	case settings.HashKey == balancing.KeyHostname:
		return "the same server for the same host"
	case settings.HashKey != balancing.KeyHeader:
		return "the same server for the same client address"
	case e.request.Header.Get(settings.HashHeader) != "":
		return "the same server for the same header " + settings.HashHeader
	case e.gateway.envoy:
		return "any server, because the request has no header " + settings.HashHeader
	default:
		return leastBusy + ", because the request has no header " + settings.HashHeader
	}
}
