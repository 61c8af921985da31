package balancer

import (
	"math/rand/v2"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Prefix-aware picking needs to know which prompts each server has got, which of them it has computed, and which answers have
// ended. A data plane notes that for its own calls, and hears the same of the calls of its peers.

// SentPrompt is what is known of the prompt of one call. It is zero for a call of which peers hear nothing, and belongs to the goroutine
// of the call. Each open stream has one, so it leaves out what the call knows anyway, which is in a Target.
type SentPrompt struct {
	id       uint64
	forecast prefix.Forecast
	// isAhead says that later prompts wait for this prompt. The mutex guards it.
	isAhead bool
	// isPast says that further output does not show when the prompt was done, as after the first output or an error.
	isPast bool
	// isRefused says that the server has not computed the prompt.
	isRefused bool
	// waitsForSlot says that the engine was full, so the time of the first token does not show how fast it computes prompts.
	waitsForSlot bool
	// onlyOccupies says that the peers know of the call, and that it has no prompt for a cache.
	onlyOccupies bool
}

// Target is where a prompt has gone: to a server of a Picker, as a part of some work.
type Target struct {
	Picker *Picker
	Server *Record
	Work   *load.Work
}

// Timing says when the first output of a call comes.
type Timing int

const (
	// WithResponse: the output is the whole answer.
	WithResponse Timing = iota
	// AfterPrompt: it comes as soon as the prompt is computed, as in a stream.
	AfterPrompt
	// BeforePrompt: it is the receipt of a job in the background.
	BeforePrompt
)

// Begin notes that a server has to compute a prompt, however the server was chosen. The caller holds the mutex.
func (s *SentPrompt) Begin(t Target, prompt *prefix.Prompt, output Timing, now time.Time) {
	*s = SentPrompt{id: rand.Uint64() | 1, isAhead: true, isPast: output == BeforePrompt}
	further := max(0, t.Work.SequencesAt(t.Server.Load)-1)
	s.waitsForSlot = t.Server.slots > 0 && t.Server.Load.Sequences()+t.Server.history.OfPeers() > t.Server.slots
	s.forecast = t.Server.history.Begin(prefix.Sequence{ID: s.id, Prompt: prompt, Began: now, Further: further}, &t.Picker.memory.caches)
	t.Work.BeginPrompt(load.Prompt{ID: s.id, Uncached: s.forecast.Uncached, Streamed: output == AfterPrompt}, now)
	s.tellPeers(t, prefixsync.Notice{Prompt: prompt, TellsEnd: true, Further: further})
}

// Occupy takes the place of Begin for a call that can fill an engine without a prompt for its cache: the call to a decode server,
// and all or part of a list of short prompts. The peers would otherwise take that engine for empty. The caller holds the mutex.
func (s *SentPrompt) Occupy(t Target) {
	if !t.Picker.IsPrefixAware() || !t.Picker.config.Peers.Joined() {
		return
	}
	*s = SentPrompt{id: rand.Uint64() | 1, isPast: true, onlyOccupies: true}
	s.tellPeers(t, prefixsync.Notice{Occupies: true, Further: max(0, t.Work.SequencesAt(t.Server.Load)-1)})
}

// Uncached returns the size of the part of the prompt that the server was expected to compute.
func (s *SentPrompt) Uncached() int { return s.forecast.Uncached }

// Responded is for the status of the response.
func (s *SentPrompt) Responded(t Target, status int) {
	if status/100 != 2 {
		s.isPast, s.isRefused = true, true // An error says nothing about the speed of the model.
	} else if s.id != 0 && !s.onlyOccupies {
		t.Picker.watchCache(t.Server.port)
	}
}

// Failed is for a call that has failed. Without output, the prompt is taken not to be in the cache.
func (s *SentPrompt) Failed(hadOutput bool) { s.isRefused = !hadOutput }

// Computed is for each output of the server, and takes the mutex only for the first.
func (s *SentPrompt) Computed(t Target) {
	if s.isPast || s.id == 0 {
		return
	}
	s.isPast = true
	t.Picker.memory.mu.Lock()
	defer t.Picker.memory.mu.Unlock()
	if s.isAhead {
		s.isAhead = false
		t.Work.EndPrompt(s.id, !s.waitsForSlot)
		s.tellPeers(t, prefixsync.Notice{})
	}
}

// End is for the end of the call. The caller holds the mutex.
func (s *SentPrompt) End(t Target) {
	if s.id == 0 {
		return
	}
	if s.isAhead {
		s.isAhead = false
		t.Work.EndPrompt(s.id, false)
	}
	t.Server.history.End(s.id, s.isRefused)
	s.tellPeers(t, prefixsync.Notice{Ended: true, Refused: s.isRefused})
}

// Learn corrects the picture of the server's cache with the tokens that the server has reported for the whole answer.
func (s *SentPrompt) Learn(t Target, u prefix.Usage) {
	m := t.Picker.memory
	m.mu.Lock()
	defer m.mu.Unlock()
	t.Server.history.Learn(s.forecast, u, &m.caches)
}

// CachedShare is prefix.Cache.CachedShare for this prompt.
func (s *SentPrompt) CachedShare(t Target, operation string) float64 {
	t.Picker.memory.mu.Lock()
	defer t.Picker.memory.mu.Unlock()
	return t.Server.history.CachedShare(s.forecast, operation)
}

func (s *SentPrompt) tellPeers(t Target, n prefixsync.Notice) {
	n.Cluster, n.Server, n.ID = t.Picker.config.Name, t.Server.ID, s.id
	t.Picker.config.Peers.Tell(n)
}

// NoteStoredResponse remembers which rank has made a response. A port keeps the response, but only one of its ranks has the cache
// of the conversation. The request that continues it has only the new turn, and the id of the response names only the port, as
// data planes without ranks expect.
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

// Hear takes the notice of a peer. It ignores a notice about a server that neither role has.
func (p *Picker) Hear(n prefixsync.Notice) {
	r, m := p.recordsByID()[n.Server], p.memory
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
		r.history.Begin(prefix.Sequence{ID: n.ID, Prompt: &prefix.Prompt{}, OfPeer: true, Began: time.Now(), Further: n.Further}, &m.caches)
	case n.Prompt == nil:
		m.load.EndPromptOfPeer(r.Load, n.ID)
	default:
		r.Health.NoteCallOfPeer()
		call := prefix.Sequence{ID: n.ID, Prompt: n.Prompt, OfPeer: true, Began: time.Now(), Further: n.Further}
		forecast := r.history.Begin(call, &m.caches)
		m.load.BeginPromptOfPeer(r.Load, n.ID, forecast.Uncached)
	}
	if n.Ended || n.Prompt != nil && !n.TellsEnd {
		r.history.End(n.ID, n.Refused)
	}
}

// LosePeers ends the calls of peers in the pictures of this role, since the notices of their ends may never come.
func (p *Picker) LosePeers() {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	for _, s := range p.config.Servers {
		s.history.EndThoseOfPeers()
	}
	for _, r := range p.config.Unrouted {
		r.history.EndThoseOfPeers()
	}
}
