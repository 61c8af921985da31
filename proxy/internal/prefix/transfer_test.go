package prefix

import (
	"math"
	"slices"
	"testing"
)

// copyFrom merges all segments of another cache.
func (c *testCache) copyFrom(peer *testCache) {
	c.t.Helper()
	for number := range peer.Segments() {
		s, err := DecodeSegment(peer.Segment(number, &peer.Model).Encode())
		if err != nil {
			c.t.Fatal(err)
		}
		c.Merge(s, &c.Model)
	}
}

func TestACopyEvictsTheSamePromptsAsTheOriginal(t *testing.T) {
	// The higher number fills more generations than a Cache remembers.
	for _, earlier := range []int{1, 1500} {
		peer := newTestCache(t)
		peer.read(earlier)
		evicted, old, recent := peer.read(40), peer.read(60), peer.read(20)
		c := &testCache{t: t, last: peer.last}
		c.copyFrom(peer)
		c.copyFrom(peer) // A transfer can start again.
		for _, each := range []*testCache{peer, c} {
			each.expect("an evicted prompt", evicted, false)
			each.expect("an old prompt", old, true)
			each.read(40)
			each.expect("an old prompt after further prompts", old, false)
			each.expect("a recent prompt after further prompts", recent, true)
		}
	}
}

func TestAMergeKeepsThePromptsThatArrivedDuringTheTransfer(t *testing.T) {
	peer, c := newTestCache(t), &testCache{t: t, last: 1000}
	earlier, runsAtPeer := peer.read(50), peer.document()
	peer.Begin(Sequence{ID: 1, Prompt: runsAtPeer}, &peer.Model)
	peer.AddName(77<<32, &peer.Model)
	ended, runs := c.read(1), c.document()
	c.Begin(Sequence{ID: 2, Prompt: runs}, &c.Model)
	c.copyFrom(peer)
	for what, p := range map[string]*Prompt{"earlier": earlier, "running at the peer": runsAtPeer, "ended": ended, "running": runs} {
		c.expect(what, p, true)
	}
	if !c.HasName(77 << 32) {
		t.Error("the name of a conversation is lost")
	}
	c.read(120)
	c.expect("a prompt whose end only the peer would see", runsAtPeer, false)
	c.expect("a prompt that still runs", runs, true)
	c.End(2, false)
	if c.held != 0 {
		t.Errorf("%d bytes are held without a sequence", c.held)
	}
}

func TestACopyHasTheCacheSizeThatThePeerHasLearned(t *testing.T) {
	peer, c := newTestCache(t), &testCache{t: t}
	peer.Learn(peer.serve(peer.document(), &peer.Model), Usage{Input: documentSize / 2, Output: 10}, &peer.Model)
	for range 20 {
		peer.correction.add(3, true)
	}
	c.copyFrom(peer)
	if got, want := c.size, peer.sizeOf(peer.engine); got != want || peer.correction.factor() < 2 {
		t.Errorf("the copy has %d bytes, want %d with the factor %v", got, want, peer.correction.factor())
	}
}

func TestMalformedSegmentsAreRejected(t *testing.T) {
	peer := newTestCache(t)
	peer.read(10)
	with := func(change func(*Segment)) []byte {
		s := peer.Segment(0, &peer.Model)
		change(s)
		return s.Encode()
	}
	valid := with(func(*Segment) {})
	for what, data := range map[string][]byte{
		"empty":                nil,
		"half a header":        valid[:100],
		"half a hash":          valid[:len(valid)-1],
		"too many hashes":      append(slices.Clip(valid), make([]byte, segmentBuckets*len(bucket{})*encodedEntry)...),
		"an unknown age":       append(slices.Clip(valid), 0, 0, 0, 1, 255),
		"no generations":       with(func(s *Segment) { s.header.Generations = 0 }),
		"too many generations": with(func(s *Segment) { s.header.Generations = generations + 1 }),
		"missing generations":  with(func(s *Segment) { s.released, s.entries = nil, nil }),
		"not a number":         with(func(s *Segment) { s.header.Output = math.NaN() }),
		"an infinite surplus":  with(func(s *Segment) { s.header.Surplus[3] = float32(math.Inf(1)) }),
		"tokens without bytes": with(func(s *Segment) { s.header.Input = 1 }),
		"an extreme size":      with(func(s *Segment) { s.header.Classes = math.MaxInt16 }),
	} {
		if _, err := DecodeSegment(data); err == nil {
			t.Errorf("%s: the segment is accepted", what)
		}
	}
}

func TestASegmentCannotEnlargeATableBeyondItsLimit(t *testing.T) {
	peer, c := newTestCache(t), &testCache{t: t}
	peer.read(1)
	peer.engine.Tokens = math.MaxInt
	c.Servers = 256
	c.copyFrom(peer)
	if got, want := len(c.table)*bucketBytes, maxTables/c.Servers; got != want {
		t.Errorf("the table has %d bytes, want %d", got, want)
	}
}

// BenchmarkSegment measures how long a handoff holds the mutex of a model at the peer.
func BenchmarkSegment(b *testing.B) {
	c, m := new(Cache), new(Model)
	c.resize(m)
	c.renumber(generations)
	for b.Loop() {
		c.Segment(0, m)
	}
}
