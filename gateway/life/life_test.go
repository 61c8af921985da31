// Package life_test simulates the lifecycle of a model, to find bugs that appear only when Gangway's features are
// combined. It runs the real code for admission, the planners, the control plane's view of servers and model names, the
// proxy's choice among them, the autoscaler, and kubectl gangway. Kubernetes and the engines are mocks, and time is
// simulated.
//
// # How the simulation works
//
// A life is one scenario, written as a short script. Its first line creates a model with some features, and each
// further line is a step, such as an edit or a node failure:
//
//	ModelServing alias surge
//	edit image=v0.36.1
//	rounds 3
//	lose one
//	rest
//
// TestLives generates a life from each seed (generator_test.go), and lives.live runs it in a new world (world_test.go).
// Time advances in rounds. In each round, the manager, the control plane, the mock Kubernetes components and the
// clients all act, and the invariants are checked in between. A model is at rest when no object has changed for
// quietRounds. Every life ends by repairing all failures and checking that the model recovers.
//
// Some lives add a peer, which is a second model for shared aliases and fallbacks (peer_test.go). Others run a team,
// which is a set of models that share a few GPUs through model swapping (team_test.go).
//
// If a check fails, TestLives shrinks the script and prints it with the equivalent kubectl commands. Save the script in
// testdata to make it a regression test.
//
// # Invariants
//
// A generated life has no expected result. Instead, it fails on the first violation of these invariants:
//
//  1. Every name and alias that a Ready model lists is served or triggers a cold start, unless the model has zero
//     replicas (names_test.go).
//  2. A name that is served stays served until the user drops it, a rollout ends it, or its Pods fail or are scaled
//     away by the user (names_test.go, outages_test.go).
//  3. A Pod is deleted only for a cause that the user would recognize (deletions_test.go), and kubectl gangway plan
//     predicts what a rollout replaces (causes_test.go).
//  4. A round trip restores names, revisions and replicas. The round trips are scaling to zero and a cold start,
//     swapping out and in, setting zero replicas and back, pausing and resuming, and undoing an edit that never starts
//     (round_trips_test.go).
//  5. Models that share GPUs are swapped in when requested, and none is swapped out needlessly (swapping_test.go). No
//     model starves (fairness_test.go). Following the advice of kubectl gangway why ends a wait (advice_test.go).
//  6. With a second model, traffic weights and fallbacks work as the specs say, or else a model reports that they do
//     not (choice_test.go).
//  7. A model with open requests loses no more servers than its rollout budget allows (servers_test.go).
//  8. Once all failures have ended, every working server gets requests, and no drain or status record is left over
//     (afterwards_test.go).
//  9. A rollout is held if, and only if, its version fails requests that the old version serves (holds_test.go). If
//     only a single Pod fails them, the Pod is blamed instead of its version (suspects_test.go).
//  10. A replica leaves a node on which it cannot start, and moves at most three times (moves_test.go). If its model
//     shares GPUs, an idle model is swapped out for it (failing_nodes_test.go).
//  11. A replica on a disrupted node gets a replacement replica immediately, within maxSurge (replacements_test.go).
//  12. Every Pod finds the draft model that its flags name, and no edit, undo or failure changes the draft model's
//     commit (drafts_test.go).
//  13. While a schedule window of its autoscaler is active, a model has the window's replicas, and is running or
//     waiting to be swapped in (schedules_test.go).
//
// The accepted exceptions to these invariants are in exceptions_test.go.
//
// # Extending the simulation
//
// Add a manifest setting to features in models_test.go, and a user action or an event to steps in steps_test.go. The
// features and steps for teams are in team_steps_test.go and team_generator_test.go, and those for failing versions,
// GPUs and nodes are in failure_steps_test.go. To add an invariant, write a check that calls violate, keep its state in
// checker, and call it from world.round, world.rest or team.round. Stale caches and failed writes are covered by the
// simulation in package plan instead.
package life_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
)

