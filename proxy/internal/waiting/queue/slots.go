package queue

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

// slots knows which slots this data plane may fill. It does not count those that are held: package load does.
type slots struct {
	load *load.Backend
	// servers are the usable ones, by ID. What is left on other servers takes none of their slots.
	servers []*server
	// capacity is for the highest priority, and outranked for all others. They differ while the engines are busy with prompts.
	capacity, outranked *demand.Capacity
	highest             highestPriority
	// followsEngines says that each server has its own number of slots. sizeChanges is how many of their changes capacity has.
	followsEngines bool
	sizeChanges    uint64
	// moved has by server the slots that retries have brought there.
	moved map[uint64]int

	// shares and firstChoices, by priority, are computed when they are needed, and kept until their basis changes.
	basis        basis
	shares       map[int]*demand.Share
	firstChoices map[int][]int
	// now is the time of the last update.
	now time.Time
}

// basis is all that shares depend on.
type basis struct {
	capacity *demand.Capacity
	advice   *demand.BackendAdvice
	fresh    bool
	turn     int64
}

// setServers replaces the servers. No request may wait in their lines.
func (all *slots) setServers(usable []picking.Usable, settings balancing.Queue) {
	usable = slices.Clone(usable)
	slices.SortFunc(usable, func(a, b picking.Usable) int { return cmp.Compare(a.ID(), b.ID()) })
	var sizes []int
	c := &demand.Capacity{PerServer: settings.RequestsPerServer, ReservedPercent: settings.ReservedPercent, ReservedFor: settings.ReservedFor}
	all.servers, all.capacity, all.outranked = nil, c, c
	for _, u := range slices.Compact(usable) { // A server can be listed twice.
		all.servers = append(all.servers, &server{Usable: u, index: len(c.Servers)})
		if !u.AwaitsProbe {
			c.Servers, sizes = append(c.Servers, u.ID()), append(sizes, u.PartOf(settings.RequestsPerServer))
		}
	}
	if hasRanks := len(sizes) > 0 && slices.Min(sizes) < c.PerServer; hasRanks && !settings.FollowsEngines {
		c.Sizes, c.PerServer = sizes, slices.Max(sizes)
	}
	if c.PerServer == 0 {
		c = nil
	}
	all.load.SetCapacity(c)
	all.followsEngines = settings.FollowsEngines
	all.resize()
}

// resize gives each server the slots that its engine has now. Requests keep their places in the lines of the servers.
func (all *slots) resize() {
	all.sizeChanges = all.load.SizeChanges()
	if !all.followsEngines || len(all.capacity.Servers) == 0 {
		return
	}
	var sizes, topSizes []int
	for _, s := range all.servers {
		if !s.AwaitsProbe {
			size, topSize := all.load.SlotsOf(s.Server)
			sizes, topSizes = append(sizes, size), append(topSizes, topSize)
		}
	}
	all.capacity, all.outranked = withSizes(*all.capacity, topSizes), withSizes(*all.capacity, sizes)
	all.load.SetCapacity(all.capacity)
}

func withSizes(c demand.Capacity, sizes []int) *demand.Capacity {
	c.Sizes, c.PerServer = sizes, slices.Max(sizes)
	return &c
}

func (all *slots) capacityFor(priority int) *demand.Capacity {
	if priority < all.highest.priority {
		return all.outranked
	}
	return all.capacity
}

// expect notes that requests of a priority can come. It must follow update.
func (all *slots) expect(priority int) {
	if all.highest.note(priority, all.now) {
		clear(all.shares)
		clear(all.firstChoices)
	}
}

// update follows the sizes of the servers, and the advice of the control plane.
func (all *slots) update(now time.Time) {
	all.now = now
	if all.sizeChanges != all.load.SizeChanges() {
		all.resize()
	}
	advice, fresh := all.load.Advice(now)
	if next := (basis{all.capacity, advice, fresh, demand.Turn(now)}); next != all.basis {
		all.basis, all.shares, all.firstChoices = next, map[int]*demand.Share{}, map[int][]int{}
		for _, claim := range slices.Concat(advice.Claims...) {
			all.expect(claim.Priority)
		}
	}
}

// server returns nil if no usable server has the ID.
func (all *slots) server(id uint64) *server {
	i, found := slices.BinarySearchFunc(all.servers, id, func(s *server, id uint64) int { return cmp.Compare(s.ID(), id) })
	if !found {
		return nil
	}
	return all.servers[i]
}

func (all *slots) share(priority int) *demand.Share {
	share := all.shares[priority]
	if share == nil {
		share = new(all.basis.advice.Share(all.capacityFor(priority), priority, all.basis.turn))
		if !all.basis.fresh {
			// The requests of the other data planes may have ended long ago.
			share.KeepOneSlot(all.capacity.MayUseReserve(priority))
		}
		all.shares[priority] = share
	}
	return share
}

// isFirstChoice reports whether a server has a free slot that no other data plane counts on.
func (all *slots) isFirstChoice(s *server, priority int) bool {
	firstChoice := all.firstChoices[priority]
	if firstChoice == nil {
		firstChoice = all.basis.advice.FirstChoice(all.capacityFor(priority), all.basis.turn)
		all.firstChoices[priority] = firstChoice
	}
	return s.AwaitsProbe || s.Slots() < firstChoice[s.index]
}

// neededBy returns the slots that a request holds while it runs: one for each sequence, but no more than its priority can
// have on one server.
func (all *slots) neededBy(t *Ticket) load.Slots {
	if !t.Slot {
		return load.Slots{}
	}
	return load.Slots{
		Count:      min(t.Sequences, all.capacityFor(t.Priority).MostOnOneServer(t.Priority)),
		Priority:   t.Priority,
		Unreserved: !all.capacity.MayUseReserve(t.Priority),
	}
}

// countMoved changes the slots that retries have brought to a server.
func (all *slots) countMoved(id uint64, n int) {
	if all.moved == nil {
		all.moved = map[uint64]int{}
	}
	all.moved[id] += n
	if all.moved[id] == 0 {
		delete(all.moved, id)
	}
}

func (all *slots) isStalled(s *server) bool { return all.load.IsStalled(s.Server, all.now) }
