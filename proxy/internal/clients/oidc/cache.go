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
type tokenCache struct {
	mu           sync.RWMutex
	newer, older map[cacheKey]entry
}

type cacheKey struct {
	version uint64
	hash    string
}

type entry struct {
	user User
	// err is set if the token is validly signed, but yields no client or no valid user name.
	err        error
	validUntil time.Time
}

func (c *tokenCache) get(name cacheKey) (entry, bool) {
	c.mu.RLock()
	e, isNewer := c.newer[name]
	if !isNewer {
		e = c.older[name]
	}
	c.mu.RUnlock()
	if time.Now().After(e.validUntil) {
		return entry{}, false
	}
	if !isNewer {
		c.put(name, e)
	}
	return e, true
}

func (c *tokenCache) put(name cacheKey, e entry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.newer == nil || len(c.newer) >= generationSize {
		c.newer, c.older = map[cacheKey]entry{}, c.newer
	}
	c.newer[name] = e
}
