package prefixsync

import (
	"maps"
	"slices"
	"sync"
	"time"
)

// rollCallTimeout is how long a peer has to confirm that it is still connected.
const rollCallTimeout = time.Second

// roster tracks the peers that have sent notices, and tells the Listener which of them are gone.
//
// The relay reports only how many peers there are, and not which one has left. So whenever the number falls, each
// remaining Pod confirms that it is still connected. Forgetting the calls of all peers instead would make busy engines
// look idle during every rollout of the Gateway.
type roster struct {
	listener Listener

	mu sync.Mutex
	// peers is keyed by Notice.From. The timer is nil unless the peer's confirmation is outstanding.
	peers map[uint64]*time.Timer
}

func (r *roster) add(peer uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, isKnown := r.peers[peer]; !isKnown {
		r.peers[peer] = nil
	}
}

// callRoll starts a timer for each known peer. The peer is removed unless it confirms within rollCallTimeout.
func (r *roster) callRoll() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for peer, timer := range r.peers {
		if timer == nil {
			r.peers[peer] = time.AfterFunc(rollCallTimeout, func() { r.remove(peer) })
		}
	}
}

func (r *roster) confirm(peer uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if timer := r.peers[peer]; timer != nil {
		timer.Stop()
		r.peers[peer] = nil
	}
}

func (r *roster) remove(peer uint64) {
	r.mu.Lock()
	timer, isKnown := r.peers[peer]
	delete(r.peers, peer)
	r.mu.Unlock()
	if timer != nil {
		timer.Stop()
	}
	if isKnown {
		r.listener.LosePeer(peer)
	}
}

func (r *roster) removeAll() {
	r.mu.Lock()
	peers := slices.Collect(maps.Keys(r.peers))
	r.mu.Unlock()
	for _, peer := range peers {
		r.remove(peer)
	}
}
