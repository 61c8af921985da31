package queue

import (
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
)

// rename gives each server a model of its own.
func (b *bed) rename(names ...string) {
	all := &balancing.Names{}
	for i, name := range names {
		all.Revisions = append(all.Revisions, balancing.Revision{Models: []string{name}, Others: balancing.RefusesOthers, Servers: []string{addressOf(i + 1)}})
	}
	b.Names = modelrenames.New(all, func(s *modelrenames.Subset) bool {
		return slices.ContainsFunc(b.AppendUsable(nil), func(u balancer.Usable) bool { return s.Has(u.Address()) })
	})
	b.apply()
}

func named(model string, runs time.Duration) call {
	c := of(model, 0, runs)
	c.Name.Model = model
	return c
}

func TestEachDataPlaneServesEachNameWhereverItsSlotsAre(t *testing.T) {
	for _, model := range []string{"first", "second"} {
		simulateTwo(t, balancing.Queue{RequestsPerServer: 1, Timeout: 20 * second}, 2, func(p *twoPlanes) {
			var calls []*call
			for _, b := range p.planes {
				b.rename("first", "second")
				calls = append(calls, b.flood(8, named(model, second))...)
			}
			p.wait()
			for _, c := range calls {
				if want := 1 + slices.Index([]string{"first", "second"}, model); c.err != nil || c.server != want {
					t.Errorf("a request for %s went to server %d with the error %v, want server %d", model, c.server, c.err, want)
				}
			}
		})
	}
}

func TestTheTimeForASlotBeginsWhenANameHasAServer(t *testing.T) {
	simulate(t, balancing.Queue{RequestsPerServer: 1, Timeout: 10 * second}, 1, func(b *bed) {
		b.ScaleToZero = demand.Settings{Model: "llm", Hold: time.Hour, MaxHeld: 10}
		b.rename("first", "second")
		calls := b.flood(3, named("second", 8*second))
		time.Sleep(time.Minute)
		b.set(1, 2)
		b.rename("first", "second")
		b.wg.Wait()
		for i, want := range []time.Duration{60 * second, 68 * second, 70 * second} {
			if c, isRefused := calls[i], i == 2; c.decided != want || (c.err != nil) != isRefused {
				t.Errorf("request %d has waited for %s with the error %v, want %s", i, c.decided, c.err, want)
			}
		}
	})
}
