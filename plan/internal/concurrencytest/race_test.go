// Package concurrencytest runs the planner concurrently, as the manager's workers do. It is a package of its own so that the
// simulation can run without the race detector.
package concurrencytest

import (
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/state"
)

func TestConcurrentPlansOfSharedObjects(t *testing.T) {
	for seed := range uint64(10) {
		g := gangwaytesting.NewSpecGenerator(seed)
		in := forecast.Input{
			Snapshot: state.Snapshot{ModelServing: gangwaytesting.ParseSpec("llm", g.Spec()), Schedulers: gangtest.Volcano()},
			Now:      time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		}
		for range 4 {
			var results [2]forecast.Forecast
			var wg sync.WaitGroup
			for i := range results {
				wg.Go(func() {
					var err error
					results[i], err = forecast.Run(in)
					if err != nil {
						t.Error(err)
					}
				})
			}
			wg.Wait()
			if diff := cmp.Diff(results[0].Steps, results[1].Steps); diff != "" || t.Failed() {
				t.Fatalf("seed %d (-one +the other):\n%s", seed, diff)
			}
			in = forecast.Input{Snapshot: results[0].End, Now: in.Now.Add(3 * time.Hour)}
			ms := in.Snapshot.ModelServing.DeepCopy()
			gangwaytesting.ChangeSpec(ms, strings.Fields(g.Change(ms))...)
			ms.Generation++
			in.Snapshot.ModelServing = ms
		}
	}
}
