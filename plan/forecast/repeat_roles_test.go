package forecast_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// roleRollout changes all images of a model with RoleRollingUpdate. The settings are in the notation of ChangeSpec.
func roleRollout(tb testing.TB, settings ...string) forecast.Input {
	ms := gangwaytesting.ParseSpec("llm", "type=role replicas=1")
	for _, setting := range settings {
		gangwaytesting.ChangeSpec(ms, strings.Fields(setting)...)
	}
	return apply(settled(tb, ms), setImage(newImage))
}

// roleRollouts are the ways to replace a role decode.
var roleRollouts = map[string][]string{
	"plain":        nil,
	"surge":        {"roleMaxSurge decode 1", "roleMaxUnavailable decode 0"},
	"in place":     {"method InPlace", "route 30"},
	"coordination": {"role prefill 2 0", "coordination 25% prefill decode"},
}

func expectStepsOfThePlanner(t *testing.T, name string, in forecast.Input) {
	t.Helper()
	got, err := forecast.Run(in)
	want, errEach := forecast.RunEachPlan(in, 1000)
	if err != nil || errEach != nil {
		t.Fatalf("%s: %v, %v", name, err, errEach)
	}
	if diff := cmp.Diff(want, got, cmpopts.IgnoreTypes(metav1.Time{}), cmpopts.IgnoreFields(forecast.Forecast{}, "End"), cmpopts.EquateEmpty()); diff != "" {
		t.Fatalf("%s (-each plan +with repetitions):\n%s", name, diff)
	}
}

func TestRepeatedStepsOfRolesEqualThoseOfThePlanner(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		settings := []string{fmt.Sprint("replicas ", 1+random.IntN(2))}
		for _, name := range []string{"prefill", "decode"} {
			settings = append(settings,
				fmt.Sprintf("role %s %d %d", name, 1+random.IntN(30), random.IntN(2)),
				fmt.Sprintf("roleMaxUnavailable %s %d", name, 1+random.IntN(3)),
				fmt.Sprintf("roleMaxSurge %s %d", name, random.IntN(2)*random.IntN(3)),
				fmt.Sprintf("rolePartition %s %d", name, random.IntN(3)))
		}
		coordination := fmt.Sprintf("coordination %d%%%s", 5+random.IntN(50), []string{"", " prefill decode", " decode prefill"}[random.IntN(3)])
		for _, optional := range []string{"method InPlace", "route 30", coordination} {
			if random.IntN(2) == 0 {
				settings = append(settings, optional)
			}
		}
		expectStepsOfThePlanner(t, strings.Join(settings, ", "), roleRollout(t, settings...))
	}
}

func TestRepeatedStepsEndWhereAReplicaWaitsForItsPartners(t *testing.T) {
	for _, roles := range []string{"decode:20:0,prefill:1:0", "decode:20:0,prefill:10:0", "decode:10:0,prefill:20:0"} {
		in := settled(t, gangwaytesting.ParseSpec("llm", "type=role replicas=1 roles="+roles+" route=30 prefill=prefill model=old"))
		expectStepsOfThePlanner(t, roles, apply(in, func(ms *gangwaytesting.ModelServingWrapper) { gangwaytesting.ChangeSpec(ms.Obj(), "model", "new") }))
	}
}

func TestRepeatedStepsEndWhereARoleStartsOrStopsToWait(t *testing.T) {
	for _, prefill := range []string{"role prefill 3 0", "role prefill 20 0"} {
		expectStepsOfThePlanner(t, prefill, roleRollout(t, prefill, "role decode 40 0", "coordination 25%"))
	}
}

func TestRepeatedStepsOfRolesThatTakeTurnsEqualThoseOfThePlanner(t *testing.T) {
	for _, prefill := range []int{30, 19, 37} {
		for name, settings := range roleRollouts {
			settings = append([]string{"role decode 60 0"}, append(settings, fmt.Sprintf("role prefill %d 0", prefill), "coordination 5%")...)
			expectStepsOfThePlanner(t, fmt.Sprint(name, " with ", prefill), roleRollout(t, settings...))
		}
	}
}

func TestRepeatedUpdatesInPlaceStopAtAPodWithAnotherImage(t *testing.T) {
	in := roleRollout(t, "role decode 20 0", "method InPlace")
	for i, p := range in.Snapshot.Pods {
		if p.Name == "llm-0-decode-11-0" {
			in.Snapshot.Pods[i] = p.DeepCopy()
			in.Snapshot.Pods[i].Spec.Containers[0].Image = "mirror.example/llm:1"
		}
	}
	if f, err := forecast.Run(in); err != nil || len(f.Recreated) != 1 || len(f.Restarted) != 19 {
		t.Errorf("recreated %v, updated in place %v, error %v", f.Recreated, f.Restarted, err)
	}
}

func BenchmarkRoleRollout(b *testing.B) {
	for name, settings := range roleRollouts {
		b.Run(name, func(b *testing.B) {
			in := roleRollout(b, append([]string{"role decode 1000 0"}, settings...)...)
			for b.Loop() {
				if f, err := forecast.Run(in); err != nil || len(f.Recreated)+len(f.Restarted) != len(in.Snapshot.Pods) {
					b.Fatalf("%d Pods recreated, %d updated in place, error %v", len(f.Recreated), len(f.Restarted), err)
				}
			}
		})
	}
}
