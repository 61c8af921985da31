package requestquarantine

import (
	"maps"
	"slices"
)

// SetDisabled sets the backends for which the quarantine is disabled, and forgets the requests that have failed on those
// backends. It does nothing for nil Records.
func (all *Records) SetDisabled(backends map[string]bool) {
	if all == nil {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	all.disabled.Store(&backends)
	if len(backends) > 0 {
		maps.DeleteFunc(all.records, func(_ uint64, r *record) bool { return slices.ContainsFunc(r.backends, all.isDisabled) })
	}
}

func (all *Records) isDisabled(backend string) bool {
	disabled := all.disabled.Load()
	return disabled != nil && (*disabled)[backend]
}
