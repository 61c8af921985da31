package upstream

import (
	"context"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/sizing"
)

// sizeWatch runs package sizing for one server. It implements sizing.Server.
type sizeWatch struct {
	checkedServer
	// flag is the size that the server's container stated when the watch began.
	flag demand.Size
	stop context.CancelFunc
}

// flagsToWatch returns the servers whose size is needed, each with the size that its container states, or zero. The Cluster
// can be nil.
func (c *Cluster) flagsToWatch() map[*state]demand.Size {
	if c == nil || c.settings.Balancing.Sizing == nil {
		return nil
	}
	flags := map[*state]demand.Size{}
	for _, s := range c.servers {
		flags[s.state] = c.settings.Balancing.Sizing.Flags[s.Address]
	}
	return flags
}

// stopSizeWatches ends those that the next version of the Cluster, which can be nil, does not continue.
func (c *Cluster) stopSizeWatches(next *Cluster) {
	if c == next || c.settings.Balancing.Sizing == nil {
		return
	}
	continued := next.flagsToWatch()
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.servers {
		flag, isNeeded := continued[s.state]
		if w := s.state.sizeWatch; w != nil && (!isNeeded || flag != w.flag) {
			w.stop()
			s.state.sizeWatch = nil
			c.load.ForgetSize(s.state.load)
		}
	}
}

// startSizeWatches begins those that are missing. Each server has slots when it returns.
func (c *Cluster) startSizeWatches() {
	if c.settings.Balancing.Sizing == nil {
		return
	}
	// A watch must not keep the list of servers of its version in memory.
	asker := &Cluster{settings: c.settings, shared: c.shared, load: c.load}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.servers {
		if s.state.sizeWatch != nil {
			continue
		}
		ctx, stop := context.WithCancel(context.Background())
		w := &sizeWatch{checkedServer{asker, &s}, c.settings.Balancing.Sizing.Flags[s.Address], stop}
		s.state.sizeWatch = w
		estimate := c.siblings.NewEstimate(w.flag)
		c.load.SetSize(s.state.load, estimate.Slots(), estimate.TopSlots(), estimate.Size())
		go sizing.Watch(ctx, w, estimate)
	}
}

func (w *sizeWatch) HasDemand() bool { return w.cluster.load.HasDemand() }

func (w *sizeWatch) WantsMore() bool { return w.cluster.load.WantsMoreOf(w.state.load) }

func (w *sizeWatch) Inherited() demand.Size { return w.cluster.load.InheritedSize(w.state.load) }

func (w *sizeWatch) Resize(slots, topSlots int, size demand.Size) {
	w.cluster.mu.Lock()
	defer w.cluster.mu.Unlock()
	if w.state.sizeWatch != w {
		return // It was stopped during its reading.
	}
	w.cluster.load.SetSize(w.state.load, slots, topSlots, size)
}