var (
	seed     = flag.Uint64("seed", 1, "the first seed")
	seeds    = flag.Uint64("seeds", 600, "how many lives TestLives runs at least; a thirtieth with -short")
	peers    = flag.Int("peers", 15, "how many percent of the lives have a second model")
	failures = flag.Int("failures", 30, "how many percent of the lives of one model have failing versions, GPUs and nodes")
	windows  = flag.Int("windows", 20, "how many percent of the lives have autoscalers with windows")
	teams    = flag.Uint64("teams", 6, "one in so many lives has several models that share GPUs")
	crowds   = flag.Uint64("crowds", 20, "one in so many lives has engines that fail to start while other Pods wait for GPUs")
	broken   = flag.Int("broken-gpus", 20, "how many percent of the teams have GPUs that break")
	dra      = flag.Int("dra", 40, "how many percent of the lives with broken GPUs use DRA")
	shrinks  = flag.Bool("shrink", true, "whether TestLives searches for the shortest failing script, which takes as long as 50 lives")
	soak     = flag.Duration("soak", 0, "how long TestLives goes on with further seeds")
)

const (
	stepsOfALife = 6
	// busyPercent is the percentage of lives that have open requests from the beginning. canaryPercent is the
	// percentage of ModelServing lives that begin with a canary.
	busyPercent, canaryPercent = 30, 20
)

// life is the script of one scenario. Its first line describes the model or the team, and every other line is the name
// of a step followed by its argument. The files in testdata have the same format.
type life []string

// lives generates, runs and shrinks lives. Its fields are expensive to create, so all lives share them.
type lives struct {
	kubectl *kubectl
	records records
}

// recorded caches the models that earlier releases have recorded. They are read once for all tests, because reading
// them takes as long as ten lives.
var recorded records

func newLives(t *testing.T) lives {
	ctrl.SetLogger(logr.Discard())
	if recorded == nil {
		recorded = readRecords(t)
	}
	return lives{newKubectl(t.TempDir()), recorded}
}

// TestLives runs one generated life for each seed. For each kind of violation, it prints the shortest failing script
// that it finds. Save that script in testdata.
func TestLives(t *testing.T) {
	l, count, began := newLives(t), *seeds, time.Now()
	if testing.Short() {
		count /= 30
	}
	invariantexceptions.Report(t)
	failed, refused, n := map[string][]uint64{}, uint64(0), uint64(0)
	for ; n < count || time.Since(began) < *soak; n++ {
		script := l.draw(*seed + n)
		w, isAccepted := l.live(script)
		if !isAccepted {
			refused++
		}
		if w.violation == nil {
			continue
		}
		kind := kindOfViolation(w.violation)
		failed[kind] = append(failed[kind], *seed+n)
		if len(failed[kind]) == 1 && *shrinks {
			t.Errorf("seed %d: %s", *seed+n, l.describe(l.shrink(script, kind)))
		} else {
			t.Errorf("seed %d: %v", *seed+n, w.violation)
		}
	}
	for kind, list := range failed {
		t.Logf("%s: seeds %v", kind, list)
	}
	t.Logf("%d lives, of which admission has refused %d", n, refused)
	if refused > n/10+1 {
		t.Error("so many refused models leave too little to test")
	}
}

// TestLivesThatHaveFailed replays the scripts in testdata.
func TestLivesThatHaveFailed(t *testing.T) {
	l, files := newLives(t), must(filepath.Glob("testdata/*.life"))
	if len(files) == 0 {
		t.Fatal("there are no scripts")
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".life"), func(t *testing.T) {
			lines := strings.Split(strings.TrimSpace(string(must(os.ReadFile(file)))), "\n")
			script := slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "#") })
			scripts := []life{script}
			if scripts[0].breaksGPUs() {
				scripts = append(scripts, append(slices.Clone(script), withDRA))
			}
			for _, script := range scripts {
				if w, isAccepted := l.live(script); w.violation != nil || !isAccepted {
					t.Error(l.describe(script))
				}
			}
		})
	}
}

// TestASeedGivesOneRun checks that the simulation is deterministic. A failure can be replayed and shrunk only if its
// seed determines everything, down to the order of the writes.
func TestASeedGivesOneRun(t *testing.T) {
	l := newLives(t)
	for n := range max(2, *seeds/300) {
		// Use lives with several models, because their maps have the most entries, and map order could leak into a run.
		random := rand.New(rand.NewPCG(*seed+n, 0))
		script := drawTeam(random)
		if n%2 == 0 {
			script = append(withPeer(l.drawModel(random), random), "delete-peer")
		}
		run := func() []string {
			w, _ := l.live(script)
			return slices.Concat(w.describeWrites(), strings.Split(w.transcript.String(), "\n"), []string{fmt.Sprint("violation: ", w.violation)})
		}
		one, other := run(), run()
		for i := range min(len(one), len(other)) {
			if one[i] != other[i] {
				t.Fatalf("seed %d: two runs differ from line %d on:\n%s\n%s", *seed+n, i+1, one[i], other[i])
			}
		}
	}
}

