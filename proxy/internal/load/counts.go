// Package load has the one count of requests in a data plane. The queue, the autoscaler and the drain all follow it.
package load

import (
	"maps"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Counts has a Backend for each cluster. The zero value is ready for use.
type Counts struct {
	mu       sync.Mutex
	backends map[string]*Backend
}

// Of returns the Backend of a cluster. It is the same for all versions of the cluster.
func (c *Counts) Of(cluster string) *Backend {
	c.mu.Lock()
	defer c.mu.Unlock()
	b := c.backends[cluster]
	if b == nil {
		b = &Backend{busy: map[string]int{}, hung: map[string]bool{}, drains: map[string]*drain{}}
		b.others.Store(&[]int{})
		for role := range b.roles {
			b.roles[role].sampled = time.Now()
		}
		if c.backends == nil {
			c.backends = map[string]*Backend{}
		}
		c.backends[cluster] = b
	}
	return b
}

// Prune drops what Remove has left. No cluster may be added meanwhile.
func (c *Counts) Prune() {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.backends, func(_ string, b *Backend) bool { return b.isUnused() })
}

// Sample returns the Report for the time since the last call, which should be a demand.Interval ago.
func (c *Counts) Sample() demand.Report {
	report := demand.Report{}
	for name, b := range c.all() {
		if l := b.sample(time.Now()); !l.IsZero() {
			report[name] = l
		}
	}
	return report
}

// Advise replaces the last Advice.
func (c *Counts) Advise(advice demand.Advice) {
	for name, b := range c.all() {
		b.advise(advice[name])
	}
}

func (c *Counts) all() map[string]*Backend {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.backends)
}
