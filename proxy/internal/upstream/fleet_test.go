package upstream

import (
	"cmp"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/testing/prompts"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/relay"
	"github.com/gangway-serving/gangway/proxy/internal/engines/engine"
	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/queue"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// setup describes a fleet, and how it gets its traffic.
type setup struct {
	servers, planes int
	// balancer is a type of load balancing, boundedHashType or exactType.
	balancer string
	// slots is how many requests a server runs at once, or 0 for any number. queued says that the data planes have a queue.
	slots  int
	queued bool
	// groups divides the servers, and as many decode servers, into groups with prefill and decode. 0: there are no pairs.
	groups int
	// hardware is that of each server, or nil for prompts.Small.
	hardware *prompts.Hardware
	// The servers say how large their caches are, unless hidesSize. With showsCached, their answers have the cached tokens.
	hidesSize, showsCached bool
	// rate multiplies that of the traffic, unless it is 0. idlePlanes is how many of the data planes get none of it.
	rate       float64
	idlePlanes int
	// warmUp is how many calls at the start do not count for the times.
	warmUp     int
	unstreamed bool
	// isolated says that the data planes hear nothing of each other, as when the control plane is down.
	isolated bool
	// seed decides which data plane gets a request, and the addresses of the servers.
	seed uint64
}

func (s setup) gpus() prompts.Hardware { return *cmp.Or(s.hardware, &prompts.Small) }

// fleet is data planes with their queues and balancers, in front of simulated servers, in simulated time.
type fleet struct {
	t       *testing.T
	setup   setup
	planes  []plane
	engines map[string]*simulatedEngine
	// calls tells the exact rule what a prompt stands for.
	calls sync.Map
	// mu guards what the requests report.
	mu      sync.Mutex
	running sync.WaitGroup
	// relayed counts the bytes that the data planes have sent to the relay.
	relayed atomic.Int64
}

type plane struct {
	*Cluster
	queues *queue.Queues
}

// simulatedEngine gives a prompts.Engine slots.
type simulatedEngine struct {
	// slots has an element for each request that it runs. The others wait in the order of arrival.
	slots chan struct{}
	*prompts.Engine
}

func milliseconds(n float64) time.Duration { return time.Duration(n * float64(time.Millisecond)) }

func newFleet(t *testing.T, s setup) *fleet {
	f := &fleet{t: t, setup: s, engines: map[string]*simulatedEngine{}}
	settings := routing.Cluster{Model: true}
	if s.balancer != boundedHashType && s.balancer != exactType {
		settings.Balancing.Type = s.balancer
	}
	var servers []routing.Server
	if s.groups > 0 {
		settings.Balancing.PrefillDecode = f.addPairs()
	} else {
		for range s.servers {
			servers = append(servers, routing.Server{Address: f.addEngine()})
		}
	}
	for range s.planes {
		f.addPlane(cluster(settings, nil, servers...))
	}
	if !s.isolated && s.balancer == "" {
		f.connectPlanes()
	}
	if s.queued {
		go f.divideSlots()
	}
	return f
}

func (f *fleet) addEngine() (address string) {
	address = fmt.Sprintf("127.0.%d.%d:8000", f.setup.seed, len(f.engines)+1)
	f.engines[address] = &simulatedEngine{
		slots: make(chan struct{}, cmp.Or(f.setup.slots, 1<<30)), Engine: prompts.NewEngine(f.setup.gpus()),
	}
	return address
}

func (f *fleet) addPairs() *balancing.PrefillDecode {
	roles := &balancing.PrefillDecode{Protocol: balancing.VLLM}
	for _, role := range []string{balancing.Prefill, balancing.Decode} {
		for i := range f.setup.servers {
			roles.Servers = append(roles.Servers, balancing.Server{Address: f.addEngine(), Role: role, Group: fmt.Sprint(i % f.setup.groups)})
		}
	}
	return roles
}

func (f *fleet) addPlane(c *Cluster) {
	if f.setup.balancer == boundedHashType {
		cmp.Or(c.prefill, c).picker.UseBalancer(newBoundedHash())
	}
	if f.setup.balancer == exactType {
		cmp.Or(c.prefill, c).picker.UseBalancer(exact{f})
	}
	if computing := cmp.Or(c.prefill, c); !f.setup.hidesSize {
		for _, s := range computing.servers {
			computing.picks.DescribeCache(s.Record, prefix.Engine{Tokens: f.setup.gpus().CacheTokens})
		}
	}
	queues := queue.New(1 << 40)
	if f.setup.queued {
		queues.Configure(map[string]queue.Backend{"llm": {
			Queue:   balancing.Queue{RequestsPerServer: f.setup.slots, MaxWaiting: 1e6, Timeout: 24 * time.Hour},
			Servers: c.picker, Load: c.load,
		}})
	}
	f.planes = append(f.planes, plane{c, queues})
}

// relayDelay is the time for a message from one data plane through the control plane to another.
const relayDelay = 5 * time.Millisecond

// simulatedRelay is the peers.Stream of the data plane with the index own.
type simulatedRelay struct {
	fleet   *fleet
	own     int
	inboxes []chan []byte
}

func (f *fleet) connectPlanes() {
	inboxes := make([]chan []byte, len(f.planes))
	for i, p := range f.planes {
		inboxes[i] = make(chan []byte, 32)
		inboxes[i] <- nil
		go p.metrics.Peers().Serve(f.t.Context(), simulatedRelay{f, i, inboxes}) //nolint:errcheck // It ends with the test.
	}
}

func (r simulatedRelay) Send(message []byte) error {
	r.fleet.relayed.Add(int64(len(message)))
	time.AfterFunc(relayDelay, func() {
		for i, inbox := range r.inboxes {
			if i != r.own {
				inbox <- message
			}
		}
	})
	return nil
}

func (r simulatedRelay) NextDelivery() (relay.Delivery, error) {
	ctx := r.fleet.t.Context()
	select {
	case <-ctx.Done():
		return relay.Delivery{}, ctx.Err()
	case message := <-r.inboxes[r.own]:
		return relay.Delivery{Peers: len(r.inboxes) - 1, Message: message}, nil
	}
}

// divideSlots does the work of the control plane.
func (f *fleet) divideSlots() {
	for {
		select {
		case <-f.t.Context().Done():
			return
		case <-time.After(demand.Interval):
		}
		var reports []demand.Plane
		for i, p := range f.planes {
			reports = append(reports, demand.Plane{Name: fmt.Sprint(i), Report: p.metrics.Load().Sample()})
		}
		for i, p := range f.planes {
			p.metrics.Load().Advise(demand.Advice{"llm": demand.Advise(reports, reports[i].Name, "llm")})
		}
	}
}

// prompted is a call with what the data plane reads of its body.
type prompted struct {
	prompts.Call
	prompt   *prefix.Prompt
	size     int64
	priority int
}

func readPrompts(t testing.TB, calls []prompts.Call, chat bool) (all []prompted) {
	var text []byte
	for _, c := range calls {
		text = c.AppendBody(text[:0], chat)
		p, err := payload.Scan(text, "")
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, prompted{c, prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, p), int64(len(text)), 0})
	}
	return all
}

