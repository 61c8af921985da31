package load

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
)

// Backend has the sums of the work of one cluster.
type Backend struct {
	// Tally has the evidence on the new version of a rollout.
	Tally revisionerrors.Tally

	// advice stays when the control plane is gone.
	advice atomic.Pointer[advice]
	// survey is what surveyor has answered to the question in the advice, or nil.
	survey   atomic.Pointer[demand.Survey]
	surveyor atomic.Pointer[func(*demand.Survey)]

	mu    sync.Mutex
	roles [demand.Roles]role
	// busy has the servers with work or unread hand-overs, also those that were removed.
	busy    map[*Server]struct{}
	sampled time.Time

	answerTime responseTime
	turnedAway unserved
	names      names

	// capacity is nil without a queue.
	capacity *demand.Capacity
	sizes    sizes
	// slotTime is a moving average.
	slotTime time.Duration
	claims   []*slotDemand
	backlog  backlog
	// onPromptChange is the pending argument of OnNextPromptChange, or nil.
	onPromptChange func()
	// reported has the claims of the last reports, the latest first.
	reported [3][]demand.Claim

	// routed are the addresses that get new requests, and configured says that the cluster exists.
	routed     []string
	configured bool
	hung       map[*Server]bool
	drains     map[string]drain
}

// NewBackend returns a Backend that is in no report. The Backend of a cluster comes from Counts.
func NewBackend() *Backend {
	b := &Backend{busy: map[*Server]struct{}{}, sampled: time.Now(), sizes: sizes{since: time.Now()}}
	b.backlog = backlog{NoPriority, NoPriority}
	b.advice.Store(&noAdvice)
	return b
}

func (b *Backend) main() *role { return &b.roles[demand.Main] }

// Calls returns the number of open calls to the servers of a role, also to those that were removed.
func (b *Backend) Calls(role demand.Role) int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.roles[role].calls
}

// SetServers says which addresses of a cluster get new requests from now on.
func (b *Backend) SetServers(addresses []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.routed, b.configured = addresses, true
}

// Remove forgets a cluster when its requests have ended.
func (b *Backend) Remove() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.routed, b.configured = nil, false
}

// SetHung says whether a server should be replaced.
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

// hungAddresses returns demand.Load.Hung. One rank is enough, since nothing smaller than a Pod can be replaced.
func (b *Backend) hungAddresses() (addresses []string) {
	for s := range b.hung {
		addresses = append(addresses, s.address)
	}
	slices.Sort(addresses)
	return slices.Compact(addresses)
}

// sample returns the load since the last call.
func (b *Backend) sample(inherited occupancy) demand.Load {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	p := period{end: now, seconds: max(now.Sub(b.sampled), time.Nanosecond).Seconds()}
	b.sampled = now
	b.expireTurnedAway(now)
	prefill := &b.roles[demand.Prefill]
	requests, _ := b.sampleRoles(&b.main().requests, &prefill.requests, b.turnedAway.requests, p)
	sequences, whole := b.sampleRoles(&b.main().sequences, &prefill.sequences, b.turnedAway.sequences, p)
	l := demand.Load{
		Requests: requests,
		Claims:   b.sampleClaims(p),
		Draining: b.sampleDrains(inherited),
		Survey:   b.survey.Load(),
		Evidence: b.Tally.Report(now),
		Hung:     b.hungAddresses(),
	}
	l.Sizes, l.SizesAreCurrent = b.sizes.sample(b.advice.Load().BackendAdvice)
	l.SetSequences(sequences)
	l.ByName = b.names.sample(whole, l.Demand(), b.turnedAway.sequences, p)
	return l
}

// isUnused reports whether the cluster is gone, and its requests too.
func (b *Backend) isUnused() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.configured && len(b.busy) == 0
}
