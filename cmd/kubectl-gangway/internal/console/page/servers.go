package page

import (
	"cmp"
	"errors"
	"maps"
	"net"
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// servers holds the rows of the table that shows the load on each of a model's servers.
type servers struct {
	Rows []server
	// Omitted is the number of servers without a row. The least busy servers are omitted.
	Omitted int
	Gaps    []string
}

type server struct {
	Name, Bar string
	Sequences int
	IsAvoided bool
}

// serversOf adds up each server's load across all Gateways, and labels the server with its Pod's name.
func serversOf(backends []adminapi.Backend, err error, pods map[string]modellist.Pod) (out servers) {
	if err != nil && !errors.Is(err, ttlcache.ErrPending) {
		out.Gaps = []string{"Cannot read the load: " + err.Error()}
	}
	podAt := map[string]string{}
	for name, pod := range pods {
		podAt[pod.IP] = name
	}
	byName := map[string]server{}
	for _, b := range backends {
		out.Gaps = append(out.Gaps, b.Problems...)
		for _, load := range b.Load {
			ip, _, _ := net.SplitHostPort(load.Server)
			name := cmp.Or(podAt[ip], load.Server)
			sum := byName[name]
			byName[name] = server{Name: name, Sequences: sum.Sequences + load.Sequences, IsAvoided: sum.IsAvoided || load.Avoided}
		}
	}
	out.Rows = slices.SortedFunc(maps.Values(byName), func(a, b server) int {
		return cmp.Or(cmp.Compare(b.Sequences, a.Sequences), cmp.Compare(a.Name, b.Name))
	})
	if len(out.Rows) == 0 {
		return out
	}
	top := max(roundUp(float64(out.Rows[0].Sequences+1)), 4)
	out.Omitted = max(0, len(out.Rows)-maxServers)
	out.Rows = out.Rows[:len(out.Rows)-out.Omitted]
	// The rows are shown by name, because rows that are sorted by load would move with every refresh.
	slices.SortFunc(out.Rows, func(a, b server) int { return cmp.Compare(a.Name, b.Name) })
	for i := range out.Rows {
		out.Rows[i].Bar = percentOf(float64(out.Rows[i].Sequences), top)
	}
	return out
}
