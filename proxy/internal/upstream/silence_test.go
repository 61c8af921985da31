package upstream

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// ask leases a server for a request that runs the model: the one with the address, unless that is avoided.
func ask(c *Cluster, address string) *lease {
	a := &Attempts{}
	for _, s := range c.servers {
		if s.Address == address {
			a.SessionServer = s.id
		}
	}
	l, _ := c.pick(a)
	l.awaitsEngine = true
	return l
}

// giveUp ends a lease as a client does that leaves after some time.
func giveUp(l *lease, after time.Duration) {
	time.Sleep(after)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	l.judge(ctx, nil, ctx.Err())
	l.release()
}

func withModel(t *testing.T, servers int, test func(*Cluster)) {
	t.Helper()
	synctest.Test(t, func(*testing.T) { test(cluster(routing.Cluster{Model: true}, nil, numbered(servers)...)) })
}

func TestWhenAServerIsSilent(t *testing.T) {
	for name, tc := range map[string]struct {
		before  func(c *Cluster, l *lease)
		waits   time.Duration
		ejected int
	}{
		"it sends nothing":            {func(*Cluster, *lease) {}, time.Second, 1},
		"the client changes its mind": {func(*Cluster, *lease) {}, minPatience - 1, 0},
		"the request runs no model":   {func(_ *Cluster, l *lease) { l.awaitsEngine = false }, time.Minute, 0},
		"it answers others":           {func(c *Cluster, _ *lease) { time.Sleep(10 * time.Second); ask(c, "0").Worked() }, 20 * time.Second, 0},
		"it stops amid its streams": {func(c *Cluster, l *lease) {
			time.Sleep(time.Minute)
			l.Worked()
			time.Sleep(time.Millisecond)
			ask(c, "0").Worked()
		}, time.Second, 1},
	} {
		withModel(t, 3, func(c *Cluster) {
			l := ask(c, "0")
			tc.before(c, l)
			giveUp(l, tc.waits)
			if c.ejected() != tc.ejected || (ask(c, "0").Address != "0") != (tc.ejected == 1) {
				t.Errorf("%s: %d servers are ejected", name, c.ejected())
			}
		})
	}
}

func TestALongPromptEndsTheEjectionWithItsFirstToken(t *testing.T) {
	withModel(t, 3, func(c *Cluster) {
		patient := ask(c, "0")
		giveUp(ask(c, "0"), time.Second)
		patient.answered()
		if c.ejected() != 1 {
			t.Error("headers have ended the ejection")
		}
		patient.Worked()
		if c.ejected() != 0 || c.servers[0].state.streak != 0 {
			t.Error("the server is still avoided")
		}
	})
}

func TestASilentServerIsTriedAgain(t *testing.T) {
	withModel(t, 3, func(c *Cluster) {
		first := silentEjections * balancing.DefaultOutliers.BaseEjection
		expect := func(after time.Duration, probed bool) *lease {
			t.Helper()
			time.Sleep(after)
			l := ask(c, "0")
			if (l.Address == "0") != probed {
				t.Fatalf("after %s a request went to server %s", after, l.Address)
			}
			return l
		}
		giveUp(ask(c, "0"), time.Second)
		expect(first-1, false)
		// The API server answers this one alone.
		list := expect(1, true)
		list.awaitsEngine = false
		list.answered()
		list.succeeded()
		list.release()

		probe := expect(0, true)
		expect(2*balancing.DefaultOutliers.Interval, false)
		giveUp(probe, 0)
		expect(2*first-1, false)
		expect(1, true).Worked()
		expect(0, true)
	})
}

func TestAnEjectionWithoutATrialExpires(t *testing.T) {
	withModel(t, 2, func(c *Cluster) {
		giveUp(ask(c, "0"), time.Second)
		time.Sleep(time.Hour)
		giveUp(ask(c, "1"), time.Second)
		if ask(c, "1").Address != "0" {
			t.Error("the retry goes to the silent server")
		}
	})
}

func TestAPickerDoesNotLeadToASilentServer(t *testing.T) {
	withModel(t, 2, func(c *Cluster) {
		giveUp(ask(c, "0"), time.Second)
		if l, _ := c.pick(&Attempts{Preferred: []string{"0"}}); l.Address != "1" {
			t.Error("the retry goes to the silent server")
		}
	})
}

func TestAnImpatientClientEjectsAtMostHalf(t *testing.T) {
	for servers := 1; servers <= 5; servers++ {
		withModel(t, servers, func(c *Cluster) {
			for range 20 {
				giveUp(ask(c, ""), time.Second)
			}
			if c.ejected() != servers/2 {
				t.Errorf("%d of %d servers are ejected", c.ejected(), servers)
			}
		})
	}
}
