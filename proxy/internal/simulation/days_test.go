package simulation

import "time"

// day is an ordinary workload for TestOrdinaryDays. It may include a trouble: a failure or a load of the kind that
// every cluster sees occasionally.
type day struct {
	name   string
	length time.Duration
	// model returns the model and its clients, without the trouble.
	model func() *model
	// trouble adds a failure or a load to the model, which is over at troubleEnds. Unless length is set, the run then
	// continues until the test has checked for lasting effects.
	trouble     func(*model)
	troubleEnds time.Duration
	// needsReplicas is true if the trouble is a load for which the adaptive rules are expected to add replicas.
	needsReplicas bool
	// hasOnlyLists is true if the model's only traffic is one prompt list at a time.
	hasOnlyLists bool
	// hasBacklog is true if the last client is a batch job that keeps more requests open than the engines can prefill,
	// for the whole run.
	hasBacklog bool
	// isMain is true if the workload also runs with -short.
	isMain bool
}

const troubleBegins, jobEnds = 20 * time.Second, 90 * time.Second

// onVLLM returns a model with `queue: {}` and the given number of engines, each of which runs up to slots sequences at
// once.
func onVLLM(engines, slots int, clients ...*client) *model {
	return &model{
		Engines: engines, Slots: slots, StatedSlots: slots, PromptsTakeTime: true, StreamInterval: 20, PrefixAware: true, Clients: clients,
	}
}

// autoscaled enables the autoscaler for a model, which can then grow from its initial engines to maxReplicas.
func autoscaled(maxReplicas int, m *model) *model {
	m.MaxReplicas = maxReplicas
	return m
}

// chatUI returns a client that serves many users with one API key. A response takes about 5 seconds.
func chatUI(perSecond float64) *client {
	return &client{
		Name: "chat", Planes: bothPlanes, PerSecond: perSecond, AtRandom: true, PromptBytes: 200, Tokens: 30, ExtraTokens: 40, Stream: true,
		PopularShare: 0.3, StopShare: 0.05, StopWithin: 3 * time.Second,
	}
}

// agents returns a client whose workers each hold long conversations about a document of 2,000 tokens.
func agents(workers int) *client {
	return &client{
		Name: "agents", Planes: bothPlanes, Workers: workers, SystemBytes: 8000, PromptBytes: 200, Turns: 20, Tokens: 20, ExtraTokens: 40,
		Stream: true, Retries: 2,
	}
}

// classification returns a batch job that sends documents of 2,000 tokens and asks for one output token. An engine runs
// only one or two of these requests at once.
func classification(workers int, from, until time.Duration) *client {
	return &client{Name: "job", Planes: bothPlanes, From: from, Until: until, Workers: workers, PromptBytes: 8000, Tokens: 1}
}

// evaluation returns a client that sends a list of prompts every 50 seconds.
func evaluation(stream bool) *client {
	return &client{Name: "evaluation", PerSecond: 0.02, Prompts: 128, PromptBytes: 40, Tokens: 128, MedianTokens: 20, Stream: stream}
}

func from(begin time.Duration, c *client) *client {
	c.From = begin
	return c
}

// named sets a client's name, which also selects its API key.
func named(name string, c *client) *client {
	c.Name = name
	return c
}

func withClient(c func() *client) func(*model) {
	return func(m *model) { m.Clients = append(m.Clients, c()) }
}

// fullChat returns a saturated model on which each chat request waits for about 3 seconds.
func fullChat(others ...*client) *model {
	people := &client{Name: "chat", Planes: bothPlanes, Workers: 16, Tokens: 8, ExtraTokens: 4, Stream: true, PopularShare: 0.3}
	return &model{Engines: 1, Slots: 4, QueueTimeout: 35 * time.Second, StreamInterval: 20, Clients: append(others, people)}
}

