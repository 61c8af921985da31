package request

import (
	"cmp"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/random"
	"github.com/gangway-serving/gangway/proxy/internal/request/responseid"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Config is one immutable version of the proxy's configuration.
type Config struct {
	Table    *routing.Table
	Clusters map[string]*upstream.Cluster
	// Latest returns the current version of the configuration, which may be newer than this one.
	Latest func() *Config
	Seed   random.Seed
	// ResponseKey seals (encrypts and authenticates) the IDs of stored responses. It can be nil.
	ResponseKey *responseid.Key

	// rules maps a *routing.Route to its *routerules.Rules. It is filled on demand, because every change of an endpoint creates a new
	// Config, and a Gateway can have thousands of routes.
	rules sync.Map
}

// Filters returns the filters with the given name that policies have attached to a route. The Gateway's filters come
// first.
func (c *Config) Filters(route *routing.Route, name string) []*routing.Filter {
	var filters []*routing.Filter
	for _, ref := range route.Filters {
		if f := c.Table.Filters[ref.ID]; f != nil && f.Name == name {
			filters = append(filters, f)
		}
	}
	return filters
}

// Provider returns the filter with the AIService's settings if the backend cluster is an AIService, or else nil.
func (c *Config) Provider(cluster string) *routing.Filter {
	if settings := c.Table.Clusters[cluster]; settings != nil {
		if f := c.Table.Filters[settings.Filter]; f != nil && f.Name == knownfilters.Provider {
			return f
		}
	}
	return nil
}

// IsEngine reports whether a backend cluster's servers are inference engines. It is false for an AIService, which
// counts as a model but has no servers.
func (c *Config) IsEngine(cluster string) bool {
	settings := c.Table.Clusters[cluster]
	return settings != nil && settings.Model && c.Provider(cluster) == nil
}

// Servers returns all servers of a backend cluster, regardless of their health.
func (c *Config) Servers(cluster string) []routing.Server {
	if settings := c.Table.Clusters[cluster]; settings != nil {
		if endpoints := c.Table.Endpoints[settings.Service]; endpoints != nil {
			return endpoints.Servers
		}
	}
	return nil
}

// HasReadyServer reports whether a backend cluster can serve a request without using a terminating server.
func (c *Config) HasReadyServer(cluster string) bool {
	if settings := c.Table.Clusters[cluster]; settings != nil && settings.Balancing.PrefillDecode != nil {
		return settings.Balancing.PrefillDecode.CanServe()
	}
	return slices.ContainsFunc(c.Servers(cluster), func(s routing.Server) bool { return !s.Draining })
}

// Readiness returns whether the model behind a backend cluster is serving, scaled to zero or down, based on the latest
// endpoints and the health of its servers.
func (c *Config) Readiness(name string) modelrouting.Readiness {
	latest, cluster := c.Latest(), c.Clusters[name]
	if cluster != nil && latest != c {
		cluster = latest.successorOf(cluster)
	}
	if cluster == nil {
		return modelrouting.Down
	}
	sleep := latest.Table.Clusters[cluster.Name()].ScaleToZero
	switch isReady := latest.HasReadyServer(cluster.Name()) && !sleep.HoldsRequests; {
	case isReady && cluster.Picker().HasHealthyServer() && !cluster.IsDown():
		return modelrouting.Serving
	case !isReady && sleep.Model != "":
		return modelrouting.ScaledToZero
	}
	return modelrouting.Down
}

// successorOf takes a backend cluster from an earlier Config, and returns the corresponding cluster in c, or nil if
// there is none. Cluster names include the port, so a model gets a new cluster when a rollout changes its port.
func (c *Config) successorOf(cluster *upstream.Cluster) *upstream.Cluster {
	if same := c.Clusters[cluster.Name()]; same != nil || !cluster.Model() {
		return same
	}
	var successor *upstream.Cluster
	for name, candidate := range c.Clusters {
		if xdsname.DifferOnlyInPort(name, cluster.Name()) {
			if successor != nil {
				return nil // The model has several new ports, and it is unknown which one replaced the old port.
			}
			successor = candidate
		}
	}
	return successor
}

// Sessions returns the session persistence settings for a route's requests to a backend cluster, or nil if neither the
// route nor the cluster configures sessions.
func (c *Config) Sessions(f *routing.Forward, cluster string) *affinity.Sessions {
	settings := c.Table.Clusters[cluster]
	if settings == nil || f.Session.Name == "" && settings.Balancing.Session.Name == "" {
		return nil
	}
	return affinity.New(cmp.Or(f.Session, settings.Balancing.Session), cluster)
}

// destination selects a request's backend: the one that holds the request's session, or else one chosen by traffic
// weight.
func (c *Config) destination(f *routing.Forward, r *http.Request) *routing.Destination {
	if all := f.Destinations(); len(all) > 1 {
		for i := range all {
			name := all[i].Cluster
			if s := c.Sessions(f, name); s != nil && c.Clusters[name].Picker().Continues(s.Server(r, time.Now())) {
				return &all[i]
			}
		}
	}
	return f.Destination()
}

// Rules returns the route's rules for path access, model aliases and fallback. They are decoded once for each Config
// and then shared, so the caller must not modify them.
func (c *Config) Rules(route *routing.Route) *routerules.Rules {
	if len(route.Filters) == 0 {
		return &defaultRules
	}
	rules, isCached := c.rules.Load(route)
	if !isCached {
		rules, _ = c.rules.LoadOrStore(route, decodeRules(route))
	}
	return rules.(*routerules.Rules)
}

var defaultRules routerules.Rules

func decodeRules(route *routing.Route) *routerules.Rules {
	for _, ref := range route.Filters {
		if rules, ok := routerules.Decode(ref.ID); ok {
			return &rules
		}
	}
	return &defaultRules
}
