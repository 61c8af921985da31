package load

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// Backend holds this proxy Pod's load totals for one backend cluster.
type Backend struct {
	// Tally collects the error counts by which a rollout's new revision is compared with the old revision.
	Tally revisionerrors.Tally

	// advice is the control plane's latest advice. It remains in effect while the control plane is unreachable.
	advice atomic.Pointer[advice]
	// loadQuery is the result that loadQueryHandler produced for the control plane's current per-server load query, or
	// nil.
	loadQuery        atomic.Pointer[demand.Survey]
	loadQueryHandler atomic.Pointer[func(*demand.Survey)]

	mu    sync.Mutex
	roles [demand.Roles]role
	// busy is the set of servers that have work or unread KV cache transfers, including servers that were removed from
	// the backend.
	busy    map[*Server]struct{}
	sampled time.Time

	responseTime responseTime
	unserved     unserved
	names        names

	// capacity describes the slots of the backend's request queue. It is nil if the backend has no queue.
	capacity *demand.Capacity
	sizes    sizes
	// slotTime is a moving average of how long a request occupies its slots.
	slotTime    time.Duration
	slotDemands []*slotDemand
	backlog     backlog
	// onPromptChange is the callback that OnNextPromptChange has registered, or nil if none is pending.
	onPromptChange func()
	// reported holds the slot claims of the last three load reports, the latest first.
	reported [3][]demand.Claim

	// routed lists the addresses that get new requests. configured is true while the backend cluster exists in the
	// configuration.
	routed     []string
	configured bool
	hung       map[*Server]bool
	drains     map[string]drain
}

// NewBackend returns a standalone Backend that is not included in load reports. Use Counts.Of to get the Backend of a
// backend cluster.
func NewBackend() *Backend {
	b := &Backend{busy: map[*Server]struct{}{}, sampled: time.Now(), sizes: sizes{since: time.Now()}}
	b.backlog = backlog{NoPriority, NoPriority}
	b.advice.Store(&noAdvice)
	return b
}

func (b *Backend) main() *role { return &b.roles[demand.Main] }

// Calls returns the number of open calls to the servers of a role, including servers that were removed from the
// backend.
func (b *Backend) Calls(role demand.Role) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.roles[role].calls
}

// SetServers sets the addresses that get new requests, and marks the backend cluster as configured.
func (b *Backend) SetServers(addresses []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.routed, b.configured = addresses, true
}

// Remove marks the backend cluster as deleted. Counts.Prune drops the Backend once its requests have ended.
func (b *Backend) Remove() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.routed, b.configured = nil, false
}

// SetHung sets whether load reports name a server as hung, which tells the control plane that the server should be
// replaced.
func (b *Backend) SetHung(s *Server, hung bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !hung {
		delete(b.hung, s)
		return
	}
	if b.hung == nil {
		b.hung = map[*Server]bool{}
	}
	b.hung[s] = true
}

// hungAddresses returns the sorted addresses of the hung servers, for demand.Load.Hung. One hung rank is enough to list
// an address, because only a whole Pod can be replaced.
func (b *Backend) hungAddresses() (addresses []string) {
	for s := range b.hung {
		addresses = append(addresses, s.address)
	}
	slices.Sort(addresses)
	return slices.Compact(addresses)
}

// sample returns the backend's load since the previous call, for a load report.
func (b *Backend) sample(inherited occupancy) demand.Load {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	p := period{end: now, seconds: max(now.Sub(b.sampled), time.Nanosecond).Seconds()}
	b.sampled = now
	b.expireUnserved(now)
	prefill := &b.roles[demand.Prefill]
	requests, _ := b.sampleRoles(&b.main().requests, &prefill.requests, b.unserved.requests, p)
	sequences, whole := b.sampleRoles(&b.main().sequences, &prefill.sequences, b.unserved.sequences, p)
	l := demand.Load{
		Requests: requests,
		Claims:   b.sampleClaims(p),
		Draining: b.sampleDrains(inherited),
		Survey:   b.loadQuery.Load(),
		Evidence: b.Tally.Report(now),
		Hung:     b.hungAddresses(),
	}
	l.Sizes = b.sizes.sample()
	l.SetSequences(sequences)
	l.ByName = b.names.sample(whole, l.Demand(), b.unserved.sequences, p)
	return l
}

// isUnused reports whether the backend cluster was removed and has no work left at its servers.
func (b *Backend) isUnused() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.configured && len(b.busy) == 0
}