// served is what has become of a request.
type served struct {
	// server has generated the answer, and hits is the number of tokens that were in a cache.
	server string
	hits   int
	// firstToken counts from the arrival, also without a stream. worked is for how long the request had a slot of the engine.
	firstToken, worked time.Duration
}

func (f *fleet) serve(p plane, client string, c prompted) (s served) {
	arrived, a := time.Now(), &Delivery{cluster: p.Cluster}
	if p.prefill != nil {
		a = chatFor(f.t, p.Cluster, []byte("{}"))
	}
	a.request.Call, a.request.Prompt = &engine.Call{Streams: !f.setup.unstreamed}, nil
	if p.picker.UsesPrompts() {
		a.request.Prompt = c.prompt
		f.calls.Store(c.prompt, c.Call)
	}
	if f.setup.queued {
		a.request.Ticket = p.queues.Enter("llm", queue.Request{Client: client, Priority: c.priority, Slot: true, TextSize: int(c.size), Affinity: picking.Affinity{Prompt: a.request.Prompt}})
		defer a.request.Ticket.Leave()
		if !a.request.Ticket.Admitted() {
			if err := a.request.Ticket.Wait(f.t.Context(), c.size); err != nil {
				f.t.Error(err)
			}
		}
	}
	l, err := a.leaseNext(a.sender(), a.serverOfQueue())
	if err != nil {
		f.t.Error(err)
		return s
	}
	defer l.release()
	slots := f.engines[l.Address].slots
	slots <- struct{}{}
	defer func() { <-slots }()

	started := time.Now()
	call := c.Call
	if l.prefill != nil {
		call.Output = 1
	}
	sequence := f.engines[cmp.Or(l.prefill, l).Address].Accept(call)
	<-sequence.FirstToken
	s.hits, s.firstToken = sequence.Cached, time.Since(arrived)
	if l.prefill != nil {
		l.prefill.Worked()
		l.prefill.release()
		sequence = f.engines[l.Address].Accept(prompts.Call{Output: c.Output}) // The hand-over is not simulated.
	}
	if a.request.Call.Streams {
		l.Worked()
	}
	<-sequence.End
	l.Worked()
	usage := prefix.Usage{Input: int64(c.Tokens()), Output: int64(c.Output)}
	if f.setup.showsCached {
		usage.Cached = int64(s.hits)
	}
	a.NoteUsage(usage)
	s.server, s.worked = l.Address, time.Since(started)
	return s
}
