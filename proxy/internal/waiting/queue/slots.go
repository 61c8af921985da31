package queue

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

// slots tracks which of the servers' slots this proxy Pod may fill. Package load counts the slots that are in use.
type slots struct {
	load *load.Backend
	// servers are the usable servers, sorted by ID. Requests that are still running on other servers do not count
	// against their slots.
	servers  []*server
	capacity *demand.Capacity
	// prefill lists the usable prefill servers. They have no slots. However, a prompt counts toward the prompt window
	// of a prefill server instead of a decode server.
	prefill []*load.Server
	// followsEngines is true if each server's slot count comes from its engine. sizeChanges is the value of
	// load.Backend.SizeChanges on which the capacity field is based.
	followsEngines bool
	sizeChanges    uint64
	// moved counts, by server ID, the slots that retried requests have brought to each server.
	moved map[uint64]int

	// The fields shares (keyed by priority) and firstChoice are computed on demand. They are cached until their inputs,
	// which the basis field holds, change.
	basis       shareInputs
	shares      map[int]*demand.Share
	firstChoice []int
	// now is the time of the last call to update.
	now time.Time
}

// shareInputs holds everything that this proxy Pod's share of the slots depends on.
type shareInputs struct {
	capacity  *demand.Capacity
	advice    *demand.BackendAdvice
	fresh     bool
	timeSlice int64
}

// setServers replaces the usable servers. The old servers' lines must be empty.
func (all *slots) setServers(usable []balancer.Usable, settings balancing.Queue) {
	usable = slices.Clone(usable)
	slices.SortFunc(usable, func(a, b balancer.Usable) int { return cmp.Compare(a.ID(), b.ID()) })
	var sizes []int
	c := &demand.Capacity{PerServer: settings.RequestsPerServer, ReservedPercent: settings.ReservedPercent, ReservedFor: settings.ReservedFor}
	all.servers, all.capacity = nil, c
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

// resize updates each server's slot count to its engine's current limit, if the slots follow the engines. Requests keep
// their positions in the servers' lines.
func (all *slots) resize() {
	all.sizeChanges = all.load.SizeChanges()
	if !all.followsEngines || len(all.capacity.Servers) == 0 {
		return
	}
	c := *all.capacity
	c.Sizes = nil
	for _, s := range all.servers {
		if !s.AwaitsProbe {
			c.Sizes = append(c.Sizes, all.load.SlotsOf(s.Server))
		}
	}
	c.PerServer = slices.Max(c.Sizes)
	all.capacity = &c
	all.load.SetCapacity(all.capacity)
}

// update picks up changes to the servers' sizes and to the control plane's advice on dividing the slots. It discards
// the cached shares if they are outdated.
func (all *slots) update(now time.Time) {
	all.now = now
	if all.sizeChanges != all.load.SizeChanges() {
		all.resize()
	}
	advice, fresh := all.load.Advice(now)
	if next := (shareInputs{all.capacity, advice, fresh, demand.TimeSlice(now)}); next != all.basis {
		all.basis, all.shares, all.firstChoice = next, map[int]*demand.Share{}, nil
	}
}

// server returns the usable server with the given ID, or nil if there is none.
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
		share = new(all.basis.advice.Share(all.capacity, priority, all.basis.timeSlice))
		if !all.basis.fresh {
			// The advice is stale, so the other proxy Pods' requests may have ended long ago.
			share.KeepOneSlot(all.capacity.MayUseReserve(priority))
		}
		all.shares[priority] = share
	}
	return share
}

// isFirstChoice reports whether a server has a free slot that no other proxy Pod is counting on.
func (all *slots) isFirstChoice(s *server) bool {
	if all.firstChoice == nil {
		all.firstChoice = all.basis.advice.FirstChoice(all.capacity, all.basis.timeSlice)
	}
	return !s.IsLastResort && (s.AwaitsProbe || s.Slots() < all.firstChoice[s.index])
}

// neededBy returns the slots that a request occupies while it runs: one per sequence, but no more than its priority may
// use on one server.
func (all *slots) neededBy(t *Ticket) load.Slots {
	if !t.Slot {
		return load.Slots{}
	}
	return load.Slots{
		Count:      min(t.Sequences, all.capacity.MostOnOneServer(t.Priority)),
		Priority:   t.Priority,
		Unreserved: !all.capacity.MayUseReserve(t.Priority),
	}
}

// countMoved adds n, which can be negative, to the slots that retries have brought to a server.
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
