package demand

import (
	"maps"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// Interval is how often a proxy Pod sends a Report.
const Interval = time.Second

// Role distinguishes a model's prefill servers from its main servers in load reports.
type Role int

const (
	// Main is the role of the servers to which the route sends requests. In a model with prefill and decode roles,
	// these are the decode servers.
	Main Role = iota
	// Prefill is the role of the prefill servers, which get the first of a request's two calls.
	Prefill
	// Roles is the number of roles.
	Roles
)

// Requests counts the requests for the servers of one role.
type Requests struct {
	// Open is the number of requests in flight at the servers.
	Open int `json:"open,omitempty"`
	// Waiting is the number of requests that are waiting for a slot or for a cold start. It excludes requests that are
	// waiting because of their client's limits.
	Waiting int `json:"waiting,omitempty"`
	// Finished is the number of requests per second that the servers completed, averaged over about 10 seconds before
	// Open or Waiting last changed.
	Finished float64 `json:"finished,omitempty"`
	// TurnedAway is how many more requests would be open if none had been rejected by the queue, abandoned in the
	// queue, or sent to a fallback.
	TurnedAway int `json:"turnedAway,omitempty"`
	// Seconds is the typical time that a request spends at the servers. It is 0 if no request is waiting, or if no
	// request has had a response yet.
	Seconds float64 `json:"seconds,omitempty"`
}

// All returns the number of open and waiting requests.
func (r Requests) All() int { return r.Open + r.Waiting }

// Demand returns the sum of the open requests, the waiting requests and TurnedAway. TurnedAway counts the requests that
// would be open if the model had had capacity for them.
func (r Requests) Demand() int { return r.All() + r.TurnedAway }

func (r *Requests) add(other Requests) {
	r.Open += other.Open
	r.Waiting += other.Waiting
	r.Finished += other.Finished
	r.TurnedAway += other.TurnedAway
	r.Seconds = max(r.Seconds, other.Seconds)
}

// Load is the reported load and server state of one backend or model.
type Load struct {
	// Requests contains the request counts for each role, after smoothing by a Smoother.
	Requests [Roles]Requests `json:"requests,omitzero"`
	// Sequences is like Requests, but counts each request once for every sequence that it generates. It is zero if the
	// counts would be the same, so read it through InSequences.
	Sequences [Roles]Requests `json:"sequences,omitzero"`
	// ByName is the part of Demand that only some servers can serve, keyed by the requested model or adapter name. It
	// is nil while all servers serve the same names.
	ByName map[string]int `json:"byName,omitempty"`
	// Claims lists the queue slots that the requests occupy or are waiting for. It is nil if there is no queue. If the
	// requests need no slots, it is empty but not nil.
	Claims []Claim `json:"claims,omitzero"`
	// Sizes is the mean concurrency limit of a server in each role. It is zero if the proxy Pod knows nothing beyond
	// what the servers' flags specify.
	Sizes [Roles]Size `json:"sizes,omitzero"`
	// Draining counts the in-flight requests and pending KV cache transfers of each Pod that is being drained, keyed by
	// podreport.DrainKey. Zero confirms that the Pod will get no more requests. A Pod that has no requests but could
	// still get some is omitted.
	Draining map[string]int `json:"draining,omitempty"`
	// Hung is a sorted list of the servers that accept connections, but have been failing their health check for the
	// check's replaceAfter period. A proxy Pod lists the servers in the format that ParseServer reads, whereas the
	// control plane lists the servers' Pods.
	Hung []string `json:"hung,omitempty"`
	// Survey is the result of a load query. It is nil unless the Advice requested one. The function Add does not sum
	// it.
	Survey *Survey `json:"survey,omitempty"`
	// Evidence compares the failures of the new and the old revision. It is nil unless requests have failed during a
	// rollout. The function Add does not sum it.
	Evidence *revisionerrors.Evidence `json:"evidence,omitempty"`
}

// ConcernsPods reports whether the Load contains information about Pods that the manager needs: drains, hung servers, a
// load query result or rollout evidence.
func (l *Load) ConcernsPods() bool {
	return len(l.Draining)+len(l.Hung) > 0 || l.Survey != nil || l.Evidence != nil
}

// IsZero reports whether the Load contains nothing to report.
func (l *Load) IsZero() bool {
	return l.InSequences() == [Roles]Requests{} && l.Sizes == [Roles]Size{} && len(l.Claims) == 0 && !l.ConcernsPods()
}

// InSequences returns the counts for each role, with every request counted once for each sequence that it generates.
func (l *Load) InSequences() [Roles]Requests {
	if l.Sequences == [Roles]Requests{} {
		return l.Requests
	}
	return l.Sequences
}

// Demand returns the total number of open, waiting and TurnedAway sequences across all roles.
func (l *Load) Demand() (sequences int) {
	for _, r := range l.InSequences() {
		sequences += r.Demand()
	}
	return sequences
}

// SetSequences sets the Sequences field only if, for some role, the given sequences have a different Demand than the
// Requests field. Omitting them otherwise saves space, which is limited in a Lease.
func (l *Load) SetSequences(sequences [Roles]Requests) {
	for role, s := range sequences {
		if s.Demand() != l.Requests[role].Demand() {
			l.Sequences = sequences
		}
	}
}

// Report is the load that one proxy Pod observes, with zero entries omitted. It is keyed by backend when the Pod sends
// it, and by model in the Pod's Lease.
type Report map[string]Load

// OnlyRequests returns a copy of the Report that contains only request counts, slot claims and server sizes, so that it
// cannot end a drain or cause a server to be replaced. It returns nil if r is nil.
func (r Report) OnlyRequests() Report {
	requests := maps.Clone(r)
	for name, l := range r {
		requests[name] = Load{Requests: l.Requests, Sequences: l.Sequences, ByName: l.ByName, Claims: l.Claims, Sizes: l.Sizes}
	}
	return requests
}

// Stored is the state of a proxy Pod that the control plane stores in the Pod's Lease.
type Stored struct {
	// ByModel is the proxy Pod's load, keyed by model. It is nil unless the Pod has reported recently.
	ByModel Report `json:"load,omitzero"`
	// CanReport is true if the proxy Pod has ever sent a Report. Envoy never sends one.
	CanReport bool `json:"reportsLoad,omitempty"`
	// TooLarge is true if ByModel is nil because it did not fit in the Lease.
	TooLarge bool `json:"loadTooLarge,omitempty"`
	// StoreFailure is the reason why the proxy Pod cannot use Valkey for rate limits.
	StoreFailure valkeyerror.Reason `json:"storeFailure,omitempty"`
	// UsageStore describes how reliably Valkey keeps usage data.
	UsageStore valkeyerror.Usage `json:"usageStore,omitzero"`
	// RecordsKeyUse is true if the proxy Pod records the use of API keys in Valkey. It is meaningful only if CanReport
	// is true.
	RecordsKeyUse bool `json:"recordsKeyUse,omitempty"`
	// AuditLog is the state of the proxy Pod's audit log, or zero if it has none. It is meaningful only if CanReport is
	// true.
	AuditLog auditlog.State `json:"auditLog,omitzero"`
	// Awaited is true if the proxy Pod has just connected, and its first Report is not overdue yet.
	Awaited bool `json:"-"`
}
