package forecast_test

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/route"
	"github.com/gangway-serving/gangway/plan/state"
)

// recordedRollout is what the planner of Gangway 0.2.0 had made of a Script of the simulation. Kept are the Pods that it
// would neither have deleted nor restarted from there on.
type recordedRollout struct {
	Name   string
	Script []string
	Now    time.Time
	Kept   []string
	state.Snapshot
}

// replaced returns those of the kept Pods that this version deletes or restarts.
func (r recordedRollout) replaced(t *testing.T) []string {
	t.Helper()
	r.Route = route.ForModelServing(r.ModelServing)
	f, err := forecast.Run(forecast.Input{Snapshot: r.Snapshot, Now: r.Now})
	if err != nil {
		t.Errorf("%s: %v", r.Name, err)
	}
	return slices.DeleteFunc(r.Kept, func(pod string) bool { return slices.Contains(f.Kept, pod) && !slices.Contains(f.Restarted, pod) })
}

func TestUpgradeReplacesNoPod(t *testing.T) {
	file, err := os.Open("testdata/rollouts-of-1fbed3a.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	// In these records, a percentage protects a revision that it would not protect today.
	withdrawn := map[string]bool{
		"a percentage after a rollback":                       true,
		"a withdrawn canary below a percentage, with a surge": true,
		"a role with a withdrawn and a new canary":            true,
	}
	for records := json.NewDecoder(unzipped); records.More(); {
		var r recordedRollout
		if err := records.Decode(&r); err != nil || len(r.Kept) == 0 {
			t.Fatalf("record %q keeps the Pods %v: %v", r.Name, r.Kept, err)
		}
		if got := r.replaced(t); len(got) > 0 {
			t.Errorf("%s: replaces %v; the script: %q", r.Name, got, r.Script)
		}
		delete(withdrawn, r.Name)
	}
	if len(withdrawn) > 0 {
		t.Errorf("there is no record of %v", withdrawn)
	}
}
