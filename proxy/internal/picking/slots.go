package picking

import (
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

// slotsOf returns how many sequences the engine of a server runs at once, or 0 if the pick need not or cannot know that.
func slotsOf(s *Record, settings *balancing.Settings) int {
	if settings.Queue.FollowsEngines || settings.PrefillDecode != nil {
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

// engineWait returns prefix.Server.SlotWait. The sequences that the request itself has at the server are not among Candidate.Busy.
func (b *prefixAware) engineWait(c *Candidate, now time.Time) float64 {
	if c.slots == 0 {
		return 0
	}
	mustEnd := min(int(c.Busy), c.Load.Sequences()) + c.sequencesOfPeers(b.peers.Peers(), now) + 1 - c.slots
	if mustEnd <= 0 {
		return 0
	}
	answers := float64(mustEnd) / float64(c.slots)
	took, bytes := b.work.UsualAnswer()
	if bytes == 0 {
		return answers * assumedAnswer
	}
	// Sequences that have begun together also end together, and not before the oldest has had its time.
	return bytes * max(answers, 1-now.Sub(c.history.FirstBegan()).Seconds()/took.Seconds())
}
