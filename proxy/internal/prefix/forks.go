package prefix

import "math"

const (
	// A prefix stays on one server for one fork for each bytesPerFork of its size, up to maxFreeForks: a few questions
	// on a document are no reason to compute it again.
	bytesPerFork, maxFreeForks = 1 << 10, 16
	// headroom is how many more servers a prefix gets than its share of the requests needs.
	headroom = 2
)

// Forks decides how much of a prompt is hashed to find its home. Too little, and a common system prompt puts all requests on one
// server. Too much, and each question on a document goes elsewhere. One request does not show which of the two it has, but the
// traffic does.
//
// The key is the start of the prompt. Where many prompts differ after a prefix, that prefix gets servers in proportion to its
// share, and what follows it selects one of them. A conversation that only grows has no such fork. Data planes see samples of the
// same traffic, so they find the same forks.
type Forks struct {
	// nodes is a hash table that forgets: a prefix replaces another one without recent forks.
	nodes [1 << 14]node
	// clock counts requests, and recent those in the window.
	clock  uint32
	recent float64
}

// node is a prefix.
type node struct {
	// tag identifies it, and next what followed it last.
	tag, next uint32
	// forks is how often next has changed recently, as of the time updated.
	forks   float32
	updated uint32
}

// Placement says where a prompt belongs: the key Shared selects Width servers, and the key Own one of those.
type Placement struct {
	Shared, Own uint64
	Width       int
	// common is the size of the prefix that belongs on all of these servers.
	common int
	// hasNewEnd says that the data plane has not just seen the same prompt.
	hasNewEnd bool
}

// Place records a prompt and returns its Placement among a number of servers.
func (f *Forks) Place(prompt *Prompt, servers int) Placement {
	marks, window := prompt.marks, float64(recentRequests*servers)
	f.clock++
	f.recent += 1 - f.recent/window
	p := Placement{Shared: marks[0].hash, Own: marks[0].hash, Width: 1}
	for i, next := range marks[1:] {
		forks, isNew := f.record(marks[i].hash, next.hash, window)
		p.hasNewEnd = isNew
		excess := forks - float64(min(1+marks[i].size/bytesPerFork, maxFreeForks))
		if excess <= 0 {
			continue
		}
		switch width := int(math.Ceil(headroom * float64(servers) * excess / f.recent)); {
		case width >= servers:
			p.Shared, p.Own, p.Width, p.common = next.hash, next.hash, 1, marks[i].size
		case width > 1:
			p.Shared, p.Own, p.Width, p.common = p.Own, next.hash, width, marks[i].size
		}
	}
	return p
}

// record notes what follows a prefix, and returns its recent forks. isNew is false if next also followed the prefix last time.
func (f *Forks) record(prefix, next uint64, window float64) (forks float64, isNew bool) {
	n, tag := &f.nodes[prefix%uint64(len(f.nodes))], uint32(prefix>>32)
	if n.forks > 0 {
		n.forks *= float32(math.Exp(-float64(f.clock-n.updated) / window))
	}
	n.updated = f.clock
	if n.tag != tag {
		if n.forks < 0.5 {
			*n = node{tag: tag, next: uint32(next)}
		}
		return 0, true
	}
	if short := uint32(next); n.next != short {
		n.next, isNew = short, true
		n.forks++
	}
	return float64(n.forks), isNew
}
