package health

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/load"
)

// model is a Group whose servers have the addresses "0", "1" and so on. Only one goroutine uses it.
type model struct {
	*Group
	// next is the index of the server whose turn it is.
	next int
}

// withModel runs a test on a simulated clock.
func withModel(t *testing.T, servers int, test func(*model)) {
	t.Helper()
	synctest.Test(t, func(*testing.T) {
		work := load.NewBackend()
		m, config := &model{Group: NewGroup(new(sync.Mutex), work, true)}, Config{Outliers: balancing.DefaultOutliers}
		for i := range servers {
			address := fmt.Sprint(i)
			port := Port{Address: address, Loads: []*load.Server{work.Server(demand.Main, address)}, Log: new(CallLog)}
			config.Members = append(config.Members, Member{Server: m.NewServers(port)[0]})
		}
		m.Configure(config)
		test(m)
	})
}

// ask begins a request that runs the model. It goes to the address, unless that is empty or avoided. Then the servers take turns.
func ask(m *model, address string) *Call {
	members, now := m.config.Members, time.Now()
	i := slices.IndexFunc(members, func(s Member) bool { return s.port.Address == address })
	for i < 0 || members[i].AvoidedFor(now) != Healthy {
		i, m.next = m.next, (m.next+1)%len(members)
	}
	c := new(Call)
	c.Begin(members[i], Request{}, now)
	c.awaitsEngine = true
	return c
}

func (c *Call) address() string { return c.server.port.Address }

// giveUp ends a call as a client does that leaves after some time.
func giveUp(c *Call, after time.Duration) {
	time.Sleep(after)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	c.Broke(ctx, ctx.Err())
	c.End()
}
