package plan

import (
	"time"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/state"
)

// Memo is a cache that makes successive plans for one ModelServing cheaper without changing their results. It remembers
// the steady groups (those that were healthy and needed no write), so that their objects need not be processed again.
// It identifies objects by their pointers, so an object must never be modified in place.
//
// The zero value is ready for use by one goroutine. A nil Memo remembers nothing.
type Memo struct {
	groups facts.Memo
	// selection is the previous plan's choice of the Pods that Services and autoscalers select.
	selection write.Selection
}

// Compute returns the same plan as the package-level Compute, but skips the work for groups that have not changed.
func (m *Memo) Compute(s state.Snapshot, now time.Time) Plan {
	if m == nil {
		return Compute(s, now)
	}
	// Work on a copy, and keep nothing from a plan that panics or ends early, because starting an in-place update
	// modifies the cached groups.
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

// Unread returns the snapshot without the Pods, Services and PodGroups of the steady groups (healthy, and in need of no
// write) that the Memo remembers. None of the omitted objects is terminating, and the snapshot contains their revision.
func (m *Memo) Unread(s state.Snapshot) state.Snapshot {
	if m == nil {
		return s
	}
	return m.groups.Unread(s)
}
