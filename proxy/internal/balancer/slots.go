package balancer

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// An engine runs only so many sequences at once. A further request waits inside it until one of them ends, whatever its cache has.

const (
	// noticeDelay is the longest that the notice of another data plane usually takes.
	noticeDelay = 250 * time.Millisecond
	// assumedAnswer stands for the time of an answer while that is unknown, as the bytes of prompts that are computed in that time.
	assumedAnswer = 1 << 20
)

// resize sets the slots of a server. A prefill server has none, since its sequences end with their prompts. The caller holds the mutex.
func (m *SharedState) resize(s *Record) {
	if !m.isPrefill {
		s.slots = slotsOf(s, m.settings)
	}
}

// slotsOf returns how many sequences the engine of a server runs at once, or 0 if the pick need not or cannot know that.
func slotsOf(s *Record, settings *balancing.Settings) int {
	if settings.Queue.FollowsEngines {
		return 0
	}
	slots := demand.BetterSize(settings.Flag(s.port.address), s.port.watch.reported).Slots
	if limit := settings.Queue.RequestsPerServer; limit > 0 && limit <= slots {
		return 0 // The queue overfills no engine.
	}
	ranks := len(s.port.records)
	return (slots + ranks - 1) / ranks
}

// sequencesOfPeers estimates how many sequences of other data planes a server has. Those that they have just sent are not known
// yet. But a burst is spread over the data planes, and they choose alike. So each is taken to have done what this one has just done.
func (r *Record) sequencesOfPeers(peers int, now time.Time) int {
	if peers == 0 {
		return r.history.OfPeers()
	}
	own, heard := r.history.BegunSince(now.Add(-noticeDelay))
	return r.history.OfPeers() + max(0, peers*own-heard)
}

// overflowOfSiblings estimates how many sequences a rank has got from the other ranks of its port. A list of prompts counts for
// one rank, but the engine spreads it over all of them.
func (r *Record) overflowOfSiblings(now time.Time) (sequences int) {
	if !r.port.hasRanks() || r.slots == 0 || !r.CanSpread(now) {
		return 0
	}
	for _, other := range r.port.records {
		if other != r {
			sequences += max(0, other.Load.Sequences()+other.history.OfPeers()-other.slots)
		}
	}
	return sequences / (len(r.port.records) - 1)
}

// inEngine estimates the sequences that are ahead of a request at a server.
func (c *Candidate) inEngine(peers int, now time.Time) int {
	return c.Load.Sequences() - c.own + c.sequencesOfPeers(peers, now) + c.overflowOfSiblings(now)
}

// besidePeers returns the server on which the queue has given a request its slots, unless other data planes have filled that
// engine and another answers sooner. The queue knows only its share: shares overlap while slots are free, and they assume that each
// data plane spreads its requests evenly. The slots move with the request.
func (p *Picker) besidePeers(b Balancer, r *Request, given *Candidate, candidates []Candidate, now time.Time) *Candidate {
	peers := p.config.Peers.Peers()
	isTied := r.Pinned != 0 || r.Session != 0 || r.Preferred != nil
	if peers == 0 || given.ID != r.SlotsAt || isTied || !p.IsPrefixAware() || given.inEngine(peers, now) < p.queueSlots(given) {
		return given
	}
	full := *given // withRoom overwrites the candidates.
	choices := p.withRoom(candidates, 1, now)
	if len(choices) == len(candidates) {
		if r.IsPart {
			return p.aheadOfUnsent(given, candidates, now)
		}
		return given
	}
	// If no engine has room for all sequences of the request, one free slot at least lets its answer begin.
	choices = p.withRoom(choices, full.own, now)
	// The full engine may have the prompt in its cache, which the balancer weighs against the wait for a slot.
	if _, weighsCaches := b.(*prefixAware); weighsCaches && r.Prompt != nil {
		full.slotsByQueue = p.queueSlots(&full)
		choices = append(choices, full)
	}
	return p.choose(b, r.Affinity, choices)
}

// withRoom is for a backend with a queue. It keeps the candidates whose engines have room for some sequences, unless none has.
func (p *Picker) withRoom(candidates []Candidate, sequences int, now time.Time) []Candidate {
	peers := p.config.Peers.Peers()
	return without(candidates, func(c Candidate) bool { return c.inEngine(peers, now)+sequences > p.queueSlots(&c) })
}

func (p *Picker) queueSlots(c *Candidate) int {
	if q := p.config.Settings.Queue; !q.FollowsEngines {
		return c.Load.PartOf(q.RequestsPerServer)
	}
	return p.memory.load.SlotsOf(c.Load)
}

// engineWait returns prefix.Server.SlotWait.
func (b *prefixAware) engineWait(c *Candidate, now time.Time) float64 {
	slots := cmp.Or(c.slotsByQueue, c.slots)
	if slots == 0 {
		return 0
	}
	mustEnd := c.inEngine(b.peers.Peers(), now) + 1 - slots
	if mustEnd <= 0 {
		return 0
	}
	answers := float64(mustEnd) / float64(slots)
	took, bytes := b.work.UsualResponseTime()
	if bytes == 0 {
		return answers * assumedAnswer
	}
	// Sequences that have begun together also end together, and not before the oldest has had its time.
	return bytes * max(answers, 1-now.Sub(c.history.FirstBegan()).Seconds()/took.Seconds())
}
