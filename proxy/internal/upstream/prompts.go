package upstream

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/peers"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Prefix-aware picking needs to know which prompts each server has got, and which of them it has finished. A data plane notes that
// for its own calls, and hears it of those of its peers.

// beginPrompt notes that the server has to compute the request's prompt, however it was chosen. The caller holds the mutex.
func (l *lease) beginPrompt(d *Delivery, now time.Time) {
	if d.request.Prompt == nil {
		return
	}
	l.promptID = rand.Uint64() | 1
	streamed := l.cluster.role == balancing.Prefill || d.request.Call != nil && d.request.Call.Streams
	// A job in the background is acknowledged before its prompt is computed.
	l.pastPrompt = !streamed && d.request.Call != nil && d.request.Call.Background
	l.work.BeginPrompt(load.Prompt{ID: l.promptID, Uncached: l.state.history.Add(d.request.Prompt), Streamed: streamed}, now)
	l.tellPeers(d.request.Prompt)
}

// endPrompt is for the first output of a call, or for its end without any. Later calls do nothing. The caller holds the mutex.
func (l *lease) endPrompt(computed bool) {
	if l.promptID == 0 {
		return
	}
	l.work.EndPrompt(l.promptID, computed)
	l.tellPeers(nil)
	l.promptID = 0
}

// notePromptComputed is called for each output of the server, and takes the mutex only for the first.
func (l *lease) notePromptComputed() {
	if l.pastPrompt {
		return
	}
	l.pastPrompt = true
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	l.endPrompt(true)
}

func (l *lease) tellPeers(prompt *prefix.Prompt) {
	l.cluster.metrics.Peers().Tell(peers.Notice{Cluster: l.cluster.settings.Name, Server: l.id, ID: l.promptID, Prompt: prompt})
}

// hear ignores a notice about a server that the Cluster does not have. The Cluster can be nil.
func (c *Cluster) hear(n peers.Notice) {
	if c == nil {
		return
	}
	i := slices.IndexFunc(c.servers, func(s server) bool { return s.id == n.Server })
	if i < 0 {
		c.prefill.hear(n)
		return
	}
	s := c.servers[i].state
	if n.Prompt == nil {
		c.load.EndPromptOfPeer(s.load, n.ID)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s.callLog.peerAfter = s.callLog.calls.Last
	c.load.BeginPromptOfPeer(s.load, n.ID, s.history.Add(n.Prompt))
}
