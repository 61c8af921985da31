package admin

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// route is a Gateway API route of any kind, such as an HTTPRoute or a TCPRoute.
type route struct {
	adminapi.Route
	object client.Object
	// rules contains the name of each rule, or "" for an unnamed rule.
	rules []string
}

func (p parents) addRoutes(objects *input.Resources, result *translate.Result) {
	for _, r := range routesOf(objects) {
		key := client.ObjectKeyFromObject(r.object)
		for _, status := range result.Routes[translate.RouteName{Kind: r.Kind, NamespacedName: key}] {
			g := p.find(key.Namespace, status.ParentRef)
			if g == nil {
				continue
			}
			// Add the route only once, although several parentRefs can refer to the same Gateway.
			if len(g.routes) == 0 || g.routes[len(g.routes)-1].object != r.object {
				g.routes = append(g.routes, new(*r))
				g.namespaces.Insert(key.Namespace)
			}
			own := g.routes[len(g.routes)-1]
			own.Gateway, own.Accepted = g.name, own.Accepted || accepted(status.Conditions)
			own.Problems = appendProblems(own.Problems, status.Conditions)
		}
	}
}

// routesOf returns the routes of all kinds, sorted by name.
func routesOf(objects *input.Resources) []*route {
	var all []*route
	add := func(kind string, o client.Object, hostnames []gatewayv1.Hostname) *route {
		r := &route{Kind: kind, Name: client.ObjectKeyFromObject(o).String(), object: o}
		for _, h := range hostnames {
			r.Hostnames = append(r.Hostnames, string(h))
		}
		all = append(all, r)
		return r
	}
	for _, o := range objects.HTTPRoutes {
		r := add("HTTPRoute", o, o.Spec.Hostnames)
		for _, rule := range o.Spec.Rules {
			r.rules = append(r.rules, string(ptr.Deref(rule.Name, "")))
			for _, ref := range rule.BackendRefs {
				r.addBackends(ref.BackendRef)
			}
		}
	}
	for _, o := range objects.GRPCRoutes {
		r := add("GRPCRoute", o, o.Spec.Hostnames)
		for _, rule := range o.Spec.Rules {
			r.rules = append(r.rules, string(ptr.Deref(rule.Name, "")))
			for _, ref := range rule.BackendRefs {
				r.addBackends(ref.BackendRef)
			}
		}
	}
	for _, o := range objects.TLSRoutes {
		r := add("TLSRoute", o, o.Spec.Hostnames)
		for _, rule := range o.Spec.Rules {
			r.addBackends(rule.BackendRefs...)
		}
	}
	for _, o := range objects.TCPRoutes {
		r := add("TCPRoute", o, nil)
		for _, rule := range o.Spec.Rules {
			r.addBackends(rule.BackendRefs...)
		}
	}
	for _, o := range objects.UDPRoutes {
		r := add("UDPRoute", o, nil)
		for _, rule := range o.Spec.Rules {
			r.addBackends(rule.BackendRefs...)
		}
	}
	slices.SortStableFunc(all, func(a, b *route) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

func (r *route) addBackends(refs ...gatewayv1.BackendRef) {
	for _, ref := range refs {
		name := reference(ptr.Deref(ref.Kind, "Service"), ref.Namespace, r.object.GetNamespace(), ref.Name)
		if ref.Port != nil {
			name = fmt.Sprintf("%s/%d", name, *ref.Port)
		}
		if !slices.Contains(r.Backends, name) {
			r.Backends = append(r.Backends, name)
		}
	}
}

// covers reports whether the route's hostnames match a host. A route without hostnames matches every host.
func (r *route) covers(host string) bool {
	return len(r.Hostnames) == 0 || slices.ContainsFunc(r.Hostnames, func(h string) bool { return hostpattern.Covers(h, host) })
}
