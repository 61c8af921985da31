package fairshare

import (
	"maps"
	"sync"
	"sync/atomic"
)

// Pool counts an amount that requests share, and applies the rule in two steps:
//
//  1. When only the headroom is left, the largest Owner gets no more. The others still do.
//  2. When nothing is left, the largest Owner loses its newest claims to the others.
//
// With a limit of 16 and a headroom of 2, team B alone gets 14. Team A then gets 2 at no cost to B. Each further one evicts
// one of B's, until both have 8.
type Pool struct {
	limit    int64
	headroom func(claimSize int64) int64

	// mu also guards the claims. used changes only while it is held.
	mu       sync.Mutex
	used     atomic.Int64
	accounts map[Owner]*account
}

// account has the claims of an Owner. It exists while they hold anything.
type account struct {
	held   int64
	newest *Reservation
}

// New returns an empty Pool. headroom says how much must stay free after a Reservation of the largest Owner has grown to a size.
func New(limit int64, headroom func(claimSize int64) int64) *Pool {
	return &Pool{limit: limit, headroom: headroom, accounts: map[Owner]*account{}}
}

// NoHeadroom is for a Pool in which an eviction costs no more than a refusal.
func NoHeadroom(int64) int64 { return 0 }

// Used returns the sum of all reservations.
func (p *Pool) Used() int64 { return p.used.Load() }

// HasCapacity reports whether any Owner would get a new Reservation of this size.
func (p *Pool) HasCapacity(size int64) bool { return p.Used()+size <= p.limit-p.headroom(size) }

// decide reports whether a Reservation may grow by n, and which others must be evicted for that. It changes nothing, so that
// nobody is evicted for a Reservation that is refused after all.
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

// evictable returns claims that hold an amount together, or else all that can be evicted. Idle ones come first, and then
// the newest, into which the least work has gone.
func (a *account) evictable(amount int64) (claims []*Reservation) {
	for _, s := range [...]State{Idle, Busy} {
		for c := a.newest; c != nil && amount > 0; c = c.older {
			if c.state == s && c.holder != nil {
				claims = append(claims, c)
				amount -= c.size
			}
		}
	}
	return claims
}

// resize sets the size of a Reservation, which is in the account of its Owner while that is not 0.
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
