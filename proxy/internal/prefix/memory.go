package prefix

import "sort"

const (
	// A generation is full with generationBytes of prompts, about 500,000 tokens, or with generationHashes.
	generationBytes  = 2 << 20
	generationHashes = 1 << 12
)

// Memory has the hashes of the prefixes that were recently sent to one server, and so are probably in its cache. It takes 64 KiB
// from its first use, whatever the traffic. The zero value is empty.
//
// Like a cache, it forgets what was not used for long: when the newer of its two generations is full, it drops the older one.
// With each prefix, a generation has all shorter ones.
type Memory struct {
	// tags has a hash table with linear probing for each generation, in which 0 is a free place. A pick asks the Memory of every
	// server, so the two lie side by side, where the CPU loads both at once.
	tags *[2 * generationHashes][2]uint32
	// hashes and bytes say how full the newer generation is.
	hashes, bytes int
}

// The generations of a Memory.
const (
	newer = iota
	older
)

// find returns the place that has a hash, or else the free place for it.
func (m *Memory) find(generation int, hash uint64) *uint32 {
	for i := hash; ; i++ {
		if place := &m.tags[i%uint64(len(m.tags))][generation]; *place == 0 || *place == tagOf(hash) {
			return place
		}
	}
}

func tagOf(hash uint64) uint32 { return uint32(hash>>32) | 1 }

func (m *Memory) has(hash uint64) bool {
	return m.tags != nil && (*m.find(newer, hash) != 0 || *m.find(older, hash) != 0)
}

// known returns how many checkpoints of a prompt the server has got. A right guess saves the search.
func (m *Memory) known(p *Prompt, guess int) int {
	lacks := func(i int) bool { return i == len(p.checkpoints) || !m.has(p.checkpoints[i].hash) }
	if lacks(guess) && (guess == 0 || !lacks(guess-1)) {
		return guess
	}
	return sort.Search(len(p.checkpoints), lacks)
}

// Add notes that the server gets a prompt, and returns the size of the part that is new to it.
func (m *Memory) Add(p *Prompt) (uncached int) {
	uncached = p.sizeAfter(m.known(p, 0))
	m.makeRoom(len(p.checkpoints))
	left := len(p.checkpoints)
	for left > 0 && *m.find(newer, p.checkpoints[left-1].hash) == 0 {
		left--
		m.add(p.checkpoints[left].hash)
	}
	m.bytes += p.sizeAfter(left)
	if p.session != 0 {
		m.add(p.session)
	}
	return uncached
}

func (m *Memory) add(hash uint64) {
	if place := m.find(newer, hash); *place == 0 {
		*place = tagOf(hash)
		m.hashes++
	}
}

func (m *Memory) makeRoom(hashes int) {
	if m.tags == nil {
		m.tags = new([2 * generationHashes][2]uint32)
	}
	if m.bytes < generationBytes && m.hashes+hashes < generationHashes {
		return
	}
	for i := range m.tags {
		m.tags[i] = [2]uint32{older: m.tags[i][newer]}
	}
	m.hashes, m.bytes = 0, 0
}
