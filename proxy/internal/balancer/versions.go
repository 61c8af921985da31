package balancer

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// This file has what the versions of a rollout change in a pick. Package upstream sends second tries to the old version.

// maxSamples limits the requests that lose their cache for the sake of one comparison.
const maxSamples = 200

// samples counts the requests that sampleForNewVersion has moved during a comparison.
type samples struct {
	comparison string
	taken      int
}

// sampleForNewVersion returns a new server in place of an old server that has the prompt in its cache, as often as the new
// version's share of the candidates says. Requests of one kind, such as all requests with tools, often share their prefix. They
// would otherwise meet the new version only when the last old server has gone. The caller holds the mutex.
func (p *Picker) sampleForNewVersion(chosen *Candidate, prompt *prefix.Prompt, candidates []Candidate) *Candidate {
	versions, count := p.config.Settings.Versions, &p.memory.samples
	if versions == nil || prompt == nil || chosen.Version != balancing.OldVersion || !p.IsPrefixAware() {
		return chosen
	}
	if count.comparison != versions.Comparison {
		*count = samples{comparison: versions.Comparison}
	}
	if count.taken >= maxSamples || chosen.history.Uncached(prompt) == prompt.Size() {
		return chosen
	}
	drawn := &candidates[p.random.IntN(len(candidates))]
	if drawn.Version != balancing.NewVersion || drawn.slotWait > chosen.slotWait || !p.hasRoom(drawn, p.config.Peers.Peers(), time.Now()) {
		return chosen
	}
	count.taken++
	return drawn
}

// errorMemory is how long after its last server error a new server is sampled.
const errorMemory = time.Minute

// NoteErrorOfNewServer records that a new server has returned an error that can count against its version.
func (p *Picker) NoteErrorOfNewServer(r *Record, now time.Time) {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	r.lastVersionError, p.memory.lastVersionError = now, now
}

// DrawAvoidedNewServer draws a random server. It returns that server if it is new, has capacity, and is ejected or penalized for
// recent server errors, and nil otherwise. An avoided server is therefore drawn about as often as with random load balancing.
func (p *Picker) DrawAvoidedNewServer(now time.Time) *Record {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	if len(p.config.Servers) == 0 || now.Sub(p.memory.lastVersionError) > errorMemory {
		return nil
	}
	s := &p.config.Servers[p.random.IntN(len(p.config.Servers))]
	fault := s.Health.AvoidedFor(now)
	isAvoided := fault == health.Failing || fault == health.Healthy && s.Health.RecentFailures(now) > 0
	if !isAvoided || now.Sub(s.lastVersionError) > errorMemory || !p.canTakeSample(s, now) {
		return nil
	}
	return s.Record
}

// DrawNewServer returns a random new server that has capacity and is either healthy or avoided only for its errors, or nil.
func (p *Picker) DrawNewServer(now time.Time) *Record {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	for _, i := range p.random.Perm(len(p.config.Servers)) {
		if s := &p.config.Servers[i]; s.Health.AvoidedFor(now) <= health.Failing && p.canTakeSample(s, now) {
			return s.Record
		}
	}
	return nil
}

func (p *Picker) canTakeSample(s *Server, now time.Time) bool {
	return s.Version == balancing.NewVersion && !s.Draining && p.hasRoom(&Candidate{Server: s}, p.config.Peers.Peers(), now)
}

func hasFailedVersion(c Candidate) bool { return c.Version == balancing.FailedVersion }

// withoutFailedVersion leaves out the servers of a version that has failed requests, if another candidate has room.
func (p *Picker) withoutFailedVersion(candidates []Candidate, hasRoom func(Candidate) bool) []Candidate {
	isBetter := func(c Candidate) bool { return !hasFailedVersion(c) && hasRoom(c) }
	if p.config.Settings.Versions == nil || !slices.ContainsFunc(candidates, isBetter) {
		return candidates
	}
	return slices.DeleteFunc(candidates, hasFailedVersion)
}

// trusted leaves out the servers of a failed version while another engine has room. They stay if the queue has given the request
// a slot at such a server (slotsAt), because the other servers then had no slot.
func (p *Picker) trusted(candidates []Candidate, slotsAt uint64, now time.Time) []Candidate {
	if p.config.Settings.Versions == nil {
		return candidates
	}
	if given := withID(candidates, slotsAt); given != nil && hasFailedVersion(*given) {
		return candidates
	}
	// A guess at what other data planes have just sent is no reason to choose a version that is known to fail.
	return p.withoutFailedVersion(candidates, func(c Candidate) bool { return p.hasRoom(&c, 0, now) })
}

// hasRoom reports whether an engine would begin a further request at once. An engine of unknown size always has room. peers is
// the number of data planes that are assumed to have sent what this one has just sent.
func (p *Picker) hasRoom(c *Candidate, peers int, now time.Time) bool {
	slots := c.slots
	if slots == 0 && !p.memory.isPrefill && p.config.Settings.Queue.RequestsPerServer > 0 {
		slots = p.queueSlots(c)
	}
	return slots == 0 || c.inEngine(peers, now) < slots
}
