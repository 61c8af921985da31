package demand

import (
	"maps"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/revisionerrors"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// Interval is the time between two Reports of a data plane.
const Interval = time.Second

// Role says which servers of a model a request needs.
type Role int

const (
	// Main is the role that gets the requests of the route: with prefill and decode, it is decode.
	Main Role = iota
	// Prefill gets the first of two calls.
	Prefill
	// Roles is their number.
	Roles
)

// Requests are those of one role.
type Requests struct {
	// Open requests are at a server.
	Open int `json:"open,omitempty"`
	// Waiting requests wait for a slot, or for the model to wake. Those that wait for a limit of their client do not count.
	Waiting int `json:"waiting,omitempty"`
	// Finished is how many requests left the servers in a second, in about the 10 seconds before Open or Waiting last changed.
	Finished float64 `json:"finished,omitempty"`
	// TurnedAway is how many more requests would be open if none had been refused by the queue, been given up in it, or gone to
	// a fallback. Releases before 0.4.0 do not report it.
	TurnedAway int `json:"turnedAway,omitempty"`
	// Seconds is the usual time of a request at the servers. It is 0 if no request waits, if none has been answered yet, and
	// in the reports of releases before 0.4.0.
	Seconds float64 `json:"seconds,omitempty"`
}

// All returns the number of requests that are in the data planes.
func (r Requests) All() int { return r.Open + r.Waiting }

// Demand also counts the requests that were turned away.
func (r Requests) Demand() int { return r.All() + r.TurnedAway }

func (r *Requests) add(other Requests) {
	r.Open += other.Open
	r.Waiting += other.Waiting
	r.Finished += other.Finished
	r.TurnedAway += other.TurnedAway
	r.Seconds = max(r.Seconds, other.Seconds)
}

// Load is that of a backend or a model.
type Load struct {
	// Requests are smoothed.
	Requests [Roles]Requests `json:"requests,omitzero"`
	// Sequences counts each of them with the sequences that it starts. It is zero if that makes no difference, and in the
	// reports of earlier releases, so read it with InSequences.
	Sequences [Roles]Requests `json:"sequences,omitzero"`
	// ByName has the part of the Demand that only some servers can answer, by the name of the model or adapter that it asks for.
	// It is nil while all servers know the same names, and in the reports of releases before 0.6.0.
	ByName map[string]int `json:"byName,omitempty"`
	// Claims are for the slots of a queue. The list is nil without a queue and in the reports of earlier releases. If the
	// requests need no slots, it is empty but not nil.
	Claims []Claim `json:"claims,omitzero"`
	// Sizes has the mean size of a server of each role. It is zero if the data plane knows no more than the flags say.
	Sizes [Roles]Size `json:"sizes,omitzero"`
	// SizesAreCurrent says that the data plane has held its Sizes against the present traffic. It is set only while some data
	// plane reports a measured size. Those of 0.4.0 never set it, and report a measurement long after its traffic has ended.
	SizesAreCurrent bool `json:"sizesAreCurrent,omitempty"`
	// Draining has the open requests and unread hand-overs of the Pods that are being drained, by the key of the drain. Zero
	// confirms that a Pod gets no more. A Pod that has none now, but could get some, is left out.
	Draining map[string]int `json:"draining,omitempty"`
	// Hung are the servers that accept connections, and have failed their check for its replaceAfter. A data plane names
	// them as ParseServer reads it, and the control plane names their Pods. They are sorted.
	Hung []string `json:"hung,omitempty"`
	// Survey is nil unless the advice asks for one. Add leaves it out.
	Survey *Survey `json:"survey,omitempty"`
	// Evidence is nil unless requests have failed during a rollout. Add leaves it out.
	Evidence *revisionerrors.Evidence `json:"evidence,omitempty"`
}

// ConcernsPods reports whether the Load has something for the manager.
func (l *Load) ConcernsPods() bool {
	return len(l.Draining)+len(l.Hung) > 0 || l.Survey != nil || l.Evidence != nil
}

// IsZero reports whether there is nothing to report.
func (l *Load) IsZero() bool {
	tellsSizes := l.Sizes != [Roles]Size{} || l.SizesAreCurrent
	return l.InSequences() == [Roles]Requests{} && !tellsSizes && len(l.Claims) == 0 && !l.ConcernsPods()
}

// InSequences returns the requests, each counted with the sequences that it starts.
func (l *Load) InSequences() [Roles]Requests {
	if l.Sequences == [Roles]Requests{} {
		return l.Requests
	}
	return l.Sequences
}

// Demand returns the open, waiting and turned away sequences of all roles.
func (l *Load) Demand() (sequences int) {
	for _, r := range l.InSequences() {
		sequences += r.Demand()
	}
	return sequences
}

// SetSequences keeps the sequences if their number differs from that of the Requests. Room in a Lease is scarce.
func (l *Load) SetSequences(sequences [Roles]Requests) {
	for role, s := range sequences {
		if s.Demand() != l.Requests[role].Demand() {
			l.Sequences = sequences
		}
	}
}

// Report is the load of a data plane, without what is zero. It sends it by backend, and its Lease has it by model.
type Report map[string]Load

// OnlyRequests returns a copy without what could end a drain or replace a server. It is nil for nil.
func (r Report) OnlyRequests() Report {
	requests := maps.Clone(r)
	for name, l := range r {
		requests[name] = Load{Requests: l.Requests, Sequences: l.Sequences, ByName: l.ByName, Claims: l.Claims, Sizes: l.Sizes}
	}
	return requests
}

// Stored is what the Lease of a data plane has.
type Stored struct {
	// ByModel is nil unless the data plane has reported lately.
	ByModel Report `json:"load,omitzero"`
	// CanReport says that it has ever done so. Envoy and releases before 0.3.0 never do.
	CanReport bool `json:"reportsLoad,omitempty"`
	// TooLarge says that ByModel is nil because it does not fit into the Lease.
	TooLarge bool `json:"loadTooLarge,omitempty"`
	// StoreFailure says why the data plane cannot use the store of rate limits.
	StoreFailure valkeyerror.Reason `json:"storeFailure,omitempty"`
	// UsageStore says how well that store keeps usage.
	UsageStore valkeyerror.Usage `json:"usageStore,omitzero"`
	// AuditLog is zero if the proxy Pod has no audit log. It is only meaningful with CanReport.
	AuditLog auditlog.State `json:"auditLog,omitzero"`
	// Features and the booleans below store the features that the proxy Pod has announced. Access them through package proxyfeature.
	// Features contains the names of the features that have no boolean.
	Features []string `json:"features,omitempty"`
	// Releases up to 0.8 read and write only these booleans. A new feature does not get one.
	SendsKeepAlives      bool `json:"sendsKeepAlives,omitempty"`
	ChecksAllowedClients bool `json:"checksAllowedClients,omitempty"`
	ChoosesModels        bool `json:"choosesModels,omitempty"`
	ChecksUserBudgets    bool `json:"checksUserBudgets,omitempty"`
	IsolatesCaches       bool `json:"isolatesCaches,omitempty"`
	// Awaited says that the data plane has just connected, and that its first Report is not late yet.
	Awaited bool `json:"-"`
}
