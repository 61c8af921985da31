package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
)

var (
	onlyFeatures = flag.String("features", "", "the features of the only life that TestLives runs for each seed, with commas; or none")
	shrinks      = flag.Bool("shrink", true, "look for the fewest features with which a life fails")
	onlyTrouble  = flag.String("trouble", "", "the name of the only trouble that TestLives runs, for each seed")
)

// life is one test case of TestLives: a trouble (a failure or an overload) combined with a set of features. The seed
// determines all other details, independently of which features are on.
type life struct {
	seed     uint64
	trouble  trouble
	features []feature
}

// TestLives checks the invariants for every pair of features in every failure scenario. For each kind of violation, it
// prints the failing case with the fewest features that it can find.
func TestLives(t *testing.T) {
	invariantexceptions.Report(t)
	hasFailed, count := map[string]bool{}, 0
	for seed := range seedsFor(uint64(len(troubles)), 2*uint64(len(troubles)), soakOfLives) {
		for _, l := range livesToRun(t, seed) {
			count++
			for kind, v := range l.violations(t) {
				t.Logf("%v: %s: %s", l, kind, v.detail)
				if !hasFailed[kind] {
					hasFailed[kind] = true
					t.Error(l.shrink(t, v))
				}
			}
		}
	}
	t.Logf("%d lives", count)
}

// TestLivesThatHaveFailed contains regression cases that the default seeds do not cover. Each once revealed a bug in
// the product or in a check.
func TestLivesThatHaveFailed(t *testing.T) {
	for _, failed := range []struct {
		fault             string
		seed              uint64
		trouble, features string
	}{
		{"a list hung at a frozen rank", 34, "a frozen engine", "completions,responses,ollama,lists,ranks,keep-alives,limits,fallback,alias,streams,two-data-planes"},
		{"peers did not know of a list of short prompts", 19, "a request that crashes engines", "priorities,responses,messages,lists,keep-alives,limits,two-data-planes"},
		{"peers did not know the load of decode", 17, "no trouble", "completions,messages,lists,prefill-decode,limits,scale-to-zero,two-data-planes"},
		{"a full queue pushed a job into the engine and not to the fallback", 7, "a job with long prompts", "queue,own-fallback"},
		{"the refusal of a second model hid the work of the first", 19, "a request that crashes engines", "lists,shared-alias"},
		{"two queues overfilled an engine in a burst", 110, "a flood", "queue,two-data-planes"},
		{"the trial of a list ended while its parts waited in full engines", 2029, "a request that crashes engines", "queue,lists,limits,scale-to-zero,two-data-planes"},
		{"the parts of a failed list went on at decode", 2002, "a request that crashes engines", "queue,lists,prefill-decode,limits,fallback,scale-to-zero,two-data-planes"},
		{"a rank looked free beside a list", 14, "a flood", "responses,lists,ranks,limits,scale-to-zero,two-data-planes,idle-client,private"},
		{"a rank of decode looked free beside a list", 6078, "a flood", "priorities,completions,responses,lists,ranks,prefill-decode,limits,two-data-planes,cached-price"},
		{"a queue fed its requests to a frozen model", 120, "a frozen model", "queue,prefill-decode,keep-alives,fallback,scale-to-zero,streams,background,own-fallback,private"},
		{"a full canary kept requests from the fallback of a failing model", 6006, "a model that fails each request", "queue,completions,responses,messages,streams,two-data-planes,shared-alias,own-fallback"},
		{"failing prefill servers kept their share of an alias", 129, "a model that fails each request", "queue,prefill-decode,streams,shared-alias"},
		{"a guess at a peer's burst sent a request to a failed version", 1000069, "a new version that fails requests", "responses,messages,shared-alias"},
		{"a request waited for its cache behind unusually long answers", 1000086, "a flood", "queue,priorities,messages,ranks,fallback,scale-to-zero,streams,two-data-planes,own-fallback"},
		{
			"a pair was picked after a fallback, as a peer sent a list", 1000007, "a model without servers",
			"lists,prefill-decode,keep-alives,limits,fallback,scale-to-zero,alias,two-data-planes,idle-client,cached-price,shared-alias,own-fallback",
		},
		{"a peer repeated a list at the moment of a pick", 1000023, "a request that crashes engines", "responses,lists,prefill-decode,limits,scale-to-zero,two-data-planes,private"},
		{"the first parts of a list went to full engines, and the later parts kept the free slots", 16, "a flood", "queue,lists,prefill-decode,limits,fallback,two-data-planes,cache-isolation,shared-alias"},
		{"a queue's short timeout broke a list that could no longer fail over", 19, "a model without servers", "queue,completions,lists,streams,cache-isolation,shared-alias,own-fallback"},
		{"a check blamed a flood for the turns of other bystanders at a small canary", 531, "a flood", "queue,lists,prefill-decode,two-data-planes,shared-alias"},
		{"a check did not know of the guess at the peers' bursts", 41000025, "a restart of the Gateway", "responses,messages,side-effects,limits,cache-isolation,shared-alias"},
		{
			"a check did not know of slots that are reserved for a list", 1000006, "a restart of the Gateway",
			"queue,priorities,responses,messages,lists,fallback,two-data-planes,users,output-cap,own-fallback,free-models",
		},
		{"a check missed the burst after the audit log had delayed requests", 1000010, "a restart of the Gateway", "background,audit-log,request-parameters,shared-alias"},
		{"the new Pods forgot each other's calls when an old Pod stopped", 1000016, "a restart of the Gateway", "responses,messages,lists,two-data-planes,audit-log"},
		{"a check expected a freeze to be detected while the audit log rejected all requests", 1000054, "a frozen model", "two-data-planes,audit-log,shared-alias"},
		{"keep-alives kept clients in the queue of a frozen model", 1000051, "a frozen model", "queue,keep-alives,streams"},
		{
			"a budget rejected a request that returned to the model for which it was admitted", 1000047, "a frozen model",
			"responses,lists,keep-alives,limits,fallback,scale-to-zero,streams,background,users,disabled-keys,output-cap,shared-alias,own-fallback,free-models",
		},
		{"a check expected a charge while decode still had the request", 1000040, "a frozen model", "completions,messages,prefill-decode,streams,users"},
		{
			"a check did not know that a request had left its queue and returned", 1000047, "a frozen model",
			"queue,priorities,completions,messages,lists,side-effects,keep-alives,limits,fallback,scale-to-zero,streams,two-data-planes,background,users,disabled-keys,shared-alias,own-fallback,free-models",
		},
		{"long prompts lined up for one server, and later prompts overtook them on another", 41000076, "a job with long prompts", "queue"},
		{"a second fallback served a request whose audit record had no prompt", 47, "a model that fails each request", "scale-to-zero,audit-log,shared-alias,own-fallback"},
		{"an audit record began after an excluded model's keep-alives", 28, "a model that fails each request", "keep-alives,scale-to-zero,streams,audit-log,shared-alias"},
		{
			"a check did not know that a full buffer drops a record before a server is chosen", 204, "a flood",
			"queue,priorities,completions,responses,messages,ollama,lists,side-effects,coding-agents,ranks,prefill-decode,keep-alives,limits,fallback,scale-to-zero,alias,streams,two-data-planes,idle-client,cached-price,background,users,disabled-keys,audit-log,cache-isolation,request-parameters,output-cap,short-prompts-first,shared-alias,own-fallback,free-models,private",
		},
	} {
		t.Run(failed.fault, func(t *testing.T) {
			l := life{seed: failed.seed, trouble: troubleNamed(t, failed.trouble)}.withOnly(t, failed.features)
			for _, v := range l.violations(t) {
				t.Error(l.shrink(t, v))
			}
		})
	}
}

