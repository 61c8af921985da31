package balancer

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

func TestOnlyAPartOfAListUsesTheSlotOfAnUnsentRequest(t *testing.T) {
	for name, tc := range map[string]struct {
		isPart         bool
		ofPeer, unsent [3]int
		want           int
	}{
		"another engine is full only with unsent requests": {true, [3]int{4, 4, 2}, [3]int{0, 1, 2}, 2},
		"its own engine is full only with unsent requests": {true, [3]int{3, 4, 2}, [3]int{1, 0, 2}, 0},
		"all engines are really full":                      {true, [3]int{4, 4, 4}, [3]int{0, 0, 2}, 0},
		"an ordinary request keeps its server":             {false, [3]int{4, 4, 2}, [3]int{0, 1, 2}, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := newPlanes(t, 2, len(tc.ofPeer), balancing.Settings{Queue: balancing.Queue{RequestsPerServer: 4}})[0]
			admit := func(at Server) *load.Work {
				work := new(p.shared.load.NewWork(load.Weight{}))
				work.HoldSlots(load.Slots{Count: 1}, at.Load)
				return work
			}
			for i, s := range p.config.Servers {
				p.Hear(prefixsync.Notice{Server: s.ID, ID: 1, Occupies: true, Further: tc.ofPeer[i] - 1})
				for range tc.unsent[i] {
					admit(s)
				}
			}
			time.Sleep(time.Second)
			p.shared.mu.Lock()
			defer p.shared.mu.Unlock()
			given := p.config.Servers[0]
			request := &Request{Affinity: &Affinity{}, Work: admit(given), First: given.ID, SlotsAt: given.ID, IsPart: tc.isPart}
			if got := p.Pick(request, time.Now()); got != tc.want {
				t.Errorf("%s: the request goes to server %d, want %d", name, got, tc.want)
			}
		})
	}
}
