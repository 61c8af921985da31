package prefix

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
)

// A new proxy Pod copies a peer's Caches in segments. Each segment is valid on its own, and merging it twice changes
// nothing, so a transfer can stop or resume anywhere. Each Pod numbers its generations differently, so a segment stores
// their ages instead of their numbers.

const (
	// segmentBuckets is the number of table buckets in one segment. It limits how much is copied while the caller holds
	// the model's mutex.
	segmentBuckets = 512
	// MaxSegments is the number of segments needed to transfer the largest possible Cache to another proxy Pod.
	MaxSegments = maxTable / bucketBytes / segmentBuckets

	// An encoded segment consists of a segmentHeader, the size of each generation (encodedGeneration bytes each), and
	// the tag and age of each prefix (encodedEntry bytes each).
	encodedGeneration, encodedEntry = 4, 4 + 1
	// maxSum is the upper bound for the sums in a received segment. It exceeds any real sum in a Model, but is small
	// enough that the sizes derived from a sum fit in an int.
	maxSum = 1 << 40
)

// Segment is one part of a Cache's prefix hashes for transfer to another proxy Pod, with the statistics that determine
// which of the prefixes are still cached.
type Segment struct {
	header segmentHeader
	// released holds the size of each of the Cache's generations (periods of cache activity), indexed by age.
	released []uint32
	// entries holds the segment's prefixes. Their stamps are meaningful only relative to newest.
	entries []entry
	newest  stamp
}

// segmentHeader carries the statistics of a Cache and its Model. It is a wire format, so changing it requires a new
// prefixsync.handoffVersion.
type segmentHeader struct {
	Tokens, LastTokens, Held        uint32
	KeepsNothing                    bool
	Bytes, Input, Output, Responses float64
	Surplus                         [depthClasses]float32
	Classes                         int16
	Generations                     uint16
}

// Segments returns the number of segments in the Cache, which is 0 before its first prompt.
func (c *Cache) Segments() int { return len(c.table) / segmentBuckets }

// Segment returns a copy of one segment, which the caller can encode after it has released the mutex.
func (c *Cache) Segment(number int, m *Model) *Segment {
	s := &Segment{newest: c.newest, entries: make([]entry, 0, segmentBuckets*len(bucket{})), header: segmentHeader{
		Tokens: saturate(c.engine.Tokens), LastTokens: saturate(m.lastTokens), Held: saturate(c.held), KeepsNothing: c.engine.KeepsNothing,
		Bytes: m.bytes, Input: m.input, Output: m.output, Responses: m.responses,
		Classes: int16(m.correction.classes), Generations: uint16(min(c.newest, generations)),
	}}
	for class, surplus := range &m.correction.surplus {
		s.header.Surplus[class] = float32(surplus)
	}
	s.released = make([]uint32, s.header.Generations)
	for age := range s.released {
		s.released[age] = saturate(c.released[(c.newest-stamp(age))%generations])
	}
	for i := range segmentBuckets {
		s.entries = append(s.entries, c.table[number*segmentBuckets+i][:]...)
	}
	return s
}

func saturate(n int) uint32 { return uint32(min(max(0, int64(n)), math.MaxUint32)) }

// Encode serializes the segment, omitting the prefixes that the Cache has forgotten. Prefixes of running sequences get
// age 0, because the receiver does not know these sequences and could never release them.
func (s *Segment) Encode() []byte {
	data, _ := binary.Append(nil, binary.BigEndian, &s.header) // Both values have a fixed size, so neither call can fail.
	data, _ = binary.Append(data, binary.BigEndian, s.released)
	for _, e := range s.entries {
		if age := s.newest - min(e.used, s.newest); e.used != 0 && age < generations {
			data = append(binary.BigEndian.AppendUint32(data, e.tag), byte(age))
		}
	}
	return data
}

