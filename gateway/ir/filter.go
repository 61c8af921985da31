package ir

import "encoding/json"

// Filter is the configuration that a policy gives to one filter of the data plane. Routes and Backends refer to a
// Filter by name, so that they do not change when its configuration does.
type Filter struct {
	// Name identifies the kind of filter. A proxy Pod announces this name if it supports the filter.
	Name string `json:"name"`
	// Policy identifies the policy that configures the filter, as KIND/NAMESPACE/NAME.
	Policy string          `json:"policy"`
	Config json.RawMessage `json:"config,omitempty"`
	// Secret is the confidential part of the configuration, which only proxy Pods may see.
	Secret []byte `json:"-"`
}

// ID returns the filter's identifier, which is unique within a Snapshot.
func (f *Filter) ID() string { return FilterRef{Name: f.Name, Policy: f.Policy}.ID() }

// FilterRef refers to a Filter by its name and policy.
type FilterRef struct {
	Name   string `json:"name"`
	Policy string `json:"policy"`
	// Optional is true if a proxy Pod that does not support the filter may still serve the Route.
	Optional bool `json:"optional,omitempty"`
}

// ID returns the ID of the referenced Filter.
func (r FilterRef) ID() string { return r.Name + "/" + r.Policy }
