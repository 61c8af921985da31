package simulation

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	// A call hangs if it is still open hangTime after the last call has begun.
	hangTime = 3 * time.Minute
	// logTime is how long a data plane may go on with a request whose client has left, as it does for a hand-over.
	logTime = 3 * time.Minute
)

// setup is the scenario of a life, with the steps that give the same on a cluster.
type setup struct {
	*model
	// models has that first model, and then the further models of its host.
	models []*model
	// neighbors only compete for the audit log, so the other promises ignore them and their requests.
	neighbors []*model
	seed      uint64
	recipe
	auditSettings
	// duration is how long the clients begin calls.
	duration, troubleBegins time.Duration
	// noticed is 0, or when the data planes must have found an outage. Until then, docs/providers.md lets them lose requests.
	noticed time.Duration
	// bystanders are the clients that ask for little, and troubleClients those that cause the trouble.
	bystanders, troubleClients []*client
	// outageStep is empty, or says how a person takes down the model whose name is its argument.
	outageStep string
	// gatewayRestart is when the first proxy Pod is replaced, or 0 if the Gateway does not restart.
	gatewayRestart time.Duration
}

// setup returns a model with its ordinary clients, and then adds the trouble and the features.
func (l life) setup() *setup {
	random := l.random("setup")
	s := &setup{seed: l.seed, duration: 30 * time.Second, model: &model{
		Team: "a", Engines: 4, Slots: 4, StatedSlots: 4, NoQueue: true, PrefixAware: true, PromptsTakeTime: true,
		LoadingTime: 3 * time.Second, ListsDraining: true,
		// So a stream pauses after its first token, as it does while an engine collects the call of a tool.
		StreamInterval: 15,
	}}
	s.models = []*model{s.model}
	// The earlier time is while a model wakes, and before a data plane has measured anything.
	s.troubleBegins = pick(random, 2*time.Second, 8*time.Second)
	s.addBystander(&client{Name: "chat", PerSecond: 0.4, AsksForUsage: true, Forms: chats()})
	s.addBystander(&client{Name: "app", PerSecond: 0.4, Forms: chats()})
	s.addBystander(&client{Name: "nginx", PerSecond: 0.4, UsesHTTP10: true, AsksForUsage: oneIn(random, 2), Forms: chats()})
	s.addBystander(&client{Name: "dify", PerSecond: 0.2, Parser: difyParser})
	s.addBystander(&client{Name: "go", PerSecond: 0.2, Parser: goParser})
	l.trouble.cause(s, l.random("trouble"))
	for _, f := range l.features {
		f.add(s, l.random(f.name))
	}
	for _, m := range s.models {
		if m.Outage.Kind != "" {
			s.at(m.Outage.From, s.outageStep, m.name())
		}
	}
	// The place of a client decides its calls, which must be the same in the twin without the idle client.
	if i := slices.IndexFunc(s.Clients, func(c *client) bool { return c.Name == idleClient }); i >= 0 {
		s.Clients = slices.Concat(s.Clients[:i], s.Clients[i+1:], s.Clients[i:i+1])
	}
	return s
}

// chats returns the Forms of a client to which features add further forms.
func chats() []form { return []form{{API: chatAPI}} }

func (s *setup) alsoSend(f form) {
	for _, c := range s.Clients {
		if c.Forms != nil {
			c.Forms = append(c.Forms, f)
		}
	}
}

func (s *setup) addBystander(c *client) {
	c.From = time.Duration(len(s.bystanders)) * 7 * step
	s.bystanders = append(s.bystanders, s.add(c))
}

func (s *setup) addTroubleClient(c *client) {
	c.From = cmp.Or(c.From, s.troubleBegins)
	s.troubleClients = append(s.troubleClients, s.add(c))
}

// add gives a client the usual answers, and the patience of the others. An answer takes two seconds.
func (s *setup) add(c *client) *client {
	c.Tokens, c.PromptBytes, c.Parser = cmp.Or(c.Tokens, 20), cmp.Or(c.PromptBytes, 200), cmp.Or(c.Parser, strictParser)
	c.IdleTimeout, c.Retries = 2*time.Minute, 2
	if len(s.Clients) > 0 {
		c.IdleTimeout = s.Clients[0].IdleTimeout
	}
	s.Clients = append(s.Clients, c)
	return c
}