func troubleNamed(t *testing.T, name string) trouble {
	var names []string
	for _, each := range slices.Concat(troubles, outages) {
		if each.name == name {
			return each
		}
		names = append(names, each.name)
	}
	t.Fatalf("%q is no trouble; use one of %q", name, names)
	return trouble{}
}

func livesToRun(t *testing.T, seed uint64) []life {
	lives := livesOf(seed)
	for i := range lives {
		lives[i].trouble = troubleNamed(t, cmp.Or(*onlyTrouble, lives[i].trouble.name))
	}
	switch {
	case *onlyFeatures != "":
		return []life{lives[0].withOnly(t, *onlyFeatures)}
	// The race detector makes a run ten times as slow. With it, run only the case with all features, and skip the
	// overloads.
	case hasRaceDetector && lives[0].trouble.isLoad:
		return nil
	case hasRaceDetector:
		return lives[:1]
	case *onlyTrouble != "":
		return lives
	}
	return append(lives, outagesOf(lives)...)
}

// withOnly returns the test case with exactly the features in names, a comma-separated list as in the -features flag.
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

// random returns a separate random source for the named part of the test case, so that removing one part does not
// change the other parts.
func (l life) random(part string) *rand.Rand {
	hash := fnv.New64()
	_, _ = hash.Write([]byte(part)) // Writing to a hash never fails.
	return rand.New(rand.NewPCG(l.seed, hash.Sum64()))
}

func (l life) String() string {
	return fmt.Sprintf("seed %d (%s) with the features %s", l.seed, l.trouble.name, namesOf(l.features))
}

// shrink removes each feature without which the test case still fails in the same way. It returns a report of the
// remaining case, with instructions to reproduce it.
func (l life) shrink(t *testing.T, v violation) string {
	for _, f := range slices.Backward(l.features) {
		if !*shrinks {
			break
		}
		shorter := l.without(f.name)
		if found, isBroken := shorter.violations(t)[v.kind]; isBroken {
			l, v = shorter, found
		}
	}
	return fmt.Sprintf("%v\n%s: %s\n\nTo run it again:\ngo test ./proxy/internal/simulation -run 'TestLives$' -seed=%d -seeds=1 -trouble='%s' -features=%s\n\n%s\nOn a cluster:\n%s",
		l, v.kind, v.detail, l.seed, l.trouble.name, namesOf(l.features), v.story, l.setup().describe())
}
