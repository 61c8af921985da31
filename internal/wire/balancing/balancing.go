// Package balancing has the settings of a BackendLBPolicy as the control plane sends them to data planes. Data planes save
// them, so the names in JSON never change.
package balancing

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// The values of Settings.Type.
const (
	RoundRobin     = "RoundRobin"
	LeastRequest   = "LeastRequest"
	Random         = "Random"
	ConsistentHash = "ConsistentHash"
	PrefixAware    = "PrefixAware"
)

// The values of Settings.HashKey.
const (
	KeySourceIP = "SourceIP"
	KeyHeader   = "Header"
	KeyHostname = "Hostname"
)

// ResponsesFilter is the name of the filter whose secret is the seed for the ids of stored responses.
const ResponsesFilter = "stored-responses"

// CheckKeyFilter is the name of the filter whose secret is the API key for health checks.
const CheckKeyFilter = "health-check-key"

// Settings say how the servers of a backend are used. A zero field has the default, or turns its feature off.
type Settings struct {
	Type       string        `json:"type,omitzero"`
	HashKey    string        `json:"hashKey,omitzero"`
	HashHeader string        `json:"hashHeader,omitzero"`
	SlowStart  time.Duration `json:"slowStart,omitzero"`
	// ShortPromptsFirst is set only with the Type PrefixAware. Proxy Pods before 0.8.0 ignore it.
	ShortPromptsFirst bool `json:"shortPromptsFirst,omitzero"`

	Session     Session     `json:"session,omitzero"`
	MaxInflight int         `json:"maxInflight,omitzero"`
	HealthCheck HealthCheck `json:"healthCheck,omitzero"`
	Outliers    Outliers    `json:"outliers,omitzero"`
	Timeouts    Timeouts    `json:"timeouts,omitzero"`
	Queue       Queue       `json:"queue,omitzero"`
	// KeepAlive is the silence after which a stream gets a keep-alive. Data planes before 0.5.0 ignore it.
	KeepAlive time.Duration `json:"keepAlive,omitzero"`
	// NoQuarantine disables the quarantine of requests that crash engines. Proxy Pods before 0.9.0 ignore it.
	NoQuarantine bool `json:"noQuarantine,omitzero"`

	ConnectTimeout time.Duration `json:"connectTimeout,omitzero"`
	IdleTimeout    time.Duration `json:"idleTimeout,omitzero"`

	// PrefillDecode comes from the gatewayRef of a ModelServing, not from a policy.
	PrefillDecode *PrefillDecode `json:"prefillDecode,omitzero"`
	// Checked comes from the Pods of a model, and is set only with HealthCheck.Generate.
	Checked *Checked `json:"checked,omitzero"`
	// The sizes of the servers have two names on the wire, because released data planes watch the engines whenever they get
	// "sizing". Use SetSizes, Flag and WatchesEngines.
	Sizing *Sizing `json:"sizing,omitzero"`
	Stated *Sizing `json:"stated,omitzero"`
	// Names comes from the Pods of a model.
	Names *Names `json:"names,omitzero"`
	// Ranks comes from the Pods of a model, and is set only if some of them have data-parallel ranks.
	Ranks *Ranks `json:"ranks,omitzero"`
	// Versions and LostWorkers come from the Pods of a model. Data planes before 0.7.0 ignore them.
	Versions    *Versions    `json:"versions,omitzero"`
	LostWorkers *LostWorkers `json:"lostWorkers,omitzero"`
}

// LostWorkers has the servers whose role replica has a worker on an unreachable node, also if they have left the endpoints.
type LostWorkers struct {
	// Servers are sorted, and have the form HOST:PORT.
	Servers []string `json:"servers"`
}

// Has reports whether the server at an address has lost a worker. The LostWorkers can be nil.
func (l *LostWorkers) Has(address string) bool { return l != nil && has(l.Servers, address) }

// Sizing says how many sequences the servers run at once.
type Sizing struct {
	// Flags has the sizes that the servers' containers state, by address.
	Flags map[string]demand.Size `json:"flags,omitempty"`
}

