package fairshare

import (
	"maps"
	"sync"
	"sync/atomic"
)

// Pool tracks a limited resource that requests share, and enforces fair sharing in two steps:
//
//  1. When only the headroom is left, the largest Owner gets no more, but other Owners still do.
//  2. When nothing is left, the largest Owner's newest reservations are evicted in favor of other Owners.
//
// For example, with a limit of 16 and a headroom of 2, team B alone gets 14 units. Team A then gets 2 at no cost to B.
// Each further unit for A evicts one of B's, until both have 8.
type Pool struct {
	limit    int64
	headroom func(reservationSize int64) int64

	// mu also guards the pool's reservations. used is changed only while mu is held.
	mu       sync.Mutex
	used     atomic.Int64
	accounts map[Owner]*account
}

// account holds the reservations of one Owner. It exists only while their total is above zero.
type account struct {
	held   int64
	newest *Reservation
}

// New returns an empty Pool. headroom returns how much must stay free after a Reservation of the largest Owner has
// grown to the given size.
func New(limit int64, headroom func(reservationSize int64) int64) *Pool {
	return &Pool{limit: limit, headroom: headroom, accounts: map[Owner]*account{}}
}

// NoHeadroom is the headroom function for a Pool that needs none, because an eviction costs no more than a rejection.
func NoHeadroom(int64) int64 { return 0 }

// Used returns the sum of all reservations.
func (p *Pool) Used() int64 { return p.used.Load() }

// HasCapacity reports whether a new Reservation of this size would fit for every Owner, even the largest, without
// evictions.
func (p *Pool) HasCapacity(size int64) bool { return p.Used()+size <= p.limit-p.headroom(size) }

// decide reports whether c may grow by n, and which other reservations must be evicted for that. It changes nothing, so
// that no evictions happen for a Reservation that ends up being rejected.
func (p *Pool) decide(c *Reservation, n int64) (victims []*Reservation, ok bool) {
	if c.evicted {
		return nil, false
	}
	free := p.limit - p.Used() - n
	if free >= p.headroom(c.size+n) {
		return nil, true
	}
	holdings := map[Owner]int64{c.owner: n}
	for owner, a := range p.accounts {
		holdings[owner] += a.held
	}
	if free >= 0 {
		return nil, Largest(maps.All(holdings), c.owner) != c.owner
	}
	candidates := map[Owner][]*Reservation{}
	for free < 0 {
		largest := Largest(maps.All(holdings), c.owner)
		if largest == c.owner {
			return nil, false
		}
		remaining, listed := candidates[largest]
		if !listed {
			remaining = p.accounts[largest].evictable(-free)
		}
		if len(remaining) == 0 {
			return nil, false
		}
		victim := remaining[0]
		victims, candidates[largest] = append(victims, victim), remaining[1:]
		holdings[largest] -= victim.size
		free += victim.size
	}
	return victims, true
}

// evictable returns reservations whose sizes add up to at least amount, or else all that can be evicted. Idle
// reservations come first. Within each state, the newest come first, because the least work has gone into them.
func (a *account) evictable(amount int64) (reservations []*Reservation) {
	for _, s := range [...]State{Idle, Busy} {
		for c := a.newest; c != nil && amount > 0; c = c.older {
			if c.state == s && c.holder != nil {
				reservations = append(reservations, c)
				amount -= c.size
			}
		}
	}
	return reservations
}

// resize sets the size of a Reservation. A Reservation is linked into its Owner's account while its size is not 0.
func (p *Pool) resize(c *Reservation, size int64) {
	if size == c.size {
		return
	}
	if c.size == 0 {
		p.link(c)
	}
	p.used.Add(size - c.size)
	c.account.held += size - c.size
	c.size = size
	if size == 0 {
		p.unlink(c)
	}
}

func (p *Pool) link(c *Reservation) {
	a := p.accounts[c.owner]
	if a == nil {
		a = &account{}
		p.accounts[c.owner] = a
	} else {
		a.newest.newer = c
	}
	c.account, c.older, a.newest = a, a.newest, c
}

func (p *Pool) unlink(c *Reservation) {
	if c.older != nil {
		c.older.newer = c.newer
	}
	if c.newer != nil {
		c.newer.older = c.older
	} else {
		c.account.newest = c.older
	}
	if c.account.newest == nil {
		delete(p.accounts, c.owner)
	}
	c.account, c.older, c.newer = nil, nil, nil
}
