package admin

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/gangway-serving/gangway/gateway/internal/trafficstats"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// backendsWithLoad returns one model's backends, with the load that the proxy Pods currently have open on each server.
func (s *Server) backendsWithLoad(q *query, model string) (rows []row, _ error) {
	if !strings.Contains(model, "/") {
		return nil, invalid("load", model, "use NAMESPACE/NAME of a model")
	}
	ctx, cancel := context.WithTimeout(q.Context(), backlogTimeout)
	defer cancel()
	for _, g := range q.gateways {
		for _, b := range g.backends {
			if spending.ModelOf(b.Name) != model {
				continue
			}
			nodes, err := s.readNodes(ctx, []*gateway{g})
			if err != nil {
				return nil, err
			}
			s.addLoad(ctx, &b, trusted(nodes[g]))
			rows = append(rows, g.row(b.Name, b.Problems, b))
		}
	}
	return rows, nil
}

// readLoads asks all given proxy Pods concurrently for a backend's per-server load. It returns a response or an error
// for each Pod, in the order of nodes.
func (s *Server) readLoads(ctx context.Context, backend string, nodes []adminapi.Node) ([][]adminapi.ServerLoad, []error) {
	responses, errs := make([][]adminapi.ServerLoad, len(nodes)), make([]error, len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() { responses[i], errs[i] = trafficstats.ReadLoad(ctx, s.adminAddress(n), backend) })
	}
	all.Wait()
	return responses, errs
}

func (s *Server) addLoad(ctx context.Context, b *adminapi.Backend, nodes []adminapi.Node) {
	responses, errs := s.readLoads(ctx, b.Name, nodes)
	for i, err := range errs {
		if err != nil {
			// Clip the slice before appending, because other API requests share the backend's Problems.
			b.Problems = append(slices.Clip(b.Problems), fmt.Sprintf("the load from proxy Pod %s is unavailable: %s", nodes[i].Pod, err))
		}
	}
	sums := map[string]adminapi.ServerLoad{}
	for _, l := range slices.Concat(responses...) {
		sum := sums[l.Server]
		sums[l.Server] = adminapi.ServerLoad{Server: l.Server, Sequences: sum.Sequences + l.Sequences, Avoided: sum.Avoided || l.Avoided}
	}
	for _, server := range slices.Sorted(maps.Keys(sums)) {
		b.Load = append(b.Load, sums[server])
	}
}
