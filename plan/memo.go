package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/state"
)

// Memo makes successive plans for a ModelServing cheaper, and does not change them. It remembers the groups at rest, whose
// objects then need not be read again. It knows objects by their addresses, so none may ever be changed in place.
//
// The zero value is ready for use by one goroutine. A nil Memo remembers nothing.
type Memo struct {
	groups facts.Memo
	// selection is that of the last plan.
	selection write.Selection
}

// Compute returns the same as the function Compute.
func (m *Memo) Compute(s state.Snapshot, now time.Time) Plan {
	if m == nil {
		return Compute(s, now)
	}
	// An in-place update changes groups, so nothing is kept from a plan that panics or ends early.
	working := *m
	*m = Memo{}
	working.groups.Prepare(s)
	p, why := compute(s, now, &working.groups, &working.selection)
	if why != nil && len(p.Before) == 0 {
		for i, g := range why.outcome.Groups {
			working.groups.Note(&g.Group.Group, why.writes.Groups[i].Rests)
		}
		working.groups.ForgetRecorded(s.ModelServing)
		*m = Memo{working.groups, why.writes.Selection}
	}
	return p
}

// Unread returns s without the Pods, Services and PodGroups of the groups at rest. Those are not terminating, and s has
// their revision.
func (m *Memo) Unread(s state.Snapshot) state.Snapshot {
	if m == nil {
		return s
	}
	return m.groups.Unread(s)
}
