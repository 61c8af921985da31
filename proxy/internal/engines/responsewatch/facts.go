package responsewatch

import (
	"cmp"
	"sync/atomic"
)

// Fact is something that counts once for a request, however many parts and tries the request has.
type Fact uint32

// The facts for the comparison of versions in a rollout.
const (
	MetOldVersion Fact = 1 << iota
	MetNewVersion
	FailedAtOldVersion
	FailedAtNewVersion
	FailedAtBothVersions
)

// Note records a Fact, and reports whether it is new.
func (c *Call) Note(f Fact) (isFirst bool) {
	return atomic.OrUint32(&cmp.Or(c.Whole, c).facts, uint32(f))&uint32(f) == 0
}
