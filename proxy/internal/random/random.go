// Package random provides the random numbers with which a proxy Pod chooses models and servers. They can be seeded, so
// that simulations are reproducible.
package random

import (
	"math/rand/v2"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// Seed determines the random choices of one proxy Pod. With the zero Seed, which is used outside of simulations, the
// choices differ in each run.
type Seed uint64

// For returns a generator for one purpose. Its sequence does not depend on how many numbers are drawn for other
// purposes. The generator is safe for concurrent use.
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