// TestTheSoakDrawsEveryKindOfLife checks that the default flags generate every kind of model, feature and step, because
// the soak test runs TestLives with these defaults.
func TestTheSoakDrawsEveryKindOfLife(t *testing.T) {
	const firstSeedOfSoak, count = 1000000, 3000
	l, drawn := newLives(t), sets.New[string]()
	for n := range uint64(count) {
		for _, line := range l.draw(firstSeedOfSoak + n) {
			drawn.Insert(strings.FieldsFunc(line, func(r rune) bool { return r == ' ' || r == ',' || r == '=' })...)
		}
	}
	known := sets.New(modelServing, vllmService, stored, teamOfModels, withDRA)
	known.Insert(slices.Concat(slices.Collect(maps.Keys(edits)), slices.Collect(maps.Keys(teamSteps)))...)
	for _, f := range slices.Concat(features, failureFeatures(nil), memberFeatures(nil)) {
		known.Insert(f.name)
	}
	for _, s := range allSteps() {
		if s.weight > 0 { // Only the scripts in testdata use the other steps.
			known.Insert(s.name)
		}
	}
	if missing := known.Difference(drawn); missing.Len() > 0 {
		t.Errorf("%d lives lack %v", count, sets.List(missing))
	}
}

// live runs a script in a new cluster, and returns the world at the end of the script or at its first violation.
// isAccepted is false if admission rejects a new model.
func (l lives) live(script life) (w *world, isAccepted bool) {
	w = newCluster(l.kubectl).newWorld("")
	defer func() {
		if problem := recover(); problem != nil {
			w.violate("panic: %v\n%s", problem, debug.Stack())
		}
	}()
	w.usesDRA = slices.Contains(script, withDRA)
	script = slices.DeleteFunc(slices.Clone(script), func(line string) bool { return line == withDRA })
	header := strings.Fields(script[0])
	switch header[0] {
	case teamOfModels:
		return w, newTeam(w.cluster, header[1:]).live(script[1:])
	case stored:
		w.addNodes()
		w.upgrade(header[1], l.records[header[1]])
	default:
		w.addNodes()
		w.addGateway("llm")
		isAccepted = w.create(newModel(header[0], header[1:], slices.Concat(features, failureFeatures(w))))
		if !isAccepted {
			return w, false
		}
	}
	w.play(slices.Concat([]string{"rest"}, script[1:], []string{"rest", "end-troubles"})...)
	return w, true
}

func allSteps() []step { return slices.Concat(steps(), peerSteps(), failureSteps(), windowSteps()) }

func (w *world) play(lines ...string) {
	known := allSteps()
	for _, line := range lines {
		name, argument, _ := strings.Cut(line, " ")
		if w.violation == nil {
			known[slices.IndexFunc(known, func(s step) bool { return s.name == name })].do(w, argument)
		}
	}
}

func kindOfViolation(err error) string {
	kind, _, _ := strings.Cut(err.Error(), ":")
	return kind
}

// shrink minimizes a failing script. It removes every step and feature without which the script still causes the same
// kind of violation.
func (l lives) shrink(script life, kind string) life {
	try := func(candidate life) {
		if w, _ := l.live(candidate); w.violation != nil && kindOfViolation(w.violation) == kind {
			script = candidate
		}
	}
	for before := (life{}); !slices.Equal(before, script); {
		before = script
		for i := len(script) - 1; i > 0; i-- {
			try(slices.Delete(slices.Clone(script), i, i+1))
		}
		for i := range script {
			words := strings.Fields(script[i])
			start := slices.IndexFunc(words, func(word string) bool { return word == modelServing || word == vllmService || word == teamOfModels })
			for j := len(words) - 1; j > start && start >= 0; j-- {
				line := strings.Join(slices.Delete(strings.Fields(script[i]), j, j+1), " ")
				try(slices.Replace(slices.Clone(script), i, i+1, line))
			}
		}
	}
	return script
}

func (l lives) describe(script life) string {
	w, _ := l.live(script)
	return fmt.Sprintf("%v\n\nThe script:\n%s\n\nOn a cluster:\n%s", w.violation, strings.Join(script, "\n"), w.transcript)
}
