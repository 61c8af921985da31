// Package load keeps one record for each piece of work in a data plane: a Work. The sums of these records are all that the
// features know of load:
//
//   - the queue reads the slots that are held on each Server, and the prompts that it has not begun,
//   - the balancer reads the sequences and the unfinished prompts of each Server,
//   - the other data planes get claims for slots, by priority,
//   - the autoscaler gets the open and waiting sequences of each Backend, with those that it has turned away, and
//     by name while its servers differ in their names, and
//   - a drain ends when its servers have no work left.
package load

import (
	"maps"
	"sync"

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
		b = NewBackend()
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
	report, all := demand.Report{}, c.all()
	for name, b := range all {
		if l := b.sample(occupancyOfPredecessors(name, all)); !l.IsZero() {
			report[name] = l
		}
	}
	return report
}

// Advise replaces the last Advice.
func (c *Counts) Advise(advice demand.Advice) {
	for name, b := range c.all() {
		b.advise(advice[name])
		b.takeSurvey(advice[name].LoadQueryTime)
	}
}

func (c *Counts) all() map[string]*Backend {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.backends)
}