// SetSizes sets the sizes that the servers' containers state, by address, and the result of WatchesEngines.
func (s *Settings) SetSizes(flags map[string]demand.Size, watchesEngines bool) {
	if watchesEngines {
		s.Sizing, s.Stated = &Sizing{flags}, nil
	} else {
		s.Sizing, s.Stated = nil, &Sizing{flags}
	}
}

// WatchesEngines reports whether a data plane asks the engines for their sizes, and watches whether they are full.
func (s *Settings) WatchesEngines() bool { return s.Sizing != nil }

// Flag returns the size that the container at an address states, or zero.
func (s *Settings) Flag(address string) demand.Size {
	if sizes := cmp.Or(s.Sizing, s.Stated); sizes != nil {
		return sizes.Flags[address]
	}
	return demand.Size{}
}

// Checked has the servers of a model that have served and still run. A data plane checks them also while they get no requests,
// since an engine that hangs can fail its probe. Such a server is not among the endpoints, so that no data plane of another
// release or maker can send it a request.
//
// The servers that do get requests are listed too. So a check goes on when its server leaves the endpoints, which arrive separately.
type Checked struct {
	// Servers are sorted by address. Each has only its Address and, with prefill and decode, its Role.
	Servers []Server `json:"servers"`
}

// Session keeps a client on one server.
type Session struct {
	// Name is the name of the cookie, or of the header if Header is set.
	Name   string `json:"name"`
	Header bool   `json:"header,omitzero"`
	// Lifetime is 0 without a limit. A Permanent cookie expires after the Lifetime; other cookies end with the session of the browser.
	Lifetime  time.Duration `json:"lifetime,omitzero"`
	Permanent bool          `json:"permanent,omitzero"`
	// Seed is what all data planes derive the key of the tokens from. Clients do not know it.
	Seed string `json:"seed,omitzero"`
}

// HealthCheck is a GET of Path, unless that is empty, and with Generate a request for one token.
type HealthCheck struct {
	Path               string        `json:"path"`
	Interval           time.Duration `json:"interval"`
	Timeout            time.Duration `json:"timeout"`
	HealthyThreshold   int           `json:"healthyThreshold"`
	UnhealthyThreshold int           `json:"unhealthyThreshold"`

	Generate     bool          `json:"generate,omitzero"`
	Model        string        `json:"model,omitzero"`
	ReplaceAfter time.Duration `json:"replaceAfter,omitzero"`
}

// Timeouts limit how long a stream waits for its server.
type Timeouts struct {
	FirstToken    time.Duration `json:"firstToken,omitzero"`
	BetweenTokens time.Duration `json:"betweenTokens,omitzero"`
}

// Queue lets requests wait while the servers are full.
type Queue struct {
	RequestsPerServer int           `json:"requestsPerServer"`
	MaxWaiting        int           `json:"maxWaiting"`
	Timeout           time.Duration `json:"timeout"`
	// ReservedPercent of the slots are only for priorities from ReservedFor on.
	ReservedPercent int `json:"reservedPercent,omitzero"`
	ReservedFor     int `json:"reservedFor,omitzero"`
	// FollowsEngines says that each server has the slots that its flags or its engine state. RequestsPerServer is then an estimate, for the
	// data planes before 0.4.0.
	FollowsEngines bool `json:"followsEngines,omitzero"`
}

// Outliers says when a server that fails requests is ejected.
type Outliers struct {
	// Failures is the number of failed requests in a row that ejects a server.
	Failures int `json:"failures"`
	// Interval is how long an ejected server gets no further request while the request that tests it has no result.
	Interval     time.Duration `json:"interval"`
	BaseEjection time.Duration `json:"baseEjection"`
	MaxPercent   int           `json:"maxPercent"`
}

// DefaultOutliers apply without a policy.
var DefaultOutliers = Outliers{Failures: 3, Interval: 6 * time.Second, BaseEjection: 2 * time.Second, MaxPercent: 50}

// MaxEjection is the time up to which repeated ejections grow.
func (o Outliers) MaxEjection() time.Duration { return max(o.BaseEjection, 15*o.BaseEjection) }
