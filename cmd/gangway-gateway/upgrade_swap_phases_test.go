package main

// This file is about models that take turns on GPUs. Each node has one GPU, and the record has a model in each phase of a turn:
//
//	node      models
//	line      "busy" keeps the GPU. Requests came for "early" and then for "delayed", and none for "unneeded".
//	handover  "gave-way" sleeps and its Pod terminates, so "next" gets the GPU.
//	question  "asked" is to give way to "asking", which a slow data plane has not confirmed yet.
//	free      "woken" waits for the scheduler.

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const (
	turnsFile     = "turns.yaml"
	slowDataPlane = "slow-data-plane"
)

// The data planes are still those of the release, so only their recorded Leases tell of the requests that wait.
func TestUpgradeContinuesTurns(t *testing.T) {
	const asleep = workloadv1alpha1.ConditionAsleep
	manager := buildProgram(t, "gangway")

	recorded := gangwaytesting.ReadLastRecord(t, turnsFile)
	c := upgradeCluster(t, manager, recorded)
	c.expectRecordedPods(t)
	c.runPod(t, "woken", modelAddress)

	c.endPod(t, "gave-way")
	c.runPod(t, "next", modelAddress)
	c.awaitCondition(t, "gave-way", asleep, workloadv1alpha1.ReasonGaveWay)

	noError(t, c.Client.Delete(t.Context(), &corev1.Pod{ObjectMeta: inDefault(slowDataPlane)}))
	c.awaitCondition(t, "asked", asleep, workloadv1alpha1.ReasonGaveWay)
	// The recorded Lease never confirms a drain, so the manager would wait 45 seconds for a report.
	c.patchModel(t, "asked", `[{"op": "add", "path": "/spec/gatewayRef/maxDrainSeconds", "value": 0}]`)
	c.awaitTermination(t, "asked")
	c.endPod(t, "asked")
	c.runPod(t, "asking", modelAddress)

	// A second GPU goes to the model that has waited longest.
	c.storeNode(t, "line", "2")
	noError(t, gangwaytesting.Equal([]string{"early"}, c.firstToWake(t, "early", "delayed", "unneeded")))
	c.runPod(t, "early", modelAddress)
	c.awaitCondition(t, "delayed", asleep, workloadv1alpha1.ReasonWaitingForTurn)
	c.awaitCondition(t, "unneeded", asleep, workloadv1alpha1.ReasonIdle)
}

// firstToWake waits until some of the models have a Pod, and returns these models.
func (c modelCluster) firstToWake(t *testing.T, models ...string) (awake []string) {
	t.Helper()
	gangwaytesting.Eventually(t, "a model wakes", func(ctx context.Context) error {
		for _, model := range models {
			err := c.Client.Get(ctx, client.ObjectKeyFromObject(podOf(model)), &corev1.Pod{})
			noError(t, client.IgnoreNotFound(err))
			if err == nil {
				awake = append(awake, model)
			}
		}
		return gangwaytesting.Equal(true, len(awake) > 0)
	})
	return awake
}

func TestRecordTurns(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	c.addModel(t, "busy", "line", swapsAfter(3600, 3600))
	c.addModel(t, "gave-way", "handover", swapsAfter(1, 3600))
	c.addModel(t, "asked", "question", swapsAfter(1, 3600))
	for i, model := range []string{"busy", "gave-way", "asked"} {
		c.runPod(t, model, serviceAddresses[i])
	}
	for model, node := range map[string]string{"early": "line", "delayed": "line", "unneeded": "line", "next": "handover", "asking": "question", "woken": "free"} {
		c.storeNode(t, node, "1")
		c.addUnneededModel(t, newModel(t, model, node, swapsAfter(1, 3600)))
	}

	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	request := func(model string, want swapstate.Phase) {
		clients.Go(func() { _, _ = askModel(t.Context(), "", model, "Hello") }) // The request waits until the test ends.
		c.awaitPhase(t, model, want)
	}
	request("early", swapstate.Waiting)
	request("delayed", swapstate.Waiting)
	request("woken", swapstate.Activated)
	request("next", swapstate.Next)
	c.awaitTermination(t, "gave-way")
	c.awaitReport(t, "asked", demand.Spare)
	c.addSlowDataPlane(t)
	request("asking", swapstate.Waiting)
	c.awaitReport(t, "asked", demand.Released)

	for model, phase := range map[string]swapstate.Phase{"busy": swapstate.None, "unneeded": swapstate.Unneeded, "gave-way": swapstate.Yielded, "asked": swapstate.Asked} {
		c.awaitPhase(t, model, phase)
	}
	c.awaitCondition(t, "asking", workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonWaitingForTurn)
	c.recordObjects(t, turnsFile)
}

// swapsAfter returns the routing of a model that shares its GPUs.
func swapsAfter(yieldSeconds, holdSeconds int) string {
	return fmt.Sprintf("scaleToZero: {idleSeconds: 86400, holdSeconds: %d, yieldSeconds: %d}", holdSeconds, yieldSeconds)
}

// addUnneededModel creates a model that scales to zero, because its Pod is not scheduled and no request waits for it.
func (c modelCluster) addUnneededModel(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	noError(t, c.Client.Create(t.Context(), ms))
	c.refusePod(t, ms.Name)
	c.awaitCondition(t, ms.Name, workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonIdle)
}

func (c modelCluster) turnOf(t *testing.T, model string) swapstate.State {
	t.Helper()
	route := &gatewayv1.HTTPRoute{ObjectMeta: inDefault(model)}
	noError(t, c.Client.Get(t.Context(), client.ObjectKeyFromObject(route), route))
	return swapstate.Of(route)
}

func (c modelCluster) awaitTurn(t *testing.T, model, what string, reached func(swapstate.State) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, model+" "+what, func(context.Context) error {
		if state := c.turnOf(t, model); !reached(state) {
			return fmt.Errorf("the swapping state is %+v", state)
		}
		return nil
	})
}

func (c modelCluster) awaitPhase(t *testing.T, model string, want swapstate.Phase) {
	t.Helper()
	c.awaitTurn(t, model, fmt.Sprintf("has the phase %q", want), func(state swapstate.State) bool { return state.Phase == want })
}

func (c releasedCluster) awaitReport(t *testing.T, model string, want demand.Use) {
	t.Helper()
	gangwaytesting.Eventually(t, "the data plane reports the use of "+model, func(ctx context.Context) error {
		use, _ := demand.ParseUse(c.readLease(ctx, t).Demand[demand.UseKey(keyOf(model))])
		return gangwaytesting.Equal(want, use)
	})
}

// addSlowDataPlane copies the Pod and the Lease of the data plane. The report of the copy never changes.
func (c releasedCluster) addSlowDataPlane(t *testing.T) {
	t.Helper()
	pod, lease := &corev1.Pod{}, &coordinationv1.Lease{}
	noError(t, errors.Join(c.Client.Get(t.Context(), recordedLease, pod), c.Client.Get(t.Context(), recordedLease, lease)))
	pod.Name, pod.UID = slowDataPlane, slowDataPlane
	lease.Name, lease.UID, lease.Spec.HolderIdentity = slowDataPlane, "lease-of-"+slowDataPlane, new("other-replica")
	lease.OwnerReferences[0].Name, lease.OwnerReferences[0].UID = pod.Name, pod.UID
	c.Store(t, pod)
	c.Store(t, lease)
}
