package balancer

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// relayDelay is the time for a message from one data plane to another.
const relayDelay = 5 * time.Millisecond

// plane is the Picker of one data plane, and its prefixsync.Stream. It needs the clock of synctest.
type plane struct {
	*Picker
	t      *testing.T
	inbox  chan []byte
	others []*plane
	// output is that of all its calls.
	output Timing
}

// newPlanes returns data planes that hear of each other.
func newPlanes(t *testing.T, count, servers int, settings balancing.Settings) []*plane {
	all := isolatedPlanes(t, count, servers, settings)
	for _, p := range all {
		p.inbox <- nil
		go p.config.Peers.Serve(t.Context(), p) //nolint:errcheck // It ends with the test.
	}
	synctest.Wait()
	return all
}

// isolatedPlanes returns data planes without a control plane. The addresses of the servers are their indexes.
func isolatedPlanes(t *testing.T, count, servers int, settings balancing.Settings) (all []*plane) {
	for range count {
		p, mu, work := &plane{t: t, inbox: make(chan []byte, 1024), output: AfterPrompt}, new(sync.Mutex), load.NewBackend()
		config, group := Config{IsModel: true, Settings: &settings, Peers: prefixsync.NewExchange(p)}, health.NewGroup(mu, work, true)
		for i := range servers {
			address := fmt.Sprint(i)
			loads := []*load.Server{work.Server(demand.Main, address)}
			healths := group.NewServers(health.Port{Address: address, Loads: loads, Log: new(health.CallLog)})
			config.Servers = append(config.Servers, Server{Address: address, Record: NewRecords(Port{Address: address, Loads: loads, Health: healths})[0]})
		}
		p.Picker = NewSharedState(mu, work).NewPicker(config)
		for _, other := range all {
			p.others, other.others = append(p.others, other), append(other.others, p)
		}
		all = append(all, p)
	}
	return all
}

func (p *plane) Send(message []byte) error {
	time.AfterFunc(relayDelay, func() {
		for _, other := range p.others {
			other.inbox <- message
		}
	})
	return nil
}

func (p *plane) NextDelivery() (peerrelay.Delivery, error) {
	select {
	case <-p.t.Context().Done():
		return peerrelay.Delivery{}, p.t.Context().Err()
	case message := <-p.inbox:
		return peerrelay.Delivery{Peers: len(p.others), Message: message}, nil
	}
}

// call is a request at the server with an index.
type call struct {
	Target
	SentPrompt
	server int
}

// send picks a server and begins a call, as package upstream does.
func (p *plane) send(prompt *prefix.Prompt) *call {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	c := &call{server: p.Pick(&Request{Affinity: &Affinity{Prompt: prompt}}, time.Now())}
	c.Target = Target{Picker: p.Picker, Server: p.config.Servers[c.server].Record, Work: new(p.shared.load.NewWork(load.Weight{}))}
	c.Work.BeginCall(c.Server.Load)
	c.Begin(c.Target, prompt, p.output, time.Now())
	return c
}

// answer returns when the call has ended. Both times count from now.
func (c *call) answer(firstToken, whole time.Duration) {
	time.Sleep(firstToken)
	c.Computed(c.Target)
	time.Sleep(whole - firstToken)
	c.Picker.shared.mu.Lock()
	defer c.Picker.shared.mu.Unlock()
	c.End(c.Target)
	c.Work.MeasureResponseTime()
	c.Work.EndCall(true)
}

func promptOf(t *testing.T, text string) *prefix.Prompt {
	t.Helper()
	return promptOfBody(t, []byte(`{"prompt":"`+text+`"}`))
}

func promptOfBody(t *testing.T, body []byte) *prefix.Prompt {
	t.Helper()
	p, err := payload.Scan(body, "")
	if err != nil {
		t.Fatal(err)
	}
	return prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, p)
}
