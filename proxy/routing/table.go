// Package routing compiles xDS resources into a Table, which selects the destination of a request. It does no I/O.
//
// A Table interprets the resources as Envoy does. A resource with a field that this package does not implement is
// rejected, because its requests would be handled differently than its author expects.
package routing

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	"google.golang.org/protobuf/proto"
)

// Resources are the xDS resources that configure a proxy Pod. They must not be modified after they have been passed to
// Compile.
type Resources struct {
	Listeners []*listenerv3.Listener
	Routes    []*routev3.RouteConfiguration
	// VirtualHosts are named ROUTECONFIGURATION/DOMAIN. They are used by the RouteConfiguration of that name if it sets
	// the vhds field.
	VirtualHosts []*routev3.VirtualHost
	Clusters     []*clusterv3.Cluster
	Endpoints    []*endpointv3.ClusterLoadAssignment
	Secrets      []*tlsv3.Secret
}

// Table is a compiled proxy configuration. It is immutable.
type Table struct {
	// Listeners holds the listeners by address. The key of a UDP listener has the prefix udp/.
	Listeners map[string]*Listener
	// Clusters holds the backend clusters by name.
	Clusters map[string]*Cluster
	// Endpoints holds each backend cluster's servers, keyed by Cluster.Service.
	Endpoints map[string]*Endpoints
	// Filters holds the filter configurations, keyed by FilterRef.ID.
	Filters map[string]*Filter
	// Missing names the RouteConfigurations and Secrets that a Listener needs and that have not arrived yet. Such a
	// Listener keeps its previous configuration, or is not opened yet.
	Missing []string

	routes    map[string]*Routes
	clusters  compiled[*clusterv3.Cluster, Cluster]
	endpoints compiled[*endpointv3.ClusterLoadAssignment, Endpoints]
	secrets   compiled[*tlsv3.Secret, secret]
	filters   compiled[*tlsv3.Secret, Filter]
}

// Compile compiles the Resources into a Table. last is the previous Table, or nil. Whatever it compiled from unchanged
// resources is reused. The error describes all resources that cannot be used.
func Compile(r *Resources, last *Table) (*Table, error) {
	if last == nil {
		last = &Table{}
	}
	t := &Table{Listeners: map[string]*Listener{}}
	var errs [6]error
	certificates, filters := splitSecrets(r.Secrets)
	t.secrets, errs[0] = compileAll("Secret", certificates, (*tlsv3.Secret).GetName, last.secrets, compileSecret)
	lastClusters := last.clusters
	if !maps.Equal(t.secrets, last.secrets) {
		// Recompile all clusters, because they may contain the changed certificates.
		lastClusters = nil
	}
	t.clusters, errs[1] = compileAll("Cluster", r.Clusters, (*clusterv3.Cluster).GetName, lastClusters, func(source *clusterv3.Cluster) (*Cluster, error) {
		c, err := t.compileCluster(source, last.clusters[source.GetName()].value)
		// Reuse the TLS configuration if it is unchanged. A new pointer would discard the connections and the servers'
		// health whenever a prefill or decode server changes.
		if old := lastClusters[source.GetName()]; err == nil && old.value != nil && c != old.value && proto.Equal(old.source.GetTransportSocket(), source.GetTransportSocket()) {
			c.TLS = old.value.TLS
		}
		return c, err
	})
	t.endpoints, errs[2] = compileAll("ClusterLoadAssignment", r.Endpoints, (*endpointv3.ClusterLoadAssignment).GetClusterName, last.endpoints, compileEndpoints)
	t.routes, errs[3] = compileAllRoutes(r, last.routes)
	errs[4] = t.compileListeners(r.Listeners, last)
	t.filters, errs[5] = compileAll("Secret", filters, (*tlsv3.Secret).GetName, last.filters, compileFilter)
	if err := errors.Join(errs[:]...); err != nil {
		return nil, err
	}
	t.Clusters, t.Endpoints, t.Filters = t.clusters.values(), t.endpoints.values(), t.filters.values()
	return t, nil
}

func (t *Table) compileListeners(listeners []*listenerv3.Listener, last *Table) error {
	var errs []error
	names := map[string]bool{}
	for _, source := range listeners {
		l, missing, err := t.compileListener(source)
		switch {
		case err != nil:
			errs = append(errs, fmt.Errorf("Listener %q: %w", source.GetName(), err))
			continue
		case names[l.Name]:
			errs = append(errs, fmt.Errorf("Listener %q exists twice; use different names", l.Name))
			continue
		case t.Listeners[l.key()] != nil:
			errs = append(errs, fmt.Errorf("Listener %q: address %s is used by Listener %q; use another port", l.Name, l.Address, t.Listeners[l.key()].Name))
			continue
		}
		names[l.Name] = true
		if len(missing) > 0 {
			t.Missing = append(t.Missing, missing...)
			l = last.Listeners[l.key()]
			if l == nil {
				continue
			}
		}
		t.Listeners[l.key()] = l
	}
	slices.Sort(t.Missing)
	t.Missing = slices.Compact(t.Missing)
	return errors.Join(errs...)
}

// compiled maps resource names to their sources and compiled values, so that the next Table can reuse them.
type compiled[S comparable, T any] map[string]result[S, T]

type result[S comparable, T any] struct {
	source S
	value  *T
}

func (c compiled[S, T]) values() map[string]*T {
	values := make(map[string]*T, len(c))
	for name, r := range c {
		values[name] = r.value
	}
	return values
}

func compileAll[S interface {
	comparable
	message
}, T any](kind string, sources []S, name func(S) string, last compiled[S, T], compile func(S) (*T, error)) (compiled[S, T], error) {
	all := make(compiled[S, T], len(sources))
	var errs []error
	for _, source := range sources {
		n := name(source)
		if _, ok := all[n]; ok {
			errs = append(errs, fmt.Errorf("%s %q exists twice; use different names", kind, n))
			continue
		}
		r, ok := last[n]
		if !ok || r.source != source {
			err := check(source)
			if err == nil {
				r.source = source
				r.value, err = compile(source)
			}
			if err != nil {
				errs = append(errs, fmt.Errorf("%s %q: %w", kind, n, err))
				continue
			}
		}
		all[n] = r
	}
	return all, errors.Join(errs...)
}
