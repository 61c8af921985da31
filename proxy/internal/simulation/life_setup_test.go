package simulation

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	// A call counts as hanging if it is still open hangTime after the clients have stopped beginning calls.
	hangTime = 3 * time.Minute
	// logTime is how long a proxy Pod may continue to handle a request after its client has disconnected, as it does to
	// hand a prompt over from prefill to decode.
	logTime = 3 * time.Minute
)

// setup is the scenario of one TestLives case while it is being built. The failure scenario and each feature modify it,
// and record in recipe how to reproduce their change on a cluster.
type setup struct {
	*model
	// models contains the embedded first model, followed by the other models on the same host.
	models []*model
	// neighbors are models that only compete for the audit log, so the other invariants ignore them and their requests.
	neighbors []*model
	seed      uint64
	recipe
	auditSettings
	// duration is how long the clients begin new calls, and troubleBegins is when the failure or overload starts.
	duration, troubleBegins time.Duration
	// noticed is when the proxy Pods must have detected an outage, or 0 if there is no outage. Until then,
	// docs/providers.md allows them to lose requests.
	noticed time.Duration
	// bystanders are the ordinary clients, which send little traffic. troubleClients are the clients that cause the
	// failure or overload.
	bystanders, troubleClients []*client
	// outageStep is a format string for the instruction that takes a model down on a cluster. Its argument is the
	// model's name. It is empty if there is no outage.
	outageStep string
	// gatewayRestart is when the first proxy Pod is replaced, or 0 if the Gateway does not restart.
	gatewayRestart time.Duration
}

// setup builds the test case's scenario. It creates a model with its ordinary clients, and then applies the trouble and
// the features.
func (l life) setup() *setup {
	random := l.random("setup")
	s := &setup{seed: l.seed, duration: 30 * time.Second, model: &model{
		Team: "a", Engines: 4, Slots: 4, StatedSlots: 4, NoQueue: true, PrefixAware: true, PromptsTakeTime: true,
		LoadingTime: 3 * time.Second, ListsDraining: true,
		// This makes a stream pause after its first token, as it does while an engine assembles a tool call.
		StreamInterval: 15,
	}}
	s.models = []*model{s.model}
	// At the earlier time, a model is still in its cold start, and the proxy Pods have not measured anything yet.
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
	// A client's position in the list determines its random calls. Move the idle client to the end, so that the other
	// clients' calls are the same in the control run without it.
	if i := slices.IndexFunc(s.Clients, func(c *client) bool { return c.Name == idleClient }); i >= 0 {
		s.Clients = slices.Concat(s.Clients[:i], s.Clients[i+1:], s.Clients[i:i+1])
	}
	return s
}

// chats returns the initial Forms of a client that sends chat requests. Features add more forms to any client that has
// Forms.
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

// add adds a client to the first model. It fills in defaults for the prompt, the response and the parser, allows two
// retries, and copies the first client's idle timeout. A default response takes two seconds.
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

// record contains everything that was observed in one run of a TestLives case. The invariants are checked against it
// after the run.
type record struct {
	*setup
	world *world
	// hanging contains the ordinary clients' calls that were still open at the end.
	hanging []*call
	neglect neglect
	ledger  ledger
	afterwards
	// aliasMembersWereServing contains the result of aliasMembersAreServing for each step.
	aliasMembersWereServing map[time.Duration]bool
	// lastRouted is the last time at which the proxy Pods could route requests to each engine, by IP address.
	lastRouted map[string]time.Duration
	// oldVacancies contains the old server that has been free the longest, for each step in which the rollout is held.
	oldVacancies map[time.Duration]vacancy
	wasBusy      map[serverStep]bool
	// peersAt is the number of peers that each proxy Pod has at each step. It is filled only if the Gateway restarts.
	peersAt map[time.Duration]int
}

// run runs the test case without the recovery phase at the end. That is enough for a control run, whose final state is
// not checked.
func (l life) run(t *testing.T) *record { return l.runAndThen(t, func(*record, *testing.T) {}) }

// runAndThen runs the test case until the ordinary clients' calls have ended or are considered to hang. Next, it
// disconnects all clients, and calls the function then while the simulation is still running.
func (l life) runAndThen(t *testing.T, then func(*record, *testing.T)) *record {
	r := &record{setup: l.setup(), neglect: newNeglect(), aliasMembersWereServing: map[time.Duration]bool{}, oldVacancies: map[time.Duration]vacancy{}}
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
				r.aliasMembersWereServing[w.now] = w.aliasMembersAreServing()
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

// ownDeployments returns the deployments of all models except the neighbors, which exist only to load the audit log.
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
	return slices.DeleteFunc(open, (*call).lacksUsableFallback)
}

// modelsTriedBy returns the models for which a request may have waited, according to the access log.
func (r *record) modelsTriedBy(attempt *request) (tried []*model) {
	for _, line := range r.world.log.lines[attempt.number] {
		for _, m := range r.models {
			if !m.IsStopped && (line.Cluster == m.backendName() || strings.Contains(line.Fallback, m.backendName())) {
				tried = append(tried, m)
			}
		}
	}
	return tried
}

// callsOf returns all calls of the clients with the given name.
func (r *record) callsOf(name string) (calls []*call) {
	for _, caller := range r.world.callers {
		if caller.Name == name {
			calls = append(calls, caller.calls...)
		}
	}
	return calls
}