func (s *setup) client(name string) *client {
	return s.Clients[slices.IndexFunc(s.Clients, func(c *client) bool { return c.Name == name })]
}

// record is what has happened in one run of a life.
type record struct {
	*setup
	world *world
	// hanging are the calls of bystanders that were still open at the end.
	hanging []*call
	neglect neglect
	ledger  ledger
	afterwards
	// sharersWereServing has the result of sharersAreServing for each step.
	sharersWereServing map[time.Duration]bool
	// lastRouted has the last time at which the data planes had each address.
	lastRouted map[string]time.Duration
	// oldVacancies has an entry for each step in which the rollout is held.
	oldVacancies map[time.Duration]vacancy
	wasBusy      map[serverStep]bool
	// peersAt is the number of other proxy Pods that each Pod has, at each step of a life with a restart.
	peersAt map[time.Duration]int
}

// run is for a twin, of which nobody asks what is left afterwards.
func (l life) run(t *testing.T) *record { return l.runAndThen(t, func(*record, *testing.T) {}) }

// runAndThen lets the clients begin their calls, and calls then when the bystanders have ended theirs.
func (l life) runAndThen(t *testing.T, then func(*record, *testing.T)) *record {
	r := &record{setup: l.setup(), neglect: newNeglect(), sharersWereServing: map[time.Duration]bool{}, oldVacancies: map[time.Duration]vacancy{}}
	r.lastRouted, r.wasBusy = map[string]time.Duration{}, map[serverStep]bool{}
	r.peersAt = map[time.Duration]int{}
	s := &scenario{Duration: r.duration, Models: slices.Concat(r.models, r.neighbors), SharesPrompts: true, KeepsUsage: true, auditSettings: r.auditSettings}
	r.world = simulate(t, s, l.seed, func(t *testing.T, w *world) {
		r.world = w
		d := w.deployments[0]
		for w.now < r.duration || len(r.hanging) > 0 && w.now < r.duration+hangTime {
			if w.now%time.Second == 0 {
				w.manage(t)
			}
			if r.gatewayRestart > 0 && w.now >= r.gatewayRestart {
				w.continueRestart(t)
			}
			w.sendRequests(t)
			w.settled(func() {
				r.neglect.watch(r.ownDeployments(), w.now)
				r.watchOldServers(d, w.now)
				r.sharersWereServing[w.now] = w.sharersAreServing()
				r.noteRoutedEngines(w)
				r.noteBusyServers(w)
				d.forgetChecked()
				r.hanging = r.openCalls()
			})
			w.generate()
		}
		w.letClientsLeave()
		w.awaitLog()
		then(r, t)
		w.awaitLog()
		r.ledger = w.readLedger()
	})
	return r
}

// ownDeployments leaves out the neighbors.
func (r *record) ownDeployments() []*deployment { return r.world.deployments[:len(r.models)] }

func (w *world) awaitLog() {
	for end := w.now + logTime; w.log.requests() < len(w.requests) && w.now < end; {
		w.generate()
	}
}

func (r *record) openCalls() (open []*call) {
	for _, caller := range r.world.callers {
		if slices.Contains(r.bystanders, caller.client) {
			open = append(open, caller.active...)
		}
	}
	return slices.DeleteFunc(open, (*call).hasNoStandIn)
}

// modelsTriedBy returns the models at which a request can have waited, according to the access log.
func (r *record) modelsTriedBy(try *request) (tried []*model) {
	for _, line := range r.world.log.lines[try.number] {
		for _, m := range r.models {
			if !m.IsStopped && (line.Cluster == m.backendName() || strings.Contains(line.Fallback, m.backendName())) {
				tried = append(tried, m)
			}
		}
	}
	return tried
}

// callsOf returns all calls of a client.
func (r *record) callsOf(name string) (calls []*call) {
	for _, caller := range r.world.callers {
		if caller.Name == name {
			calls = append(calls, caller.calls...)
		}
	}
	return calls
}
