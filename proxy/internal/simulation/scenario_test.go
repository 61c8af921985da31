package simulation

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

const (
	// step is the simulation's unit of time. In one step, an engine without prompts to process generates one token for
	// each running sequence.
	step = 100 * time.Millisecond
	// planes is the number of proxy Pods, as in a Gateway without parameters.
	planes = 2

	// These constants repeat the defaults of Gangway's API.
	defaultMaxWaiting    = 2000
	defaultQueueTimeout  = 5 * time.Minute
	reservedForPriority  = 1
	reservedOutputTokens = 4096
)

// scenario describes one run: the models, their clients, their failures, and the settings of the proxy Pods. All times
// are relative to the start of the run.
type scenario struct {
	// FollowsEjections makes the simulation read server ejections from the proxy Pods' logs, so that the checks can
	// allow for them.
	FollowsEjections bool
	// Duration is how long the clients send requests.
	Duration time.Duration
	// BodyBudget and MaxConnections are the sizes of the pools of request body memory and connections that the teams
	// share in each proxy Pod. Zero selects the default.
	BodyBudget     int64
	MaxConnections int
	Models         []*model
	// WithoutRules turns off the adaptive rules, which react to failures and overload: measuring a server's capacity,
	// serving the newest request first, the quarantine, and ejecting servers for failures that requests may have
	// caused.
	WithoutRules bool
	// SharesPrompts lets the proxy Pods tell each other which servers they have picked. KeepsUsage turns on the access
	// log and usage tracking.
	SharesPrompts, KeepsUsage bool
	auditSettings
}

// model describes one of a team's models, with its engines, its policies, its failures and its clients.
type model struct {
	Team string
	// Name is empty for a team's first model. The team's other models have a name, and use the TokenPolicy and the
	// clients of the first model.
	Name string
	// IsNeighbor gives a named model its own host, TokenPolicy and clients. It shares only the proxy Pods with the others.
	IsNeighbor bool
	// Engines is the initial number of replicas, and Slots is how many sequences each engine can run at once. Engines
	// is 0 for a model that has scaled to zero, and is still loading when the run ends.
	Engines, Slots int
	Freezes        []freeze
	// Ranks is the number of data-parallel ranks of each engine, each with its own Slots. PrefillDecode adds a prefill
	// Pod to each engine.
	Ranks         int
	PrefillDecode bool
	// ScalesFromZero makes the model begin without engines, until a request activates it. LoadingTime overrides the
	// simulation's loadingTime.
	ScalesFromZero bool
	LoadingTime    time.Duration
	// IsStopped is true if requests do not activate a model whose Engines is 0.
	IsStopped bool
	// ListsDraining keeps an engine that is being removed in the endpoints, marked as draining, until it has finished
	// its requests.
	ListsDraining bool

	// StatedSlots is the concurrency limit in the engines' flags, while their KV caches hold only Slots sequences. If
	// it is set, the queue follows the engines' capacity instead of a fixed requestsPerServer.
	StatedSlots int
	// CacheTokens limits the total prompt and output tokens of the sequences that an engine runs at once. If it is 0,
	// only Slots limits them.
	CacheTokens     int
	PromptsTakeTime bool
	// Faster multiplies the number of prompt tokens that the engines process per pass and per step. The default is 1.
	Faster int
	// StreamInterval is the number of tokens per event, like vLLM's --stream-interval. Fewer events make a long
	// scenario run faster.
	StreamInterval int

	// MaxReplicas enables the autoscaler, with Engines as the minimum. It requires StatedSlots.
	MaxReplicas int
	// ScaleDownDelay overrides the simulation's short scaleDownDelay.
	ScaleDownDelay time.Duration
	// These failures occur at the given times. LosesNode takes down the first engine's node, Rollout replaces all
	// engines, and each of MeshRestarts resets their connections, as a service mesh restart does.
	LosesNode, Rollout time.Duration
	MeshRestarts       []time.Duration
	Outage             outage
	WorkerLoss         workerLoss
	// MinReady and HoldsOnAllErrors configure the Rollout, and Defect describes how its new version fails.
	MinReady         time.Duration
	HoldsOnAllErrors bool
	Defect           defect
	// FlakyShare is the fraction of requests that fail at random on any engine. If FlakyClient is set, only that
	// client's requests fail.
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
	// Alias, if it is set, is the model name that the clients ask for. Fallback adds a route that falls back to an
	// external provider.
	Alias    string
	Fallback bool
	// SharesHost is true if the team has several models on one host. Some calls then ask for the model FormerName, if
	// it is set.
	SharesHost bool
	FormerName string
	// SharesAlias is true if several models share the Alias, and Weight is then gatewayRef.weight. FallsBackTo is
	// gatewayRef.fallback.
	SharesAlias bool
	Weight      int32
	FallsBackTo string
	// PricesCache gives cached tokens their own price, and makes the engines report them.
	PricesCache bool
	// Prices contains the prices in the model's TokenPolicy.
	Prices spending.Prices
	// HasUsers makes each call identify an end user in one of the ways that senders lists.
	HasUsers bool
	// CacheIsolation is the value of cacheIsolation in the model's TokenPolicy, or empty.
	CacheIsolation string
	// HasParameters gives the model gatewayRef.requestParameters. MaxOutputTokens is the cap in its TokenPolicy, or 0.
	HasParameters   bool
	MaxOutputTokens int

	// TokensPerMinute is the rate limit of each client, or of all clients together if SharedLimit is set.
	TokensPerMinute int
	SharedLimit     bool
	// WaitOnLimit sets onLimit: queue. LimitSeconds overrides the default of 60 for its queueSeconds.
	WaitOnLimit  bool
	LimitSeconds int32

	Clients []*client
	// AllowedClients makes the model private to the listed clients, unless it is nil.
	AllowedClients []string
}

