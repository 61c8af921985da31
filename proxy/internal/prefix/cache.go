package prefix

import (
	"cmp"
	"math/bits"
	"slices"
	"sort"
	"time"
)

// An engine keeps the prompts of its running sequences in its cache, and fills the remaining space with the prompts
// that ended most recently. So a prefix is still cached if the running prompts, plus the prompts that ended after the
// prefix, are smaller than the cache. That sum is called the depth of the prefix.
//
// To compute depths without keeping an LRU list, each prefix is stamped with the generation (a period of cache
// activity) in which it was last released, and each generation counts its bytes.

const (
	// generationsPerCache sets the length of a generation: a generation ends once new bytes have filled
	// 1/generationsPerCache of the cache.
	generationsPerCache = 32
	// generations is the number of generations that are remembered. Together they cover several times the cache's size,
	// so they include prefixes that should have been evicted. A cache hit on such a prefix shows that the cache is
	// larger than its engine reports.
	generations = 8 * generationsPerCache
	// running is the bit that is set in a prefix's stamp while a running sequence uses the prefix. The other bits are
	// then that sequence's number.
	running stamp = 1 << 31

	// A server's hash table has entriesPerStep entries for each checkpoint of a full cache, and is between minTable and
	// maxTable bytes large. The tables of all of a model's servers stay within maxTables bytes, as far as minTable
	// allows.
	entriesPerStep                = 2
	minTable, maxTable, maxTables = 64 << 10, 1 << 20, 64 << 20

	// A sequence from another proxy Pod is assumed to have ended once maxPeerSequences later sequences have begun,
	// because the message about its end can get lost.
	maxPeerSequences = 2048
)

// Cache is a proxy Pod's estimate of what one server has in its prefix cache. The zero value is an empty cache. All
// sizes are in the units of a Prompt, which are roughly bytes of text.
type Cache struct {
	engine Engine
	// size is the cache's capacity, as last computed by the Model.
	size  int
	table table
	// The released field holds the size of each recent generation (a period of cache activity). The index is the
	// generation's number modulo the generations constant. The field is nil before the first prompt.
	released *[generations]int
	// newest is the current generation, and filled is the number of new bytes that were added during it. oldest is the
	// oldest generation that is still cached.
	newest, oldest stamp
	filled         int
	// fillFraction is the fraction of the cache that is filled. Once it reaches 1, each new prompt evicts another.
	fillFraction float64

	// sequences lists the running and waiting sequences, oldest first. begun counts all sequences that have ever begun.
	sequences []sequence
	begun     stamp
	// The held field is the cache space that the open sequences occupy. ofPeers is the number of slots that sequences
	// from other proxy Pods occupy.
	held, ofPeers int
	// reportsIn lists the API operations for which the server has reported cached tokens in a response.
	reportsIn []string
}

// Engine holds what a server reports about its prefix cache.
type Engine struct {
	// Tokens is the cache size in tokens, or 0 if the server does not report it.
	Tokens int
	// KeepsNothing is true if the server does not cache prefixes.
	KeepsNothing bool
}

// Sequence is a request that is running or waiting at a server.
type Sequence struct {
	ID     uint64
	Prompt *Prompt
	// OfPeer is true if another proxy Pod sent the request. Peer is then the sender's ID.
	OfPeer bool
	Peer   uint64
	// Began is when this proxy Pod sent the request, or learned about it from a peer.
	Began time.Time
	// Further is the number of additional sequences beyond the first, for a request with several prompts or
	// completions.
	Further int
}

type sequence struct {
	Sequence
	// The stamp field marks the prefixes that this sequence was the first to use. The own field is the cache space for
	// the text after the last checkpoint and for the output. The held field is that space plus the size of the marked
	// prefixes.
	stamp     stamp
	held, own int
	// cached is the number of the prompt's checkpoints that were in the cache when the sequence began.
	cached int
}

// Describe records what the server reports about its cache, and updates the cache's size.
func (c *Cache) Describe(e Engine, m *Model) {
	c.engine, m.lastTokens = e, cmp.Or(e.Tokens, m.lastTokens)
	c.size = m.sizeOf(e)
	if c.released != nil {
		c.evict()
	}
}

