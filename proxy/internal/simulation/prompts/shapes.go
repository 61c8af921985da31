package prompts

import (
	"math/rand/v2"
	"slices"
)

// traffic is the state of the generator for synthetic calls.
type traffic struct {
	*rand.Rand
	servers, lastBlock int
	now                float64
	calls              []Call
}

// Shape is a pattern of synthetic traffic, such as chats or questions about shared documents.
type Shape struct {
	Name string
	// user adds the calls of one user to the traffic.
	user func(*traffic)
}

// Chats is traffic of short conversations that begin with prompts of very different lengths.
var Chats = Shape{"chats", func(t *traffic) {
	t.converse(append(common(0, 1), t.fresh(int(10*t.ExpFloat64()))...), 1+t.IntN(3), 1)
}}

// Shapes lists traffic patterns that differ in which prefixes their prompts share.
var Shapes = []Shape{
	{"system prompt", func(t *traffic) { t.converse(common(0, 40), 1+t.IntN(6), 1) }},
	{"documents", func(t *traffic) { t.ask(append(common(0, 1), t.fresh(20+t.IntN(60))...), 2+t.IntN(20)) }},
	{"library", func(t *traffic) { t.ask(common(t.IntN(6*t.servers), 100), 1) }},
	{"agents", func(t *traffic) { t.converse(common(t.IntN(3), 8), 5+t.IntN(35), 2) }},
	{"hot prefix", func(t *traffic) {
		t.ask(common(0, 30), 3)
		t.add(t.now, common(1, 30), 29)
		t.converse(t.fresh(8), 2, 2)
	}},
	{"no sharing", func(t *traffic) { t.ask(t.fresh(1+t.IntN(20)), 1) }},
}

// Generate returns about the given number of seconds of traffic, sorted by time, with about one call per second for
// each server.
func (s Shape) Generate(servers, seconds int) []Call {
	t := &traffic{Rand: rand.New(rand.NewPCG(1, 2)), servers: servers}
	for len(t.calls) < servers*seconds {
		before := len(t.calls)
		s.user(t)
		t.now += t.ExpFloat64() * 1000 * float64(len(t.calls)-before) / float64(servers)
	}
	sortByTime(t.calls)
	return t.calls
}

// common returns the block IDs of a shared text. Calls that pass the same text number share a prefix.
func common(text, size int) (blocks []int) {
	for i := range size {
		blocks = append(blocks, -1000*text-i)
	}
	return blocks
}

func (t *traffic) fresh(size int) (blocks []int) {
	for range size {
		t.lastBlock++
		blocks = append(blocks, t.lastBlock)
	}
	return blocks
}

// add adds a call at the given time, and returns when the same user sends the next call. Both times are in
// milliseconds.
func (t *traffic) add(at float64, blocks []int, system int) float64 {
	output := 20 + int(300*t.ExpFloat64())
	t.calls = append(t.calls, Call{Millisecond: at, Output: output, Blocks: blocks, system: system})
	return at + float64(output)*DecodeMilliseconds + 5000*t.ExpFloat64()
}

func (t *traffic) ask(document []int, questions int) {
	for at := t.now; questions > 0; questions-- {
		at = t.add(at, slices.Concat(document, t.fresh(1)), len(document))
	}
}

func (t *traffic) converse(system []int, turns, growth int) {
	for at, history := t.now, system; turns > 0; turns-- {
		history = slices.Concat(history, t.fresh(growth))
		at = t.add(at, history, len(system))
	}
}
