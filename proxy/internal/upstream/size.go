package upstream

import (
	"context"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/sizing"
)

// sizeWatch runs package sizing for the servers of one port. It implements sizing.Port.
type sizeWatch struct {
	checkedServer
	// flag is the size of the port that its container stated when the watch began.
	flag demand.Size
	stop context.CancelFunc
}

// sizedServer implements sizing.Server.
type sizedServer struct {
	watch *sizeWatch
	*state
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
		w, p := &sizeWatch{checkedServer{asker, &s}, c.settings.Balancing.Sizing.Flags[s.Address], stop}, s.state.port
		var watched []sizing.Watched
		for _, each := range p.servers {
			each.sizeWatch = w
			estimate := c.siblings.NewEstimate(w.flag.Part(len(p.servers)))
			c.load.SetSize(each.load, estimate.Slots(), estimate.TopSlots(), estimate.Size())
			watched = append(watched, sizing.Watched{Server: sizedServer{w, each}, Estimate: estimate, Rank: p.First + each.rank})
		}
		go sizing.Watch(ctx, w, watched...)
	}
}

func (w *sizeWatch) HasDemand() bool { return w.cluster.load.HasDemand() }

func (s sizedServer) WantsMore() bool { return s.watch.cluster.load.WantsMoreOf(s.load) }

func (s sizedServer) Inherited() demand.Size { return s.watch.cluster.load.InheritedSize(s.load) }

func (s sizedServer) Resize(slots, topSlots int, size demand.Size) {
	c := s.watch.cluster
	c.mu.Lock()
	defer c.mu.Unlock()
	if s.sizeWatch != s.watch {
		return // It was stopped during its reading.
	}
	c.load.SetSize(s.load, slots, topSlots, size)
}
