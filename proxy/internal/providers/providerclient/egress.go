package providerclient

import (
	"encoding/json"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// egressConfig holds the settings that apply to the connections to all providers. It is immutable.
type egressConfig struct {
	guard egress.Guard
	proxy egress.Proxy
	from  egressFilters
}

// egressFilters are the filters from which an egressConfig is built. Each can be nil.
type egressFilters struct{ clusterRanges, proxy, login *routing.Filter }

// updatedFor returns the egress configuration for a routing table. It returns e itself if nothing has changed, so that
// existing connections are kept. It also returns e if a filter cannot be parsed, because the previous settings are
// better than none.
func (e *egressConfig) updatedFor(t *routing.Table) *egressConfig {
	next := &egressConfig{guard: egress.Guard{Private: e.guard.Private}, from: egressFiltersOf(t)}
	if next.from == e.from {
		return e
	}
	if f := next.from.clusterRanges; f != nil && json.Unmarshal(f.Config, &next.guard.Cluster) != nil {
		return e
	}
	if f := next.from.proxy; f != nil {
		var login []byte
		if next.from.login != nil {
			login = next.from.login.Secret
		}
		proxy, err := egress.ReadProxy(f.Config, login)
		if err != nil {
			return e
		}
		next.proxy = proxy
	}
	return next
}

func egressFiltersOf(t *routing.Table) (found egressFilters) {
	for _, f := range t.Filters {
		switch f.Name {
		case egress.ClusterFilter:
			found.clusterRanges = f
		case egress.ProxyFilter:
			found.proxy = f
		case egress.LoginFilter:
			found.login = f
		}
	}
	return found
}
