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

// backlogTimeout is short, because the rest of an explanation needs neither the API server nor a data plane.
const backlogTimeout = 4 * time.Second

// addBacklogs asks the data planes of a Gateway what they have sent to the servers of its prefix-aware backends, and which
// servers of any backend they have ejected.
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
				nodes, _ := readNodes() // Without the data planes, an explanation has only the configuration.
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
				// A data plane of an earlier release lists all servers.
				servers = slices.DeleteFunc(servers, func(s adminapi.Backlog) bool { return slices.Contains(b.Avoided, s.Server) })
				b.DataPlanes[j] = adminapi.Backlogs{Pod: n.Pod, Servers: servers}
				if err != nil {
					b.DataPlanes[j].Problem = fmt.Sprintf("the load from proxy Pod %s is unavailable: %s", n.Pod, err)
				}
			})
		}
	}
}

// readEjections leaves out the data planes that do not answer.
func (s *Server) readEjections(ctx context.Context, backend string, nodes []adminapi.Node) (ejections []adminapi.Ejection) {
	answers, _ := s.readLoads(ctx, backend, nodes)
	for i, servers := range answers {
		for _, l := range slices.DeleteFunc(servers, func(l adminapi.ServerLoad) bool { return l.EjectedFor == "" }) {
			at := slices.IndexFunc(ejections, func(e adminapi.Ejection) bool { return e.Server == l.Server && e.Reason == l.EjectedFor })
			if at < 0 {
				at, ejections = len(ejections), append(ejections, adminapi.Ejection{Server: l.Server, Reason: l.EjectedFor})
			}
			ejections[at].Pods = slices.Compact(append(ejections[at].Pods, nodes[i].Pod)) // Each rank has an entry.
		}
	}
	slices.SortFunc(ejections, func(a, b adminapi.Ejection) int {
		return cmp.Or(cmp.Compare(a.Server, b.Server), cmp.Compare(a.Reason, b.Reason))
	})
	return ejections
}
