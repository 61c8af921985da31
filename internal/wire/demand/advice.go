package demand

import (
	"slices"
	"time"
)

// Advice is the control plane's response to a proxy Pod's Report. It is keyed by backend.
type Advice map[string]BackendAdvice

// WholeGateway is the key for the Advice that does not concern a backend. No backend has this name.
const WholeGateway = "*"

// BackendAdvice is the information about a backend that a proxy Pod cannot observe itself, such as the load on the
// other proxy Pods.
type BackendAdvice struct {
	// SlotClaims lists each proxy Pod's claims for queue slots, in an order that is the same for all Pods. Own is the
	// index of the Pod that receives the advice. SlotClaims is empty if a proxy Pod has requests but reports no
	// claims, because it has not received the queue yet.
	SlotClaims [][]Claim `json:"claims,omitempty"`
	Own        int       `json:"own,omitempty"`
	// Others lists the request counts of the other proxy Pods that have requests, in ascending order. These counts
	// determine how the slots are divided if SlotClaims is empty.
	Others []int `json:"others,omitempty"`
	// Measured is, for each role, the mean number of slots per server that proxy Pods have measured, or 0. A new proxy
	// Pod starts with these values.
	Measured [Roles]int `json:"measured,omitzero"`
	// MeasuredWith is, for each role, the traffic pattern under which the Measured value was obtained.
	MeasuredWith [Roles]Traffic `json:"measuredWith,omitzero"`
	// Draining lists the IP addresses of the Pods that are being drained, keyed by podreport.DrainKey.
	Draining map[string][]string `json:"draining,omitempty"`
	// ForeignPorts lists the ports at the Draining addresses that belong to other Pods, as happens with host
	// networking. It has the same keys as Draining.
	ForeignPorts map[string][]int32 `json:"foreignPorts,omitempty"`
	// LoadQueryTime is when the manager asked for the load of each server (a Survey). It is set only while the manager
	// wants that result.
	LoadQueryTime time.Time `json:"surveyAsked,omitzero"`
	// MissesKeyUse is true if a running proxy Pod does not record the use of API keys. It is set only for WholeGateway.
	MissesKeyUse bool `json:"missesKeyUse,omitempty"`
}

// Advise returns the advice that the proxy Pod named own needs to compute its Share of a model's slots. Other proxy
// Pods without a report are ignored.
func Advise(planes []Plane, own, model string) BackendAdvice {
	if !slices.ContainsFunc(planes, func(p Plane) bool { return p.Name == own }) {
		planes = append(slices.Clip(planes), Plane{Name: own}) // The requesting Pod is not yet known to be running.
	}
	var advice BackendAdvice
	allSendClaims := true
	for _, p := range planes {
		load := p.Report[model]
		// A request occupies its slot during the prefill call too.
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

// SetMeasured sets Measured and MeasuredWith to the largest measured server size that any proxy Pod reports for each of
// the model's roles.
func (a *BackendAdvice) SetMeasured(planes []Plane, model string) {
	for _, p := range planes {
		for role, size := range p.Report[model].Sizes {
			if size.Origin == Measured && size.Slots > a.Measured[role] {
				a.Measured[role], a.MeasuredWith[role] = size.Slots, size.Traffic
			}
		}
	}
}

// MeasuredSize returns the server size that SetMeasured stored for a role. If there was no measurement, the result's
// IsKnown method returns false.
func (a *BackendAdvice) MeasuredSize(role Role) Size {
	return Size{Slots: a.Measured[role], Origin: Measured, Traffic: a.MeasuredWith[role]}
}

// HasPeers reports whether the advice contains the slot claims of several proxy Pods, among which the slots must be
// divided.
func (a *BackendAdvice) HasPeers() bool {
	return len(a.SlotClaims) > 1 && a.Own >= 0 && a.Own < len(a.SlotClaims)
}
