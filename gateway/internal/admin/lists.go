package admin

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func (*Server) listeners(q *query) (rows []row, _ error) {
	for _, g := range q.gateways {
		for _, l := range g.listeners {
			rows = append(rows, row{gateway: g, name: listenerName(l), problem: len(l.Problems) > 0, item: l})
		}
	}
	return rows, nil
}

func listenerName(l adminapi.Listener) string { return path.Join(l.ListenerSet, l.Name) }

func (*Server) routes(q *query) (rows []row, _ error) {
	host := strings.ToLower(q.values.Get("host"))
	for _, g := range q.gateways {
		for _, r := range g.routes {
			if host == "" || r.covers(host) {
				rows = append(rows, g.row(r.Kind+"/"+r.Name, r.Problems, &r.Route))
			}
		}
	}
	return rows, nil
}

func (*Server) policies(q *query) (rows []row, _ error) {
	for _, g := range q.gateways {
		for _, p := range g.policies {
			rows = append(rows, g.row(p.Kind+"/"+p.Name, p.Problems, p))
		}
	}
	return rows, nil
}

func (s *Server) backends(q *query) (rows []row, _ error) {
	if model := q.values.Get("load"); model != "" {
		return s.backendsWithLoad(q, model)
	}
	for _, g := range q.gateways {
		for _, b := range g.backends {
			rows = append(rows, g.row(b.Name, b.Problems, b))
		}
	}
	return rows, nil
}

// row returns the list row for an item. name must begin with KIND/NAMESPACE/.
func (g *gateway) row(name string, problems []string, item any) row {
	_, rest, _ := strings.Cut(name, "/")
	namespace, _, _ := strings.Cut(rest, "/")
	return row{gateway: g, namespace: namespace, name: name, problem: len(problems) > 0, item: item}
}

func (s *Server) nodes(q *query) (rows []row, _ error) {
	nodes, err := s.readNodes(q.Context(), q.gateways)
	for g, list := range nodes {
		for _, n := range list {
			rows = append(rows, row{gateway: g, name: n.Pod, problem: len(n.Problems) > 0, item: n})
		}
	}
	return rows, err
}

func (s *Server) sync(q *query) (rows []row, _ error) {
	nodes, err := s.readNodes(q.Context(), q.gateways)
	if err != nil {
		return nil, err
	}
	for _, g := range q.gateways {
		item := adminapi.Sync{Gateway: g.name, Version: g.version, Nodes: map[string]int{}}
		for _, n := range nodes[g] {
			item.Nodes[n.State]++
		}
		item.Synced = len(nodes[g]) > 0 && item.Nodes[adminapi.Synced] == len(nodes[g])
		rows = append(rows, row{gateway: g, problem: !item.Synced, item: item})
	}
	return rows, nil
}

func (s *Server) summary(q *query) (rows []row, _ error) {
	nodes, err := s.readNodes(q.Context(), q.gateways)
	if err != nil {
		return nil, err
	}
	for _, g := range q.gateways {
		// Read the current status. The translation keeps its copy of a Gateway as long as the spec is unchanged, so
		// that copy's status is outdated.
		current := &gatewayv1.Gateway{}
		if err := s.options.Cached.Get(q.Context(), g.key, current); client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read the status of Gateway %s: %w", g.name, err)
		}
		item := g.summary(&current.Status, nodes[g])
		rows = append(rows, row{gateway: g, problem: len(item.Problems) > 0, item: item})
	}
	return rows, nil
}

// maxProblems limits how many objects of each category (listeners, routes and so on) have their problems listed in a
// summary.
const maxProblems = 5

func (g *gateway) summary(status *gatewayv1.GatewayStatus, nodes []adminapi.Node) *adminapi.Gateway {
	s := &adminapi.Gateway{
		Name: g.name, Version: g.version, Problems: appendProblems(nil, status.Conditions),
		Programmed: meta.IsStatusConditionTrue(status.Conditions, string(gatewayv1.GatewayConditionProgrammed)),
	}
	for _, a := range status.Addresses {
		s.Addresses = append(s.Addresses, a.Value)
	}
	count := func(c *adminapi.Count, kind, name string, problems []string) {
		if c.Total++; len(problems) == 0 {
			c.OK++
		} else if c.Total-c.OK <= maxProblems {
			s.Problems = append(s.Problems, kind+" "+name+": "+strings.Join(problems, "; "))
		}
	}
	for _, n := range nodes {
		count(&s.Nodes, "Proxy Pod", n.Pod, n.Problems)
	}
	for _, l := range g.listeners {
		count(&s.Listeners, "Listener", listenerName(l), l.Problems)
	}
	for _, r := range g.routes {
		count(&s.Routes, r.Kind, r.Name, r.Problems)
	}
	for _, p := range g.policies {
		count(&s.Policies, p.Kind, p.Name, p.Problems)
	}
	for _, name := range slices.Sorted(maps.Keys(g.backends)) {
		count(&s.Backends, "Backend", name, g.backends[name].Problems)
	}
	return s
}
