package simulation

import (
	"cmp"
	"time"
)

const (
	// step is the time in which an engine generates one token for each sequence that it runs.
	step = 100 * time.Millisecond
	// planes is the number of data planes, as in a Gateway without parameters.
	planes = 2

	// These are the defaults of the API.
	defaultMaxWaiting    = 2000
	defaultQueueTimeout  = 5 * time.Minute
	reservedForPriority  = 1
	reservedOutputTokens = 4096
)

// scenario says what happens in one run. All times count from its start.
type scenario struct {
	// FollowsEjections lets the checks read the ejections in the logs of the data planes.
	FollowsEjections bool
	// Duration is how long the clients send requests.
	Duration time.Duration
	// BodyBudget and MaxConnections are the sizes of the pools that the teams share in each data plane. 0: the default.
	BodyBudget     int64
	MaxConnections int
	Models         []*model
	// WithoutRules turns off the rules that adapt to trouble: the measured size, newest first, the quarantine, and the ejection
	// of servers for which requests can be to blame.
	WithoutRules bool
	// SharesPrompts lets the data planes tell each other of their picks. KeepsUsage turns on the access log and the ledger.
	SharesPrompts, KeepsUsage bool
	auditSettings
}

// model is the model of a team, with its policies and its clients.
type model struct {
	Team string
	// Name is for the further models of a team, which have the TokenPolicy and the clients of its first model.
	Name string
	// IsNeighbor gives a named model its own host, TokenPolicy and clients. It shares only the proxy Pods with the others.
	IsNeighbor bool
	// Engines is 0 for a model that has scaled to zero, and is still loading at the end.
	Engines, Slots int
	Freezes        []freeze
	// Ranks is the number of data-parallel ranks of an engine, each with its own Slots. PrefillDecode adds a prefill Pod to each.
	Ranks         int
	PrefillDecode bool
	// Sleeps lets the model begin without engines, until a request wakes it. LoadingTime replaces that of the simulation.
	Sleeps      bool
	LoadingTime time.Duration
	// IsStopped says that no request wakes a model without Engines.
	IsStopped bool
	// ListsDraining keeps an engine that leaves among the endpoints, until it has finished its requests.
	ListsDraining bool

	// StatedSlots is the flag of engines whose caches hold only Slots. With it, the queue has no requestsPerServer.
	StatedSlots int
	// CacheTokens limits the prompts and answers that an engine runs at once. Default: only Slots do.
	CacheTokens     int
	PromptsTakeTime bool
	// Faster is how many times as many tokens of prompts its engines read in a pass. Default: 1.
	Faster int
	// StreamInterval is how many tokens an event has, as with vLLM's flag. Fewer events make a long scenario quick.
	StreamInterval int

	// MaxReplicas gives the model an autoscaler, with Engines as its minimum. It needs StatedSlots.
	MaxReplicas int
	// ScaleDownDelay replaces the short one of the simulation.
	ScaleDownDelay time.Duration
	// OldSize is the measured size that a third data plane, of 0.4.0 and without requests, goes on reporting.
	OldSize int
	// These troubles come at the given times. Rollout replaces all engines, and a restart of the mesh resets their connections.
	LosesNode, Rollout time.Duration
	MeshRestarts       []time.Duration
	Outage             outage
	WorkerLoss         workerLoss
	// MinReady, HoldsOnAllErrors and the Defect of the new version are for the Rollout.
	MinReady         time.Duration
	HoldsOnAllErrors bool
	Defect           defect
	// FlakyShare of the requests fail at random, at any engine. With FlakyClient, only that client's requests do.
	FlakyShare  float64
	FlakyClient string

	NoQueue           bool
	ReservedPercent   int
	MaxWaiting        int
	QueueTimeout      time.Duration
	PrefixAware       bool
	ShortPromptsFirst bool
	HealthCheck       bool
	KeepAlive         time.Duration
	// QuarantineOff is the period in which the BackendLBPolicy disables the quarantine.
	QuarantineOff period
	// Alias is the name that the clients ask for. Fallback adds a route with a provider in reserve.
	Alias    string
	Fallback bool
	// SharesHost says that the team has several models. Some calls then ask for FormerName, if it is set.
	SharesHost bool
	FormerName string
	// Weight is gatewayRef.weight if the model SharesAlias. FallsBackTo is gatewayRef.fallback.
	SharesAlias bool
	Weight      int32
	FallsBackTo string
	// PricesCache gives cached tokens a price of their own, and lets the engines report them.
	PricesCache bool
	// HasUsers gives each call of its clients one of the senders.
	HasUsers bool
	// CacheIsolation is empty, or the field of its TokenPolicy.
	CacheIsolation string

	// TokensPerMinute is the limit of each client, or with SharedLimit that of all together.
	TokensPerMinute int
	SharedLimit     bool
	// WaitOnLimit is onLimit: queue. LimitSeconds replaces its queueSeconds.
	WaitOnLimit  bool
	LimitSeconds int32

	Clients []*client
	// AllowedClients makes the model private.
	AllowedClients []string
}

