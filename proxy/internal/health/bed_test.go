package health

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/requestquarantine"
)

// model is a Group whose servers have the addresses "0", "1" and so on. Only one goroutine begins calls.
type model struct {
	*Group
	t *testing.T
	// members are all servers, also those that a test has removed.
	members []ConfiguredServer
	records *requestquarantine.Records
	// next is the index of the server whose turn it is.
	next int
}

// line answers the data plane's own questions to one server.
type line struct {
	mu sync.Mutex
	// err is nil unless all questions fail.
	err error
	// answer returns the status and the body for a request, or 0 for no answer. Without it, all paths have the status 404.
	answer func(*http.Request) (int, string)
}

func (m *model) lineOf(s *Server) *line { return s.port.Client.(*line) }

func (l *line) set(change func(*line)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change(l)
}

func (l *line) Send(r *http.Request) (*http.Response, error) {
	status, text, err := http.StatusNotFound, "", error(nil)
	l.set(func(l *line) {
		if err = l.err; l.answer != nil {
			status, text = l.answer(r)
		}
	})
	if status == 0 {
		<-r.Context().Done()
		err = r.Context().Err()
	}
	if err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(text))}, nil
}

func (l *line) SendWithoutKey(r *http.Request) (*http.Response, error) { return l.Send(r) }
func (*line) Connect(context.Context) error                            { return nil }
func (*line) CloseIdle()                                               {}

// withModel runs a test on a simulated clock.
func withModel(t *testing.T, servers int, test func(*model)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		work := load.NewBackend()
		m, config := &model{Group: NewGroup(new(sync.Mutex), work, true), t: t, records: requestquarantine.NewRecords(nil, requestquarantine.IsolationTime)}, Config{
			Outliers: balancing.DefaultOutliers, Watch: WatchSettings{Period: MinWatchPeriod},
		}
		for i := range servers {
			address := fmt.Sprint(i)
			port := Port{Address: address, Loads: []*load.Server{work.Server(demand.Main, address)}, Log: new(CallLog), Client: &line{}}
			config.Servers = append(config.Servers, ConfiguredServer{Server: m.NewServers(port)[0]})
		}
		m.members = config.Servers
		m.Configure(config)
		test(m)
	})
}

// ask begins a request that runs the model. It goes to the address, unless that is empty or avoided. Then the servers take turns.
func ask(m *model, address string) *Call {
	m.mu.Lock()
	defer m.mu.Unlock()
	members, now := m.config.Servers, time.Now()
	i := slices.IndexFunc(members, func(s ConfiguredServer) bool { return s.port.Address == address })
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
