package main

// This file covers autoscaler schedules. Both recorded models can scale to zero, and neither has had a request:
//
//	scheduled  Its idleSeconds have passed, but an active schedule keeps it at two replicas.
//	ended      Its autoscaler was deleted. Only the HTTPRoute knows when the schedule ended, which is when idleSeconds began.

import (
	"context"
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	schedulesFile   = "schedules.yaml"
	windowCondition = "gangway.dev/Window"
)

func TestUpgradeKeepsSchedules(t *testing.T) {
	manager := buildProgram(t, "gangway")

	recorded := gangwaytesting.ReadLastRecord(t, schedulesFile)
	c := upgradeCluster(t, manager, recorded)
	c.expectRecordedPods(t)
	window := func(route *gatewayv1.HTTPRoute) any {
		return meta.FindStatusCondition(route.Status.Parents[0].Conditions, windowCondition).LastTransitionTime
	}
	ended := c.awaitRouteCondition(t, "ended", windowCondition, "Ended")
	noError(t, gangwaytesting.Equal(window(recordedObject[gatewayv1.HTTPRoute](t, c, "HTTPRoute", "ended")), window(ended)))

	// Today's autoscaler applies the recorded schedule when someone scales the model down.
	c.patchModel(t, "scheduled", `[{"op": "replace", "path": "/spec/replicas", "value": 1}]`)
	c.awaitModel(t, "scheduled", "has the replicas of its schedule", func(ms *workloadv1alpha1.ModelServing) bool { return *ms.Spec.Replicas == 2 })

	autoscaler := &gangwayv1alpha1.ModelAutoscaler{ObjectMeta: inDefault("scheduled")}
	noError(t, c.Client.Patch(t.Context(), autoscaler, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"schedules": null}}`))))
	c.awaitCondition(t, "scheduled", workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonIdle)
}

func TestRecordSchedules(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	createInput(t, c.APIServer, "testdata/recorded-schedules.yaml")
	for model, idleSeconds := range map[string]string{"scheduled": "1", "ended": "86400"} {
		c.addModel(t, model, model, "scaleToZero: {idleSeconds: "+idleSeconds+"}")
		c.awaitRouteCondition(t, model, windowCondition, "Holds")
	}
	c.runReplica(t, "scheduled", 1, serviceAddresses[1], time.Now())
	c.runPod(t, "scheduled", serviceAddresses[0])
	c.runPod(t, "ended", serviceAddresses[2])

	noError(t, c.Client.Delete(t.Context(), &gangwayv1alpha1.ModelAutoscaler{ObjectMeta: inDefault("ended")}))
	c.awaitRouteCondition(t, "ended", windowCondition, "Ended")
	gangwaytesting.Eventually(t, "the proxy Pod reports the model as idle", func(ctx context.Context) error {
		return gangwaytesting.Equal("Idle", c.readLease(ctx, t).Demand[keyOf("scheduled")])
	})
	for _, model := range []string{"scheduled", "ended"} {
		c.awaitRouteCondition(t, model, names.ConditionIdle, "Window")
	}
	c.recordObjects(t, schedulesFile)
}

// awaitRouteCondition waits until a condition of a model's HTTPRoute has a reason, and returns the route.
func (c modelCluster) awaitRouteCondition(t *testing.T, model, conditionType, reason string) *gatewayv1.HTTPRoute {
	t.Helper()
	route := &gatewayv1.HTTPRoute{ObjectMeta: inDefault(model)}
	gangwaytesting.Eventually(t, "the route of "+model+" has "+conditionType, func(ctx context.Context) error {
		err, got := c.Client.Get(ctx, client.ObjectKeyFromObject(route), route), ""
		for _, parent := range route.Status.Parents {
			if found := meta.FindStatusCondition(parent.Conditions, conditionType); found != nil {
				got = found.Reason
			}
		}
		return errors.Join(err, gangwaytesting.Equal(reason, got))
	})
	return route
}
