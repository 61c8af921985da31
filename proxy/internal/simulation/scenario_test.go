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
	// Duration is how long the clients send requests.
	Duration time.Duration
	// BodyBudget and MaxConnections are the sizes of the pools that the teams share in each data plane. 0: the default.
	BodyBudget     int64
	MaxConnections int
	Models         []*model
}

// model is the model of a team, with its policies and its clients.
type model struct {
	Team string
	// Engines is 0 for a model that has scaled to zero, and is still loading at the end.
	Engines, Slots int
	Freezes        []freeze

	// StatedSlots is the flag of engines whose caches hold only Slots. With it, the queue has no requestsPerServer.
	StatedSlots int

	NoQueue         bool
	ReservedPercent int
	MaxWaiting      int
	QueueTimeout    time.Duration
	PrefixAware     bool
	HealthCheck     bool

	// TokensPerMinute is the limit of each client, or with SharedLimit that of all together.
	TokensPerMinute int
	SharedLimit     bool
	// WaitOnLimit is onLimit: queue.
	WaitOnLimit bool

	Clients []*client
}

func (m *model) maxWaiting() int { return cmp.Or(m.MaxWaiting, defaultMaxWaiting) }

func (m *model) queueTimeout() time.Duration { return cmp.Or(m.QueueTimeout, defaultQueueTimeout) }

// freeze is a time in which an engine accepts requests, and generates nothing.
type freeze struct {
	Engine      int
	From, Until time.Duration
}

// client is a program that calls a model. Clients with the same name have the same API key.
type client struct {
	Name            string
	Priority        int
	MaxOpenRequests int
	// Planes are the data planes that its connections reach. Default: the first.
	Planes []int

	// From and Until limit when it begins calls. Default: the whole scenario.
	From, Until time.Duration
	// It begins AtOnce calls at the start, or PerSecond calls whatever happens, or has Workers that make one after the other.
	AtOnce, Workers int
	PerSecond       float64

	// Prompts is the length of the list in a completion, or 0 for a chat. Choices is its n.
	Prompts, Choices int
	PromptBytes      int
	// An answer has Tokens tokens, and at random up to ExtraTokens more.
	Tokens, ExtraTokens int
	NoMaxTokens         bool
	Stream              bool
	// ReadsSlowly asks for large events, and reads them more slowly than the engine sends them.
	ReadsSlowly bool

	// Timeout is when it gives up a request. Default: never.
	Timeout time.Duration
	Retries int
}

func (c *client) choices() int { return max(1, c.Choices) }

func (c *client) sequences() int { return max(1, c.Prompts) * c.choices() }
