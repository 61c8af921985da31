package forecast_test

import (
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// BenchmarkRollout measures the forecast of a rollout that replaces 4,000 Pods in 500 ServingGroups one after the
// other.
func BenchmarkRollout(b *testing.B) {
	before := settled(b, gangwaytesting.MakeModelServing("llm").Replicas(500).Role(role("prefill", 2, 1)).Role(role("decode", 2, 1)).Obj())
	in := apply(before, setImage(newImage))
	b.ReportAllocs()
	for b.Loop() {
		if f, err := forecast.Run(in); err != nil || len(f.Recreated) != 4000 || f.MinAvailable != 499 {
			b.Fatalf("%d Pods recreated, at least %d groups available, error %v", len(f.Recreated), f.MinAvailable, err)
		}
	}
}

// BenchmarkCoordinatedRoles forecasts a rollout in which maxSkew makes roles of 1,000 and 500 replicas take turns.
func BenchmarkCoordinatedRoles(b *testing.B) {
	in := roleRollout(b, "role decode 1000 0", "role prefill 500 0", "coordination 10%")
	defer gangwaytesting.ReportCPU(b, gangwaytesting.CPUTime())
	for b.Loop() {
		if f, err := forecast.Run(in); err != nil || len(f.Recreated) != 1500 {
			b.Fatalf("%d Pods recreated, error %v", len(f.Recreated), err)
		}
	}
}