// DecodeSegment parses the output of Encode. It returns an error for values that a real Cache cannot have.
func DecodeSegment(data []byte) (*Segment, error) {
	s := &Segment{}
	size, err := binary.Decode(data, binary.BigEndian, &s.header)
	if err != nil {
		return nil, fmt.Errorf("decode the header of a segment: %w", err)
	}
	if !s.header.isValid() {
		return nil, errors.New("the header of a segment has a value that is out of range")
	}
	s.newest, s.released, data = stamp(s.header.Generations), make([]uint32, s.header.Generations), data[size:]
	if _, err := binary.Decode(data, binary.BigEndian, s.released); err != nil {
		return nil, fmt.Errorf("decode the generations of a segment: %w", err)
	}
	data = data[encodedGeneration*len(s.released):]
	if most := segmentBuckets * len(bucket{}); len(data)%encodedEntry != 0 || len(data) > most*encodedEntry {
		return nil, fmt.Errorf("a segment has %d bytes of hashes; it needs up to %d hashes of %d bytes", len(data), most, encodedEntry)
	}
	s.entries = make([]entry, 0, len(data)/encodedEntry)
	for e := range slices.Chunk(data, encodedEntry) {
		age := stamp(e[encodedEntry-1])
		if age >= s.newest {
			return nil, errors.New("a prefix is older than all generations of its segment")
		}
		s.entries = append(s.entries, entry{tag: binary.BigEndian.Uint32(e), used: s.newest - age})
	}
	return s, nil
}

func (h *segmentHeader) isValid() bool {
	// Each comparison is false for NaN.
	within := func(value, least, most float64) bool { return value >= least && value <= most }
	isBadSum := func(sum float64) bool { return !within(sum, 0, maxSum) }
	isBadSurplus := func(surplus float32) bool { return !within(float64(surplus), -maxSum, maxSum) }
	// The factor of 2 allows for rounding in the sums.
	hasValidRatio := h.Input == 0 || within(h.Bytes/h.Input, minBytesPerToken/2, maxBytesPerToken*2)
	return hasValidRatio && !slices.ContainsFunc([]float64{h.Bytes, h.Input, h.Output, h.Responses}, isBadSum) &&
		!slices.ContainsFunc(h.Surplus[:], isBadSurplus) &&
		within(float64(h.Classes), -statedClass, depthClasses-statedClass) && within(float64(h.Generations), 1, generations)
}

// Merge adds a decoded Segment, and returns the number of its prefixes. The Cache keeps its own prefixes and sequences, and its
// table does not grow beyond the usual limits.
func (c *Cache) Merge(s *Segment, m *Model) (prefixes int) {
	m.merge(&s.header)
	if c.engine == (Engine{}) {
		c.engine = Engine{Tokens: int(s.header.Tokens), KeepsNothing: s.header.KeepsNothing}
	}
	c.resize(m)
	c.renumber(s.newest)
	for age, encoded := range s.released {
		size := int(encoded)
		if age == 0 {
			size += max(0, int(s.header.Held)-c.held)
		}
		// Take the larger size. Both proxy Pods have counted the prompts since this Pod started, so a sum would count
		// those prompts twice.
		own := &c.released[(c.newest-stamp(age))%generations]
		*own = max(*own, size)
	}
	for _, e := range s.entries {
		c.table.keepNewer(entry{tag: e.tag, used: c.newest - (s.newest - e.used)})
	}
	c.evict()
	return len(s.entries)
}

// merge adopts the statistics of a peer that has seen more responses.
func (m *Model) merge(h *segmentHeader) {
	if m.lastTokens == 0 {
		m.lastTokens = int(h.LastTokens)
	}
	if h.Responses <= m.responses {
		return
	}
	m.bytes, m.input, m.output, m.responses, m.correction.classes = h.Bytes, h.Input, h.Output, h.Responses, int(h.Classes)
	for class, surplus := range &h.Surplus {
		m.correction.surplus[class] = float64(surplus)
	}
}

// renumber raises the number of the Cache's current generation to at least the newest argument, so that a segment's
// older generations fit below that number.
func (c *Cache) renumber(newest stamp) {
	if c.newest >= newest {
		return
	}
	shift, released := newest-c.newest, new([generations]int)
	for g := stamp(1); g <= c.newest; g++ {
		released[(g+shift)%generations] = c.released[g%generations]
	}
	for i := range c.table {
		for j := range &c.table[i] {
			if e := &c.table[i][j]; e.used != 0 && e.used < running {
				e.used += shift
			}
		}
	}
	c.released, c.newest = released, newest
}

// keepNewer adds an entry to the table, unless that would replace an entry that was used at the same time or later.
func (t table) keepNewer(added entry) {
	b := t.bucketOf(added.tag)
	replaced := &b[0]
	for i := range b {
		if b[i].tag == added.tag {
			replaced = &b[i]
			break
		}
		if b[i].used < replaced.used {
			replaced = &b[i]
		}
	}
	if replaced.used < added.used {
		*replaced = added
	}
}
