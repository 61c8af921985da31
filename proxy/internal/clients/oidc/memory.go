package oidc

import (
	"sync"
	"time"
)

// generationSize is the maximum number of entries in each of the tokenCache's two generations. An entry takes about 500
// bytes, regardless of its token's size.
const generationSize = 1 << 14

// tokenCache holds the results for recently verified tokens, by their hash. When the newer generation is full, the
// older generation is dropped. An entry that is used moves to the newer generation, so most lookups need only the read
// lock.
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
	// err is set if the token is validly signed, but yields no client or no valid user name.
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
