package forecast_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/forecast"
)

func TestLongRolloutsNeedFewPlans(t *testing.T) {
	const pods, plans = 200, 150
	inputs := map[string]forecast.Input{
		"groups": apply(settled(t, gangwaytesting.MakeModelServing("llm").Replicas(pods).Role(role("decode", 1, 0)).Obj()), setImage(newImage)),
	}
	inputs["turns"] = roleRollout(t, "role decode 150 0", "role prefill 75 0", "coordination 1%")
	inputs["groups in place"] = roleRollout(t, "type group", "method InPlace", "role decode 1 0", fmt.Sprint("replicas ", pods))
	for name, settings := range roleRollouts {
		inputs[name] = roleRollout(t, append([]string{fmt.Sprintf("role decode %d 0", pods)}, settings...)...)
	}
	for name, in := range inputs {
		if f, err := forecast.RunWithin(in, plans); err != nil || len(f.Recreated)+len(f.Restarted) != len(in.Snapshot.Pods) {
			t.Errorf("%s: %d of %d Pods are replaced: %v", name, len(f.Recreated)+len(f.Restarted), len(in.Snapshot.Pods), err)
		}
		if _, err := forecast.RunEachPlan(in, plans); err == nil {
			t.Errorf("%s: %d plans are enough without the shortcut", name, plans)
		}
	}
}

func TestRolloutWithTheGangsOfKubernetesNeedsFewPlans(t *testing.T) {
	in := settled(t, serving(0).Obj())
	in.Snapshot.Schedulers.Kubernetes = kubernetes.Scheduler{Served: true}
	in = settle(t, apply(in, func(w *wrapper) {
		w.Replicas(30).SchedulerName(corev1.DefaultSchedulerName).MinRoleReplicas("decode", 1)
	}))
	in = apply(in, setImage(newImage))
	expectStepsOfThePlanner(t, "30 groups", in)
	if _, err := forecast.RunWithin(in, 120); err != nil {
		t.Error(err)
	}
}
