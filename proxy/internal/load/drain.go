package load

import (
	"net"
	"slices"
	"time"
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

// sampleDrains returns demand.Load.Draining.
func (b *Backend) sampleDrains() map[string]int {
	draining, last := b.advice.Load().Draining, b.drains
	if len(draining) == 0 {
		b.drains = nil
		return nil
	}
	busy, routed := map[string]int{}, map[string]bool{}
	for s := range b.busy {
		busy[ipOf(s.address)] += s.requests + s.handOvers
	}
	for _, address := range b.routed {
		routed[ipOf(address)] = true
	}
	b.drains = map[string]drain{}
	left := map[string]int{}
	for key, ips := range draining {
		requests := 0
		for _, ip := range ips {
			requests += busy[ip]
		}
		d := last[key]
		reported := d.sample(requests)
		b.drains[key] = d
		canGetMore := slices.ContainsFunc(ips, func(ip string) bool { return routed[ip] })
		if reported > 0 || !canGetMore {
			left[key] = reported
		}
	}
	return left
}

func ipOf(address string) string {
	ip, _, _ := net.SplitHostPort(address) // The addresses of servers are valid.
	return ip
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
