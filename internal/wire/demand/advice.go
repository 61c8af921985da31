package demand

import (
	"slices"
	"time"
)

// Advice is the answer to a Report, by backend.
type Advice map[string]BackendAdvice

// BackendAdvice is what a data plane cannot see itself.
type BackendAdvice struct {
	// SlotClaims has the claims of each data plane, in an order that is the same for all of them, and Own is the index of the data
	// plane that gets the advice. SlotClaims is empty if the control plane, or a data plane with requests, is of a release
	// without claims.
	SlotClaims [][]Claim `json:"claims,omitempty"`
	Own        int       `json:"own,omitempty"`
	// Others has the requests of each other data plane that has some, in ascending order. It decides the shares where
	// SlotClaims is empty or not understood.
	Others []int `json:"others,omitempty"`
	// Measured has the mean slots that data planes have measured on the servers of each role, or 0. A new one begins with them.
	Measured [Roles]int `json:"measured,omitzero"`
	// MeasuredWith has the Traffic of these sizes.
	MeasuredWith [Roles]Traffic `json:"measuredWith,omitzero"`
	// Draining has the IP addresses of the Pods that are being drained, by the key of the drain.
	Draining map[string][]string `json:"draining,omitempty"`
	// ForeignPorts has, by the same key, the ports at these addresses that belong to other Pods, as with the network of the host.
	// Data planes before 0.5.0 wait for the requests of those Pods too.
	ForeignPorts map[string][]int32 `json:"foreignPorts,omitempty"`
	// LoadQueryTime is set while the manager wants a Survey.
	LoadQueryTime time.Time `json:"surveyAsked,omitzero"`
}

// Advise returns what the data plane with the name own needs to find its Share of a model's slots. Data planes without a
// report are left out.
func Advise(planes []Plane, own, model string) BackendAdvice {
	if !slices.ContainsFunc(planes, func(p Plane) bool { return p.Name == own }) {
		planes = append(slices.Clip(planes), Plane{Name: own}) // Its Pod is not known to run yet.
	}
	var advice BackendAdvice
	allSendClaims := true
	for _, p := range planes {
		load := p.Report[model]
		// A request keeps its slot during its call to prefill.
		requests := load.Requests[Main].All() + load.Requests[Prefill].All()
		switch {
		case p.Name == own:
			advice.Own = len(advice.SlotClaims)
		case p.Report == nil:
			continue
		case requests > 0:
			advice.Others = append(advice.Others, requests)
			allSendClaims = allSendClaims && load.Claims != nil
		}
		advice.SlotClaims = append(advice.SlotClaims, load.Claims)
	}
	slices.Sort(advice.Others)
	if !allSendClaims {
		return BackendAdvice{Others: advice.Others}
	}
	return advice
}

// SetMeasured passes on the largest sizes that data planes report as measured.
func (a *BackendAdvice) SetMeasured(planes []Plane, model string) {
	for _, p := range planes {
		for role, size := range p.Report[model].Sizes {
			if size.Origin == Measured && size.Slots > a.Measured[role] {
				a.Measured[role], a.MeasuredWith[role] = size.Slots, size.Traffic
			}
		}
	}
}

// MeasuredSize returns what SetMeasured has passed on. It is not known if that was nothing.
func (a *BackendAdvice) MeasuredSize(role Role) Size {
	return Size{Slots: a.Measured[role], Origin: Measured, Traffic: a.MeasuredWith[role]}
}

// HasPeers reports whether the slots are divided by the claims of several data planes.
func (a *BackendAdvice) HasPeers() bool {
	return len(a.SlotClaims) > 1 && a.Own >= 0 && a.Own < len(a.SlotClaims)
}
