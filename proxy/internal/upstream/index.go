package upstream

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
)

// index implements prefixsync.Index, which gives access to the prefix cache indexes of the current Clusters.
type index struct{ *Metrics }

func (x index) Servers() (servers []prefixsync.Server) {
	clusters := *x.clusters.Load()
	for _, name := range slices.Sorted(maps.Keys(clusters)) {
		servers = append(servers, clusters[name].picker.IndexedServers()...)
	}
	return servers
}

func (x index) Export(server prefixsync.Server, number int) (prefixsync.Segment, bool) {
	if c := (*x.clusters.Load())[server.Cluster]; c != nil {
		return c.picker.Export(server.ID, number)
	}
	return prefixsync.Segment{}, false
}

func (x index) Import(server prefixsync.Server, segment prefixsync.Segment) (prefixes int, _ error) {
	if c := (*x.clusters.Load())[server.Cluster]; c != nil {
		return c.picker.Import(server.ID, segment)
	}
	return 0, nil
}
