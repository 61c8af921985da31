package plan_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/write"
	"github.com/gangway-serving/gangway/plan/names"
)

// TestRollouts plays the scripts in testdata/rollouts and compares their logs with golden files. The writes happen in a
// fixed order. For each round that writes something, the log shows the writes and the resulting groups.
func TestRollouts(t *testing.T) {
	files, err := filepath.Glob("testdata/rollouts/*.script")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".script"), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			log := recordRun(parseScript(string(b)))
			if again := recordRun(parseScript(string(b))); again != log {
				t.Errorf("the second run differs (-first +second):\n%s", cmp.Diff(log, again))
			}
			gangwaytesting.Golden(t, strings.TrimSuffix(file, ".script")+".golden", []byte(log))
		})
	}
}

// recorder builds a readable log of a run: its steps, the manager's writes and the state of the groups.
type recorder struct {
	strings.Builder
	sim        *simulation
	startedAt  time.Time
	versions   map[string]string
	written    []action.Action
	groupState string
}

func recordRun(script []string) string {
	sim := newSimulation(makeModelServing(script[0]))
	t := &recorder{sim: sim, startedAt: sim.now, versions: map[string]string{}}
	fmt.Fprintf(t, "> %s\n", script[0])
	sim.onWrite = func(a action.Action) {
		if a.Reason != write.ReasonProgress { // A progress write only repeats the status, which the log omits too.
			t.written = append(t.written, a)
		}
	}
	sim.onRoundFinished = t.recordRound
	err := runGuarded(sim, func() {
		for _, line := range script[1:] {
			fmt.Fprintf(t, "> %s\n", line)
			sim.step(line)
			if sim.violation != nil {
				return
			}
		}
	})
	if err != nil {
		fmt.Fprintf(t, "! %v\n", err)
	}
	return t.String()
}

// recordRound logs the writes since its last call, and the state of the groups if that has changed.
func (r *recorder) recordRound() {
	picture := r.describeGroups()
	if len(r.written) == 0 && picture == r.groupState {
		return
	}
	at := strings.TrimSpace(fmt.Sprintf("t+%s", r.sim.now.Sub(r.startedAt).Truncate(time.Second)))
	for _, line := range r.summary() {
		fmt.Fprintf(r, "%-10s%s\n", at, line)
		at = ""
	}
	if picture != r.groupState {
		fmt.Fprintf(r, "%-10s= %s\n", at, picture)
	}
	r.written, r.groupState = nil, picture
}

// summary returns one log line for each combination of verb, kind and reason among the recorded writes.
func (r *recorder) summary() []string {
	byTitle := map[string][]string{}
	var order []string
	for _, a := range r.written {
		title := fmt.Sprintf("%s %s", a.Verb, shortKind(a.Object))
		if a.Reason != "" {
			title = fmt.Sprintf("%s (%s)", title, a.Reason)
		}
		if byTitle[title] == nil {
			order = append(order, title)
		}
		byTitle[title] = append(byTitle[title], r.name(a))
	}
	var lines []string
	for _, title := range order {
		lines = append(lines, title+": "+strings.Join(byTitle[title], " "))
	}
	return lines
}

func (r *recorder) name(a action.Action) string {
	if kindOf(a.Object) == revisions {
		return r.version(a.Object.GetLabels()[names.LabelRevision])
	}
	return a.Object.GetName()
}

// version returns a short name (v1, v2, ...) for a revision hash. Revisions are numbered in order of appearance.
func (r *recorder) version(hash string) string {
	if r.versions[hash] == "" {
		r.versions[hash] = fmt.Sprintf("v%d", len(r.versions)+1)
	}
	return r.versions[hash]
}

// describeGroups lists the groups with their revisions and the number of Ready, existing and terminating
// Pods.
func (r *recorder) describeGroups() string {
	type count struct{ all, ready, terminating int }
	counts := map[string]map[string]*count{}
	for _, p := range r.sim.ownedPods() {
		g, v := originalLabel(p, names.LabelGroup), r.version(originalLabel(p, names.LabelRevision))
		if counts[g] == nil {
			counts[g] = map[string]*count{}
		}
		if counts[g][v] == nil {
			counts[g][v] = &count{}
		}
		c := counts[g][v]
		c.all++
		if isReady(p) {
			c.ready++
		}
		if p.DeletionTimestamp != nil {
			c.terminating++
		}
	}
	var parts []string
	for _, g := range slices.Sorted(maps.Keys(counts)) {
		for _, v := range slices.Sorted(maps.Keys(counts[g])) {
			c := counts[g][v]
			part := fmt.Sprintf("%s %s %d/%d", g, v, c.ready, c.all)
			if c.terminating > 0 {
				part += fmt.Sprintf(" -%d", c.terminating)
			}
			parts = append(parts, part)
		}
	}
	if len(parts) == 0 {
		return "no groups"
	}
	return strings.Join(parts, " | ")
}
