package queue

import (
	"fmt"
	"reflect"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// twoPlanes is two data planes with the same servers, and their control plane.
type twoPlanes struct {
	planes [2]*bed
	// writes counts the changes of Leases.
	writes                          atomic.Int64
	controlPlaneDown, apiServerDown atomic.Bool
}

// simulateTwo runs a test when the data planes know of each other.
func simulateTwo(t *testing.T, settings balancing.Queue, servers int, test func(*twoPlanes)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		a, b := newBed(t, settings, servers), newBed(t, settings, servers)
		p := &twoPlanes{planes: [2]*bed{a, b}}
		go p.exchangeReports(t)
		time.Sleep(2*demand.Interval + demand.Interval/7)
		a.start, b.start = time.Now(), time.Now()
		test(p)
		a.expectNothingLeft(a.backends["llm"])
		b.expectNothingLeft(b.backends["llm"])
	})
}

// exchangeReports is as slow as a healthy control plane can be: a report is in the advice of the next second.
func (p *twoPlanes) exchangeReports(t *testing.T) {
	leases := []demand.Plane{{Name: "0"}, {Name: "1"}}
	for {
		select {
		case <-t.Context().Done():
			return
		case <-time.After(demand.Interval):
		}
		reports := [...]demand.Report{p.planes[0].counts.Sample(), p.planes[1].counts.Sample()}
		if p.controlPlaneDown.Load() {
			continue
		}
		for i, b := range p.planes {
			b.counts.Advise(demand.Advice{"llm": demand.Advise(leases, leases[i].Name, "llm")})
		}
		for i, report := range reports {
			if !p.apiServerDown.Load() && !reflect.DeepEqual(leases[i].Report, report) {
				leases[i].Report = report
				p.writes.Add(1)
			}
		}
	}
}

func (p *twoPlanes) wait() {
	p.planes[0].wg.Wait()
	p.planes[1].wg.Wait()
}

// expectHeld waits for some time, and then checks the slots that each data plane holds on the first two servers.
func (p *twoPlanes) expectHeld(after time.Duration, want string) {
	p.planes[0].t.Helper()
	time.Sleep(after)
	synctest.Wait()
	a, b := p.planes[0].known, p.planes[1].known
	if got := fmt.Sprintf("%d+%d and %d+%d", a[0].Slots(), a[1].Slots(), b[0].Slots(), b[1].Slots()); got != want {
		p.planes[0].t.Errorf("at %s the data planes hold %s slots, want %s", time.Since(p.planes[0].start), got, want)
	}
}

var eightSlots = balancing.Queue{RequestsPerServer: 8}

func TestSlotsGoToTheHigherPriorityOfAnotherDataPlane(t *testing.T) {
	for _, chats := range []int{16, 20, 200} {
		simulateTwo(t, balancing.Queue{RequestsPerServer: 8, ReservedPercent: 25, ReservedFor: 1}, 2, func(p *twoPlanes) {
			p.planes[1].keepBusy(40, of("batch", 0, second), time.Minute)
			p.expectHeld(10*second, "0+0 and 6+6")
			p.planes[0].keepBusy(chats, of("chat", 1, second), 20*second)
			p.expectHeld(5*second, "8+8 and 0+0")
			p.planes[0].wg.Wait()
			p.expectHeld(5*second, "0+0 and 6+6")
		})
	}
}

func TestTwoRequestsRunOnTwoServersWithOneSlot(t *testing.T) {
	for _, prompt := range []*prefix.Prompt{nil, {}} {
		for _, planeOfSecond := range []int{0, 1} {
			simulateTwo(t, oneSlot, 2, func(p *twoPlanes) {
				c := of("a", 0, time.Minute)
				c.Prompt = prompt
				one, other := p.planes[0].send(c), p.planes[planeOfSecond].send(c)
				p.wait()
				if one.server == other.server || other.decided > 0 {
					t.Errorf("got %+v and %+v", one, other)
				}
			})
		}
	}
}

func TestFloodsOnBothDataPlanesFillEachSlotOnceAndCauseNoWrites(t *testing.T) {
	for _, tc := range []struct{ servers, slots int }{{2, 1}, {3, 1}, {2, 3}, {5, 3}, {2, 8}} {
		simulateTwo(t, balancing.Queue{RequestsPerServer: tc.slots}, tc.servers, func(p *twoPlanes) {
			for _, b := range p.planes {
				b.keepBusy(20, of("a", 0, second), 2*time.Minute)
			}
			time.Sleep(30 * second)
			before := p.writes.Load()
			time.Sleep(time.Minute)
			synctest.Wait()
			for i := range tc.servers {
				if held := p.planes[0].known[i].Slots() + p.planes[1].known[i].Slots(); held != tc.slots {
					t.Errorf("%+v: server %d has %d requests", tc, i+1, held)
				}
			}
			if writes := p.writes.Load() - before; writes > 0 {
				t.Errorf("%+v: %d writes in a minute", tc, writes)
			}
		})
	}
}

func TestWithoutFreshReportsADataPlaneHasOneSlot(t *testing.T) {
	for _, apiServer := range []bool{false, true} {
		simulateTwo(t, eightSlots, 1, func(p *twoPlanes) {
			p.planes[0].keepBusy(20, of("chat", 1, second), time.Minute)
			time.Sleep(10 * second)
			p.apiServerDown.Store(apiServer)
			p.controlPlaneDown.Store(!apiServer)
			p.planes[1].keepBusy(20, of("batch", 0, second), time.Minute)
			p.expectHeld(second, "8+0 and 0+0")
			p.expectHeld(10*second, "8+0 and 1+0")
		})
	}
}

func TestASessionReachesAServerThatIsInTheShareOfAnotherDataPlane(t *testing.T) {
	for server := 1; server <= 2; server++ {
		simulate(t, oneSlot, 2, func(b *bed) {
			b.advise(demand.Claim{Slots: 100})
			c := of("a", 0, second)
			c.Session = idOf(server)
			both := b.flood(2, c)
			b.expect(both[0], 0, nil)
			b.expect(both[1], second, nil)
		})
	}
}

func TestWhatIsStuckOnAServerTakesNothingFromTheOthers(t *testing.T) {
	for name, notice := range map[string]func(*bed){
		"unnoticed":        func(*bed) {},
		"ejected":          func(b *bed) { b.set(2) },
		"awaits its probe": func(b *bed) { b.awaitProbe(1) },
	} {
		for want, flooded := range map[string][]int{"8+8 and 0+0": {0}, "8+0 and 0+8": {1}, "8+4 and 0+4": {0, 1}} {
			t.Run(name+"/"+want, func(t *testing.T) {
				simulateTwo(t, eightSlots, 2, func(p *twoPlanes) {
					stuck := of("a", 0, time.Hour)
					stuck.Session = idOf(1)
					p.planes[0].flood(8, stuck)
					notice(p.planes[0])
					for _, plane := range flooded {
						p.planes[plane].keepBusy(32, of("a", 0, second/2), 20*second)
					}
					p.expectHeld(5*second, want)
					p.expectHeld(10*second, want)
				})
			})
		}
	}
}
