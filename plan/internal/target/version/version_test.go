package version

import (
	"cmp"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/state"
)

// v1 is the current revision, v2 a withdrawn one, and v3 the update revision.
var v1, v2, v3 = &state.Revision{Name: "v1", Number: 1}, &state.Revision{Name: "v2", Number: 2}, &state.Revision{Name: "v3", Number: 3}

func runs(rev *state.Revision) Origin {
	return Origin{Pinned: true, Outdated: rev != v3, Own: rev, Default: v3}
}
func lost(rev *state.Revision) Origin { return Origin{Own: rev, Default: v3} }

var added = Origin{Default: v3}

func describe(c Choice) string {
	switch {
	case c.Due:
		return c.Revision.Name + " due"
	case c.Protected:
		return c.Revision.Name + " protected"
	default:
		return c.Revision.Name
	}
}

func TestDecide(t *testing.T) {
	percentageOfTwo := Pool{Partition: 2, IsPercentage: true}
	for name, tc := range map[string]struct {
		pool            Pool
		units           []Origin
		want            string
		belowPercentage bool
	}{
		"units without Pods get the update revision": {
			units: []Origin{runs(v1), runs(v3), lost(v1), added}, want: "v1 due, v3, v3, v3",
		},
		"a pause keeps what each unit had": {
			pool: Pool{Paused: true}, units: []Origin{runs(v1), lost(v2), lost(v3), added}, want: "v1, v2, v3, v1",
		},
		"a number protects positions, whatever their revisions are": {
			pool: Pool{Partition: 3}, units: []Origin{lost(v2), runs(v3), added, runs(v1)},
			want: "v2 protected, v3 protected, v1 protected, v1 due",
		},
		"a percentage protects only the current revision": {
			pool: percentageOfTwo, units: []Origin{runs(v2), runs(v1), runs(v1), runs(v1)}, want: "v2 due, v1 protected, v1 protected, v1 due",
		},
		"an added unit fills the percentage before a canary that recovers": {
			pool: percentageOfTwo, units: []Origin{runs(v1), lost(v3), added}, want: "v1 protected, v3, v1 protected",
		},
		"a withdrawn revision does not come back under a percentage": {
			pool: percentageOfTwo, units: []Origin{runs(v1), lost(v2), added}, want: "v1 protected, v1 protected, v3",
		},
		"a percentage does not roll back a running unit": {
			pool: percentageOfTwo, units: []Origin{runs(v1), runs(v3)}, want: "v1 protected, v3", belowPercentage: true,
		},
		"a surge leaves the protection to the withdrawn unit that it was added for": {
			pool: Pool{Partition: 2, IsPercentage: true, Surge: 1}, units: []Origin{runs(v1), runs(v2), added},
			want: "v1 protected, v2 due, v3", belowPercentage: true,
		},
		"a percentage protects nothing after a rollback": {
			pool: Pool{Partition: 2, IsPercentage: true, Current: v3}, units: []Origin{runs(v2), added}, want: "v2 due, v3",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.pool.Update, tc.pool.Current = v3, cmp.Or(tc.pool.Current, v1)
			var units []Unit
			for i, origin := range tc.units {
				units = append(units, Unit{Origin: origin, Position: i, Counts: true})
			}
			d := Decide(&tc.pool, units)
			var choices []string
			for i := range units {
				choices = append(choices, describe(d.Of(i)))
			}
			if got := strings.Join(choices, ", "); got != tc.want || d.BelowPercentage != tc.belowPercentage {
				t.Errorf("got %q and BelowPercentage %t, want %q and %t", got, d.BelowPercentage, tc.want, tc.belowPercentage)
			}
		})
	}
}

func TestAReplacementFollowsTheDrainedUnit(t *testing.T) {
	for name, tc := range map[string]struct {
		pool        Pool
		replacement Origin
		want        string
	}{
		"the update revision is unproven":    {Pool{}, added, "v2"},
		"the update revision is proven":      {Pool{UpdateIsSafe: true}, added, "v3"},
		"the drained unit is protected":      {Pool{UpdateIsSafe: true, Partition: 1}, added, "v2 protected"},
		"the replacement is already running": {Pool{UpdateIsSafe: true}, runs(v2), "v2"},
	} {
		tc.pool.Update, tc.pool.Current = v3, v1
		d := Decide(&tc.pool, []Unit{{Origin: runs(v2)}, {Origin: tc.replacement, ReplacementFor: facts.NodeDisruption{Node: "node"}, Extra: true}})
		if got := describe(d.Of(1)); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
