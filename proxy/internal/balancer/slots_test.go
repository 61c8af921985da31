package balancer

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/load"
)

func withSlots(servers, slots int) balancing.Settings {
	flags := map[string]demand.Size{}
	for i := range servers {
		flags[fmt.Sprint(i)] = demand.Size{Slots: slots, Origin: demand.LlamaCppFlag}
	}
	return balancing.Settings{Stated: &balancing.Sizing{Flags: flags}}
}

// Computing the document takes a second, and an answer 6 s.
func TestQuestionsOnOneDocumentWaitInNoEngineBesideFreeSlots(t *testing.T) {
	const servers = 4
	for name, tc := range map[string]struct {
		slots, planes, usedPlanes int
		gap                       time.Duration
	}{
		"one data plane":                      {slots: 2, planes: 1, usedPlanes: 1},
		"more slots":                          {slots: 16, planes: 1, usedPlanes: 1},
		"two data planes at the same moment":  {slots: 2, planes: 2, usedPlanes: 2},
		"two data planes that hear too late":  {slots: 2, planes: 2, usedPlanes: 2, gap: relayDelay / 3},
		"two data planes that hear in time":   {slots: 2, planes: 2, usedPlanes: 2, gap: 2 * noticeDelay},
		"two data planes, of which one idles": {slots: 2, planes: 2, usedPlanes: 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			planes := newPlanes(t, tc.planes, servers, withSlots(servers, tc.slots))
			for round := range 5 {
				document, got := strings.Repeat(fmt.Sprint(round, " "), 10_000), make([]int, servers)
				var answers sync.WaitGroup
				for i := range servers * tc.slots {
					c := planes[i%tc.usedPlanes].send(promptOf(t, fmt.Sprint(document, "Question ", i)))
					got[c.server]++
					answers.Go(func() { c.answer(time.Second, 6*time.Second) })
					time.Sleep(tc.gap)
				}
				answers.Wait()
				time.Sleep(time.Second)
				if slices.Max(got) > tc.slots {
					t.Errorf("%s: in round %d, the servers got %v", name, round, got)
				}
			}
		})
	}
}

func TestARequestWaitsForASlotThatComesSoonerThanItsPromptElsewhere(t *testing.T) {
	for size, wantWait := range map[int]bool{10_000: false, 1_000_000: true} {
		synctest.Test(t, func(t *testing.T) {
			p := newPlanes(t, 1, 2, withSlots(2, 1))[0]
			p.send(longPrompt(t, "10 KB take 0.1 s ")).answer(time.Second/10, time.Second)
			document := promptOf(t, strings.Repeat("a", size))
			first := p.send(document)
			time.Sleep(time.Duration(size) * 10 * time.Microsecond)
			first.Computed(first.Target)
			if waits := p.send(document).server == first.server; waits != wantWait {
				t.Errorf("a question on %d bytes waits: %t", size, waits)
			}
		})
	}
}

func TestWhichSlotsThePickCounts(t *testing.T) {
	for name, tc := range map[string]struct {
		queue    balancing.Queue
		reported demand.Size
		want     int
	}{
		"those of the flag":                {want: 8},
		"those that the engine reports":    {reported: demand.Size{Slots: 3, Origin: demand.Reported}, want: 3},
		"with a queue that follows them":   {queue: balancing.Queue{RequestsPerServer: 256, FollowsEngines: true}},
		"with a queue that keeps to them":  {queue: balancing.Queue{RequestsPerServer: 8}},
		"with a queue that overfills them": {queue: balancing.Queue{RequestsPerServer: 9}, want: 8},
	} {
		settings, server := withSlots(1, 8), oneServer(nil).Server
		settings.Queue, server.port.watch.reported = tc.queue, tc.reported
		if got := slotsOf(server, &settings); got != tc.want {
			t.Errorf("%s: %d slots, want %d", name, got, tc.want)
		}
	}
}

func TestAListOfShortPromptsKeepsPeersFromItsEngine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		size := demand.Size{Slots: 4, Origin: demand.VLLMFlag}
		all := newPlanes(t, 2, 2, balancing.Settings{Stated: &balancing.Sizing{Flags: map[string]demand.Size{"0": size, "1": size}}})
		sender, peer := all[0], all[1]
		list := &call{Picker: sender.Picker, Server: sender.config.Servers[0].Record}
		sender.shared.mu.Lock()
		list.Work = new(sender.shared.load.NewWork(load.Weight{Sequences: 10}))
		list.Work.BeginCall(list.Server.Load)
		list.Occupy(list.Target)
		sender.shared.mu.Unlock()
		picks := func() (servers []int) {
			time.Sleep(time.Second)
			peer.shared.mu.Lock()
			defer peer.shared.mu.Unlock()
			for range 4 {
				servers = append(servers, peer.Pick(&Request{Affinity: &Affinity{}}, time.Now()))
			}
			return servers
		}
		if got := picks(); slices.Contains(got, 0) {
			t.Errorf("while the list runs on server 0, the peer picks %v", got)
		}
		list.answer(0, 0)
		if got := picks(); !slices.Contains(got, 0) {
			t.Errorf("after the list, the peer picks %v", got)
		}
	})
}

func TestARequestLeavesAnEngineThatPeersHaveFilled(t *testing.T) {
	for name, tc := range map[string]struct {
		ofPeer []int
		want   int
	}{
		"an engine has room for both sequences": {[]int{4, 3, 2}, 2},
		"an engine has room for one sequence":   {[]int{4, 3, 4}, 1},
		"all engines are full":                  {[]int{5, 4, 4}, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			all := newPlanes(t, 2, len(tc.ofPeer), balancing.Settings{Queue: balancing.Queue{RequestsPerServer: 4}})
			p := all[0]
			for i, sequences := range tc.ofPeer {
				p.Hear(prefixsync.Notice{Server: p.config.Servers[i].ID, ID: 1, Occupies: true, Further: sequences - 1})
			}
			time.Sleep(time.Second)
			p.shared.mu.Lock()
			defer p.shared.mu.Unlock()
			given, work := p.config.Servers[0], new(p.shared.load.NewWork(load.Weight{Sequences: 2}))
			work.BeginCall(given.Load)
			if got := p.Pick(&Request{Affinity: &Affinity{}, Work: work, First: given.ID, SlotsAt: given.ID}, time.Now()); got != tc.want {
				t.Errorf("%s: the request goes to server %d, want %d", name, got, tc.want)
			}
		})
	}
}