func (m *model) name() string { return cmp.Or(m.Name, modelName) }

func (m *model) maxWaiting() int { return cmp.Or(m.MaxWaiting, defaultMaxWaiting) }

func (m *model) queueTimeout() time.Duration { return cmp.Or(m.QueueTimeout, defaultQueueTimeout) }

// freeze is a time in which an engine accepts requests, and generates nothing.
type freeze struct {
	Engine int
	// OfPrefill freezes the prefill Pod of that engine, if it has one. Of several ranks, only the first freezes.
	OfPrefill   bool
	From, Until time.Duration
}

// outage is a time in which no engine of a model answers. Until is 0 while the outage has no end.
type outage struct {
	Kind        outageKind
	From, Until time.Duration
}

type outageKind string

const freezes, vanishes, fails outageKind = "freezes", "vanishes", "fails"

func (o outage) isAt(now time.Duration) bool {
	return o.Kind != "" && o.From <= now && (o.Until == 0 || now < o.Until)
}

// client is a program that calls a model. Clients with the same name have the same API key.
type client struct {
	Name            string
	Priority        int
	MaxOpenRequests int
	// BudgetTokens is its budget for the day, and UserBudgetTokens the budget of each of its users. Both need KeepsUsage.
	BudgetTokens, UserBudgetTokens int
	// Planes are the data planes that its connections reach. Default: the first.
	Planes []int
	// Way replaces the ways of its model.
	Way way

	// From and Until limit when it begins calls. Default: the whole scenario.
	From, Until time.Duration
	// It begins AtOnce calls at the start, or PerSecond calls whatever happens, or has Workers that make one after the other.
	AtOnce, Workers int
	PerSecond       float64
	// AtRandom makes PerSecond a mean, as with independent people.
	AtRandom bool

	// API is that of chats by default. Prompts is the length of the list in a completion. Choices is n.
	API              apiPath
	Prompts, Choices int
	// Forms replace these three. Each call takes one form at random.
	Forms       []form
	PromptBytes int
	// HasDistinctPrompts keeps the prompts of a list from finding each other in a cache.
	HasDistinctPrompts bool
	// A chat has a system prompt of SystemBytes, and a conversation grows by PromptBytes in each of its Turns.
	SystemBytes, Turns int
	// PopularShare of the calls have the same body. Each call is for one of Tenants, which have their own cache_salt.
	PopularShare float64
	Tenants      int
	SendsPhoto   bool
	UsesTools    bool
	// SideEffect is empty, or a key of sideEffects.
	SideEffect string
	// RepeatsItself makes each of the Workers ask the same again and again.
	RepeatsItself  bool
	CrashesEngines bool
	// IsRefusedByEngines gives its requests status 400 at each engine, as a filter for content does.
	IsRefusedByEngines bool
	// An answer has Tokens tokens, and at random up to ExtraTokens more.
	Tokens, ExtraTokens int
	// MedianTokens gives the answers to a list log-normal lengths, up to Tokens.
	MedianTokens int
	NoMaxTokens  bool
	Stream       bool
	// ReadsSlowly asks for large events, and reads them more slowly than the engine sends them.
	ReadsSlowly  bool
	AsksForUsage bool
	// InBackground creates each response in the background, and fetches it until it has got it twice.
	InBackground bool
	// Parser makes it as strict as the software of real clients. UsesHTTP10 is what nginx does by default.
	Parser     parser
	UsesHTTP10 bool

	// Timeout is when it gives up a request. Default: never.
	Timeout time.Duration
	// IdleTimeout is how long it waits for the next byte. It then retries as OpenAI's SDKs do, and obeys the same headers.
	IdleTimeout time.Duration
	Retries     int
	// StopShare of the calls are stopped by a person, at a random time up to StopWithin. They are not retried.
	StopShare  float64
	StopWithin time.Duration
}

// form is a kind of request.
type form struct {
	API              apiPath
	Prompts, Choices int
	SideEffect       string
}

func (c *client) withForm(f form) *client {
	other := *c
	other.API, other.Prompts, other.Choices, other.SideEffect = f.API, f.Prompts, f.Choices, f.SideEffect
	return &other
}

func (c *client) api() apiPath {
	if c.Prompts > 0 {
		return completionsAPI
	}
	return cmp.Or(c.API, chatAPI)
}

func (c *client) choices() int { return max(1, c.Choices) }

func (c *client) sequences() int { return max(1, c.Prompts) * c.choices() }
