package balancer

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// This file implements how a rollout's old, new and failed versions affect server selection. Retries on the old version
// are implemented in package upstream.

// maxSamples limits how many requests give up their cached prefix to test a new version, during one comparison of the
// old and new versions.
const maxSamples = 200

// samples counts the requests that sampleForNewVersion has redirected during the current comparison of a rollout's
// versions.
type samples struct {
	comparison string
	taken      int
}

// sampleForNewVersion sometimes replaces the chosen server with a server of the rollout's new version. It does so only
// if the chosen server runs the old version and has the prompt cached. The probability is the new version's fraction of
// the candidates. Requests of one kind, such as all requests with tools, often share a prefix, and would otherwise
// reach the new version only after the last old server is gone. The caller holds the mutex.
func (p *Picker) sampleForNewVersion(chosen *Candidate, prompt *prefix.Prompt, candidates []Candidate) *Candidate {
	versions, count := p.config.Settings.Versions, &p.shared.samples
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
	if drawn.Version != balancing.NewVersion || drawn.slotWait > chosen.slotWait || !p.hasFreeSlot(drawn, p.config.Peers.Peers(), time.Now()) {
		return chosen
	}
	count.taken++
	return drawn
}

// errorSampleWindow is how long DrawAvoidedNewServer can return a server of the rollout's new version after that
// server's last server error.
const errorSampleWindow = time.Minute

// NoteErrorOfNewServer records that a server of a rollout's new version has returned an error that can count against
// that version.
func (p *Picker) NoteErrorOfNewServer(r *Record, now time.Time) {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	r.lastVersionError, p.shared.lastVersionError = now, now
}

// DrawAvoidedNewServer draws a random server. It returns that server if it runs the rollout's new version, has
// capacity, and is ejected or penalized for recent server errors. Otherwise it returns nil. An avoided server is
// therefore drawn about as often as with random load balancing.
func (p *Picker) DrawAvoidedNewServer(now time.Time) *Record {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	if len(p.config.Servers) == 0 || now.Sub(p.shared.lastVersionError) > errorSampleWindow {
		return nil
	}
	s := &p.config.Servers[p.random.IntN(len(p.config.Servers))]
	mode := s.Health.AvoidedFor(now)
	isAvoided := mode == health.Failing || mode == health.Healthy && s.Health.RecentFailures(now) > 0
	if !isAvoided || now.Sub(s.lastVersionError) > errorSampleWindow || !p.canTakeSample(s, now) {
		return nil
	}
	return s.Record
}

// DrawNewServer returns a random server of the rollout's new version that has capacity and is either healthy or avoided
// only for its errors. It returns nil if there is none.
func (p *Picker) DrawNewServer(now time.Time) *Record {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	for _, i := range p.random.Perm(len(p.config.Servers)) {
		if s := &p.config.Servers[i]; s.Health.AvoidedFor(now) <= health.Failing && p.canTakeSample(s, now) {
			return s.Record
		}
	}
	return nil
}

func (p *Picker) canTakeSample(s *Server, now time.Time) bool {
	return s.Version == balancing.NewVersion && !s.Draining && p.hasFreeSlot(&Candidate{Server: s}, p.config.Peers.Peers(), now)
}

func hasFailedVersion(c Candidate) bool { return c.Version == balancing.FailedVersion }

// withoutFailedVersion removes the servers of a rollout version on which requests have failed. It does so only if
// another candidate has a free slot.
func (p *Picker) withoutFailedVersion(candidates []Candidate, hasFreeSlot func(Candidate) bool) []Candidate {
	isBetter := func(c Candidate) bool { return !hasFailedVersion(c) && hasFreeSlot(c) }
	if p.config.Settings.Versions == nil || !slices.ContainsFunc(candidates, isBetter) {
		return candidates
	}
	return slices.DeleteFunc(candidates, hasFailedVersion)
}

// avoidFailedVersion removes the servers of a failed rollout version while another engine has a free slot. It keeps
// them if the queue has given the request a slot on one of them (slotsAt), because that means the other servers had no
// slot.
func (p *Picker) avoidFailedVersion(candidates []Candidate, slotsAt uint64, now time.Time) []Candidate {
	if p.config.Settings.Versions == nil {
		return candidates
	}
	if given := withID(candidates, slotsAt); given != nil && hasFailedVersion(*given) {
		return candidates
	}
	// Pass 0 peers: a guess at what other proxy Pods have just sent is no reason to choose a version that is known to
	// fail.
	return p.withoutFailedVersion(candidates, func(c Candidate) bool { return p.hasFreeSlot(&c, 0, now) })
}

// hasFreeSlot reports whether an engine would start another request immediately. It is always true if the engine's
// number of slots is unknown. peers is a number of other proxy Pods, each of which is assumed to have just sent the
// engine as much work as this Pod has.
func (p *Picker) hasFreeSlot(c *Candidate, peers int, now time.Time) bool {
	slots := c.slots
	if slots == 0 && !p.shared.isPrefill && p.config.Settings.Queue.RequestsPerServer > 0 {
		slots = p.queueSlots(c)
	}
	return slots == 0 || c.inEngine(peers, now) < slots
}
