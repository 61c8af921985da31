package fairshare

// Holder is the request or the connection that has a Reservation.
type Holder interface {
	// Evict says that its Reservation in a Pool was given to another Owner. The Holder must end soon, because the Pool no longer
	// counts it. Evict runs on the goroutine of the other request and must not block. The Holder may just have ended.
	Evict(from *Pool)
}

// State says how readily a Reservation is evicted.
type State uint8

const (
	// Busy is the State of a new Reservation.
	Busy State = iota
	// Idle claims are evicted first.
	Idle
	// Protected claims count for their Owner, but are not evicted.
	Protected
)

// Reservation is what one Holder has of a Pool. It is safe for concurrent use, and must not be copied after its first use.
type Reservation struct {
	pool   *Pool
	holder Holder

	owner   Owner
	size    int64
	state   State
	evicted bool

	// The claims of an account link to each other, so that a request needs no allocation for a list.
	account      *account
	older, newer *Reservation
}

// NewReservation returns an empty Reservation. Without a Holder, it is never evicted.
func (p *Pool) NewReservation(owner Owner, holder Holder) Reservation {
	return Reservation{pool: p, owner: owner, holder: holder}
}

// Grow adds n, and reports whether the Pool allows that. It can evict the claims of a larger Owner.
func (c *Reservation) Grow(n int64) bool {
	p := c.pool
	p.mu.Lock()
	victims, ok := p.decide(c, n)
	for _, victim := range victims {
		victim.evicted = true
		p.resize(victim, 0)
	}
	if ok {
		p.resize(c, c.size+n)
	}
	p.mu.Unlock()

	for _, victim := range victims {
		victim.holder.Evict(p)
	}
	return ok
}

// TryGrow is Grow for a caller that can do without. It evicts nobody.
func (c *Reservation) TryGrow(n int64) bool {
	p := c.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.Used()+n > p.limit {
		return false
	}
	_, ok := p.decide(c, n)
	if ok {
		p.resize(c, c.size+n)
	}
	return ok
}

// CanGrow reports whether Grow would succeed now.
func (c *Reservation) CanGrow(n int64) bool {
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	_, ok := c.pool.decide(c, n)
	return ok
}

// Shrink gives n back, or all that the Reservation has if that is less.
func (c *Reservation) Shrink(n int64) {
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	c.pool.resize(c, max(0, c.size-n))
}

// MoveTo makes the Reservation count for another Owner. It returns false if that Owner would not have got it. The caller must
// then refuse its request.
func (c *Reservation) MoveTo(owner Owner) bool {
	p := c.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	if owner == c.owner || c.size == 0 {
		c.owner = owner
		return !c.evicted
	}
	size := c.size
	p.resize(c, 0)
	c.owner = owner
	_, ok := p.decide(c, size)
	p.resize(c, size)
	return ok
}

// SetState changes how readily the Reservation is evicted.
func (c *Reservation) SetState(s State) {
	c.pool.mu.Lock()
	defer c.pool.mu.Unlock()
	c.state = s
}
