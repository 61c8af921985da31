package queue

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// maxWaitForHigher is how long a request for which a server keeps its slots also waits for the slots that
// higher-priority requests occupy there. After that time, the request can start without those slots.
const maxWaitForHigher = 10 * time.Second

// vacancy is a snapshot of the slots that are free for one priority. It is valid until a request starts or ends.
type vacancy struct {
	all           *slots
	priority      int
	share         *demand.Share
	mayUseReserve bool
	// total is the most slots that can be taken on all servers combined.
	total int
	// kept is how many of the free unreserved slots are being saved for requests that need several slots.
	kept int
}

func (all *slots) vacancy(priority int) vacancy {
	v := vacancy{all: all, priority: priority, share: all.share(priority), mayUseReserve: all.capacity.MayUseReserve(priority)}
	v.total = v.freeAfterRetries()
	if !v.mayUseReserve {
		v.total = min(v.total, v.freeOutsideReserve())
		v.kept = v.keptOutsideReserve()
	}
	return v
}

// freeOutsideReserve returns the number of free unreserved slots. It ignores the slots that a stalled server uses
// beyond its share, since those requests may never end.
func (v *vacancy) freeOutsideReserve() int {
	free := v.share.Unreserved
	for _, s := range v.all.servers {
		held, limit := s.UnreservedSlots(), v.shareOn(s).Unreserved
		if s.AwaitsProbe {
			free += max(0, limit-held)
			continue
		}
		if held > limit && v.all.isStalled(s) {
			held = limit
		}
		free -= held
	}
	return free
}

func (v *vacancy) keptOutsideReserve() (kept int) {
	for _, s := range v.all.servers {
		if t := s.keptFor; t != nil && t.Priority >= v.priority && !v.all.capacity.MayUseReserve(t.Priority) {
			kept += max(0, min(v.most(s)-s.UnreservedSlots(), v.shareOn(s).Slots-s.Slots()))
		}
	}
	return kept
}

// freeAfterRetries returns the number of free slots on all servers, minus one for each slot by which retries overfill a
// server. The subtraction is needed because a retry does not wait in the queue again. Without it, a server that fails
// requests immediately would move the whole queue onto the other servers.
func (v *vacancy) freeAfterRetries() (free int) {
	for _, s := range v.all.servers {
		left := v.shareOn(s).Slots - s.Slots()
		if left >= 0 {
			free += left
		} else if !s.AwaitsProbe {
			free -= min(-left, v.all.moved[s.ID()])
		}
	}
	return free
}

func (v *vacancy) shareOn(s *server) demand.ServerShare {
	if s.AwaitsProbe {
		return demand.ServerShare{Slots: 1, Unreserved: 1}
	}
	return v.share.Servers[s.index]
}

// most returns the maximum number of a server's slots that the vacancy's priority may use.
func (v *vacancy) most(s *server) int {
	share := v.shareOn(s)
	if v.mayUseReserve || s.AwaitsProbe {
		return share.Slots
	}
	return min(share.Slots, share.Unreserved, v.share.Unreserved)
}

// free returns how many slots of a server a request could take now.
func (v *vacancy) free(s *server, t *Ticket) int {
	if s.isKeptFrom(t) || v.priority <= v.all.fullUpTo(s) && !t.ignoresWindows {
		return 0
	}
	share := v.shareOn(s)
	free := min(v.total, v.most(s), share.Slots-s.Slots())
	if !v.mayUseReserve {
		free = min(free, share.Unreserved-s.UnreservedSlots())
		if s.keptFor != t {
			free = min(free, v.total-v.kept)
		}
	}
	return max(0, free)
}

// freest returns the server with the most free slots for a request, or nil if none has any.
func (v *vacancy) freest(t *Ticket) *server {
	return v.freestOf(t, t.canUse)
}

func (v *vacancy) freestOf(t *Ticket, accept func(*server) bool) (best *server) {
	most := 0
	for _, s := range v.all.servers {
		if free := v.free(s, t); free > most && accept(s) {
			best, most = s, free
		}
	}
	return best
}

// fits reports whether a request can start on a server. If the request's sequences outnumber the slots that it may use
// on that server, it needs all of those slots.
func (v *vacancy) fits(s *server, t *Ticket) bool {
	if !t.canUse(s) {
		return false
	}
	most := v.most(s)
	if most == 0 {
		// This proxy Pod's slots are all on other servers. A request that cannot use those servers would otherwise wait
		// forever.
		return s.Slots() == 0 && v.hasNoOtherServer(s, t) && v.freestOf(t, func(*server) bool { return true }) != nil
	}
	if s.keptFor == t && v.all.now.Sub(t.chosenAt) >= maxWaitForHigher {
		// Stop waiting for the slots that higher-priority requests occupy. Otherwise a trickle of such requests would
		// keep the server nearly idle, and this request would wait forever.
		most = min(most, v.shareOn(s).Slots-v.all.load.SlotsAbove(s.Server, t.Priority))
	}
	return v.free(s, t) >= max(1, min(t.Sequences, most))
}

// hasNoOtherServer reports whether a request has to use s, because it cannot go to any server on which this proxy Pod
// has slots.
func (v *vacancy) hasNoOtherServer(s *server, t *Ticket) bool {
	if t.servers == nil || t.tied {
		return t.isTiedTo(s)
	}
	return !slices.ContainsFunc(v.all.servers, func(other *server) bool { return t.canUse(other) && v.most(other) > 0 })
}

// slotWait estimates how long a server needs to start the request and the server's part of the backlog.
func (v *vacancy) slotWait(s *server, t *Ticket, backlog int) time.Duration {
	needed := backlog
	if !v.fits(s, t) {
		needed += s.tied.sequences + s.preferring.sequences + 1
	}
	return v.all.load.SlotTime() * time.Duration(needed) / time.Duration(max(1, v.all.capacity.PerServer))
}

// fitsAnywhere reports whether there is a server on which a request can start now.
func (v *vacancy) fitsAnywhere(t *Ticket) bool {
	return slices.ContainsFunc(v.all.servers, func(s *server) bool { return v.fits(s, t) })
}

// fitsEmptyServer reports whether a request can start on a server where this proxy Pod has no other request.
func (v *vacancy) fitsEmptyServer(t *Ticket) bool {
	return slices.ContainsFunc(v.all.servers, func(s *server) bool { return s.Slots() == 0 && v.fits(s, t) })
}

// soonestFree returns the server with the most free slots for a request, or nil. It skips stalled servers, whose
// remaining slots cannot be expected to become free.
func (v *vacancy) soonestFree(t *Ticket) *server {
	return v.freestOf(t, func(s *server) bool { return t.canUse(s) && !v.all.isStalled(s) })
}