func (m *model) name() string { return cmp.Or(m.Name, modelName) }

func (m *model) maxWaiting() int { return cmp.Or(m.MaxWaiting, defaultMaxWaiting) }

func (m *model) queueTimeout() time.Duration { return cmp.Or(m.QueueTimeout, defaultQueueTimeout) }

// freeze is a period in which an engine accepts requests, but generates nothing.
type freeze struct {
	Engine int
	// OfPrefill freezes the engine's prefill Pod instead, if it has one. If a Pod has several ranks, only the first
	// rank freezes.
	OfPrefill   bool
	From, Until time.Duration
}

// outage is a period in which none of a model's engines serves requests. Until is 0 while the outage has no end.
type outage struct {
	Kind        outageKind
	From, Until time.Duration
}

type outageKind string

const freezes, vanishes, fails outageKind = "freezes", "vanishes", "fails"

func (o outage) isAt(now time.Duration) bool {
	return o.Kind != "" && o.From <= now && (o.Until == 0 || now < o.Until)
}

// client describes a program that calls a model: when it calls, what it sends, and how it reads responses. Clients with
// the same name have the same API key.
type client struct {
	Name            string
	Priority        int
	MaxOpenRequests int
	// BudgetTokens is the client's daily budget, and UserBudgetTokens is the daily budget of each of its users. Both
	// require KeepsUsage.
	BudgetTokens, UserBudgetTokens int
	// ListedUserTokens replaces UserBudgetTokens for the users in listedUsers.
	ListedUserTokens int
	// KeepsFreeModels gives the client the budget thriftyBudget.
	KeepsFreeModels bool
	// Planes lists the proxy Pods that the client connects to, by index. The default is the first Pod.
	Planes []int
	// Target overrides the host and the model name that the client would get from its model's targets.
	Target callTarget

	// From and Until limit when the client begins calls. The default is the whole scenario.
	From, Until time.Duration
	// The client begins AtOnce calls when it starts, and PerSecond calls each second regardless of the responses. Each
	// of its Workers makes one call after another, so that at least that many calls are open. These fields can be
	// combined.
	AtOnce, Workers int
	PerSecond       float64
	// AtRandom makes calls arrive at random with a mean rate of PerSecond, as calls from independent users do.
	AtRandom bool

	// API defaults to Chat Completions. Prompts is the length of the prompt list in a completion request, and Choices
	// is the request's n.
	API              apiPath
	Prompts, Choices int
	// Forms overrides API, Prompts, Choices and SideEffect. Each call picks one form at random.
	Forms       []form
	PromptBytes int
	// HasDistinctPrompts makes the prompts of a list differ, so that they do not share a prefix cache entry.
	HasDistinctPrompts bool
	// SystemBytes is the size of a chat's system prompt. Turns is the number of calls in a conversation, which grows by
	// PromptBytes with each call.
	SystemBytes, Turns int
	// PopularShare is the fraction of calls that all have the same body. Tenants is the number of tenants, each with
	// its own cache_salt, over which the calls are spread.
	PopularShare float64
	Tenants      int
	SendsPhoto   bool
	UsesTools    bool
	// SideEffect is the request field that gives a Responses request side effects. It is a key of sideEffects, or
	// empty.
	SideEffect string
	// RepeatsItself makes each of the Workers send the same prompt again and again.
	RepeatsItself  bool
	CrashesEngines bool
	// IsRefusedByEngines makes every engine reject the client's requests with status 400, as a content filter does.
	IsRefusedByEngines bool
	// A response has Tokens tokens, plus a random number of up to ExtraTokens.
	Tokens, ExtraTokens int
	// MedianTokens gives the completions of a prompt list log-normal lengths with this median, capped at Tokens.
	MedianTokens int
	NoMaxTokens  bool
	// MaxOutputTokens is the client's own cap in the TokenPolicy, or 0. Such a client asks for more than that.
	MaxOutputTokens int
	Stream          bool
	// ReadsSlowly makes the client ask for large events, and read them more slowly than the engine sends them.
	ReadsSlowly  bool
	AsksForUsage bool
	// InBackground makes the client create background responses. It polls each response until it is completed, and then
	// fetches it once more.
	InBackground bool
	// Parser makes the client parse and validate responses as real client software does. UsesHTTP10 makes it use
	// HTTP/1.0, as nginx does by default.
	Parser     parser
	UsesHTTP10 bool

	// Timeout is how long the client waits before it gives up on a request. Zero means no timeout.
	Timeout time.Duration
	// IdleTimeout is how long the client waits for the next byte. If it is set, the client also retries only the
	// statuses that OpenAI's SDKs retry, and obeys the headers Retry-After and X-Should-Retry as they do.
	IdleTimeout time.Duration
	Retries     int
	// StopShare is the fraction of calls that a user cancels, after a random time of up to StopWithin. These calls are
	// not retried.
	StopShare  float64
	StopWithin time.Duration
}

// form is a kind of request that a client can send. Its fields override the client's fields of the same names.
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
