package balancer

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// Usable is a server to which a queue should admit requests.
type Usable struct {
	*load.Server
	// AwaitsProbe says that it is ejected, and gets one request to show that it has recovered.
	AwaitsProbe bool
	// IsLastResort says that its version has failed requests.
	IsLastResort bool
}

// Offer is what a queue says of one server, for one request.
type Offer struct {
	// Now says that the request can begin there. ForPrompt says that it may go there for the sake of the cache, even if it
	// has to wait.
	Now, ForPrompt bool
	// Waiting is the number of sequences that the server will get from the queue.
	Waiting int
	// SlotWait is how long it is expected to take until these sequences and the request have slots there.
	SlotWait time.Duration
}

// AppendUsable appends the healthiest servers.
func (p *Picker) AppendUsable(list []Usable) []Usable {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	now := time.Now()
	for _, s := range p.candidates(scope{}, nil, now) {
		list = append(list, Usable{Server: s.Load, AwaitsProbe: s.Health.AwaitsProbe(now), IsLastResort: hasFailedVersion(s)})
	}
	return list
}

// AppendPrefill appends the prefill servers that are healthy and stay.
func (p *Picker) AppendPrefill(list []*load.Server) []*load.Server {
	prefill := p.config.Prefill
	if prefill == nil {
		return list
	}
	prefill.memory.mu.Lock()
	defer prefill.memory.mu.Unlock()
	now := time.Now()
	for i := range prefill.config.Servers {
		if s := &prefill.config.Servers[i]; s.tier(now) == 0 {
			list = append(list, s.Load)
		}
	}
	return list
}

// AppendPromptServers appends the servers of either role that process new prompts. During a held rollout, the servers of the failed
// version are idle because requests avoid them, so they count only if there are no others.
func (p *Picker) AppendPromptServers(list []*load.Server) []*load.Server {
	reader := cmp.Or(p.config.Prefill, p)
	reader.memory.mu.Lock()
	defer reader.memory.mu.Unlock()
	now := time.Now()
	for _, s := range without(reader.candidates(scope{}, nil, now), hasFailedVersion) {
		if reader == p || s.tier(now) == 0 { // Without a healthy prefill server, the decode servers may process the prompts.
			list = append(list, s.Load)
		}
	}
	return list
}

// AnyServer is the ID that makes Uncached use the server that has cached the largest part of a prompt.
const AnyServer = 0

// Uncached returns the size of the part of a prompt that the server with an ID is not expected to have in its cache. With prefill
// and decode, it answers for the prefill server that has the most of the prompt.
func (p *Picker) Uncached(id uint64, prompt *prefix.Prompt) int {
	reader := cmp.Or(p.config.Prefill, p)
	reader.memory.mu.Lock()
	defer reader.memory.mu.Unlock()
	least := prompt.Size()
	for _, s := range reader.config.Servers {
		if s.ID == id || id == AnyServer || reader != p {
			least = min(least, s.history.Uncached(prompt))
		}
	}
	return least
}

// QueueCountsPrompts reports whether the backend has a queue that gives each server only a window of prompts.
func (p *Picker) QueueCountsPrompts() bool {
	return p.config.Settings.Queue.RequestsPerServer > 0 && p.config.Settings.WatchesEngines()
}

// Choose returns the ID of the server for a request whose turn it is in a queue, or 0 if any server will do. only says that no
// other server will do, whatever its Offer.
func (p *Picker) Choose(a Affinity, offer func(id uint64) Offer) (id uint64, only bool) {
	within := p.scopeOf(&a)
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	candidates := p.candidates(within, nil, time.Now())
	if a.Pinned == 0 {
		candidates = p.withoutFailedVersion(candidates, func(s Candidate) bool { return offer(s.ID).Now })
	}
	own := ownOf(&a, candidates)
	switch {
	case len(own) == 1:
		return own[0].ID, true
	case own != nil:
		candidates = own
	case a.Pinned != 0:
		return a.Pinned, true
	}
	// The queue has a line for any server and a line for each server, but no line for some of the ranks. So a request that is tied
	// to several ranks stays with the rank that it gets here, even if another rank has a slot sooner.
	isTied := own != nil || a.Rank.Made && a.Rank.Rank >= 0 && p.config.Settings.Ranks != nil
	b := p.balancer
	if p.config.Prefill != nil {
		// The key and the prompt choose the prefill server later. If that server is in another group, the slot moves there.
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

// offered keeps the candidates that the request may take, and adds to their load what waits for them.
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
