package forecast_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// reportIdle returns the state after the Gateway has set its condition.
func reportIdle(t *testing.T, in forecast.Input, idle metav1.ConditionStatus) forecast.Input {
	t.Helper()
	r := in.Snapshot.Route.HTTPRoute.DeepCopy()
	meta.SetStatusCondition(&r.Status.Parents[0].Conditions, metav1.Condition{Type: names.ConditionIdle, Status: idle, Message: "no requests"})
	in.Snapshot.Route.HTTPRoute = r
	return settle(t, in)
}

func imagesByPod(in forecast.Input) map[string]string {
	images := map[string]string{}
	for _, p := range in.Snapshot.Pods {
		images[p.Name] = p.Spec.Containers[0].Image
	}
	return images
}

func TestModelWakesAsItFellAsleep(t *testing.T) {
	roleCanary := byRole(2)
	for i := range roleCanary.Spec.Template.Roles {
		roleCanary.Spec.Template.Roles[i].Partition = new(intstr.FromInt32(1))
	}
	for name, tc := range map[string]struct {
		ms     *wrapper
		sleeps bool
	}{
		"after a rollout":         {serving(2), true},
		"with a canary":           {serving(3).Partition("2"), true},
		"with a share":            {serving(4).Partition("50%"), true},
		"with a canary of a role": {roleCanary, false},
		"during a paused rollout": {serving(2).Paused(true), false},
	} {
		t.Run(name, func(t *testing.T) {
			tc.ms.GatewayRef("gw", "web", "llm.example.com").Spec.GatewayRef.ScaleToZero = &workloadv1alpha1.ScaleToZero{}
			in := settled(t, tc.ms.Obj())
			r := &in.Snapshot.Route
			r.Installed, r.ControllerName, r.Gateway = true, names.GatewayController, &gatewayv1.Gateway{
				Namespace: r.Ref.Namespace,
				Spec:      gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{Name: "web", Protocol: gatewayv1.HTTPProtocolType, Port: 80}}},
			}
			awake := settle(t, apply(in, setImage(newImage)))
			if c := route.Asleep(awake.Snapshot.Route, nil, false); c.Reason != workloadv1alpha1.ReasonNoDemandReports {
				t.Errorf("without reports: %+v", c)
			}

			idle := reportIdle(t, awake, metav1.ConditionTrue)
			idle.Snapshot.Route.Models = []string{"a change of the route"}
			idle = settle(t, idle)
			s := idle.Snapshot
			ready := meta.FindStatusCondition(s.ModelServing.Status.Conditions, workloadv1alpha1.ConditionReady)
			if (len(s.Pods)+len(s.Gangs) == 0) != tc.sleeps || (ready.Message == "the model is scaled to zero: no requests") != tc.sleeps {
				t.Errorf("idle: %d Pods, %d PodGroups, %+v", len(s.Pods), len(s.Gangs), ready)
			}
			if diff := cmp.Diff(imagesByPod(awake), imagesByPod(reportIdle(t, idle, metav1.ConditionFalse))); diff != "" {
				t.Errorf("Pods (-before +after):\n%s", diff)
			}
		})
	}
}
