package upstream

import (
	"math/rand/v2"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/picking/peers"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

// Prefix-aware picking needs to know which prompts each server has got, which of them it has computed, and which answers have
// ended. A data plane notes that for its own calls, and hears it of those of its peers.

// leasedPrompt is what a lease knows of the prompt of its call. It is zero for a call without one.
type leasedPrompt struct {
	id       uint64
	forecast prefix.Forecast
	// isAhead says that later prompts wait for it. The mutex guards it.
	isAhead bool
	// isPast says that further output does not show when it was done, as after the first output or an error.
	isPast bool
	// isRefused says that the server has not computed it.
	isRefused bool
}

// beginPrompt notes that the server has to compute the request's prompt, however it was chosen. The caller holds the mutex.
func (l *lease) beginPrompt(d *Delivery, now time.Time) {
	prompt, call := d.request.Prompt, d.request.Call
	if prompt == nil {
		return
	}
	streamed := l.cluster.role == balancing.Prefill || call != nil && call.Streams
	// A job in the background is acknowledged before its prompt is computed.
	l.prompt = leasedPrompt{id: rand.Uint64() | 1, isAhead: true, isPast: !streamed && call != nil && call.Background}
	l.prompt.forecast = l.state.history.Begin(prefix.Sequence{ID: l.prompt.id, Prompt: prompt}, &l.cluster.caches)
	l.work.BeginPrompt(load.Prompt{ID: l.prompt.id, Uncached: l.prompt.forecast.Uncached, Streamed: streamed}, now)
	l.tellPeers(peers.Notice{Prompt: prompt, TellsEnd: true})
	d.prompted = l
}

// notePromptComputed is called for each output of the server, and takes the mutex only for the first.
func (l *lease) notePromptComputed() {
	if l.prompt.isPast || l.prompt.id == 0 {
		return
	}
	l.prompt.isPast = true
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	if l.prompt.isAhead {
		l.prompt.isAhead = false
		l.work.EndPrompt(l.prompt.id, true)
		l.tellPeers(peers.Notice{})
	}
}

// endSequence is for the end of a call. The caller holds the mutex.
func (l *lease) endSequence() {
	if l.prompt.id == 0 {
		return
	}
	if l.prompt.isAhead {
		l.prompt.isAhead = false
		l.work.EndPrompt(l.prompt.id, false)
	}
	l.state.history.End(l.prompt.id, l.prompt.isRefused)
	l.tellPeers(peers.Notice{Ended: true, Refused: l.prompt.isRefused})
}

// NoteUsage lets the picture of a cache learn from the tokens that the server of the last Send has reported for a whole answer.
func (d *Delivery) NoteUsage(u prefix.Usage) {
	l := d.prompted
	// The tokens of several sequences, or of a continued response, are not those of the Prompt.
	if l == nil || d.request.Weight.Sequences > 1 || d.request.Pinned != 0 {
		return
	}
	if l.cluster.role == balancing.Prefill {
		u.Output, u.Cached = 0, 0 // The answer is that of decode, for which the whole prompt can count as cached.
	}
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	l.state.history.Learn(l.prompt.forecast, u, &l.cluster.caches)
}

func (l *lease) tellPeers(n peers.Notice) {
	n.Cluster, n.Server, n.ID = l.cluster.settings.Name, l.id, l.prompt.id
	l.cluster.metrics.Peers().Tell(n)
}

// Hear implements peers.Listener.
func (m *Metrics) Hear(n peers.Notice) { (*m.clusters.Load())[n.Cluster].hear(n) }

// LosePeers implements peers.Listener.
func (m *Metrics) LosePeers() {
	for _, c := range *m.clusters.Load() {
		c.mu.Lock()
		for _, s := range c.checked() {
			s.state.history.EndThoseOfPeers()
		}
		c.mu.Unlock()
	}
}

// hear ignores a notice about a server that the Cluster does not have. The Cluster can be nil.
func (c *Cluster) hear(n peers.Notice) {
	if c == nil {
		return
	}
	s := c.statesByID()[n.Server]
	if s == nil {
		c.prefill.hear(n)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case n.Response != 0:
		s.history.AddName(n.Response, &c.caches)
	case n.Prompt == nil:
		c.load.EndPromptOfPeer(s.load, n.ID)
	default:
		s.callLog.peerAfter = s.callLog.calls.Last
		forecast := s.history.Begin(prefix.Sequence{ID: n.ID, Prompt: n.Prompt, OfPeer: true}, &c.caches)
		c.load.BeginPromptOfPeer(s.load, n.ID, forecast.Uncached)
	}
	if n.Ended || n.Prompt != nil && !n.TellsEnd {
		s.history.End(n.ID, n.Refused)
	}
}

// findStates is for statesByID.
func (c *Cluster) findStates() map[uint64]*state {
	states := map[uint64]*state{}
	for _, s := range c.checked() {
		states[s.id] = s.state
	}
	return states
}
