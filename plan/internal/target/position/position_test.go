package position

import (
	"maps"
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/target/size"
)

// cluster has one node that can be drained. Only the unit with ordinal 0 can be on it, or have a stuck Pod.
type cluster struct{ cordoned, onNode, stuck, full, queued bool }

func (c cluster) HasStuckPod(ordinal int) bool      { return c.stuck && ordinal == 0 }
func (c cluster) CanStart(int) bool                 { return !c.full }
func (c cluster) LacksQuota(int) bool               { return c.queued }
func (c cluster) RunsOn(ordinal int, _ string) bool { return c.onNode && ordinal == 0 }
func (c cluster) IsRepelledBy(int, string) bool     { return false }
func (c cluster) IsAsStrong(int, int) bool          { return true }
func (c cluster) IsOnTerminatingNode(int) bool      { return false }
func (c cluster) CanServeWithout(int, int) bool     { return true }

func (c cluster) NodeDisruption(ordinal int, _ string) facts.NodeDisruption {
	if c.cordoned && c.onNode && ordinal == 0 {
		return facts.NodeDisruption{Node: "node"}
	}
	return facts.NodeDisruption{}
}

func serving(ordinal int) Unit { return Unit{Ordinal: ordinal, Health: facts.Stable} }
func down(ordinal int) Unit    { return Unit{Ordinal: ordinal} }

var (
	draining = cluster{cordoned: true, onNode: true}
	// Unit 1 is the replacement for unit 0.
	waits    = map[int]Record{1: {Position: 0, Node: "node"}}
	tookOver = map[int]Record{1: {Position: 0}}
)

func TestDecide(t *testing.T) {
	holder, superseded, waiting := Slot{}, Slot{Extra: true}, Slot{Extra: true, ReplacementFor: facts.NodeDisruption{Node: "node"}}
	for name, tc := range map[string]struct {
		units     []Unit
		records   map[int]Record
		cluster   cluster
		want      [2]Slot
		surgeLeft int
	}{
		"no replacement":                 {[]Unit{serving(0), serving(1)}, nil, cluster{}, [2]Slot{holder, {Position: 1}}, 1},
		"before the eviction":            {[]Unit{serving(0), serving(1)}, waits, draining, [2]Slot{holder, waiting}, 0},
		"after the eviction":             {[]Unit{down(0), serving(1)}, waits, cluster{cordoned: true}, [2]Slot{superseded, holder}, 1},
		"the node is uncordoned":         {[]Unit{serving(0), serving(1)}, waits, cluster{onNode: true}, [2]Slot{holder, superseded}, 1},
		"a failure while it loads":       {[]Unit{down(0), down(1)}, waits, draining, [2]Slot{holder, waiting}, 0},
		"a failure when it serves":       {[]Unit{down(0), serving(1)}, waits, draining, [2]Slot{superseded, holder}, 1},
		"a probe fails briefly":          {[]Unit{{Health: facts.Unready}, serving(1)}, waits, draining, [2]Slot{holder, waiting}, 0},
		"the replacement finds no nodes": {[]Unit{serving(0), down(1)}, waits, cluster{cordoned: true, onNode: true, full: true}, [2]Slot{holder, waiting}, 1},
		"the replacement lacks quota":    {[]Unit{{Terminating: true}, down(1)}, waits, cluster{queued: true}, [2]Slot{holder, superseded}, 1},
		"a record wins over the ordinal": {[]Unit{serving(0), down(1)}, tookOver, cluster{}, [2]Slot{superseded, holder}, 1},
	} {
		table := Decide(tc.units, tc.records, tc.cluster)
		if got := [2]Slot{table.Of(0), table.Of(1)}; got != tc.want || table.SurgeLeft(1) != tc.surgeLeft {
			t.Errorf("%s: got %+v and a surge of %d, want %+v and %d", name, got, table.SurgeLeft(1), tc.want, tc.surgeLeft)
		}
	}
}

func TestApply(t *testing.T) {
	for name, tc := range map[string]struct {
		units                []Unit
		records, wantRecords map[int]Record
		cluster              cluster
		surge                int
		positions, want      size.Change
	}{
		"a drain adds a replacement": {
			units: []Unit{serving(0)}, cluster: draining, surge: 1, want: size.Change{Add: []int{1}}, wantRecords: waits,
		},
		"a drain without a surge adds none": {units: []Unit{serving(0)}, cluster: draining},
		"a replacement goes with its position": {
			units: []Unit{serving(0), down(1)}, records: waits, cluster: draining, surge: 1,
			positions: size.Change{Remove: []int{0}}, want: size.Change{Remove: []int{0, 1}}, wantRecords: waits,
		},
		"a stuck unit gets an ordinal that no other position needs": {
			cluster: cluster{stuck: true}, positions: size.Change{Add: []int{0, 1}},
			want: size.Change{Add: []int{1, 2}}, wantRecords: map[int]Record{2: {Position: 0}},
		},
		"a lost unit comes back if its replacement lacks quota": {
			units: []Unit{down(1)}, records: waits, cluster: cluster{queued: true}, positions: size.Change{Add: []int{0}},
			want: size.Change{Add: []int{0}, Remove: []int{1}}, wantRecords: waits,
		},
		"a replacement that lost its Pods keeps its ordinal": {
			records: tookOver, positions: size.Change{Add: []int{0}}, want: size.Change{Add: []int{1}}, wantRecords: tookOver,
		},
	} {
		next, got := Decide(tc.units, tc.records, tc.cluster).Apply(tc.positions, Allowance{Surge: tc.surge, MayAdd: true})
		if !slices.Equal(got.Add, tc.want.Add) || !slices.Equal(got.Remove, tc.want.Remove) || !maps.Equal(next.Records(), tc.wantRecords) {
			t.Errorf("%s: got %+v and the records %v, want %+v and %v", name, got, next.Records(), tc.want, tc.wantRecords)
		}
	}
}
