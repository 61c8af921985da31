package load

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// HandOver keeps the drain of a prefill server from ending, until done is called once. The server has finished its work, but
// a decode server has yet to read the result.
func (b *Backend) HandOver(s *Server) (done func()) {
	add := func(n int) {
		b.mu.Lock()
		defer b.mu.Unlock()
		s.handOvers += n
		b.publish(s, time.Now())
	}
	add(1)
	return func() { add(-1) }
}

// occupancy is what keeps servers from being drained, by their IP address.
type occupancy map[string][]occupant

// occupant is a server that has requests or unread hand-overs, or that gets new requests.
type occupant struct {
	port     int32
	requests int
	isRouted bool
}

// addOccupants must be called with the mutex.
func (b *Backend) addOccupants(o occupancy) {
	for s := range b.busy {
		at := demand.ParseServer(s.address)
		o[at.IP] = append(o[at.IP], occupant{port: at.Port, requests: s.requests + s.handOvers})
	}
	for _, address := range b.routed {
		at := demand.ParseServer(address)
		o[at.IP] = append(o[at.IP], occupant{port: at.Port, isRouted: true})
	}
}

// ofPod returns the requests of a Pod, and whether it can get more.
func (o occupancy) ofPod(ips []string, foreignPorts []int32) (requests int, canGetMore bool) {
	for _, ip := range ips {
		for _, server := range o[ip] {
			if !slices.Contains(foreignPorts, server.port) {
				requests += server.requests
				canGetMore = canGetMore || server.isRouted
			}
		}
	}
	return requests, canGetMore
}

func (b *Backend) isAskedAboutDrains() bool { return len(b.advice.Load().Draining) > 0 }

// occupancyOfPredecessors returns the occupancy of the clusters which a model had before its port changed. The control plane no longer asks
// about them, but their streams go on. It returns nil unless the backend has drains to report.
func occupancyOfPredecessors(name string, all map[string]*Backend) occupancy {
	if !all[name].isAskedAboutDrains() {
		return nil
	}
	o := occupancy{}
	for otherName, other := range all {
		if xdsname.DifferOnlyInPort(name, otherName) && !other.isAskedAboutDrains() {
			other.mu.Lock()
			other.addOccupants(o)
			other.mu.Unlock()
		}
	}
	return o
}

// sampleDrains returns demand.Load.Draining. inherited can be nil.
func (b *Backend) sampleDrains(inherited occupancy) map[string]int {
	asked, last := b.advice.Load(), b.drains
	if len(asked.Draining) == 0 {
		b.drains = nil
		return nil
	}
	o := occupancy{}
	maps.Copy(o, inherited)
	b.addOccupants(o)
	b.drains = map[string]drain{}
	left := map[string]int{}
	for key, ips := range asked.Draining {
		requests, canGetMore := o.ofPod(ips, asked.ForeignPorts[key])
		d := last[key]
		reported := d.sample(requests)
		b.drains[key] = d
		if reported > 0 || !canGetMore {
			left[key] = reported
		}
	}
	return left
}

// drain is the number of requests that was last reported for a Pod that is being drained.
type drain struct{ reported int }

// sample returns the number to report. It is 0 exactly if there are no requests, and otherwise changes only by a quarter or
// more: a Pod with 1000 streams must not cause 1000 writes.
func (d *drain) sample(requests int) int {
	if difference := max(requests-d.reported, d.reported-requests); 4*difference >= d.reported {
		d.reported = requests
	}
	return d.reported
}
