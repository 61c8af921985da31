package upstream

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/picking"
	"github.com/gangway-serving/gangway/proxy/internal/picking/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const boundedHashType = "bounded hash"

// boundedHash is what PrefixAware was in release 7954f2c3, for healthy servers. The benchmarks compare with it. It takes the first
// server in the order of the prompt's hash whose open requests are within two bounds: one for now, and one for the recent past.
type boundedHash struct {
	forks prefix.Forks
	keys  [1 << 13]uint64
	// expectReuse counts down from the last key that has come twice. At 0, the server with the least load is taken.
	expectReuse int
	pastLoad    map[uint64]float64
}

func newBoundedHash() *boundedHash { return &boundedHash{pastLoad: map[uint64]float64{}} }

func (b *boundedHash) Choose(key uint64, prompt *prefix.Prompt, candidates []picking.Candidate) *picking.Candidate {
	const burst, loadWindow, warmUp, patience = 3, 512, 32, 64
	if prompt == nil {
		return picking.LeastRequest().Choose(key, prompt, candidates)
	}
	place := b.forks.Place(prompt, len(candidates))
	sortByHash(place.Shared, candidates)
	sortByHash(place.Own, candidates[:place.Width])
	least := slices.MinFunc(candidates, func(a, b picking.Candidate) int { return cmp.Compare(a.Busy, b.Busy) })

	if slices.ContainsFunc(candidates, func(c picking.Candidate) bool { _, known := b.pastLoad[c.ID]; return !known }) {
		clear(b.pastLoad)
	}
	var mean, pastMean float64
	n := float64(len(candidates))
	for _, c := range candidates {
		b.pastLoad[c.ID] += (c.Busy - b.pastLoad[c.ID]) / (loadWindow * n)
		mean, pastMean = mean+c.Busy/n, pastMean+b.pastLoad[c.ID]/n
	}
	if key := &b.keys[place.Shared%uint64(len(b.keys))]; *key == place.Shared {
		b.expectReuse = patience
	} else {
		*key, b.expectReuse = place.Shared, max(0, b.expectReuse-1)
	}

	tolerance := 1.05 + 0.1*float64(affinity.Score(place.Own, 0))/(1<<64)
	limit, pastLimit := mean+burst*math.Sqrt(mean), tolerance*pastMean+(tolerance-1)*mean*warmUp/loadWindow
	return &candidates[slices.IndexFunc(candidates, func(c picking.Candidate) bool {
		return c.ID == least.ID || b.expectReuse > 0 && c.Busy <= limit && b.pastLoad[c.ID] <= pastLimit
	})]
}

func sortByHash(key uint64, candidates []picking.Candidate) {
	slices.SortFunc(candidates, func(a, b picking.Candidate) int {
		return cmp.Compare(affinity.Score(key, b.ID), affinity.Score(key, a.ID))
	})
}
