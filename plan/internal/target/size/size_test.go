package size

import (
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/plan/internal/facts"
)

func TestDecide(t *testing.T) {
	var (
		updated = Unit{Health: facts.Stable, Available: true}
		due     = Unit{Health: facts.Stable, Available: true, Outdated: true, Due: true}
		current = Unit{Health: facts.Stable, Available: true, Outdated: true, HasCurrent: true}
		cheap   = Unit{Health: facts.Stable, Available: true, Cost: -1}
		fresh   = Unit{Health: facts.Fresh, Available: true}
		renamed = Unit{Health: facts.Fresh, Available: true, Kind: "second"}
		unready = Unit{Health: facts.Unready}
		down    = Unit{Health: facts.Down}
		leaving = Unit{Health: facts.Down, Terminating: true}
		removed = Unit{Health: facts.Down, Terminating: true, ScaledDown: true}
		oldName = Unit{Health: facts.Stable, Available: true, Outdated: true, HasCurrent: true, Kind: "first"}
		undone  = Unit{Health: facts.Stable, Available: true, Outdated: true, Kind: "third"}
		paused  = Pool{Wanted: 1, Surge: 1, MaxSurge: 1, Settled: true, Halted: true}
		ending  = Pool{Wanted: 2, Surge: 1, MaxSurge: 1, Settled: true}
	)
	for name, tc := range map[string]struct {
		pool        Pool
		units       []Unit
		surge       int
		add, remove []int
	}{
		"at rest":                                {pool: Pool{Wanted: 1, MaxSurge: 1}, units: []Unit{updated}},
		"up":                                     {pool: Pool{Wanted: 3}, units: []Unit{updated}, add: []int{1, 2}},
		"a reserved position is filled first":    {pool: Pool{Wanted: 3, Reserved: []int{0, 5}}, units: []Unit{updated}, add: []int{1, 5}},
		"the highest position goes":              {pool: Pool{Wanted: 1}, units: []Unit{updated, updated}, remove: []int{1}},
		"a lower cost goes first":                {pool: Pool{Wanted: 1}, units: []Unit{cheap, updated}, remove: []int{0}},
		"down goes before unready":               {pool: Pool{Wanted: 1, Partition: 1}, units: []Unit{down, unready}, remove: []int{0}},
		"unready goes before fresh":              {pool: Pool{Wanted: 1}, units: []Unit{unready, fresh}, remove: []int{0}},
		"fresh goes before stable":               {pool: Pool{Wanted: 1, PrefersUpdated: true}, units: []Unit{fresh, due}, remove: []int{0}},
		"the only unit with a name stays":        {pool: Pool{Wanted: 2}, units: []Unit{current, current, renamed}, remove: []int{1}},
		"a fresh name does not stay alone":       {pool: Pool{Wanted: 1}, units: []Unit{current, renamed}, remove: []int{1}},
		"outdated goes before updated":           {pool: Pool{Wanted: 1, PrefersUpdated: true}, units: []Unit{due, updated}, remove: []int{0}},
		"a protected unit stays":                 {pool: Pool{Wanted: 1, Partition: 1, IsPercentage: true}, units: []Unit{updated, current}, remove: []int{0}},
		"a surge is at most what is due":         {pool: Pool{Wanted: 2, MaxSurge: 2}, units: []Unit{due, updated}, surge: 1, add: []int{2}},
		"a halted rollout adds no surge":         {pool: Pool{Wanted: 1, MaxSurge: 1, Halted: true}, units: []Unit{due}},
		"a surge stays until the others settle":  {pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1}, units: []Unit{down, updated}, surge: 1},
		"the surge goes, whatever it costs":      {pool: ending, units: []Unit{cheap, updated, updated}, remove: []int{2}},
		"the surge replaces a unit that is down": {pool: ending, units: []Unit{down, updated, updated}, remove: []int{0}},
		"a fresh name stays as the surge": {
			pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1}, units: []Unit{due, due, renamed}, surge: 1, remove: []int{1},
		},
		"a pause keeps the surge with the new name":   {pool: paused, units: []Unit{oldName, renamed}, surge: 1},
		"a pause keeps the surge with the old name":   {pool: paused, units: []Unit{renamed, oldName}, surge: 1},
		"a pause keeps the surge that reverts a name": {pool: paused, units: []Unit{undone, renamed}, surge: 1},
		"a pause ends the surge of an undone rename":  {pool: paused, units: []Unit{{Health: facts.Stable, Available: true, Kind: "first"}, undone}, remove: []int{1}},
		"a pause keeps a surge that is down":          {pool: paused, units: []Unit{oldName, {Health: facts.Down, Kind: "second"}}, surge: 1},
		"a pause ends a surge with the same name":     {pool: paused, units: []Unit{oldName, oldName}, remove: []int{1}},
		"a pause keeps only the surge that the names need": {
			pool: Pool{Wanted: 1, Surge: 2, MaxSurge: 2, Settled: true, Halted: true}, units: []Unit{oldName, oldName, renamed}, surge: 1, remove: []int{1},
		},
		"a pause keeps three names with two replicas": {
			pool: Pool{Wanted: 2, Surge: 2, MaxSurge: 2, Settled: true, Halted: true}, units: []Unit{oldName, oldName, renamed, undone}, surge: 1, remove: []int{1},
		},
		"a pause keeps no surge at zero replicas": {pool: Pool{Surge: 1, Halted: true}, units: []Unit{oldName, renamed}, remove: []int{0, 1}},
		"a scale-down that kept the surge is not revised": {
			pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1, PrefersUpdated: true}, units: []Unit{due, updated, removed}, surge: 1, remove: []int{2},
		},
		"a second scale-down can end the surge": {
			pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1, PrefersUpdated: true}, units: []Unit{due, due, updated, removed}, remove: []int{0, 1, 3},
		},
		"a scale-down during a rollout step can end the surge": {
			pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1, PrefersUpdated: true}, units: []Unit{due, updated, leaving}, remove: []int{0, 2},
		},
		"scaling down leaves nothing to surge for": {
			pool: Pool{Wanted: 1, Surge: 1, MaxSurge: 1, PrefersUpdated: true}, units: []Unit{due, due, updated}, remove: []int{0, 1},
		},
	} {
		for i := range tc.units {
			tc.units[i].Position = i
		}
		surge, got := Decide(tc.pool, tc.units)
		if surge != tc.surge || !slices.Equal(got.Add, tc.add) || !slices.Equal(got.Remove, tc.remove) {
			t.Errorf("%s: got surge %d and %+v, want %d and %+v", name, surge, got, tc.surge, Change{tc.add, tc.remove})
		}
	}
}
