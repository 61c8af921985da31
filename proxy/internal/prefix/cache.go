package prefix

import (
	"cmp"
	"math/bits"
	"slices"
	"sort"
	"time"
)

// An engine keeps the prompts of its running sequences, and fills the rest of its cache with those that have ended last. So a
// prefix is still there if all that runs, and all that has ended after it, is smaller than the cache. That sum is the depth of the
// prefix.
//
// To know depths without a list, the prefixes are stamped with the generation in which they were last released, and each
// generation counts its bytes.

const (
	// A generation ends when 1/generationsPerCache of the cache has been filled with new bytes.
	generationsPerCache = 32
	// generations reach back several times as far as the cache. An answer that finds such an old prefix shows that the cache is
	// larger than its engine says.
	generations = 8 * generationsPerCache
	// running is set in the stamp of a prefix that a sequence holds. The other bits are the number of that sequence.
	running stamp = 1 << 31

	// A table has room for entriesPerStep times the checkpoints of a full cache, within these sizes. The tables of all servers of a
	// model stay within maxTables, as far as minTable allows.
	entriesPerStep                = 2
	minTable, maxTable, maxTables = 64 << 10, 1 << 20, 64 << 20

	// maxPeerSequences is after how many later sequences that of another data plane is taken to have ended. The news can get lost.
	maxPeerSequences = 2048
)

// Cache is a data plane's picture of the prefix cache of one server. The zero value is empty. All sizes are those of a Prompt.
type Cache struct {
	engine Engine
	// size is that which the Model gave it last.
	size  int
	table table
	// released has the size of each recent generation, at its number modulo generations. It is nil before the first prompt.
	released *[generations]int
	// newest is the present generation, and filled how many new bytes have come in it. The generations from oldest on are cached.
	newest, oldest stamp
	filled         int
	// share is how much of the cache has been filled. Once that is all of it, each new prompt evicts another.
	share float64

	// sequences are those that run or wait, the oldest first. begun counts all.
	sequences []sequence
	begun     stamp
	// held is the room that they take, and ofPeers is the number of slots that those of other data planes take.
	held, ofPeers int
	// reportsIn has the operations in whose answers the server has shown cached tokens.
	reportsIn []string
}

// Engine is what a server says of its cache.
type Engine struct {
	// Tokens is the size, or 0 if it does not say.
	Tokens int
	// KeepsNothing says that it does not cache prefixes.
	KeepsNothing bool
}

// Sequence is a call at a server.
type Sequence struct {
	ID     uint64
	Prompt *Prompt
	// OfPeer says that another data plane has sent it.
	OfPeer bool
	// Began is when the data plane has sent it, or has heard of it.
	Began time.Time
	// Further is the number of its sequences after the first, for a call with several prompts or answers.
	Further int
}

type sequence struct {
	Sequence
	// stamp is that of the prefixes which it was the first to hold. held is their size together with own, which is the room for
	// what follows the last checkpoint and for the answer.
	stamp     stamp
	held, own int
	// cached is how many of its checkpoints were in the cache.
	cached int
}

// Describe notes what the server says of its cache.
func (c *Cache) Describe(e Engine, m *Model) {
	c.engine, m.lastTokens = e, cmp.Or(e.Tokens, m.lastTokens)
	c.size = m.sizeOf(e)
	if c.released != nil {
		c.evict()
	}
}

// Clear forgets all prefixes, as a server does that restarts.
func (c *Cache) Clear() {
	if c.released == nil {
		return
	}
	clear(c.table)
	clear(c.released[:])
	c.reportsIn, c.share = nil, 0
	for i := range c.sequences {
		c.sequences[i].Prompt = c.sequences[i].Prompt.withoutHashes()
	}
}

func (c *Cache) isCached(used stamp) bool { return used != 0 && used >= c.oldest }

func (c *Cache) isRemembered(used stamp) bool {
	return used != 0 && used+generations > c.newest || used >= running
}

// match is how many checkpoints of a prompt a server has. It has got the remembered ones, but should have evicted some.
type match struct{ cached, remembered int }