// Clear forgets all cached prefixes, as happens when a server restarts.
func (c *Cache) Clear() {
	if c.released == nil {
		return
	}
	clear(c.table)
	clear(c.released[:])
	c.reportsIn, c.fillFraction = nil, 0
	for i := range c.sequences {
		c.sequences[i].Prompt = c.sequences[i].Prompt.withoutHashes()
	}
}

func (c *Cache) isCached(used stamp) bool { return used != 0 && used >= c.oldest }

func (c *Cache) isRemembered(used stamp) bool {
	return used != 0 && used+generations > c.newest || used >= running
}

// match counts how many of a prompt's leading checkpoints (hashed prefixes) a server has. The remembered field counts
// the checkpoints that the server has received. The cached field counts the ones among them that it should not have
// evicted yet.
type match struct{ cached, remembered int }

// match looks up how much of a prompt is in the cache. If the guess argument is already the correct result, no binary
// search is needed.
func (c *Cache) match(p *Prompt, guess match) match {
	remembered, last := c.count(p.checkpoints, guess.remembered, c.isRemembered)
	if remembered == 0 || c.isCached(last) {
		return match{remembered, remembered}
	}
	cached, _ := c.count(p.checkpoints[:remembered], min(guess.cached, remembered), c.isCached)
	return match{cached, remembered}
}

// count returns the number of leading checkpoints whose stamps satisfy the passes function, and the last of these
// stamps. Before it searches, it checks whether the guess argument is that number.
func (c *Cache) count(checkpoints []mark, guess int, passes func(stamp) bool) (n int, last stamp) {
	fails := func(i int) bool {
		if i == len(checkpoints) {
			return true
		}
		used := c.table.lastUse(checkpoints[i].hash)
		if !passes(used) {
			return true
		}
		last = used
		return false
	}
	if fails(guess) && (guess == 0 || !fails(guess-1)) {
		return guess, last
	}
	n = sort.Search(len(checkpoints), fails)
	return n, last
}

// Uncached returns the size of the part of a prompt that the server is not expected to have in its cache.
func (c *Cache) Uncached(p *Prompt) int { return p.sizeAfter(c.match(p, match{}).cached) }

// AddName records that the server has handled the conversation or the stored response whose name has the given hash.
func (c *Cache) AddName(name uint64, m *Model) {
	c.resize(m)
	*c.table.findOrInsert(tagOf(name)) = c.newest
}

// HasName reports whether the Cache still remembers a hash that was passed to AddName. It returns false for 0.
func (c *Cache) HasName(name uint64) bool { return name != 0 && c.isRemembered(c.table.lastUse(name)) }

// Begin records that the server has received a prompt, which occupies cache space until End is called. It returns how
// much of the prompt is expected to be cached.
func (c *Cache) Begin(call Sequence, m *Model) Forecast {
	c.resize(m)
	if c.engine.KeepsNothing {
		call.Prompt = call.Prompt.withoutHashes()
	}
	p := call.Prompt
	found := c.match(p, match{})
	forecast := c.forecast(p, found, m)
	c.begun++
	s := sequence{Sequence: call, stamp: c.begun | running, cached: found.cached, own: p.sizeAfter(len(p.checkpoints)) + m.meanOutputSize()}
	s.held = s.own
	for i, checkpoint := range p.checkpoints {
		if used := c.table.findOrInsert(tagOf(checkpoint.hash)); *used < running {
			size := p.step(i)
			c.takeOut(*used, size)
			*used, s.held = s.stamp, s.held+size
		}
	}
	if p.session != 0 {
		c.AddName(p.session, m)
	}
	c.sequences = append(c.sequences, s)
	c.held += s.held
	if s.OfPeer {
		c.ofPeers += 1 + s.Further
	}
	c.fill(forecast.Uncached + m.meanOutputSize())
	c.endOverdue()
	c.evict()
	return forecast
}

// End releases a Sequence's prompt, which becomes the last to be evicted. The refused argument is true if the server
// did not process the prompt, for example because it was too long. End ignores an unknown ID.
func (c *Cache) End(id uint64, refused bool) {
	i := slices.IndexFunc(c.sequences, func(s sequence) bool { return s.ID == id })
	if i < 0 {
		return
	}
	s := c.sequences[i]
	c.sequences = slices.Delete(c.sequences, i, i+1)
	c.held -= s.held
	if s.OfPeer {
		c.ofPeers -= 1 + s.Further
	}
	released := &c.released[c.newest%generations]
	if !refused {
		*released += s.own
	}
	for i, checkpoint := range s.Prompt.checkpoints {
		switch used := c.table.findOrInsert(tagOf(checkpoint.hash)); {
		case *used >= running && *used != s.stamp: // Another running sequence is using this prefix.
		case !refused || i < s.cached:
			c.takeOut(*used, s.Prompt.step(i))
			*used = c.newest
			*released += s.Prompt.step(i)
		case *used == s.stamp:
			*used = 0
		}
	}
	if refused {
		c.evict() // The prompts that the rejected prompt seemed to displace are still cached.
	}
}

