package upstream

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
)

// QueueServers returns the servers as the queue of the Cluster sees them.
func (c *Cluster) QueueServers() queue.Servers { return queueServers{c} }

// AddressOf returns that of the server with an ID, or "".
func (c *Cluster) AddressOf(id uint64) string {
	for i := range c.servers {
		if c.servers[i].id == id {
			return c.servers[i].Address
		}
	}
	return ""
}

// queueServers implements queue.Servers.
type queueServers struct{ *Cluster }

func (c queueServers) AppendUsable(list []queue.Usable) []queue.Usable {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	for _, s := range c.candidates(scope{}, nil, now) {
		onTrial := s.state.ejectedFor != healthy && s.state.avoidedFor(now) == healthy
		list = append(list, queue.Usable{Server: s.state.load, OnTrial: onTrial})
	}
	return list
}

func (c queueServers) Choose(a queue.Affinity, offer func(id uint64) queue.Offer) (id uint64, only bool) {
	within := scope{rank: a.Rank}
	if a.Pinned == 0 {
		within.names = c.names.Servers(a.Name)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	candidates := c.candidates(within, nil, time.Now())
	own := ownOf(a, candidates)
	switch {
	case len(own) == 1:
		return own[0].id, true
	case own != nil:
		candidates = own
	case a.Pinned != 0:
		return a.Pinned, true
	}
	// The queue has lines for any server and for one, but none for some of the ranks. So such a request stays with the rank that
	// it gets here, also if another one has a slot sooner.
	isTied := own != nil || a.Rank.Made && a.Rank.Rank >= 0 && c.settings.Balancing.Ranks != nil
	b := c.balancer
	if c.prefill != nil {
		// The key and the prompt choose the prefill server. If that is of another group, the slot moves there.
		b, a = leastRequest{}, queue.Affinity{}
	}
	byKey, byPrompt := a.Key != 0, c.IsPrefixAware() && a.Prompt != nil
	takesAny := byKey || isTied && !slices.ContainsFunc(candidates, func(s candidate) bool { return offer(s.id).Now })
	offered := candidates[:0]
	for _, s := range candidates {
		o := offer(s.id)
		if o.Now || takesAny || byPrompt && o.ForPrompt {
			s.load += float64(o.Waiting)
			s.slotWait = o.SlotWait
			offered = append(offered, s)
		}
	}
	if len(offered) == 0 {
		return 0, false
	}
	return c.choose(b, a, offered).id, byKey || isTied
}

// queuedWork returns the record that the queue has made for a request, or nil. A call to prefill is work of its own.
func (c *Cluster) queuedWork(d *Delivery) *load.Work {
	if work := d.request.Ticket.Work(); work.BelongsTo(c.load) && c.countedAs() == demand.Main {
		return work
	}
	return nil
}

// discountOwnWork keeps a request from avoiding a server only because its own slots are there.
func discountOwnWork(d *Delivery, candidates []candidate) {
	for i := range candidates {
		if s := &candidates[i]; s.id == d.request.Ticket.Server() {
			s.load -= float64(d.request.Ticket.Work().SequencesAt(s.state.load))
		}
	}
}
