package plan_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// upgradedWithThreeVersions returns four units on the versions 1, 2, 2 and 3 with a partition of 75%, as Gangway 0.2.0
// leaves them. That release read the percentage as this one reads the number 3.
func upgradedWithThreeVersions(header, partition string) *simulation {
	sim := newSimulation(makeModelServing(header))
	for _, step := range []string{"run", "set " + partition + " 1", "set image a 2", "run", "set " + partition + " 3", "set image a 3", "run"} {
		sim.step(step)
	}
	updateObject(sim, sim.modelServing(), func(ms *workloadv1alpha1.ModelServing) {
		gangwaytesting.ChangeSpec(ms, strings.Fields(partition+" 75%")...)
		ms.Status.LastServedRevision = ""
		ms.Status.Roles[0].LastServedRevision, ms.Status.Roles[0].CurrentRevision = "", ""
	})
	sim.step("crash")
	return sim
}

func TestAPercentageKeepsItsMeaningUntilTheUserChangesTheRollout(t *testing.T) {
	for _, pool := range []struct{ header, partition, replicas, pod string }{
		{"cluster type=group replicas=4 roles=a:1:0", "partition", "replicas", "m-1-a-0-0"},
		{"cluster type=role replicas=1 roles=a:4:0", "rolePartition a", "roleReplicas a", "m-0-a-1-0"},
	} {
		for change, wantOnVersion2 := range map[string]int{
			"tick 1h":                        2,
			"delete " + pool.pod:             2,
			"set " + pool.replicas + " 3":    2,
			"set " + pool.partition + " 70%": 0,
			"set image a 4":                  0,
		} {
			sim := upgradedWithThreeVersions(pool.header, pool.partition)
			before := sim.ownedPods()
			sim.step("run")
			if !slices.Equal(before, sim.ownedPods()) {
				t.Fatalf("%s: the upgrade changes Pods", pool.header)
			}
			for _, step := range []string{change, "round", "run", fmt.Sprintf("expect ready %d llm:2", wantOnVersion2)} {
				sim.step(step)
			}
			if sim.violation != nil {
				t.Errorf("%s, %s: %v", pool.header, change, sim.violation)
			}
		}
	}
}

func TestAHangThatAnEarlierReleaseRecordedStaysAHang(t *testing.T) {
	const sentence = `the engine of Pod "ms-0-a-0-0" accepts requests, but produces no tokens`
	for lastExit, want := range map[string]string{sentence: "ms-0-a-0-0", "exit code 1: " + sentence: ""} {
		f := newReadyFixture(t, oneRole(1))
		f.pod("ms-0-a-0-0").NotReady(f.now)
		f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{
			{Group: "ms-0", RoleID: "a-0", Count: 1, LastRecoveryTime: metav1.NewTime(f.now), LastExit: lastExit},
		}
		if got := f.compute().Status.Recoveries[0].HungPod; got != want {
			t.Errorf("lastExit %q: hungPod is %q, want %q", lastExit, got, want)
		}
	}
}
