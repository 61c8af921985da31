package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/gangway-serving/gangway/gateway/internal/trafficstats"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// setRanks records which data-parallel ranks are behind each of a backend's servers.
func setRanks(b *adminapi.Backend, ranks *balancing.Ranks) {
	b.Ranks = map[string][]int{}
	for _, address := range addressesOf(b) {
		port := ranks.Ports[address]
		for rank := range port.Count {
			b.Ranks[address] = append(b.Ranks[address], port.First+rank)
		}
	}
}

// addRanks adds the load that the proxy Pods currently have open on each data-parallel rank. If namespace is set, the
// models of other namespaces are left out.
func (s *Server) addRanks(ctx context.Context, t *adminapi.Traffic, g *gateway, nodes []adminapi.Node, namespace string) {
	if !slices.ContainsFunc(g.snapshot.Backends, func(b ir.Backend) bool { return b.Balancing != nil && b.Balancing.Ranks != nil }) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, backlogTimeout)
	defer cancel()
	responses, errs := make([][]adminapi.Rank, len(nodes)), make([]error, len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() { responses[i], errs[i] = trafficstats.ReadRanks(ctx, s.adminAddress(n)) })
	}
	all.Wait()
	for i, err := range errs {
		if err != nil {
			t.Problems = append(t.Problems, fmt.Sprintf("the ranks from proxy Pod %s are unavailable: %s", nodes[i].Pod, err))
		}
	}
	t.Ranks = sumRanks(slices.DeleteFunc(slices.Concat(responses...), func(r adminapi.Rank) bool {
		return namespace != "" && !strings.HasPrefix(r.Model, namespace+"/")
	}))
}

// sumRanks sorts the entries that the proxy Pods have reported, and merges the entries for the same rank.
func sumRanks(reported []adminapi.Rank) (sums []adminapi.Rank) {
	compare := func(a, b adminapi.Rank) int {
		return cmp.Or(cmp.Compare(a.Model, b.Model), cmp.Compare(a.Pod, b.Pod), cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.Server, b.Server))
	}
	slices.SortFunc(reported, compare)
	for _, r := range reported {
		if last := len(sums) - 1; last >= 0 && compare(sums[last], r) == 0 {
			sums[last].Sequences += r.Sequences
			sums[last].Avoided = sums[last].Avoided || r.Avoided
		} else {
			sums = append(sums, r)
		}
	}
	return sums
}
