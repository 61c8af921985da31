package autoscalingtest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

const (
	loadingTime = 5 * time.Minute
	// A server runs this many requests at once, and lets the others wait. One for prefill has fewer slots.
	serverSlots, prefillSlots = 32, 4
)

// server is an engine. One that is removed still finishes its requests.
type server struct {
	ready time.Duration
	// counts are by data plane.
	counts [dataPlanes]*load.Server
	// open are the requests that were sent to it, and running those of them that have one of its slots.
	slots, open, running int
	waiting              []func()
}

// acquire calls start when the request has a slot.
func (s *server) acquire(start func()) {
	if s.running == s.slots {
		s.waiting = append(s.waiting, start)
		return
	}
	s.running++
	start()
}

func (s *server) release() {
	s.open--
	s.running--
	if len(s.waiting) > 0 {
		next := s.waiting[0]
		s.waiting = s.waiting[1:]
		s.acquire(next)
	}
}

// role has the replicas under one autoscaler.
type role struct {
	name     demand.Role
	rule     rule
	replicas int
	// servers are the replicas that have a GPU, the oldest first. created also counts those that are gone.
	servers []*server
	created int
	// history has one entry for each second.
	history []moment
}

type moment struct{ replicas, servers, waiting int }

// resize removes the newest servers, or adds some that are ready at a time.
func (r *role) resize(servers int, ready time.Duration, planes *[dataPlanes]load.Counts) {
	r.servers = r.servers[:min(servers, len(r.servers))]
	for len(r.servers) < servers {
		r.created++
		s := &server{ready: ready, slots: [...]int{serverSlots, prefillSlots}[r.name]}
		for i := range planes {
			s.counts[i] = planes[i].Of(backend).Server(r.name, fmt.Sprint("server-", r.created, ":8000"))
		}
		r.servers = append(r.servers, s)
	}
}

func (r *role) serving(now time.Duration) []*server {
	if i := slices.IndexFunc(r.servers, func(s *server) bool { return s.ready > now }); i >= 0 {
		return r.servers[:i]
	}
	return r.servers
}

// leastBusy returns nil if no server has loaded.
func (r *role) leastBusy(now time.Duration) *server {
	serving := r.serving(now)
	if len(serving) == 0 {
		return nil
	}
	return slices.MinFunc(serving, func(a, b *server) int { return cmp.Compare(a.open, b.open) })
}
