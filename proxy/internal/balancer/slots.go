package balancer

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// An engine runs a limited number of sequences at once, and each running sequence occupies a slot. A further request
// waits inside the engine for a free slot, regardless of what the engine has cached.

const (
	// noticeDelay is the longest time that a notice from another proxy Pod usually takes to arrive.
	noticeDelay = 250 * time.Millisecond
	// assumedResponseTime is used while the typical response time is unknown. Like other waits in a pick, it is
	// expressed as the prompt bytes that an engine could process in that time.
	assumedResponseTime = 1 << 20
)

// updateSlots recomputes a server's number of slots. Slots are not tracked for a prefill server, because its sequences
// end as soon as their prompts are processed. The caller holds the mutex.
func (ss *SharedState) updateSlots(s *Record) {
	if !ss.isPrefill {
		s.slots = slotsOf(s, ss.settings)
	}
}

// slotsOf returns how many sequences a server's engine runs at once. It returns 0 if that is unknown, or if the queue
// already keeps the engine from being overfilled.
func slotsOf(s *Record, settings *balancing.Settings) int {
	if settings.Queue.FollowsEngines {
		return 0
	}
	slots := demand.BetterSize(settings.Flag(s.port.address), s.port.watch.reported).Slots
	if limit := settings.Queue.RequestsPerServer; limit > 0 && limit <= slots {
		return 0 // The queue's limit keeps the engine from being overfilled.
	}
	ranks := len(s.port.records)
	return (slots + ranks - 1) / ranks
}

// sequencesOfPeers estimates how many sequences the other proxy Pods have open on a server. The sequences that they
// have only just sent are not known yet. However, a burst is spread across the proxy Pods, which all choose similarly,
// so each peer is assumed to have just sent as many as this Pod.
func (r *Record) sequencesOfPeers(peers int, now time.Time) int {
	if peers == 0 {
		return r.history.OfPeers()
	}
	own, heard := r.history.BegunSince(now.Add(-noticeDelay))
	return r.history.OfPeers() + max(0, peers*own-heard)
}

// overflowOfSiblings estimates how many sequences have spilled over to this rank from the other ranks at its address.
// The proxy counts a prompt list against one rank, but the engine spreads it over all ranks.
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

// inEngine estimates how many sequences are ahead of a request in the server's engine, including those from other proxy
// Pods.
func (c *Candidate) inEngine(peers int, now time.Time) int {
	return c.Load.Sequences() - c.own + c.sequencesOfPeers(peers, now) + c.overflowOfSiblings(now)
}

// moveIfFull returns the server that a request should use. That is normally the given argument, the server on which the
// queue has given the request its slots. If other proxy Pods have filled that engine and another server would respond
// sooner, the request moves to the other server, along with its slots. The queue cannot prevent a full engine, because
// it knows only this Pod's share of each engine. Shares overlap while slots are free, and they assume that each proxy
// Pod spreads its requests evenly.
func (p *Picker) moveIfFull(b Balancer, r *Request, given *Candidate, candidates []Candidate, now time.Time) *Candidate {
	peers := p.config.Peers.Peers()
	isTied := r.Pinned != 0 || r.Session != 0 || r.Preferred != nil
	if peers == 0 || given.ID != r.SlotsAt || isTied || !p.IsPrefixAware() || given.inEngine(peers, now) < p.queueSlots(given) {
		return given
	}
	full := *given // Copy it, because withFreeSlots overwrites the candidates.
	choices := p.withFreeSlots(candidates, 1, now)
	if len(choices) == len(candidates) {
		if r.IsPart {
			return p.borrowUnsentSlot(given, candidates, now)
		}
		return given
	}
	// Prefer engines with capacity for all the request's sequences. If there are none, one free slot at least lets the
	// response begin.
	choices = p.withFreeSlots(choices, full.own, now)
	// Keep the full engine as an option. It may have the prompt cached, and the balancer weighs that against the wait
	// for a slot.
	if _, weighsCaches := b.(*prefixAware); weighsCaches && r.Prompt != nil {
		full.slotsByQueue = p.queueSlots(&full)
		choices = append(choices, full)
	}
	return p.choose(b, r.Affinity, choices)
}

// withFreeSlots keeps the candidates whose engines have free slots for the given number of sequences. If none has, it
// keeps them all. The backend must have a queue.
func (p *Picker) withFreeSlots(candidates []Candidate, sequences int, now time.Time) []Candidate {
	peers := p.config.Peers.Peers()
	return without(candidates, func(c Candidate) bool { return c.inEngine(peers, now)+sequences > p.queueSlots(&c) })
}

func (p *Picker) queueSlots(c *Candidate) int {
	if q := p.config.Settings.Queue; !q.FollowsEngines {
		return c.Load.PartOf(q.RequestsPerServer)
	}
	return p.shared.load.SlotsOf(c.Load)
}

// engineWait estimates how long a request would wait inside the engine for a free slot. The result is the value for
// prefix.Server.SlotWait, and is expressed as the prompt bytes that the engine could process in that time.
func (a *prefixAware) engineWait(c *Candidate, now time.Time) float64 {
	slots := cmp.Or(c.slotsByQueue, c.slots)
	if slots == 0 {
		return 0
	}
	mustEnd := c.inEngine(a.peers.Peers(), now) + 1 - slots
	if mustEnd <= 0 {
		return 0
	}
	responses := float64(mustEnd) / float64(slots)
	took, bytes := a.work.UsualResponseTime()
	if bytes == 0 {
		return responses * assumedResponseTime
	}
	// Sequences that began together also end together, and no slot is expected to be free before the oldest sequence
	// has run for the typical response time.
	return bytes * max(responses, 1-now.Sub(c.history.FirstBegan()).Seconds()/took.Seconds())
}
