package simulation

import (
	"math/bits"
	"testing"
)

// livesOf returns the test cases of a seed. They all have the same trouble (failure scenario), and the next seed has
// the next trouble. For every pair of features, there is a case with both on, a case with both off, and a case with
// each on alone. The first case has all features.
//
// Each feature is off in half of the cases, and no two features are off in the same half. So neither half contains the
// other, and because no half includes the first case, any two halves overlap. Eight cases are enough for 35 features
// (Kleitman and Spencer, 1973).
func livesOf(seed uint64) []life {
	first := life{seed: seed, trouble: troubles[(seed+uint64(len(troubles))-1)%uint64(len(troubles))]}
	var halves []uint
	count := 0
	for len(halves) < len(features) {
		count += 2
		halves = halvesOf(count)
	}
	first.random("covering").Shuffle(len(halves), func(i, j int) { halves[i], halves[j] = halves[j], halves[i] })
	lives := make([]life, count)
	for i := range lives {
		lives[i] = first
		for j, f := range features {
			if isOff := halves[j]>>i&1 == 1; !isOff {
				lives[i].features = append(lives[i].features, f)
			}
		}
	}
	return lives
}

// halvesOf returns a bit mask for each way to choose half of the given number of test cases without choosing the first
// case.
func halvesOf(lives int) (halves []uint) {
	for half := uint(0); half < 1<<lives; half += 2 {
		if bits.OnesCount(half) == lives/2 {
			halves = append(halves, half)
		}
	}
	return halves
}

func TestEachTwoFeaturesMeetEachTrouble(t *testing.T) {
	type meeting struct {
		trouble, first, second string
		hasFirst, hasSecond    bool
	}
	for _, first := range []uint64{0, 1, 5, 1_000_000} {
		met := map[meeting]bool{}
		for seed := first; seed < first+uint64(len(troubles)); seed++ {
			for _, l := range livesOf(seed) {
				for i, a := range features {
					for _, b := range features[:i] {
						met[meeting{l.trouble.name, a.name, b.name, l.has(a.name), l.has(b.name)}] = true
					}
				}
			}
		}
		const onAndOff = 4
		if want := len(troubles) * len(features) * (len(features) - 1) / 2 * onAndOff; len(met) != want {
			t.Errorf("the seeds from %d on have %d of %d meetings", first, len(met), want)
		}
	}
}
