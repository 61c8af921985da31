// Package random has the random numbers with which a data plane chooses models and servers, so that a simulation can repeat them.
package random

import (
	"math/rand/v2"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// Seed decides the random choices of one data plane. With 0, as outside of simulations, they differ in each run.
type Seed uint64

// For returns the numbers for one purpose, which do not depend on how many numbers other purposes take. The result is safe for
// concurrent use.
func (s Seed) For(purpose string) *rand.Rand {
	if s == 0 {
		return unseeded
	}
	return rand.New(&lockedSource{source: rand.NewPCG(uint64(s), xxhash.Sum64String(purpose))})
}

var unseeded = rand.New(globalSource{})

type globalSource struct{}

func (globalSource) Uint64() uint64 { return rand.Uint64() }

type lockedSource struct {
	mu     sync.Mutex
	source rand.Source
}

func (s *lockedSource) Uint64() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.source.Uint64()
}
