package certs

import (
	"fmt"
	"time"

	"github.com/gangway-serving/gangway/internal/pki"
)

// Step is one change to the Secret during certificate rotation.
type Step string

const (
	// Keep leaves the Secret unchanged.
	Keep Step = "Keep"
	// Recreate creates a CA and a serving certificate, and removes all previous CAs. It is used when the Secret does
	// not exist, or when neither its CA nor its serving certificate is usable.
	Recreate Step = "Recreate"
	// AddCA adds a new CA at the start of the bundle. The serving certificate does not change.
	AddCA Step = "AddCA"
	// IssueLeaf issues a new serving certificate, signed by the newest CA.
	IssueLeaf Step = "IssueLeaf"
	// DropExpired removes expired CAs from the bundle.
	DropExpired Step = "DropExpired"
)

// Input is the state from which Decide chooses the next rotation step.
type Input struct {
	// Data is the Secret's data, or nil if the Secret does not exist.
	Data map[string][]byte
	// Hosts are the DNS names and IP addresses of the webhook server.
	Hosts []string
	// Trusted is true if all existing webhook configurations include every CA in the Secret.
	Trusted bool
	// Policy defines the lifetime of certificates.
	Policy Policy
}

// Decision holds the next rotation step, the reason for it, and the time by which Decide must be called again.
type Decision struct {
	Step      Step
	Reason    string
	NextCheck time.Time
}

// Decide returns the next step for the Secret. It is a pure function. Repeated calls, each after the
// returned step was performed, return Keep after at most three steps.
//
// An invalid serving certificate is replaced first, signed by the CA that is already trusted. Then the CA
// is renewed, then the serving certificate.
func Decide(in Input, now time.Time) Decision {
	m := parse(in.Data)
	leafError := m.leafError(in.Hosts, now)

	caError := m.caErr
	if caError == nil && len(valid(m.cas[:1], now)) == 0 {
		caError = fmt.Errorf("the newest CA is valid only from %s to %s", stamp(m.cas[0].NotBefore), stamp(m.cas[0].NotAfter))
	}
	switch {
	case len(in.Data) == 0:
		return Decision{Step: Recreate, Reason: "there is no certificate", NextCheck: now}
	case caError != nil && leafError != nil:
		return Decision{Step: Recreate, Reason: fmt.Sprintf("%v; %v", caError, leafError), NextCheck: now}
	case caError != nil:
		return Decision{Step: AddCA, Reason: caError.Error(), NextCheck: now}
	case leafError != nil:
		return Decision{Step: IssueLeaf, Reason: leafError.Error(), NextCheck: now}
	}

	ca, leaf := m.cas[0], m.leaf.Leaf
	if at := pki.RenewAt(ca); !now.Before(at) {
		return Decision{Step: AddCA, Reason: "the CA expires on " + stamp(ca.NotAfter), NextCheck: now}
	}

	signsFrom := ca.NotBefore.Add(in.Policy.Backdate).Add(in.Policy.Overlap)
	canIssue := in.Trusted && !now.Before(signsFrom)
	leafDue := pki.RenewAt(leaf)
	switch {
	case !m.leafSignedByNewest():
		if canIssue {
			return Decision{Step: IssueLeaf, Reason: "all webhook configurations have the newest CA", NextCheck: now}
		}
		leafDue = leaf.NotAfter // The previous CA's key no longer exists, so only the newest CA can sign.
	case !now.Before(leafDue):
		return Decision{Step: IssueLeaf, Reason: "the serving certificate expires on " + stamp(leaf.NotAfter), NextCheck: now}
	}

	if len(valid(m.cas, now)) < len(m.cas) {
		return Decision{Step: DropExpired, Reason: "a CA in the bundle has expired", NextCheck: now}
	}

	again := earliest(pki.RenewAt(ca), leafDue)
	for _, old := range m.cas[1:] {
		again = earliest(again, old.NotAfter)
	}
	if !m.leafSignedByNewest() && now.Before(signsFrom) {
		again = earliest(again, signsFrom)
	}
	return Decision{Step: Keep, Reason: "nothing is due", NextCheck: again}
}

func earliest(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