var days = []day{
	{
		name: "a chat UI", length: 2 * time.Minute,
		model: func() *model { return autoscaled(8, onVLLM(2, 32, chatUI(6))) },
	},
	{
		name: "people press Stop in a full chat UI", length: 90 * time.Second, isMain: true,
		model: func() *model {
			return fullChat(&client{Name: "chat", Planes: bothPlanes, From: 3 * time.Second, PerSecond: 0.2, Tokens: 10, Stream: true, StopShare: 1, StopWithin: 3 * time.Second})
		},
	},
	{
		name: "agents", length: 3 * time.Minute,
		model: func() *model { return autoscaled(8, onVLLM(2, 32, agents(40))) },
	},
	{
		name: "an editor cancels most completions", length: 90 * time.Second,
		model: func() *model {
			editor := &client{
				Name: "editor", Planes: bothPlanes, PerSecond: 8, AtRandom: true, PromptBytes: 400, Tokens: 8, ExtraTokens: 8, Stream: true,
				StopShare: 0.8, StopWithin: 800 * time.Millisecond,
			}
			return autoscaled(8, onVLLM(2, 32, editor, chatUI(3)))
		},
	},
	{
		name: "an editor beside a full chat UI", length: 3 * time.Minute,
		model: func() *model {
			return fullChat(&client{Name: "editor", Planes: bothPlanes, PerSecond: 2, Tokens: 3, Stream: true, StopShare: 0.6, StopWithin: 500 * time.Millisecond})
		},
	},
	{
		name: "a large batch, and then agents", length: 4 * time.Minute,
		model: func() *model {
			return autoscaled(4, onVLLM(1, 32, classification(100, 0, time.Minute), from(75*time.Second, agents(20))))
		},
	},
	{
		name: "a small batch, and then agents", length: 6 * time.Minute, troubleEnds: jobEnds, needsReplicas: true,
		model:   func() *model { return autoscaled(16, onVLLM(1, 64, from(jobEnds, agents(24)))) },
		trouble: withClient(func() *client { return classification(12, 0, jobEnds) }),
	},
	{
		name: "a batch, and at once a chat UI", troubleEnds: jobEnds, needsReplicas: true,
		model:   func() *model { return autoscaled(8, onVLLM(1, 64, from(jobEnds, chatUI(4)))) },
		trouble: withClient(func() *client { return classification(12, 0, jobEnds) }),
	},
	{
		name: "a batch beside a chat UI of a higher priority", troubleEnds: jobEnds, needsReplicas: true,
		model: func() *model {
			chat := chatUI(4)
			chat.Priority = 1
			return autoscaled(8, onVLLM(1, 64, chat))
		},
		trouble: withClient(func() *client { return classification(12, 0, jobEnds) }),
	},
	{
		name: "a batch alone", length: 90 * time.Second, hasBacklog: true,
		model: func() *model { return onVLLM(1, 64, classification(12, 0, 0)) },
	},
	{
		name: "a batch beside a chat UI", length: 90 * time.Second, hasBacklog: true, isMain: true,
		model: func() *model { return onVLLM(1, 64, chatUI(1), classification(12, 0, 0)) },
	},
	{
		name: "a batch beside three chat UIs", length: 90 * time.Second, hasBacklog: true,
		model: func() *model {
			return onVLLM(1, 64, chatUI(0.4), named("support", chatUI(0.4)), named("sales", chatUI(0.4)), classification(12, 0, 0))
		},
	},
	{
		name: "a batch beside two chat UIs on two engines", length: 90 * time.Second, hasBacklog: true,
		model: func() *model {
			return onVLLM(2, 64, chatUI(1), named("support", chatUI(1)), classification(24, 0, 0))
		},
	},
	{
		name: "a batch and a chat UI behind one key", length: 90 * time.Second, hasBacklog: true,
		model: func() *model { return onVLLM(1, 64, chatUI(1), named("chat", classification(12, 0, 0))) },
	},
	{
		name: "a batch beside agents", length: 90 * time.Second, hasBacklog: true,
		model: func() *model { return onVLLM(1, 64, agents(16), classification(12, 0, 0)) },
	},
	{
		name: "a batch, and then a quiet night", troubleEnds: jobEnds, needsReplicas: true,
		model:   func() *model { return autoscaled(8, onVLLM(1, 64, from(jobEnds+healingTime, agents(40)))) },
		trouble: withClient(func() *client { return classification(12, 0, jobEnds) }),
	},
	{
		name: "lists", length: 150 * time.Second, hasOnlyLists: true, isMain: true,
		model: func() *model { return onVLLM(1, 32, evaluation(false)) },
	},
	{
		name: "streamed lists", length: 150 * time.Second, hasOnlyLists: true,
		model: func() *model { return onVLLM(2, 32, evaluation(true)) },
	},
	{
		name: "lists beside a chat UI", length: 150 * time.Second,
		model: func() *model { return onVLLM(2, 32, evaluation(false), chatUI(3)) },
	},
	{
		name: "photos", length: 2 * time.Minute,
		model: func() *model {
			album := chatUI(2)
			album.Name, album.SendsPhoto, album.PopularShare = "album", true, 0
			return autoscaled(8, onVLLM(2, 32, album, chatUI(2)))
		},
	},
	{
		name: "tenants with a cache_salt", length: 2 * time.Minute,
		model: func() *model {
			tenants := chatUI(4)
			tenants.SystemBytes, tenants.Tenants = 4000, 12
			return autoscaled(8, onVLLM(2, 32, tenants))
		},
	},
	{
		name: "a node is lost", troubleEnds: troubleBegins + nodeTimeout + loadingTime,
		model:   func() *model { return autoscaled(8, onVLLM(3, 32, chatUI(4))) },
		trouble: func(m *model) { m.LosesNode = troubleBegins },
	},
	{
		name: "a rollout", troubleEnds: troubleBegins + 2*loadingTime + 2*time.Second,
		model:   func() *model { return autoscaled(8, onVLLM(2, 32, agents(24), chatUI(1))) },
		trouble: func(m *model) { m.Rollout = troubleBegins },
	},
	{
		name: "a mesh resets connections", troubleEnds: troubleBegins + 10*time.Second,
		model: func() *model {
			m := autoscaled(8, onVLLM(3, 32, chatUI(4)))
			m.PrefixAware = false
			return m
		},
		trouble: func(m *model) { m.MeshRestarts = []time.Duration{troubleBegins, troubleBegins + 10*time.Second} },
	},
	{
		name: "a request crashes two engines", troubleEnds: troubleBegins + 2*restartTime, isMain: true,
		model: func() *model {
			m := onVLLM(2, 64, &client{Name: "survey", Planes: bothPlanes, Workers: 24, RepeatsItself: true, Tokens: 50, ExtraTokens: 20})
			m.PrefixAware = false
			return m
		},
		trouble: withClient(func() *client {
			return &client{Name: "crasher", From: troubleBegins, AtOnce: 1, Tokens: 50, CrashesEngines: true}
		}),
	},
	{
		name: "an engine stands still", troubleEnds: troubleBegins + 25*time.Second,
		model:   func() *model { return autoscaled(8, onVLLM(2, 32, chatUI(4))) },
		trouble: standStill,
	},
	{
		name: "the only engine stands still while agents begin", troubleEnds: troubleBegins + 25*time.Second,
		model:   func() *model { return autoscaled(8, onVLLM(1, 64, from(troubleBegins-step, agents(24)))) },
		trouble: standStill,
	},
	{
		name: "a full engine stands still until people give up", length: 5 * time.Minute, troubleEnds: troubleBegins + 25*time.Second,
		model: func() *model {
			m := fullChat()
			m.Clients[0].Timeout, m.Clients[0].Retries = 15*time.Second, 2
			return m
		},
		trouble: standStill,
	},
}

func standStill(m *model) {
	m.Freezes = []freeze{{From: troubleBegins, Until: troubleBegins + 25*time.Second}}
}
