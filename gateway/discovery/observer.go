package discovery

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// maxReason is the maximum length of an error in a Report. The API server limits the conditions that contain it.
const maxReason = 1024

// Report is the state of a data plane.
type Report struct {
	// Node is the name of the data plane: NAMESPACE/GATEWAY/POD.
	Node string `json:"-"`
	// Version is that of the last snapshot of which the data plane has accepted all resources. It is empty if there was
	// none on this connection.
	Version string `json:"version,omitempty"`
	// Errors are the reasons why resources were refused or do not work, in the data plane's own words, by type, for
	// example Listener.
	Errors map[string]string `json:"errors,omitempty"`
	// Healthy is nil if the data plane does not report it. Envoy does not.
	Healthy *bool `json:"healthy,omitempty"`
	// Demand says whether each model that scales to zero is Active, Idle or Unknown, by KIND/NAMESPACE/NAME. A model with
	// yieldSeconds has a second entry, with its demand.Use.
	Demand map[string]string `json:"demand,omitempty"`
	// Load has the requests for each model. A Lease has its fields beside those of the Report.
	Load demand.Stored `json:"-"`
}

// Observer gets the state of all connected data planes. Its methods must return at once.
type Observer interface {
	// Report is called when a data plane has connected, and when its state has changed.
	Report(Report)
	// Disconnected is called when the data plane has no connection to this replica any more.
	Disconnected(node string)
}

// observe changes the state of a data plane and passes it on.
func (d *dataPlane) observe(change func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	change()
	if d.Observer == nil || d.nodes[d.node] != d {
		return
	}
	r := Report{Node: d.node, Version: d.inForce, Errors: maps.Clone(d.refusals), Load: d.load}
	if d.own != nil {
		r.Healthy, r.Demand = &d.own.Healthy, d.own.Demand
		var listeners []string
		for _, name := range slices.Sorted(maps.Keys(d.own.Errors)) {
			listeners = append(listeners, name+": "+d.own.Errors[name])
		}
		if refusal := r.Errors["Listener"]; refusal != "" {
			listeners = append(listeners, refusal)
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
	if !reflect.DeepEqual(r, d.observed) {
		d.observed = r
		d.Observer.Report(r)
	}
}