// match looks for a prompt. A right guess saves the search.
func (c *Cache) match(p *Prompt, guess match) match {
	remembered, last := c.count(p.checkpoints, guess.remembered, c.isRemembered)
	if remembered == 0 || c.isCached(last) {
		return match{remembered, remembered}
	}
	cached, _ := c.count(p.checkpoints[:remembered], min(guess.cached, remembered), c.isCached)
	return match{cached, remembered}
}

// count returns how many of the first checkpoints have a stamp that passes a test, and the last of these stamps.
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

// Uncached returns the size of the part of a prompt that the server is not expected to have.
func (c *Cache) Uncached(p *Prompt) int { return p.sizeAfter(c.match(p, match{}).cached) }

// AddName notes that the server has had the conversation or the response with a hash.
func (c *Cache) AddName(name uint64, m *Model) {
	c.resize(m)
	*c.table.place(tagOf(name)) = c.newest
}

// HasName reports whether it remembers such a hash. It is false for 0.
func (c *Cache) HasName(name uint64) bool { return name != 0 && c.isRemembered(c.table.lastUse(name)) }

// Begin notes that the server gets a prompt, which takes room until End.
func (c *Cache) Begin(call Sequence, m *Model) Forecast {
	c.resize(m)
	if c.engine.KeepsNothing {
		call.Prompt = call.Prompt.withoutHashes()
	}
	p := call.Prompt
	found := c.match(p, match{})
	forecast := c.forecast(p, found, m)
	c.begun++
	s := sequence{Sequence: call, stamp: c.begun | running, cached: found.cached, own: p.sizeAfter(len(p.checkpoints)) + m.answerSize()}
	s.held = s.own
	for i, checkpoint := range p.checkpoints {
		if used := c.table.place(tagOf(checkpoint.hash)); *used < running {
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
	c.fill(forecast.Uncached + m.answerSize())
	c.endOverdue()
	c.evict()
	return forecast
}

// End releases the prompt of a Sequence, which is then the last to be evicted. refused says that the server has not computed it,
// for example because it is too long. End ignores an ID that it does not have.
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
		switch used := c.table.place(tagOf(checkpoint.hash)); {
		case *used >= running && *used != s.stamp: // Another sequence holds it.
		case !refused || i < s.cached:
			c.takeOut(*used, s.Prompt.step(i))
			*used = c.newest
			*released += s.Prompt.step(i)
		case *used == s.stamp:
			*used = 0
		}
	}
	if refused {
		c.evict() // The prompts that it seemed to displace are still there.
	}
}

// EndThoseOfPeers is for the moments at which the news of their ends may never come.
func (c *Cache) EndThoseOfPeers() {
	for _, s := range slices.Clone(c.sequences) {
		if s.OfPeer {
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

// OfPeers returns the number of open sequences that other data planes have sent.
func (c *Cache) OfPeers() int { return c.ofPeers }

// BegunSince counts the open sequences that have begun after a time.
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

// FirstBegan returns when the oldest open sequence has begun, or the zero time.
func (c *Cache) FirstBegan() time.Time {
	if len(c.sequences) == 0 {
		return time.Time{}
	}
	return c.sequences[0].Began
}

// shareInUse returns that of the open sequences. It is above 1 if some have to wait for room.
func (c *Cache) shareInUse(m *Model) float64 { return float64(c.held) / m.statedSize(c.engine) }

// takeOut removes a prefix that is used again from its generation.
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

// evict finds the oldest generation of which more than half fits into the cache.
func (c *Cache) evict() {
	used := c.held
	for c.oldest = c.newest + 1; c.isRemembered(c.oldest - 1); c.oldest-- {
		generation := c.released[(c.oldest-1)%generations]
		used += generation
		if used-generation/2 > c.size {
			break
		}
	}
	c.share = min(1, float64(used)/float64(max(1, c.size)))
}

// depth returns that of the middle of a generation.
func (c *Cache) depth(generation stamp) int {
	depth := c.held + c.released[generation%generations]/2
	for g := generation + 1; g <= c.newest; g++ {
		depth += c.released[g%generations]
	}
	return depth
}

// resize takes the size from the Model, and lets the table grow with it. That shrinks only to stay within maxTables.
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
