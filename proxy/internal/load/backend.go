package load

import (
	"maps"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Backend counts the requests of one cluster.
type Backend struct {
	// others is the last advice. It stays when the control plane is gone.
	others atomic.Pointer[[]int]

	mu    sync.Mutex
	roles [demand.Roles]requests
	// busy has the open requests and unread hand-overs by address, also of servers that were removed.
	busy map[string]int
	// servers are the addresses that get new requests, and configured says that the cluster exists.
	servers    []string
	configured bool
	hung       map[string]bool
	// draining is as in demand.BackendAdvice.
	draining map[string][]string
	drains   map[string]*drain
}

// Open counts a request at a server, until Close is called with the same arguments.
func (b *Backend) Open(role demand.Role, address string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.roles[role].open.add(1, time.Now())
	b.busy[address]++
}

// Close ends what Open has begun.
func (b *Backend) Close(role demand.Role, address string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.roles[role].open.add(-1, time.Now())
	b.roles[role].finished++
	b.release(address)
}

// Wait counts a request that waits for a server of a role, until done is called once.
func (b *Backend) Wait(role demand.Role) (done func()) {
	add := func(n int) {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.roles[role].waiting.add(n, time.Now())
	}
	add(1)
	return func() { add(-1) }
}

// HandOver keeps the drain of a prefill server from ending, until done is called once.
func (b *Backend) HandOver(address string) (done func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.busy[address]++
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.release(address)
	}
}

func (b *Backend) release(address string) {
	if b.busy[address]--; b.busy[address] == 0 {
		delete(b.busy, address)
	}
}

// SetServers says which addresses of a cluster get new requests from now on.
func (b *Backend) SetServers(addresses []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.servers, b.configured = addresses, true
}

// Remove forgets a cluster when its requests have ended.
func (b *Backend) Remove() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.servers, b.configured = nil, false
}

// SetHung says whether a server should be replaced.
func (b *Backend) SetHung(address string, hung bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if delete(b.hung, address); hung {
		b.hung[address] = true
	}
}

// Share returns how many of the slots of all servers this data plane may fill. It is at least 1.
func (b *Backend) Share(slots int) int {
	return demand.Share(slots, *b.others.Load())
}

func (b *Backend) advise(a demand.BackendAdvice) {
	b.others.Store(&a.Others)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.draining = a.Draining
}

// sample returns the load since the last call.
func (b *Backend) sample(now time.Time) demand.Load {
	b.mu.Lock()
	defer b.mu.Unlock()
	l := demand.Load{Hung: slices.Sorted(maps.Keys(b.hung)), Draining: b.sampleDrains()}
	for role, s := range divide(b.roles[demand.Main].sample(now), b.roles[demand.Prefill].sample(now)) {
		l.Requests[role] = b.roles[role].smoother.Add(s)
	}
	return l
}

func (b *Backend) sampleDrains() map[string]int {
	maps.DeleteFunc(b.drains, func(key string, _ *drain) bool { return b.draining[key] == nil })
	if len(b.draining) == 0 {
		return nil
	}
	busy, routed, left := map[string]int{}, map[string]bool{}, map[string]int{}
	for address, n := range b.busy {
		busy[ipOf(address)] += n
	}
	for _, address := range b.servers {
		routed[ipOf(address)] = true
	}
	for key, ips := range b.draining {
		n := 0
		for _, ip := range ips {
			n += busy[ip]
		}
		if b.drains[key] == nil {
			b.drains[key] = &drain{}
		}
		if n = b.drains[key].sample(n); n > 0 || !slices.ContainsFunc(ips, func(ip string) bool { return routed[ip] }) {
			left[key] = n
		}
	}
	return left
}

func ipOf(address string) string {
	ip, _, _ := net.SplitHostPort(address) // The addresses of servers are valid.
	return ip
}

// isUnused reports whether the cluster is gone, and its requests too.
func (b *Backend) isUnused() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.configured && len(b.busy) == 0
}
