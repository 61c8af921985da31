package autoscale

import (
	"testing"
	"time"
)

// splitModel has 4 replicas and a Target of 10. earlier returns how many of some replicas have the earlier revision.
func splitModel(earlier func(replicas int) int) *model {
	m := newModel(4)
	m.Min, m.Max, m.Target = 4, 20, 10
	m.Split = Split{Step: 1, Divide: func(n int) [Sides]float64 {
		return [Sides]float64{float64(earlier(n)), float64(n - earlier(n))}
	}}
	return m
}

func partitionOf3(replicas int) int  { return min(3, replicas) }
func threeQuarters(replicas int) int { return (3*replicas + 3) / 4 }

// runNames is run with requests for the earlier name, the new name, and an alias of both. Added replicas serve at once.
func (m *model) runNames(d time.Duration, first, second, alias int) int {
	m.OnlyFor = [Sides]int{first, second}
	for range d / time.Second {
		m.Serving = m.run(time.Second, open(first+second+alias))
	}
	return m.Replicas
}

func TestGrowsOnlyByUsefulReplicas(t *testing.T) {
	earlier, update, none := [Sides]bool{Earlier: true}, [Sides]bool{Update: true}, [Sides]bool{}
	for name, tc := range map[string]struct {
		earlier              func(int) int
		first, second, alias int
		replicas             int
		starved              [Sides]bool
	}{
		"canaries do not know the old name":     {partitionOf3, 70, 0, 0, 4, earlier},
		"canaries take over an alias":           {partitionOf3, 70, 0, 20, 5, earlier},
		"the new name needs more than the sum":  {partitionOf3, 0, 40, 0, 7, none},
		"the last replica would be a canary":    {threeQuarters, 80, 0, 0, 7, earlier},
		"the old name grows past a canary":      {threeQuarters, 90, 0, 0, 11, none},
		"the old name needs more than the sum":  {threeQuarters, 40, 0, 0, 5, none},
		"earlier ones do not know the new name": {threeQuarters, 0, 70, 0, 4, update},
		"a name starves within the sum":         {threeQuarters, 0, 30, 0, 4, update},
		"the load is divided like the replicas": {threeQuarters, 60, 20, 0, 8, none},
		"no numbers by name":                    {partitionOf3, 0, 0, 70, 7, none},
	} {
		t.Run(name, func(t *testing.T) {
			m := splitModel(tc.earlier)
			m.runNames(time.Minute, 0, 0, 0)
			for _, d := range []time.Duration{3 * time.Minute, 20 * time.Minute} {
				if m.runNames(d, tc.first, tc.second, tc.alias) != tc.replicas || m.last.Starved != tc.starved {
					t.Fatalf("after %s: %+v, want %d replicas and Starved %v", d, m.last, tc.replicas, tc.starved)
				}
			}
		})
	}
}

func TestANameGrowsWithinTheLimits(t *testing.T) {
	m := splitModel(partitionOf3)
	m.runNames(time.Minute, 0, 5, 0)
	expect(t, "after a rise that could be chance", m.runNames(20*time.Second, 0, 40, 0), 4)
	m.LacksCapacity = true
	expect(t, "without room", m.runNames(time.Minute, 0, 40, 0), 4)
	m.LacksCapacity, m.Max = false, 6
	expect(t, "with a Max", m.runNames(time.Minute, 0, 40, 0), 6)
	if !m.last.AboveMax {
		t.Errorf("%+v, want AboveMax", m.last)
	}
}

func TestShrinksOnlyAsFarAsEachNameAllows(t *testing.T) {
	m := splitModel(threeQuarters)
	m.Replicas, m.Serving = 16, 16
	expect(t, "while the new name needs 3", m.runNames(time.Hour, 5, 25, 0), 12)
	if m.last.Falling || !m.last.KeptFor[Update] {
		t.Errorf("%+v, want replicas that are kept for the update", m.last)
	}
	expect(t, "within the Delay", m.runNames(4*time.Minute, 5, 5, 0), 12)
	expect(t, "after the Delay", m.runNames(time.Hour, 5, 5, 0), 4)
}
