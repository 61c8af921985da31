package balancer

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Usable is a server to which a queue should admit requests, with the conditions that restrict its use.
type Usable struct {
	*load.Server
	// AwaitsProbe is true if the server is ejected, and is due one request to test whether it has recovered.
	AwaitsProbe bool
	// IsLastResort is true if the server runs a rollout version that has failed requests.
	IsLastResort bool
}

// Offer is a queue's description of one server's availability for one request.
type Offer struct {
	// Now is true if the request can start on the server immediately. ForPrompt is true if the request may choose the
	// server for its cached prefix, even if it has to wait.
	Now, ForPrompt bool
	// Waiting is the number of queued sequences that are waiting for this server.
	Waiting int
	// SlotWait is the expected time until the waiting sequences and this request have slots on the server.
	SlotWait time.Duration
}

// AppendUsable appends the servers in the best health tier to list. A queue admits requests to these servers.
func (p *Picker) AppendUsable(list []Usable) []Usable {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	now := time.Now()
	for _, s := range p.candidates(scope{}, nil, now) {
		list = append(list, Usable{Server: s.Load, AwaitsProbe: s.Health.AwaitsProbe(now), IsLastResort: hasFailedVersion(s)})
	}
	return list
}

// AppendPrefill appends to list the prefill servers that are healthy and neither draining nor retired.
func (p *Picker) AppendPrefill(list []*load.Server) []*load.Server {
	prefill := p.config.Prefill
	if prefill == nil {
		return list
	}
	prefill.shared.mu.Lock()
	defer prefill.shared.mu.Unlock()
	now := time.Now()
	for i := range prefill.config.Servers {
		if s := &prefill.config.Servers[i]; s.tier(now) == 0 {
			list = append(list, s.Load)
		}
	}
	return list
}

// AppendPromptServers appends to list the servers that process new prompts, which are the prefill servers if the model
// has any. During a held rollout, the servers of the failed version are idle because requests avoid them, so they count
// only if there are no others.
func (p *Picker) AppendPromptServers(list []*load.Server) []*load.Server {
	reader := cmp.Or(p.config.Prefill, p)
	reader.shared.mu.Lock()
	defer reader.shared.mu.Unlock()
	now := time.Now()
	for _, s := range without(reader.candidates(scope{}, nil, now), hasFailedVersion) {
		if reader == p || s.tier(now) == 0 { // Without a healthy prefill server, the decode servers may process the prompts.
			list = append(list, s.Load)
		}
	}
	return list
}

// AnyServer is the ID that makes Uncached use the server that has cached the largest part of the prompt.
const AnyServer = 0

// Uncached returns how many bytes of a prompt the server with the given ID is not expected to have in its cache. With
// prefill and decode, it ignores the ID and uses the prefill server that has cached the most.
func (p *Picker) Uncached(id uint64, prompt *prefix.Prompt) int {
	reader := cmp.Or(p.config.Prefill, p)
	reader.shared.mu.Lock()
	defer reader.shared.mu.Unlock()
	least := prompt.Size()
	for _, s := range reader.config.Servers {
		if s.ID == id || id == AnyServer || reader != p {
			least = min(least, s.history.Uncached(prompt))
		}
	}
	return least
}

// QueueCountsPrompts reports whether the backend has a queue that limits the amount of unprocessed prompt data on each
// server.
func (p *Picker) QueueCountsPrompts() bool {
	return p.config.Settings.Queue.RequestsPerServer > 0 && p.config.Settings.WatchesEngines()
}

// Choose selects a server for the request that a queue is about to admit. It returns the server's ID, or 0 if any
// server will do. The second result is true if the request must use that server, regardless of the server's Offer.
func (p *Picker) Choose(a Affinity, offer func(id uint64) Offer) (id uint64, only bool) {
	within := p.scopeOf(&a)
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	candidates := p.candidates(within, nil, time.Now())
	if a.Pinned == 0 {
		candidates = p.withoutFailedVersion(candidates, func(s Candidate) bool { return offer(s.ID).Now })
	}
	own := stickyCandidates(&a, candidates)
	switch {
	case len(own) == 1:
		return own[0].ID, true
	case own != nil:
		candidates = own
	case a.Pinned != 0:
		return a.Pinned, true
	}
	// The queue has one waiting list for requests that can use any server, and one list for each server. It has no list
	// for a subset of the ranks. A request that is tied to several ranks therefore stays with the rank that it gets
	// here, even if another rank has a free slot sooner.
	isTied := own != nil || a.Rank.Made && a.Rank.Rank >= 0 && p.config.Settings.Ranks != nil
	b := p.balancer
	if p.config.Prefill != nil {
		// This picks a decode server. The key and the prompt select the prefill server later, and the slot moves if
		// that server is in another ServingGroup.
		b, a = leastRequest{}, Affinity{}
	}
	byKey, byPrompt := a.Key != 0, p.IsPrefixAware() && a.Prompt != nil
	takesAny := byKey || isTied && !slices.ContainsFunc(candidates, func(s Candidate) bool { return offer(s.ID).Now })
	candidates = offered(candidates, offer, takesAny, byPrompt)
	if len(candidates) == 0 {
		return 0, false
	}
	return p.choose(b, &a, candidates).ID, byKey || isTied
}

// offered filters the candidates to those that the queue lets the request use, and adds each server's queued sequences
// to its load.
func offered(candidates []Candidate, offer func(id uint64) Offer, takesAny, byPrompt bool) []Candidate {
	kept := candidates[:0]
	for _, s := range candidates {
		o := offer(s.ID)
		if o.Now || takesAny || byPrompt && o.ForPrompt {
			s.Busy += float64(o.Waiting)
			s.slotWait = o.SlotWait
			kept = append(kept, s)
		}
	}
	return kept
}
