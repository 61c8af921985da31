package discovery

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// maxReason is the length in bytes at which an error in a Report is truncated, because the API server limits the size
// of the conditions that quote it.
const maxReason = 1024

// Report is the state of one connected proxy Pod.
type Report struct {
	// Node is the proxy Pod's xDS node ID: NAMESPACE/GATEWAY/POD.
	Node string `json:"-"`
	// Version is the version of the last snapshot that the proxy Pod has accepted in full. It is empty if the Pod has
	// not accepted a whole snapshot on this connection.
	Version string `json:"version,omitempty"`
	// IsOutdated is true if the proxy Pod runs an unsupported release, and therefore gets an empty configuration.
	IsOutdated bool `json:"outdated,omitempty"`
	// Errors maps a resource type, such as Listener, to the proxy Pod's own explanation of why resources of that type
	// were rejected or do not work.
	Errors map[string]string `json:"errors,omitempty"`
	// Healthy is nil if the proxy Pod does not report its health. Envoy does not.
	Healthy *bool `json:"healthy,omitempty"`
	// Demand maps each model that scales to zero, as KIND/NAMESPACE/NAME, to Active, Idle or Unknown. A model with
	// yieldSeconds has a second entry, which contains its demand.Use.
	Demand map[string]string `json:"demand,omitempty"`
	// Load contains the proxy Pod's request load for each model. In a Lease, its fields are stored next to the Report's
	// own fields.
	Load demand.Stored `json:"-"`
}

// Observer is notified of the state of all connected proxy Pods. Its methods must not block.
type Observer interface {
	// Report is called when a proxy Pod connects, and whenever its state changes.
	Report(Report)
	// Disconnected is called when the proxy Pod is no longer connected to this replica.
	Disconnected(node string)
}

// observe runs change under the server's lock, and then reports the proxy Pod's state to the Observer if it differs
// from the last report.
func (s *proxyStream) observe(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	if s.Observer == nil || s.nodes[s.node] != s {
		return
	}
	r := Report{Node: s.node, Version: s.acceptedVersion, IsOutdated: s.isOutdated, Errors: maps.Clone(s.rejections), Load: s.load}
	if s.statusReport != nil {
		r.Healthy, r.Demand = &s.statusReport.Healthy, s.statusReport.Demand
		var listeners []string
		for _, name := range slices.Sorted(maps.Keys(s.statusReport.Errors)) {
			listeners = append(listeners, name+": "+s.statusReport.Errors[name])
		}
		if rejection := r.Errors["Listener"]; rejection != "" {
			listeners = append(listeners, rejection)
		}
		if len(listeners) > 0 {
			r.Errors["Listener"] = strings.Join(listeners, "; ")
		}
	}
	for t, reason := range r.Errors {
		if len(reason) > maxReason {
			r.Errors[t] = strings.ToValidUTF8(reason[:maxReason], "") + "..."
		}
	}
	if !reflect.DeepEqual(r, s.observed) {
		s.observed = r
		s.Observer.Report(r)
	}
}
