package balancing

import "slices"

// Versions identifies the servers that run a new or failed revision during a rollout. A backend has Versions only while
// its model has status.judgedRevisions.
//
// A server is listed as soon as it has an address, so a proxy Pod knows the server's version before it receives the
// endpoint. The lists contain sorted HOST:PORT addresses.
type Versions struct {
	// Comparison is the key under which proxy Pods collect failure evidence about the New servers. It is empty if no
	// revision is being analyzed.
	Comparison string `json:"comparison,omitzero"`
	// AllErrors is true if responses with status 400, 404 or 422 also count as failures.
	AllErrors bool     `json:"allErrors,omitzero"`
	New       []string `json:"new,omitempty"`
	// Failed lists the servers of a revision that has been found to fail requests. They do not count as draining, even
	// if their endpoints are marked as draining. That mark exists only for Envoy, which ignores Versions.
	Failed []string `json:"failed,omitempty"`
}

// Version classifies a server as old, new or failed during a rollout. The greater the Version, the less the server is
// trusted.
type Version uint8

const (
	// OldVersion is the Version of servers on the old revision, and of all servers when there is no rollout.
	OldVersion Version = iota
	// NewVersion is the Version of servers whose revision is being compared with the old revision.
	NewVersion
	// FailedVersion is the Version of servers whose revision fails requests. Such a server gets a request only if no
	// other server can serve it or has capacity for it.
	FailedVersion
)

// Of returns the Version of the server at an address. The receiver can be nil.
func (v *Versions) Of(address string) Version {
	switch {
	case v == nil:
		return OldVersion
	case has(v.Failed, address):
		return FailedVersion
	case has(v.New, address):
		return NewVersion
	}
	return OldVersion
}

func has(sorted []string, address string) bool {
	_, found := slices.BinarySearch(sorted, address)
	return found
}
