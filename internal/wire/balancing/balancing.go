// Package balancing defines the load balancing settings that the control plane sends to proxy Pods for each backend.
// Most of them come from a BackendLBPolicy. Proxy Pods save the settings, so the JSON field names must never change.
package balancing

import (
	"cmp"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// These are the values of Settings.Type.
const (
	RoundRobin     = "RoundRobin"
	LeastRequest   = "LeastRequest"
	Random         = "Random"
	ConsistentHash = "ConsistentHash"
	PrefixAware    = "PrefixAware"
)

// These are the values of Settings.HashKey.
const (
	KeySourceIP = "SourceIP"
	KeyHeader   = "Header"
	KeyHostname = "Hostname"
)

// ResponsesFilter is the name of the filter whose secret is the seed for the IDs of stored responses in the Responses
// API.
const ResponsesFilter = "stored-responses"

// CheckKeyFilter is the name of the filter whose secret is the API key for health checks.
const CheckKeyFilter = "health-check-key"

// Settings configure how the proxy uses a backend's servers. A zero field selects the default, or disables its feature.
type Settings struct {
	Type       string        `json:"type,omitzero"`
	HashKey    string        `json:"hashKey,omitzero"`
	HashHeader string        `json:"hashHeader,omitzero"`
	SlowStart  time.Duration `json:"slowStart,omitzero"`
	// ShortPromptsFirst is set only if Type is PrefixAware.
	ShortPromptsFirst bool `json:"shortPromptsFirst,omitzero"`

	Session     Session     `json:"session,omitzero"`
	MaxInflight int         `json:"maxInflight,omitzero"`
	HealthCheck HealthCheck `json:"healthCheck,omitzero"`
	Outliers    Outliers    `json:"outliers,omitzero"`
	Timeouts    Timeouts    `json:"timeouts,omitzero"`
	Queue       Queue       `json:"queue,omitzero"`
	// KeepAlive is how long a streaming response can be silent before the proxy sends a keep-alive.
	KeepAlive time.Duration `json:"keepAlive,omitzero"`
	// NoQuarantine disables the quarantine of requests that crash engines.
	NoQuarantine bool `json:"noQuarantine,omitzero"`

	ConnectTimeout time.Duration `json:"connectTimeout,omitzero"`
	IdleTimeout    time.Duration `json:"idleTimeout,omitzero"`

	// PrefillDecode is derived from a ModelServing's gatewayRef, not from a policy.
	PrefillDecode *PrefillDecode `json:"prefillDecode,omitzero"`
	// Checked lists the servers to health-check. It is derived from the model's Pods, and is set only with
	// HealthCheck.Generate.
	Checked *Checked `json:"checked,omitzero"`
	// Sizing and Stated both carry the servers' concurrency limits. There are two fields because proxy Pods of
	// published Gangway releases monitor the engines whenever they receive the JSON key "sizing". Access the fields
	// through SetSizes, Flag and WatchesEngines.
	Sizing *Sizing `json:"sizing,omitzero"`
	Stated *Sizing `json:"stated,omitzero"`
	// Names lists the model names that each revision serves. It is derived from the model's Pods.
	Names *Names `json:"names,omitzero"`
	// Ranks is derived from the model's Pods, and is set only if some of them have data-parallel ranks.
	Ranks *Ranks `json:"ranks,omitzero"`
	// Versions and LostWorkers are derived from the model's Pods.
	Versions    *Versions    `json:"versions,omitzero"`
	LostWorkers *LostWorkers `json:"lostWorkers,omitzero"`
}

// LostWorkers lists the servers whose role replica has a worker Pod on an unreachable node, even if those servers have
// been removed from the endpoints.
type LostWorkers struct {
	// Servers is a sorted list of HOST:PORT addresses.
	Servers []string `json:"servers"`
}

// Has reports whether the server at an address has lost a worker Pod. The receiver can be nil.
func (l *LostWorkers) Has(address string) bool { return l != nil && has(l.Servers, address) }

// Sizing describes how many sequences each of a backend's servers can run concurrently.
type Sizing struct {
	// Flags maps a server's address to the concurrency limit that its container's flags specify.
	Flags map[string]demand.Size `json:"flags,omitempty"`
}

// SetSizes stores the concurrency limits that the servers' flags specify, keyed by address. It also sets the value that
// WatchesEngines returns.
func (s *Settings) SetSizes(flags map[string]demand.Size, watchesEngines bool) {
	if watchesEngines {
		s.Sizing, s.Stated = &Sizing{flags}, nil
	} else {
		s.Sizing, s.Stated = nil, &Sizing{flags}
	}
}

// WatchesEngines reports whether the proxy asks the engines for their concurrency limits, and monitors whether the
// engines are full.
func (s *Settings) WatchesEngines() bool { return s.Sizing != nil }

// Flag returns the concurrency limit that the flags of the server at an address specify, or the zero Size.
func (s *Settings) Flag(address string) demand.Size {
	if sizes := cmp.Or(s.Sizing, s.Stated); sizes != nil {
		return sizes.Flags[address]
	}
	return demand.Size{}
}

// Checked lists a model's servers that have been serving and are still running. The proxy health-checks them even while
// they get no requests, because a hung engine can fail its readiness probe. A server that fails that probe is left out
// of the endpoints, so that a proxy of another release or vendor cannot send requests to it.
//
// The servers that do get requests are listed too. The endpoints arrive in a separate update, and this lets a server's
// health check continue when the server is removed from them.
type Checked struct {
	// Servers is sorted by address. Each entry has only its Address and, for a model with prefill and decode roles, its
	// Role.
	Servers []Server `json:"servers"`
}

// Session configures session persistence, which keeps a client on one server.
type Session struct {
	// Name is the name of the cookie, or of the header if Header is set.
	Name   string `json:"name"`
	Header bool   `json:"header,omitzero"`
	// Path is the cookie's Path attribute, or empty for /.
	Path string `json:"path,omitzero"`
	// Lifetime is how long a session lasts, or 0 for no limit. A Permanent cookie expires after the Lifetime, and other
	// cookies expire when the browser session ends.
	Lifetime  time.Duration `json:"lifetime,omitzero"`
	Permanent bool          `json:"permanent,omitzero"`
	// Seed is the value from which all proxy Pods derive the key for session tokens. It is not known to clients.
	Seed string `json:"seed,omitzero"`
}

// HealthCheck configures active health checks. The proxy sends a GET request for Path, unless Path is empty. If
// Generate is set, it also sends a request that generates one token.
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

// Timeouts limit how long a streaming request waits for its first token and for each later token.
type Timeouts struct {
	FirstToken    time.Duration `json:"firstToken,omitzero"`
	BetweenTokens time.Duration `json:"betweenTokens,omitzero"`
}

// Queue configures the queue in which requests wait while all servers are full.
type Queue struct {
	RequestsPerServer int           `json:"requestsPerServer"`
	MaxWaiting        int           `json:"maxWaiting"`
	Timeout           time.Duration `json:"timeout"`
	// ReservedPercent is the percentage of slots that are reserved for requests with a priority of at least
	// ReservedFor.
	ReservedPercent int `json:"reservedPercent,omitzero"`
	ReservedFor     int `json:"reservedFor,omitzero"`
	// FollowsEngines is true if each server's number of slots comes from its flags or from its engine.
	// RequestsPerServer is then only an estimate.
	FollowsEngines bool `json:"followsEngines,omitzero"`
}

// Outliers configures outlier detection, which temporarily ejects a failing server from load balancing.
type Outliers struct {
	// Failures is the number of consecutive failed requests that ejects a server.
	Failures int `json:"failures"`
	// Interval is how long the proxy waits for the result of a test request to an ejected server before it sends that
	// server another request.
	Interval     time.Duration `json:"interval"`
	BaseEjection time.Duration `json:"baseEjection"`
	MaxPercent   int           `json:"maxPercent"`
}

// DefaultOutliers is the outlier detection that applies unless a policy configures it.
var DefaultOutliers = Outliers{Failures: 3, Interval: 6 * time.Second, BaseEjection: 2 * time.Second, MaxPercent: 50}

// MaxEjection returns the upper limit for the ejection time, which grows when a server is ejected repeatedly.
func (o Outliers) MaxEjection() time.Duration { return max(o.BaseEjection, 15*o.BaseEjection) }
