package upstream

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
)

// If a worker's node is lost, the engine waits minutes for that worker while its API server keeps all requests open.
// The control plane lists such servers. However, an unreachable node may only be cut off from the Kubernetes API
// server, so this file aborts the requests only if the engine has also stopped producing tokens.

// ports returns each port of the Cluster that may have open requests.
func (c *Cluster) ports() []*port {
	all := slices.Clone(c.removedPorts)
	for _, s := range c.checked() {
		if s.Rank == 0 {
			all = append(all, s.port)
		}
	}
	return all
}

// portsRemovedSince returns the ports of the previous Cluster that this Cluster lacks and that still have connections.
func (c *Cluster) portsRemovedSince(last *Cluster) []*port {
	stays := map[*port]bool{}
	for _, s := range c.checked() {
		stays[s.port] = true
	}
	return slices.DeleteFunc(last.ports(), func(p *port) bool { return stays[p] || !p.pool.IsInUse() })
}

// watchLostWorkers starts a goroutine for each port that has lost a worker and is not watched yet. The goroutine aborts
// the port's requests if they are stuck, and exits when the port is no longer listed.
func (c *Cluster) watchLostWorkers() {
	lost := c.settings.Balancing.LostWorkers
	c.lostWorkers.Store(lost)
	if lost == nil {
		return
	}
	for _, p := range c.ports() {
		if lost.Has(p.address) {
			go p.endRequestsIfStuck(c.metrics.minWatchPeriod())
		}
	}
}

func (p *port) endRequestsIfStuck(pause time.Duration) {
	wasWatched := p.isWatched.Swap(true)
	if wasWatched {
		return
	}
	defer p.isWatched.Store(false)
	hasLostWorker := func() bool { return p.shared.lostWorkers.Load().Has(p.address) }
	for hasLostWorker() {
		isStuck := p.pool.IsInUse() && p.records[0].Health.IsPortStuck(pause)
		if isStuck && hasLostWorker() {
			p.records[0].Health.EjectPort()
			p.pool.Abort(responsewatch.ErrFrozen)
		}
		time.Sleep(pause)
	}
}
