package load

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// HandOver keeps a prefill server's drain from finishing until the caller calls done, exactly once. The server has
// finished its work, but a decode server still has to read the KV cache from it.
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

// occupancy lists, by IP address, the servers that keep a Pod's drain from finishing.
type occupancy map[string][]occupant

// occupant is a server that has requests or unread KV cache transfers, or that still gets new requests.
type occupant struct {
	port     int32
	requests int
	isRouted bool
}

// addOccupants adds the backend's busy servers, and the servers that get new requests, to o. The caller holds the
// mutex.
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

// ofPod returns the number of requests and unread KV cache transfers at a Pod's IP addresses, and whether the Pod can
// get new requests. It ignores the servers on foreignPorts, which are the ports at those addresses that belong to other
// Pods.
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

// occupancyOfPredecessors returns the occupancy of the backend clusters that a model had before its port changed. The
// control plane no longer asks about these clusters, but their streams continue. It returns nil unless the backend has
// drains to report.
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

// sampleDrains returns the remaining requests of each draining Pod, for demand.Load.Draining. inherited is the
// occupancy of the model's earlier backend clusters, and can be nil.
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

// drain holds the number of requests that was last reported for a draining Pod.
type drain struct{ reported int }

// sample returns the number of requests to report for a draining Pod. The result is 0 exactly when there are no
// requests. Otherwise it changes only in steps of at least 25%, so that a Pod with 1000 streams does not cause 1000
// writes.
func (d *drain) sample(requests int) int {
	if difference := max(requests-d.reported, d.reported-requests); 4*difference >= d.reported {
		d.reported = requests
	}
	return d.reported
}
