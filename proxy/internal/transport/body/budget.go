package body

import (
	"sync"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
)

// Budget limits the memory for request bodies. A proxy Pod has one root Budget, and derives a Budget for each request
// with For.
type Budget struct {
	// Each is the maximum size of one body in memory, and Total is the maximum size of all bodies together.
	Each, Total int64

	// setUp lazily creates the pool of a root Budget. A derived Budget shares its parent's pool.
	setUp       sync.Once
	pool        *fairshare.Pool
	reservation fairshare.Reservation
}

// For returns a Budget that shares b's memory, and charges its bodies to owner. holder is notified if these bodies are
// evicted.
func (b *Budget) For(owner fairshare.Owner, holder fairshare.Holder) *Budget {
	p := b.Pool()
	return &Budget{Each: b.Each, Total: b.Total, pool: p, reservation: p.NewReservation(owner, holder)}
}

// Pool returns the fair-share pool that accounts for the memory of all bodies.
func (b *Budget) Pool() *fairshare.Pool {
	b.setUp.Do(func() {
		if b.pool == nil {
			b.pool = fairshare.New(b.Total, b.headroom)
			b.reservation = b.pool.NewReservation(fairshare.Owner{}, nil)
		}
	})
	return b.pool
}

// Reservation returns the part of the Pool that the bodies of this Budget occupy.
func (b *Budget) Reservation() *fairshare.Reservation {
	b.Pool()
	return &b.reservation
}

// Used returns the number of bytes that all bodies occupy.
func (b *Budget) Used() int64 { return b.Pool().Used() }

// Resize updates the budget when a buffer that is managed outside of this package changes its size. It returns
// ErrTooLarge or ErrNoMemory if the buffer may not grow.
func (b *Budget) Resize(from, to int64) error {
	switch {
	case to <= from:
		b.release(from - to)
		return nil
	case to > min(b.Each, b.Total):
		return ErrTooLarge
	}
	return b.take(to-from, required)
}

// headroom returns the memory that a request of this size must leave free if its owner is the pool's largest user.
//
// Small requests may use half of the headroom. Otherwise, a few large and slow uploads would stop every other request
// to their host, because bodies whose model is not known yet all have the same owner.
func (b *Budget) headroom(size int64) int64 {
	small, headroom := b.Total/256, b.Total/16
	switch {
	case size <= small:
		return headroom / 2
	case size > b.Total-headroom:
		return 0 // A body this large would never fit if the headroom had to stay free.
	}
	return headroom
}

// need says whether a request can proceed if there is no memory for its body.
type need int

const (
	// optional means that the body is streamed if there is no memory for it. No other request is evicted for it.
	optional need = iota
	// required means that the request fails if there is no memory for its body.
	required
)

func (b *Budget) take(bytes int64, need need) error {
	grow := (*fairshare.Reservation).TryGrow
	if need == required {
		grow = (*fairshare.Reservation).Grow
	}
	if grown := grow(b.Reservation(), bytes); !grown {
		return ErrNoMemory
	}
	return nil
}

func (b *Budget) release(bytes int64) {
	if bytes > 0 {
		b.Reservation().Shrink(bytes)
	}
}
