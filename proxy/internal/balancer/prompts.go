package balancer

import (
	"math/rand/v2"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Prefix-aware load balancing needs to know which prompts each server has received, which of them it has processed, and
// which responses have ended. A proxy Pod records these events for its own calls, and receives them from the other
// proxy Pods (its peers) for theirs.

// SentPrompt tracks the prompt of one call to a server, and belongs to the call's goroutine. It is zero for a call that
// is not announced to other proxy Pods. Every open stream has a SentPrompt, so to save memory it omits what the call
// already knows. The caller passes those values in a Target.
type SentPrompt struct {
	id       uint64
	forecast prefix.Forecast
	// isPending is true while the prompt counts as unprocessed work that later prompts must wait for. The Picker's
	// mutex guards it.
	isPending bool
	// ignoresOutput is true if any further output says nothing about when the server finished processing the prompt.
	// That is the case, for example, after the first output or after an error.
	ignoresOutput bool
	// isRejected is true if the server did not process the prompt, so the prompt is not in its cache.
	isRejected bool
	// waitsForSlot is true if the engine was full when the call began, so the time to first token does not show how
	// fast the engine processes prompts.
	waitsForSlot bool
	// onlyOccupies is true if the call was announced to other proxy Pods only because it occupies slots, and has no
	// prompt to add to the cache index.
	onlyOccupies bool
}

// Target identifies where a prompt was sent: the server, the Picker that the server belongs to, and the work that the
// prompt is part of.
type Target struct {
	Picker *Picker
	Server *Record
	Work   *load.Work
}

// Timing says when a call's first output arrives, relative to the processing of its prompt.
type Timing int

const (
	// WithResponse means that the first output is the complete response.
	WithResponse Timing = iota
	// AfterPrompt means that the first output arrives as soon as the prompt is processed, as in a stream.
	AfterPrompt
	// BeforePrompt means that the first output only acknowledges a background job, before the prompt is processed.
	BeforePrompt
)

// Begin records that a prompt was sent to a server, regardless of how the server was chosen, and tells the other proxy
// Pods. The caller holds the mutex.
func (s *SentPrompt) Begin(t Target, prompt *prefix.Prompt, output Timing, now time.Time) {
	*s = SentPrompt{id: rand.Uint64() | 1, isPending: true, ignoresOutput: output == BeforePrompt}
	further := max(0, t.Work.SequencesAt(t.Server.Load)-1)
	s.waitsForSlot = t.Server.slots > 0 && t.Server.Load.Sequences()+t.Server.history.OfPeers() > t.Server.slots
	s.forecast = t.Server.history.Begin(prefix.Sequence{ID: s.id, Prompt: prompt, Began: now, Further: further}, &t.Picker.shared.caches)
	t.Work.BeginPrompt(load.Prompt{ID: s.id, Uncached: s.forecast.Uncached, Streamed: output == AfterPrompt}, now)
	s.tellPeers(t, prefixsync.Notice{Prompt: prompt, TellsEnd: true, Further: further})
}

// Occupy is called instead of Begin for a call that occupies engine slots but has no prompt for the cache index. That
// is a call to a decode server, or a call for all or part of a list of short prompts. Without Occupy, the other proxy
// Pods would assume that the engine is idle. The caller holds the mutex.
func (s *SentPrompt) Occupy(t Target) {
	if !t.Picker.IsPrefixAware() || !t.Picker.config.Peers.Joined() {
		return
	}
	*s = SentPrompt{id: rand.Uint64() | 1, ignoresOutput: true, onlyOccupies: true}
	s.tellPeers(t, prefixsync.Notice{Occupies: true, Further: max(0, t.Work.SequencesAt(t.Server.Load)-1)})
}

// Uncached returns how many bytes of the prompt the server was expected to process, because they were not in its cache.
func (s *SentPrompt) Uncached() int { return s.forecast.Uncached }

// Responded records the status of the call's response. A status other than 2xx marks the prompt as unprocessed, and a
// success may trigger a poll of the engine's cache state.
func (s *SentPrompt) Responded(t Target, status int) {
	if status/100 != 2 {
		s.ignoresOutput, s.isRejected = true, true // An error says nothing about the speed of the model.
	} else if s.id != 0 && !s.onlyOccupies {
		t.Picker.watchCache(t.Server.port)
	}
}

// Failed records that the call has failed. If the call produced no output, its prompt is assumed not to be in the
// server's cache.
func (s *SentPrompt) Failed(hadOutput bool) { s.isRejected = !hadOutput }

// Computed records that the server has processed the prompt. It is called for each output from the server, but locks
// the mutex only for the first.
func (s *SentPrompt) Computed(t Target) {
	if s.ignoresOutput || s.id == 0 {
		return
	}
	s.ignoresOutput = true
	t.Picker.shared.mu.Lock()
	defer t.Picker.shared.mu.Unlock()
	if s.isPending {
		s.isPending = false
		t.Work.EndPrompt(s.id, !s.waitsForSlot)
		s.tellPeers(t, prefixsync.Notice{})
	}
}

// End records that the call has ended, and tells the other proxy Pods. The caller holds the mutex.
func (s *SentPrompt) End(t Target) {
	if s.id == 0 {
		return
	}
	if s.isPending {
		s.isPending = false
		t.Work.EndPrompt(s.id, false)
	}
	t.Server.history.End(s.id, s.isRejected)
	s.tellPeers(t, prefixsync.Notice{Ended: true, Refused: s.isRejected})
}

// Learn corrects the server's cache index with the token usage that the server reported for the complete response.
func (s *SentPrompt) Learn(t Target, u prefix.Usage) {
	m := t.Picker.shared
	m.mu.Lock()
	defer m.mu.Unlock()
	t.Server.history.Learn(s.forecast, u, &m.caches)
}

// CachedShare returns the fraction of this prompt, from 0 to 1, that the server's response to the given API operation
// is expected to report as cached.
func (s *SentPrompt) CachedShare(t Target, operation string) float64 {
	t.Picker.shared.mu.Lock()
	defer t.Picker.shared.mu.Unlock()
	return t.Server.history.CachedShare(s.forecast, operation)
}

func (s *SentPrompt) tellPeers(t Target, n prefixsync.Notice) {
	n.Cluster, n.Server, n.ID = t.Picker.config.Name, t.Server.ID, s.id
	t.Picker.config.Peers.Tell(n)
}

// NoteStoredResponse records which data-parallel rank generated a stored response, and tells the other proxy Pods. All
// ranks at an address can retrieve the response, but only one has the conversation in its cache. A follow-up request
// cannot find that rank by itself: it contains only the new messages, and the response ID encodes only the address, as
// proxy Pods that do not know about ranks expect.
func (p *Picker) NoteStoredResponse(server uint64, id string) {
	if p.config.Settings.Ranks == nil {
		return
	}
	if r := p.recordsByID()[server]; r != nil && r.port.hasRanks() {
		n := prefixsync.Notice{Cluster: p.config.Name, Server: server, Response: affinity.Hash(id)}
		p.Hear(n)
		p.config.Peers.Tell(n)
	}
}

// Hear applies a notice from another proxy Pod to the server's load and cache index. It ignores a notice about a server
// that neither this Picker nor its prefill Picker knows.
func (p *Picker) Hear(n prefixsync.Notice) {
	r, m := p.recordsByID()[n.Server], p.shared
	if r == nil {
		if p.config.Prefill != nil {
			p.config.Prefill.Hear(n)
		}
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case n.Response != 0:
		r.history.AddName(n.Response, &m.caches)
	case n.Occupies:
		r.history.Begin(announcedSequence(n, &prefix.Prompt{}), &m.caches)
	case n.Prompt == nil:
		m.load.EndPromptOfPeer(r.Load, n.ID)
	default:
		r.Health.NoteCallOfPeer()
		forecast := r.history.Begin(announcedSequence(n, n.Prompt), &m.caches)
		m.load.BeginPromptOfPeer(r.Load, n.ID, forecast.Uncached)
	}
	if n.Ended {
		r.history.End(n.ID, n.Refused)
	}
}

func announcedSequence(n prefixsync.Notice, prompt *prefix.Prompt) prefix.Sequence {
	return prefix.Sequence{ID: n.ID, Prompt: prompt, OfPeer: true, Peer: n.From, Began: time.Now(), Further: n.Further}
}

// LosePeer marks all calls from the given peer as ended on this Picker's servers, because the notices that would end
// them may never arrive.
func (p *Picker) LosePeer(peer uint64) {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	for _, s := range p.config.Servers {
		s.history.EndThoseOf(peer)
	}
	for _, r := range p.config.Unrouted {
		r.history.EndThoseOf(peer)
	}
}
