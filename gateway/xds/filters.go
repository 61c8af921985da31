package xds

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// FilterFeature is the prefix of the xDS client features with which a proxy announces the filters that it supports. The
// filter's name follows the prefix.
const FilterFeature = "gangway.dev/filter/"

// routeFilter is a built-in feature that a proxy must support in order to serve the routes that use it.
type routeFilter struct {
	name string
	// assumed is true if proxies that do not announce any filters are assumed to support this one. Those proxies are
	// Envoy and gRPC clients.
	assumed  bool
	neededBy func(*ir.Route) bool
}

var routeFilters = []routeFilter{
	{"cors", true, func(r *ir.Route) bool { return r.CORS != nil }},
	{"timeout", true, func(r *ir.Route) bool { return r.RequestTimeout > 0 || r.BackendTimeout > 0 }},
	{"endpoint-picker", true, func(r *ir.Route) bool {
		return slices.ContainsFunc(r.Backends, func(b ir.WeightedBackend) bool { return b.Picker != nil })
	}},
	{"mirror", true, func(r *ir.Route) bool { return len(r.Mirrors) > 0 }},
	{"retry", true, func(r *ir.Route) bool { return r.Retry != nil }},
}

// variant contains the properties of a proxy that determine which xDS resources it gets.
type variant struct {
	virtualHosts, envoy bool
	pod                 envoyPod
	// missing is a bit mask of the routeFilters that the proxy does not support.
	missing uint64
	// unknown contains the names of the ir.Filters that the proxy does not support, each surrounded by spaces.
	unknown string
}

func (v variant) has(filter string) bool { return !strings.Contains(v.unknown, " "+filter+" ") }

func (r *Resources) variantOf(features []string) variant {
	v := variant{virtualHosts: slices.Contains(features, VirtualHostsFeature), envoy: slices.Contains(features, EnvoyFeature)}
	v.pod = envoyPod{ipv6: slices.Contains(features, IPv6Feature), trust: trustOf(features)}
	for i, f := range r.filters.sources {
		if i > 0 && f.Name == r.filters.sources[i-1].Name {
			continue
		}
		if has := slices.Contains(features, FilterFeature+f.Name) || v.envoy && slices.Contains(envoyFilters, f.Name); !has {
			v.unknown += " " + f.Name + " "
		}
	}
	namesFilters := slices.ContainsFunc(features, func(f string) bool { return strings.HasPrefix(f, FilterFeature) })
	for i, f := range routeFilters {
		if has := slices.Contains(features, FilterFeature+f.name) || f.assumed && !namesFilters; !has {
			v.missing |= 1 << i
		}
	}
	return v
}

// lacks returns the name of a filter that the route requires and the proxy does not support, or "".
func (v variant) lacks(r *ir.Route) string {
	for i, f := range routeFilters {
		if v.missing&(1<<i) != 0 && f.neededBy(r) {
			return f.name
		}
	}
	for _, f := range r.Filters {
		if !f.Optional && !v.has(f.Name) {
			return f.Name
		}
	}
	return ""
}

// For returns the resource Sets for a proxy with the given xDS client features.
//
// A route that requires a filter that the proxy does not support is replaced by a route that responds with status 503.
// If the filter were sent, the proxy would reject all routes. If the route were omitted, its requests would match
// another route, which lacks its filters.
func (r *Resources) For(clientFeatures []string) (map[string]*Set, error) {
	v := r.variantOf(clientFeatures)
	sets, _ := r.variants.LoadOrStore(v, sync.OnceValues(func() (map[string]*Set, error) {
		sets, err := r.servable(v)
		if err != nil || v.virtualHosts {
			return sets, err
		}
		return inlineHosts(sets)
	}))
	return sets.(func() (map[string]*Set, error))()
}

// servable returns the resource Sets for a proxy variant. Each route that the variant cannot serve is replaced by a
// route that responds with status 503.
func (r *Resources) servable(v variant) (map[string]*Set, error) {
	sets, all := maps.Clone(r.Sets), r.hosts
	if v.envoy {
		var err error
		if all, err = r.envoy.adapt(r, sets, v.pod); err != nil {
			return nil, err
		}
	} else if v.unknown != "" {
		sets[resource.SecretType] = r.secretsWith(v.has)
	}
	if v.missing == 0 && v.unknown == "" {
		return sets, nil
	}
	hosts := slices.Clone(all.set.Resources)
	for i, h := range all.sources {
		if !slices.ContainsFunc(h.Routes, func(r *ir.Route) bool { return v.lacks(r) != "" }) {
			continue
		}
		h.encoded = slices.Clone(h.encoded)
		var err error
		for j, route := range h.Routes {
			if filter := v.lacks(route); filter != "" && h.encoded[j].invalid == nil {
				h.encoded[j].body, err = unavailable(h.encoded[j].body, route, filter)
				if err != nil {
					return nil, err
				}
			}
		}
		if hosts[i], err = h.resource(); err != nil {
			return nil, err
		}
	}
	sets[resource.VirtualHostType] = NewSet(hosts...)
	return sets, nil
}

// unavailable returns an encoded Route that matches the same requests as the given route, and responds with status 503
// because the proxy lacks a filter.
func unavailable(encoded []byte, source *ir.Route, filter string) ([]byte, error) {
	r := &routev3.Route{}
	if err := proto.Unmarshal(encoded, r); err != nil {
		return nil, err
	}
	reason := "the route needs the filter " + filter + ", which this version of the data plane does not have"
	closed := &routev3.Route{Name: r.GetName(), Match: r.GetMatch(), Action: reject(reason)}
	if hasAccessPolicy := slices.ContainsFunc(source.Filters, func(f ir.FilterRef) bool { return !f.Optional }); hasAccessPolicy {
		// Without this hint, the proxy would treat the route as unrestricted, and list its model for all clients.
		addHint(&closed.Metadata, "closed", structpb.NewStringValue(reason))
	}
	return proto.MarshalOptions{Deterministic: true}.Marshal(closed)
}

// reject returns a route action that responds with status 503 and the reason as its body.
func reject(reason string) *routev3.Route_DirectResponse {
	action := respond(http.StatusServiceUnavailable)
	action.DirectResponse.Body = &corev3.DataSource{Specifier: &corev3.DataSource_InlineString{InlineString: reason + "\n"}}
	return action
}