// EndThoseOf ends all sequences that the given peer sent. Call it when the messages about their ends may never
// arrive.
func (c *Cache) EndThoseOf(peer uint64) {
	for _, s := range slices.Clone(c.sequences) {
		if s.OfPeer && s.Peer == peer {
			c.End(s.ID, false)
		}
	}
}

func (c *Cache) endOverdue() {
	for _, s := range c.sequences {
		if age := (c.begun - s.stamp) &^ running; age < maxPeerSequences {
			return
		}
		if s.OfPeer {
			c.End(s.ID, false)
			return
		}
	}
}

// OfPeers returns the number of open sequences that other proxy Pods have sent to the server.
func (c *Cache) OfPeers() int { return c.ofPeers }

// BegunSince counts the open sequences that began after t, separately for this proxy Pod and for its peers.
func (c *Cache) BegunSince(t time.Time) (own, ofPeers int) {
	for i := len(c.sequences) - 1; i >= 0 && c.sequences[i].Began.After(t); i-- {
		if s := &c.sequences[i]; s.OfPeer {
			ofPeers += 1 + s.Further
		} else {
			own += 1 + s.Further
		}
	}
	return own, ofPeers
}

// FirstBegan returns when the oldest open sequence began, or the zero time if there is none.
func (c *Cache) FirstBegan() time.Time {
	if len(c.sequences) == 0 {
		return time.Time{}
	}
	return c.sequences[0].Began
}

// fractionInUse returns the fraction of the cache that the open sequences occupy. It is above 1 if some of them have to
// wait for space.
func (c *Cache) fractionInUse(m *Model) float64 { return float64(c.held) / m.statedSize(c.engine) }

// takeOut handles a cached prefix that is being reused. It subtracts the prefix's size from the generation (a period of
// cache activity) in which the prefix was last released.
func (c *Cache) takeOut(used stamp, size int) {
	if used < running && c.isRemembered(used) {
		generation := &c.released[used%generations]
		*generation = max(0, *generation-size)
	}
}

func (c *Cache) fill(size int) {
	c.filled += size
	if c.filled >= c.size/generationsPerCache {
		c.newest++
		c.released[c.newest%generations], c.filled = 0, 0
	}
}

// evict recomputes which generations are still cached, going from the newest to the oldest. A generation counts as
// cached if at least half of it still fits into the cache.
func (c *Cache) evict() {
	used := c.held
	for c.oldest = c.newest + 1; c.isRemembered(c.oldest - 1); c.oldest-- {
		generation := c.released[(c.oldest-1)%generations]
		used += generation
		if used-generation/2 > c.size {
			break
		}
	}
	c.fillFraction = min(1, float64(used)/float64(max(1, c.size)))
}

// depth returns how deep in the cache a prefix in the middle of a generation lies. That is the total size of the
// running prompts, all newer generations, and half of the generation itself.
func (c *Cache) depth(generation stamp) int {
	depth := c.held + c.released[generation%generations]/2
	for g := generation + 1; g <= c.newest; g++ {
		depth += c.released[g%generations]
	}
	return depth
}

// resize updates the cache's size from the Model, and grows the hash table to match. The table shrinks only to stay
// within maxTables.
func (c *Cache) resize(m *Model) {
	c.size = m.sizeOf(c.engine)
	if c.released == nil {
		c.released, c.newest, c.oldest = new([generations]int), 1, 1
	}
	wanted := entriesPerStep * c.size / checkpointStep / len(bucket{})
	allowed := min(maxTable, maxTables/max(1, m.Servers)) / bucketBytes
	buckets := min(max(len(c.table), 1<<bits.Len(uint(max(1, wanted)-1))), 1<<bits.Len(uint(allowed))/2)
	buckets = max(buckets, minTable/bucketBytes)
	if buckets != len(c.table) {
		c.table = c.table.resize(buckets)
	}
}
