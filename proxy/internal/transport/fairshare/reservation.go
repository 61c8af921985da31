package fairshare

// Holder is the request or connection that a Reservation belongs to.
type Holder interface {
	// Evict tells the Holder that its Reservation in a Pool was given to another Owner. The Holder must end soon,
	// because the Pool no longer counts it. Evict runs on the other request's goroutine and must not block. It can be
	// called just after the Holder has ended.
	Evict(from *Pool)
}

// State says how readily a Reservation is evicted.
type State uint8

const (
	// Busy is the State of a new Reservation. Busy reservations are evicted after the Idle ones.
	Busy State = iota
	// Idle reservations are evicted first.
	Idle
	// Protected reservations count toward their Owner's total, but are never evicted.
	Protected
)

// Reservation is the amount of a Pool that one Holder occupies. It is safe for concurrent use, and must not be copied
// after its first use.
type Reservation struct {
	pool   *Pool
	holder Holder

	owner   Owner
	size    int64
	state   State
	evicted bool

	// An account's reservations form an intrusive linked list, so that adding a request to it needs no allocation.
	account      *account
	older, newer *Reservation
}

// NewReservation returns an empty Reservation. Without a Holder, it is never evicted.
func (p *Pool) NewReservation(owner Owner, holder Holder) Reservation {
	return Reservation{pool: p, owner: owner, holder: holder}
}

// Grow adds n to the Reservation if the Pool allows that, and reports whether it did. It may evict the reservations of
// a larger Owner.
func (r *Reservation) Grow(n int64) bool {
	p := r.pool
	p.mu.Lock()
	victims, ok := p.decide(r, n)
	for _, victim := range victims {
		victim.evicted = true
		p.resize(victim, 0)
	}
	if ok {
		p.resize(r, r.size+n)
	}
	p.mu.Unlock()

	for _, victim := range victims {
		victim.holder.Evict(p)
	}
	return ok
}

// TryGrow is like Grow, but never evicts other reservations. It is meant for callers that can do without the resource.
func (r *Reservation) TryGrow(n int64) bool {
	p := r.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.Used()+n > p.limit {
		return false
	}
	_, ok := p.decide(r, n)
	if ok {
		p.resize(r, r.size+n)
	}
	return ok
}

// CanGrow reports whether Grow would succeed now.
func (r *Reservation) CanGrow(n int64) bool {
	r.pool.mu.Lock()
	defer r.pool.mu.Unlock()
	_, ok := r.pool.decide(r, n)
	return ok
}

// Shrink returns n to the Pool, or the whole Reservation if that is smaller.
func (r *Reservation) Shrink(n int64) {
	r.pool.mu.Lock()
	defer r.pool.mu.Unlock()
	r.pool.resize(r, max(0, r.size-n))
}

// MoveTo charges the Reservation to another Owner. It returns false if the Pool would not have granted the Reservation
// to that Owner, and the caller must then reject its request.
func (r *Reservation) MoveTo(owner Owner) bool {
	p := r.pool
	p.mu.Lock()
	defer p.mu.Unlock()
	if owner == r.owner || r.size == 0 {
		r.owner = owner
		return !r.evicted
	}
	size := r.size
	p.resize(r, 0)
	r.owner = owner
	_, ok := p.decide(r, size)
	p.resize(r, size)
	return ok
}

// SetState changes how readily the Reservation is evicted.
func (r *Reservation) SetState(s State) {
	r.pool.mu.Lock()
	defer r.pool.mu.Unlock()
	r.state = s
}
