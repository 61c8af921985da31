package prefix

import "math"

const (
	// A prefix stays on a single server until it has too many forks (changes in what follows the prefix). It is allowed
	// one fork, plus one for each bytesPerFork of its size, up to a total of maxFreeForks. A few questions about a
	// document are no reason to compute the document again on another server.
	bytesPerFork, maxFreeForks = 1 << 10, 16
	// headroom is a safety factor. A popular prefix gets this many times the servers that its fraction of the requests
	// requires.
	headroom = 2
)

// Forks decides how much of a prompt is hashed to select the prompt's home (its preferred server). If too little is
// hashed, a common system prompt puts all requests on one server. If too much is hashed, each question about the same
// document goes to a different server. A single request does not show which case applies, but the traffic does.
//
// By default, the hash key is the start of the prompt. If many prompts diverge after a common prefix, which is called a
// fork, that prefix gets servers in proportion to its fraction of the traffic, and the text after it selects one of
// these servers. A conversation that only grows has no fork. All proxy Pods see samples of the same traffic, so they
// find the same forks.
type Forks struct {
	// nodes is a lossy hash table of prefixes. A new prefix replaces a colliding prefix that has no recent forks.
	nodes [1 << 14]node
	// clock counts all requests. recent is a decaying count of the recent requests.
	clock  uint32
	recent float64
}

// node tracks how often different text has followed one prefix.
type node struct {
	// tag identifies the prefix, and next identifies the text that followed it most recently.
	tag, next uint32
	// forks is a decaying count of how often next has changed. updated is the value of Forks.clock when forks was last
	// updated.
	forks   float32
	updated uint32
}

// Placement describes which server a prompt belongs on. The hash key Shared selects Width servers, and the hash key Own
// selects one of these servers.
type Placement struct {
	Shared, Own uint64
	Width       int
	// common is the size of the prefix that all of these servers should have cached.
	common int
	// hasNewEnd is true unless this proxy Pod has just seen the same prompt.
	hasNewEnd bool
}

// Place records a prompt in the fork statistics, and returns its Placement among the given number of servers.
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

// record notes that the hash in next followed the hash in prefix, and returns the prefix's recent fork count. isNew is
// false if the same hash also followed the prefix last time.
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
