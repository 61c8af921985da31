package oidc

import (
	"sync"
	"time"
)

// generationSize bounds the memory, which has two generations. An entry takes about 500 bytes, whatever the size of its token.
const generationSize = 1 << 14

// memory has the tokens that were verified lately, by their hash. When the newer generation is full, the older one is dropped.
// An entry that is used moves to the newer one, so most lookups only read.
type memory struct {
	mu           sync.RWMutex
	newer, older map[entryName]entry
}

type entryName struct {
	version uint64
	hash    string
}

type entry struct {
	user User
	// err says why the token belongs to no client.
	err        error
	validUntil time.Time
}

func (m *memory) get(name entryName) (entry, bool) {
	m.mu.RLock()
	e, isNewer := m.newer[name]
	if !isNewer {
		e = m.older[name]
	}
	m.mu.RUnlock()
	if time.Now().After(e.validUntil) {
		return entry{}, false
	}
	if !isNewer {
		m.put(name, e)
	}
	return e, true
}

func (m *memory) put(name entryName, e entry) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.newer == nil || len(m.newer) >= generationSize {
		m.newer, m.older = map[entryName]entry{}, m.newer
	}
	m.newer[name] = e
}
