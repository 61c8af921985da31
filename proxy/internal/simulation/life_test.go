package simulation

import (
	"flag"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

var onlyFeatures = flag.String("features", "", "the features of the only life that TestLives runs for each seed, with commas; or none")

// repeats is in how many runs in a row a life must break a promise. The data planes choose servers at random, so a single run can
// differ from its twin by chance. With -soak, a single run is enough for the promises that need no twin.
const repeats = 6

// life is a trouble with some features. Its seed decides all details, whichever features it has.
type life struct {
	seed     uint64
	trouble  trouble
	features []feature
}

// TestLives prints the life with the fewest features that it finds for each kind of violation.
func TestLives(t *testing.T) {
	failed, count := map[string][]uint64{}, 0
	for seed := range seedsFor(uint64(len(troubles)), 2*uint64(len(troubles))) {
		for _, l := range livesToRun(t, seed) {
			count++
			for kind, v := range l.violations(t) {
				if slices.Contains(failed[kind], seed) || !l.confirms(t, v) {
					continue
				}
				failed[kind] = append(failed[kind], seed)
				if len(failed[kind]) == 1 {
					t.Error(l.shrink(t, v))
				}
			}
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(failed)) {
		t.Logf("%s: seeds %v", kind, failed[kind])
	}
	t.Logf("%d lives", count)
}

// TestLivesThatHaveFailed has lives beyond the usual seeds that have once shown a fault.
func TestLivesThatHaveFailed(t *testing.T) {
	for _, failed := range []struct {
		fault    string
		seed     uint64
		features string
	}{
		{"a list hung at a frozen rank", 34, "completions,responses,ollama,lists,ranks,keep-alives,limits,fallback,alias,streams,two-data-planes"},
		{"peers did not know of a list of short prompts", 19, "priorities,responses,messages,lists,keep-alives,limits,two-data-planes"},
		{"peers did not know the load of decode", 17, "completions,messages,lists,prefill-decode,limits,scale-to-zero,two-data-planes"},
		{"a full queue pushed a job into the engine and not to the fallback", 7, "queue,own-fallback"},
		{"the refusal of a second model hid the work of the first", 19, "lists,shared-alias"},
	} {
		t.Run(failed.fault, func(t *testing.T) {
			l := livesOf(failed.seed)[0].withOnly(t, failed.features)
			for _, v := range l.violations(t) {
				if l.confirms(t, v) {
					t.Error(l.shrink(t, v))
				}
			}
		})
	}
}

func livesToRun(t *testing.T, seed uint64) []life {
	lives := livesOf(seed)
	switch {
	case *onlyFeatures != "":
		return []life{lives[0].withOnly(t, *onlyFeatures)}
	// The race detector makes a life ten times as slow. So it gets only the life with all features, and none with a load.
	case hasRaceDetector && lives[0].trouble.isLoad:
		return nil
	case hasRaceDetector:
		return lives[:1]
	}
	return lives
}

// withOnly returns the life with the features that a flag names.
func (l life) withOnly(t *testing.T, names string) life {
	l.features = nil
	for name := range strings.SplitSeq(names, ",") {
		i := slices.IndexFunc(features, func(f feature) bool { return f.name == name })
		if i < 0 && name != "none" {
			t.Fatalf("-features has %q, which is no feature; use none, or some of %s", name, namesOf(features))
		}
	}
	for _, f := range features {
		if slices.Contains(strings.Split(names, ","), f.name) {
			l.features = append(l.features, f)
		}
	}
	return l
}

func namesOf(features []feature) string {
	var names []string
	for _, f := range features {
		names = append(names, f.name)
	}
	if names == nil {
		return "none"
	}
	return strings.Join(names, ",")
}

func (l life) has(name string) bool {
	return slices.ContainsFunc(l.features, func(f feature) bool { return f.name == name })
}

func (l life) without(name string) life {
	l.features = slices.DeleteFunc(slices.Clone(l.features), func(f feature) bool { return f.name == name })
	return l
}

// random returns the source for one part of a life, so that the other parts stay as they are without it.
func (l life) random(part string) *rand.Rand {
	hash := fnv.New64()
	_, _ = hash.Write([]byte(part)) // It never fails.
	return rand.New(rand.NewPCG(l.seed, hash.Sum64()))
}

func (l life) String() string {
	return fmt.Sprintf("seed %d (%s) with the features %s", l.seed, l.trouble.name, namesOf(l.features))
}

// confirms reports whether a violation comes again as often as it must.
func (l life) confirms(t *testing.T, v violation) bool {
	if *soak > 0 && !v.needsTwin {
		return true
	}
	for range repeats - 1 {
		if _, isBroken := l.violations(t)[v.kind]; !isBroken {
			t.Logf("Not in each run: %v: %s: %s", l, v.kind, v.detail)
			return false
		}
	}
	return true
}

// shrink drops the features without which a life still fails in the same way, and describes what is left.
func (l life) shrink(t *testing.T, v violation) string {
	for _, f := range slices.Backward(l.features) {
		shorter := l.without(f.name)
		if found, isBroken := shorter.violations(t)[v.kind]; isBroken && (!v.needsTwin || shorter.confirms(t, found)) {
			l, v = shorter, found
		}
	}
	return fmt.Sprintf("%v\n%s: %s\n\nTo run it again:\ngo test ./proxy/internal/simulation -run 'TestLives$' -seed=%d -seeds=1 -features=%s\n\n%s\nOn a cluster:\n%s",
		l, v.kind, v.detail, l.seed, namesOf(l.features), v.story, l.setup().describe())
}
