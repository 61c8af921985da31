package responsewatch

import (
	"cmp"
)

// Fact is a bit flag for something that must be counted only once per request, however many parts and attempts the
// request has.
type Fact uint32

// These facts are used to compare the errors of the old and new revisions during a rollout.
const (
	MetOldVersion Fact = 1 << iota
	MetNewVersion
	FailedAtOldVersion
	FailedAtNewVersion
	FailedAtBothVersions
)

// Note records a Fact for the whole request, and reports whether this is the first time.
func (c *Call) Note(f Fact) (isFirst bool) {
	return cmp.Or(c.Whole, c).facts.Or(uint32(f))&uint32(f) == 0
}
