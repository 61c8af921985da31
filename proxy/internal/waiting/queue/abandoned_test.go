package queue

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyAsManyRequestsWaitAsWereAbandoned(t *testing.T) {
	simulate(t, oneSlot, 1, func(b *bed) {
		limit := Limit{Name: "alice", RequestsPerServer: 2, MaxWaiting: 4, Timeout: second}
		send := func(runs time.Duration, ended chan struct{}) *call {
			c := of("alice", 0, runs)
			c.Ended = ended
			b.wg.Go(func() {
				ticket := b.EnterLimit(limit, c.Request)
				defer ticket.Leave()
				if !ticket.Admitted() {
					c.err = ticket.Wait(b.t.Context(), 0)
				}
				c.decided = time.Since(b.start)
				if c.err == nil {
					time.Sleep(runs)
				}
			})
			synctest.Wait()
			return &c
		}
		abandoned := make(chan struct{})
		send(time.Hour, make(chan struct{}))
		send(time.Minute, abandoned)
		close(abandoned)
		next, further := send(second, nil), send(second, nil)
		b.expect(next, time.Minute, nil)
		b.expect(further, second, &Refusal{Reason: TimedOut})
	})
}
