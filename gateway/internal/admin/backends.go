package admin

import (
	"encoding/json"
	"net"
	"net/url"
	"slices"
	"strconv"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

func (g *gateway) addBackends() {
	servers, providers := map[string][]ir.Endpoint{}, providersOf(g.snapshot)
	for _, e := range g.snapshot.Endpoints {
		servers[e.Backend] = e.Addresses
	}
	g.backends, g.providers = map[string]adminapi.Backend{}, map[string]*aiservice.Config{}
	for _, source := range g.snapshot.Backends {
		b := adminapi.Backend{Gateway: g.name, Name: source.Name, Protocol: string(source.Protocol), TLS: source.TLS != nil}
		for _, e := range servers[b.Name] {
			if address := net.JoinHostPort(e.Address, strconv.Itoa(int(e.Port))); e.Draining {
				b.Draining = append(b.Draining, address)
			} else {
				b.Servers = append(b.Servers, address)
			}
		}
		if s := source.Balancing; s != nil && s.PrefillDecode != nil {
			setRoles(&b, s.PrefillDecode)
		}
		if s := source.Balancing; s != nil && s.Ranks != nil {
			setRanks(&b, s.Ranks)
		}
		if config := providers[source.Filter]; config != nil {
			g.providers[b.Name] = config
			// Show only the host, because the URL's path and query can contain a credential.
			if u, err := url.Parse(config.URL); err == nil {
				b.Servers, b.TLS = []string{u.Host}, u.Scheme == "https"
			}
		}
		if source.Balancing != nil {
			b.RequestsPerServer = source.Balancing.Queue.RequestsPerServer
			b.SlotsFollowEngines = source.Balancing.Queue.FollowsEngines
		}
		b.ScalesToZero = source.ScaleToZero.Model != ""
		b.Problems = missingServers(&b)
		g.backends[b.Name] = b
	}
}

func missingServers(b *adminapi.Backend) (problems []string) {
	switch {
	case len(b.Servers) == 0 && !b.ScalesToZero:
		return []string{"no server is ready"}
	case len(b.Servers) > 0 && b.PrefillDecode != nil && b.PrefillDecode.Groups == 0:
		return []string{"no prefill server is ready"}
	default:
		return nil
	}
}

// addressesOf returns the addresses of all of a backend's servers, including prefill servers and draining servers.
func addressesOf(b *adminapi.Backend) []string {
	addresses := slices.Concat(b.Servers, b.Draining)
	if b.PrefillDecode != nil {
		addresses = append(addresses, b.PrefillDecode.Prefill...)
	}
	return addresses
}

// providersOf returns the configurations of the valid AIServices, keyed by filter ID.
func providersOf(s *ir.Snapshot) map[string]*aiservice.Config {
	configs := map[string]*aiservice.Config{}
	for _, f := range s.Filters {
		var config aiservice.Config
		if f.Name == aiservice.Filter && json.Unmarshal(f.Config, &config) == nil {
			configs[f.ID()] = &config
		}
	}
	return configs
}
