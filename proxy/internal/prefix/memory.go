package prefix

import (
	"slices"
	"sort"
)

const (
	// A generation is full with generationBytes of prompts, about 500,000 tokens, or with generationHashes.
	generationBytes  = 2 << 20
	generationHashes = 1 << 12
)

// Memory has the hashes of the prefixes that were recently sent to one server, and so are probably in its cache. It takes 64 KiB
// from its first use, whatever the traffic. The zero value is empty.
//
// Like a cache, it forgets what was not used for long: when the newer of its two generations is full, it drops the older one.
type Memory struct{ newer, older *generation }

// generation is a set of hashes. With each prefix it has all shorter ones. It is no map, since a pick asks those of all servers,
// and a map takes several times as long.
type generation struct {
	// tags is a hash table with linear probing, in which 0 is a free place.
	tags          [2 * generationHashes]uint32
	hashes, bytes int
}

// find returns the place that has a hash, or else the free place for it.
func (g *generation) find(hash uint64) *uint32 {
	for i := hash; ; i++ {
		if place := &g.tags[i%uint64(len(g.tags))]; *place == 0 || *place == tagOf(hash) {
			return place
		}
	}
}

func tagOf(hash uint64) uint32 { return uint32(hash>>32) | 1 }

func (g *generation) has(hash uint64) bool { return g != nil && *g.find(hash) != 0 }

func (g *generation) add(hash uint64) {
	if place := g.find(hash); *place == 0 {
		*place = tagOf(hash)
		g.hashes++
	}
}

func (m *Memory) has(hash uint64) bool { return m.newer.has(hash) || m.older.has(hash) }

// cached returns the size of the longest prefix of a prompt that the server has got.
func (m *Memory) cached(p *Prompt) int {
	if len(p.checkpoints) == 0 || !m.has(p.checkpoints[0].hash) {
		return 0
	}
	known := sort.Search(len(p.checkpoints), func(i int) bool { return !m.has(p.checkpoints[i].hash) })
	return p.checkpoints[known-1].size
}

// Add notes that the server gets a prompt, and returns the size of the part that is new to it.
func (m *Memory) Add(p *Prompt) (uncached int) {
	uncached = p.size - m.cached(p)
	if m.newer == nil {
		m.newer, m.older = new(generation), new(generation)
	}
	if m.newer.bytes >= generationBytes || m.newer.hashes+len(p.checkpoints) >= generationHashes {
		m.newer, m.older = m.older, m.newer
		*m.newer = generation{}
	}
	added := p.size
	for _, c := range slices.Backward(p.checkpoints) {
		if m.newer.has(c.hash) {
			added -= c.size
			break
		}
		m.newer.add(c.hash)
	}
	m.newer.bytes += added
	if p.session != 0 {
		m.newer.add(p.session)
	}
	return uncached
}
