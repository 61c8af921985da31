package certs

import "time"

// Policy defines the lifetime of certificates. A certificate is renewed after two thirds of its lifetime.
type Policy struct {
	// CALifetime is how long a new CA is valid. It should be more than three times LeafLifetime, so that the CA's
	// expiry never shortens a serving certificate's validity.
	CALifetime time.Duration
	// LeafLifetime is how long a new serving certificate is valid. A certificate never outlives the CA that signs it.
	LeafLifetime time.Duration
	// Overlap is the time between adding a CA to the bundle and signing with it. All API servers must
	// receive an updated webhook configuration within this time.
	Overlap time.Duration
	// Propagation is how long API servers normally take to receive an updated webhook configuration. A replica waits
	// this long before it switches to a certificate from a new CA.
	Propagation time.Duration
	// Retention is how long an unused CA stays in the webhook configurations.
	Retention time.Duration
	// Backdate is how far in the past a certificate's validity starts, to allow for slow clocks.
	Backdate time.Duration
}

// DefaultPolicy returns a Policy under which a CA is valid for a year and a serving certificate for 90 days. The
// overlap is ten minutes, and clocks may be five minutes slow.
func DefaultPolicy() Policy {
	const day = 24 * time.Hour
	return Policy{
		CALifetime: 365 * day, LeafLifetime: 90 * day, Overlap: 10 * time.Minute,
		Propagation: 5 * time.Second, Retention: time.Hour, Backdate: 5 * time.Minute,
	}
}
