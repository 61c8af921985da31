package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/gateway/internal/trafficstats"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// backlogTimeout limits how long a request waits for live data from proxy Pods. It is short because the rest of an
// explanation needs neither the API server nor a proxy Pod.
const backlogTimeout = 4 * time.Second

// addBacklogs adds live data from a Gateway's proxy Pods to the backends: the work that each Pod has sent to the
// servers of prefix-aware backends, and the servers of any backend that the Pods have ejected.
func (s *Server) addBacklogs(ctx context.Context, g *gateway, backends []adminapi.WeightedBackend, name modelrenames.Name) {
	ctx, cancel := context.WithTimeout(ctx, backlogTimeout)
	defer cancel()
	readNodes := sync.OnceValues(func() (map[*gateway][]adminapi.Node, error) { return s.readNodes(ctx, []*gateway{g}) })
	var all sync.WaitGroup
	defer all.Wait()
	for i := range backends {
		b := &backends[i]
		if len(b.Servers) > 0 {
			all.Go(func() {
				nodes, _ := readNodes() // If the proxy Pods cannot be listed, the explanation shows only the configuration.
				b.Ejections = s.readEjections(ctx, b.Name, trusted(nodes[g]))
			})
		}
		if b.Balancer != balancing.PrefixAware {
			continue
		}
		nodes, err := readNodes()
		if err != nil {
			b.DataPlanes = []adminapi.Backlogs{{Problem: "the server load is unavailable: " + err.Error()}}
			continue
		}
		asked := trusted(nodes[g])
		b.DataPlanes = make([]adminapi.Backlogs, len(asked))
		for j, n := range asked {
			all.Go(func() {
				servers, err := trafficstats.ReadBacklogs(ctx, s.adminAddress(n), b.Name, name)
				b.DataPlanes[j] = adminapi.Backlogs{Pod: n.Pod, Servers: servers}
				if err != nil {
					b.DataPlanes[j].Problem = fmt.Sprintf("the load from proxy Pod %s is unavailable: %s", n.Pod, err)
				}
			})
		}
	}
}

// readEjections returns the backend's servers that proxy Pods have ejected, with the reason and the Pods. It skips
// proxy Pods that do not respond.
func (s *Server) readEjections(ctx context.Context, backend string, nodes []adminapi.Node) (ejections []adminapi.Ejection) {
	responses, _ := s.readLoads(ctx, backend, nodes)
	for i, servers := range responses {
		for _, l := range slices.DeleteFunc(servers, func(l adminapi.ServerLoad) bool { return l.EjectedFor == "" }) {
			at := slices.IndexFunc(ejections, func(e adminapi.Ejection) bool { return e.Server == l.Server && e.Reason == l.EjectedFor })
			if at < 0 {
				at, ejections = len(ejections), append(ejections, adminapi.Ejection{Server: l.Server, Reason: l.EjectedFor})
			}
			ejections[at].Pods = slices.Compact(append(ejections[at].Pods, nodes[i].Pod)) // A server has one entry per rank, so a Pod can repeat.
		}
	}
	slices.SortFunc(ejections, func(a, b adminapi.Ejection) int {
		return cmp.Or(cmp.Compare(a.Server, b.Server), cmp.Compare(a.Reason, b.Reason))
	})
	return ejections
}
