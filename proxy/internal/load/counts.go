// Package load tracks the load that one proxy Pod puts on its backends. It keeps one record, a Work, for each piece of
// work. All features take their view of load from the sums of these records:
//
//   - The queue reads the occupied slots of each Server, and the prompts that the server has not started.
//   - The load balancer reads the sequences and the unfinished prompts of each Server.
//   - The other proxy Pods get this Pod's slot claims: the slots that its requests occupy or wait for, by priority.
//   - The autoscaler gets the open and waiting sequences of each Backend, plus the sequences that the backend did not
//     serve. While the servers serve different model names, it also gets the load by name.
//   - A drain ends when its servers have no work left.
package load

import (
	"maps"
	"sync"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Counts holds the load of every backend cluster, as one Backend each. The zero value is ready for use.
type Counts struct {
	mu       sync.Mutex
	backends map[string]*Backend
}

// Of returns the Backend of a backend cluster, and creates it if necessary. The same Backend is used across
// configuration updates.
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

// Prune drops the Backends that are not configured (see Backend.Remove) and have no work left. It must not run while a
// backend cluster is being added.
func (c *Counts) Prune() {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.backends, func(_ string, b *Backend) bool { return b.isUnused() })
}

// Sample returns the load report for the time since the previous call, which should be one demand.Interval ago.
func (c *Counts) Sample() demand.Report {
	report, all := demand.Report{}, c.all()
	for name, b := range all {
		if l := b.sample(occupancyOfPredecessors(name, all)); !l.IsZero() {
			report[name] = l
		}
	}
	return report
}

// Advise passes each Backend its part of the control plane's latest response to a load report. If that response asks
// for the load of a Backend's servers, Advise also runs that query.
func (c *Counts) Advise(advice demand.Advice) {
	for name, b := range c.all() {
		b.advise(advice[name])
		b.runLoadQuery(advice[name].LoadQueryTime)
	}
}

func (c *Counts) all() map[string]*Backend {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.backends)
}
