package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/forecast/forecasttest"
)

// TestForecastsInAnyOrderOfEvents compares forecasts of random changes with simulated clusters in which Pods, caches and
// the manager are slow or fast at random. It runs one cluster for 60 of TestSimulation.
func TestForecastsInAnyOrderOfEvents(t *testing.T) {
	n := uint64(*seeds) / 60
	if testing.Short() {
		n /= 2
	}
	compared := 0
	for s := uint64(1); s <= n && !t.Failed(); s++ {
		g := newGenerator(s)
		g.faults = false
		header := g.header()
		sim := newSimulation(makeModelServing(header))
		sim.step("run")
		for range 3 {
			if all := sim.ownedPods(); len(all) > 0 && g.IntN(4) == 0 {
				sim.step(fmt.Sprintf("cost %s %d", all[g.IntN(len(all))].Name, g.IntN(5)-2))
				sim.step("run")
			}
			var changes []string
			for changes == nil || g.IntN(3) == 0 {
				changes = append(changes, g.Change(sim.modelServing()))
			}
			predicted, observed, err := changeSpec(sim, g, changes)
			if err != nil {
				t.Fatalf("seed %d: %s: %s: %v", s, header, strings.Join(changes, ", "), err)
			}
			if hasNewBrokenImage(observed) {
				continue // The forecast cannot know that the image is broken.
			}
			compared++
			if diff := forecasttest.Compare(predicted, observed); diff != "" {
				t.Fatalf("seed %d: %s: %s: %s", s, header, strings.Join(changes, ", "), diff)
			}
		}
	}
	if compared < int(n) {
		t.Errorf("only %d forecasts were compared", compared)
	}
}

// changeSpec returns the forecast for some changes and what happened after them.
func changeSpec(sim *simulation, g *generator, changes []string) (predicted forecast.Forecast, observed forecasttest.Observed, err error) {
	in := forecast.Input{Snapshot: sim.manager.snapshot(sim.modelServing()), Now: sim.now}
	observed.Before = in.Snapshot.Pods
	for _, change := range changes {
		sim.step("set " + change)
	}
	in.Snapshot.ModelServing = sim.modelServing()
	predicted, err = forecast.Run(in)
	if err != nil {
		return predicted, observed, err
	}
	versions := sim.stores[modelServings]
	first := len(versions.events)
	for range 200 {
		switch n := g.IntN(100); {
		case n < 50:
			sim.step(g.managerStep(sim))
		case n < 60:
			sim.step(fmt.Sprintf("sync %s", kinds[g.IntN(len(kinds))]))
		case n < 97:
			sim.step(g.podStep(sim))
		default:
			sim.step("tick " + g.Pick("1s", "31s"))
		}
	}
	sim.step("run")
	observed.After = sim.ownedPods()
	for _, e := range versions.events[first:] {
		observed.Statuses = append(observed.Statuses, e.obj.(*workloadv1alpha1.ModelServing).Status)
	}
	return predicted, observed, sim.violation
}

// hasNewBrokenImage reports whether there are Pods with a broken image, and there were none before.
func hasNewBrokenImage(o forecasttest.Observed) bool {
	return slices.ContainsFunc(o.After, hasBrokenImage) && !slices.ContainsFunc(o.Before, hasBrokenImage)
}

// TestForecastsEnd runs forecasts from the states that simulated clusters have after random changes and faults.
func TestForecastsEnd(t *testing.T) {
	n := uint64(*seeds) / 10
	if testing.Short() {
		n /= 10
	}
	for s := uint64(1); s <= n; s++ {
		g := newGenerator(s)
		script := []string{g.header()}
		sim := newSimulation(makeModelServing(script[0]))
		for len(script) < steps {
			script = append(script, g.step(sim))
			sim.step(script[len(script)-1])
		}
		in := forecast.Input{Snapshot: sim.manager.snapshot(sim.modelServing()), Now: sim.now}
		f, err := forecast.Run(in)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", s, err, strings.Join(script, "\n"))
		}
		in = forecast.Input{Snapshot: f.End, Now: in.Now.Add(24 * time.Hour)}
		if again, err := forecast.Run(in); err != nil || len(again.Steps) > 0 {
			t.Fatalf("seed %d: after the end of the forecast, there are more steps: %v, %v\n%s", s, again.Steps, err, strings.Join(script, "\n"))
		}
	}
}
