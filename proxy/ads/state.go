package ads

import (
	"cmp"
	"fmt"
	"slices"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/proxy/routing"
)

// types lists the xDS resource types that the proxy subscribes to.
var types = []string{
	resource.ClusterType, resource.EndpointType, resource.SecretType, resource.VirtualHostType, resource.ListenerType, resource.RouteType,
}

// state maps each type URL to its resources, sorted by name. A state is immutable.
type state map[string][]item

type item struct {
	*discoveryv3.Resource
	message proto.Message
}

func compareName(i item, name string) int { return cmp.Compare(i.GetName(), name) }

// versions maps the name of each resource of a type to its version.
func (s state) versions(typeURL string) map[string]string {
	versions := map[string]string{}
	for _, i := range s[typeURL] {
		versions[i.GetName()] = i.GetVersion()
	}
	return versions
}

// change returns the state that results from applying a delta response to s. It does not modify s.
func (s state) change(r *discoveryv3.DeltaDiscoveryResponse) (state, error) {
	if !slices.Contains(types, r.GetTypeUrl()) {
		return nil, fmt.Errorf("type %q was not requested", r.GetTypeUrl())
	}
	last := s[r.GetTypeUrl()]
	// A removed resource is represented by the zero item.
	changed := make(map[string]item, len(r.GetResources())+len(r.GetRemovedResources()))
	for _, name := range r.GetRemovedResources() {
		changed[name] = item{}
	}
	for _, resource := range r.GetResources() {
		if resource.GetResource().GetTypeUrl() != r.GetTypeUrl() {
			return nil, fmt.Errorf("resource %q has type %q; it must match the response type, %q", resource.GetName(), resource.GetResource().GetTypeUrl(), r.GetTypeUrl())
		}
		var before item
		if i, found := slices.BinarySearchFunc(last, resource.GetName(), compareName); found {
			before = last[i]
		}
		m, err := decode(resource, before)
		if err != nil {
			return nil, fmt.Errorf("decode resource %q: %w", resource.GetName(), err)
		}
		changed[resource.GetName()] = item{resource, m}
	}
	items := make([]item, 0, len(last)+len(changed))
	for _, i := range last {
		if _, ok := changed[i.GetName()]; !ok {
			items = append(items, i)
		}
	}
	for _, i := range changed {
		if i.Resource != nil {
			items = append(items, i)
		}
	}
	slices.SortFunc(items, func(a, b item) int { return compareName(a, b.GetName()) })
	next := state{r.GetTypeUrl(): items}
	for typeURL, others := range s {
		if typeURL != r.GetTypeUrl() {
			next[typeURL] = others
		}
	}
	return next, nil
}

// resources returns all resources, grouped by type and sorted by name.
func (s state) resources() *routing.Resources {
	r := &routing.Resources{}
	for _, items := range s {
		for _, i := range items {
			switch m := i.message.(type) {
			case *clusterv3.Cluster:
				r.Clusters = append(r.Clusters, m)
			case *endpointv3.ClusterLoadAssignment:
				r.Endpoints = append(r.Endpoints, m)
			case *tlsv3.Secret:
				r.Secrets = append(r.Secrets, m)
			case *listenerv3.Listener:
				r.Listeners = append(r.Listeners, m)
			case *routev3.RouteConfiguration:
				r.Routes = append(r.Routes, m)
			case *routev3.VirtualHost:
				r.VirtualHosts = append(r.VirtualHosts, m)
			}
		}
	}
	return r
}
