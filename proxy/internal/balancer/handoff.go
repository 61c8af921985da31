package balancer

import (
	"maps"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// IndexedServers returns this Picker's servers whose cache index a new proxy Pod should copy from a peer. With
// data-parallel ranks, every type of load balancing needs the index, because it also records which rank has a stored
// response.
func (p *Picker) IndexedServers() (servers []prefixsync.Server) {
	hasChoice := len(p.config.Servers)+len(p.config.Unrouted) > 1
	// Even with a single server, the index decides whether a prompt is short enough to go ahead of the waiting requests.
	sizesPrompts := p.config.Settings.ShortPromptsFirst || p.QueueCountsPrompts()
	if !p.IsPrefixAware() && p.config.Settings.Ranks == nil || !hasChoice && !sizesPrompts {
		return nil
	}
	for _, id := range slices.Sorted(maps.Keys(p.recordsByID())) {
		servers = append(servers, prefixsync.Server{Cluster: p.config.Name, ID: id})
	}
	return servers
}

// findInRoles looks up a server by ID in this Picker and then in its prefill Picker. It returns the server's Record and
// the SharedState of the Picker that has it. The Record is nil if neither has the server.
func (p *Picker) findInRoles(id uint64) (*Record, *SharedState) {
	r := p.recordsByID()[id]
	if r == nil && p.config.Prefill != nil {
		return p.config.Prefill.findInRoles(id)
	}
	return r, p.shared
}

// Export returns one segment of a server's cache index, for a new proxy Pod to copy. It implements
// prefixsync.Index.Export, also for prefill servers, and holds the mutex only while it copies the segment.
func (p *Picker) Export(server uint64, number int) (prefixsync.Segment, bool) {
	r, m := p.findInRoles(server)
	if r == nil {
		return prefixsync.Segment{}, false
	}
	m.mu.Lock()
	if number < 0 || number >= r.history.Segments() {
		m.mu.Unlock()
		return prefixsync.Segment{}, false
	}
	segment, output := r.history.Segment(number, &m.caches), r.port.watch.output
	m.mu.Unlock()
	return prefixsync.Segment{Data: segment.Encode(), Output: output, Speed: m.load.MeasuredSpeed(r.Load)}, true
}

// Import merges a segment of another proxy Pod's cache index into a server's index. It implements
// prefixsync.Index.Import, also for prefill servers, and ignores a server that has been removed since the segment was
// requested.
func (p *Picker) Import(server uint64, s prefixsync.Segment) (prefixes int, _ error) {
	segment, err := prefix.DecodeSegment(s.Data)
	r, m := p.findInRoles(server)
	if err != nil || r == nil {
		return 0, err
	}
	m.load.InheritSpeed(r.Load, s.Speed)
	m.mu.Lock()
	defer m.mu.Unlock()
	// With the peer's token count, this Pod's first poll of the engine can detect a restart that the peer has not noticed.
	if w := &r.port.watch; !w.hasResponded {
		w.output = s.Output
	}
	return r.history.Merge(segment, &m.caches), nil
}
