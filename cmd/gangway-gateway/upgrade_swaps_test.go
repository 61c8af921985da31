package main

// This file covers the parts of model swapping that upgrade_swap_phases_test.go does not: failed startups and withheld replicas.
//
//	node     models
//	retry    "crashed-once" has failed one startup, and requests for "queued" wait for its GPU.
//	backoff  "broken" has failed twice and was swapped out for "successor", so it is in its back-off period.
//	shared   "idle" is being swapped out for "urgent". Meanwhile, the second replica of "wide" is withheld.

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const swapsFile = "swaps.yaml"

func TestUpgradeKeepsFailedStartupsAndWithheldReplicas(t *testing.T) {
	manager := buildProgram(t, "gangway")

	recorded := gangwaytesting.ReadLastRecord(t, swapsFile)
	c := upgradeCluster(t, manager, recorded)
	c.expectRecordedPods(t)
	c.expectRecordedStatus(t, "crashed-once", "turn")
	c.expectRecordedStatus(t, "wide", "turn")

	// Complete the swap, so that "wide" gets its withheld replica back. That is checked below.
	c.endPod(t, "idle")
	c.runPod(t, "urgent", modelAddress)

	// The second failure frees the GPU, although the model's yieldSeconds have not passed.
	c.crashPod(t, "crashed-once")
	c.awaitTermination(t, "crashed-once")
	c.endPod(t, "crashed-once")
	c.runPod(t, "queued", modelAddress)
	c.awaitReplica(t, "wide", 1)

	// The back-off period is unchanged. It would have ended if today's code hashed the Pod template differently.
	want := c.recordedTurn(t, "broken").Failure
	if want.Until.IsZero() {
		t.Fatalf("the recorded route has no back-off period: %+v", want)
	}
	noError(t, gangwaytesting.Equal(want, c.turnOf(t, "broken").Failure))
}

func TestRecordSwaps(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	add := func(model, node string, yieldSeconds int) {
		ms := newModel(t, model, node, swapsAfter(yieldSeconds, 3600))
		ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverNone // A crashed container restarts in its Pod.
		noError(t, c.Client.Create(t.Context(), ms))
	}
	for node, gpus := range map[string]string{"retry": "1", "backoff": "1", "shared": "2"} {
		c.storeNode(t, node, gpus)
	}
	for model, node := range map[string]string{"crashed-once": "retry", "broken": "backoff"} {
		add(model, node, 3600)
		c.bindPod(t, c.awaitPod(t, model))
		c.crashPod(t, model)
		c.awaitModel(t, model, "has failed once", func(ms *workloadv1alpha1.ModelServing) bool {
			return ms.Status.Turn != nil && ms.Status.Turn.Start != nil && ms.Status.Turn.Start.FirstFailureTime != nil
		})
	}
	add("wide", "shared", 3600)
	c.runPod(t, "wide", serviceAddresses[0])
	add("idle", "shared", 1)
	c.runPod(t, "idle", serviceAddresses[1])
	for model, node := range map[string]string{"queued": "retry", "successor": "backoff", "urgent": "shared"} {
		add(model, node, 3600)
		c.refusePod(t, model)
		c.awaitCondition(t, model, workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonIdle)
	}

	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	request := func(model string, want swapstate.Phase) {
		clients.Go(func() { _, _ = askModel(t.Context(), "", model, "Hello") }) // The request is buffered until the model serves.
		c.awaitPhase(t, model, want)
	}
	c.crashPod(t, "broken")
	request("successor", swapstate.Next)
	c.awaitTermination(t, "broken")
	c.endPod(t, "broken")
	c.runPod(t, "successor", serviceAddresses[2])
	c.awaitReport(t, "successor", demand.Busy)

	request("queued", swapstate.Waiting)
	c.awaitCondition(t, "queued", workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonWaitingForTurn)

	c.patchModel(t, "wide", `[{"op": "add", "path": "/spec/replicas", "value": 2}]`)
	c.markUnschedulable(t, c.awaitReplica(t, "wide", 1))
	c.awaitReport(t, "idle", demand.Spare)
	request("urgent", swapstate.Next)
	c.awaitTermination(t, "idle")
	c.awaitModel(t, "wide", "withholds a replica", func(ms *workloadv1alpha1.ModelServing) bool {
		return ms.Status.Turn != nil && len(ms.Status.Turn.Withheld) == 1 && ms.Status.Replicas == 1
	})
	c.recordObjects(t, swapsFile)
}

// crashPod ends a startup of a model's engine with an error, and restarts the container.
func (c modelCluster) crashPod(t *testing.T, model string) {
	t.Helper()
	pod := c.awaitPod(t, model)
	began := pod.CreationTimestamp
	if len(pod.Status.ContainerStatuses) > 0 {
		began = pod.Status.ContainerStatuses[0].State.Running.StartedAt
	}
	// Timestamps have whole seconds, and a run counts only if it ends after the previous one.
	gangwaytesting.Eventually(t, "the engine has run for a second", func(context.Context) error {
		if time.Since(began.Time) < time.Second {
			return errors.New("it has just started")
		}
		return nil
	})
	before, now := pod.DeepCopy(), metav1.Now()
	engine := corev1.ContainerStatus{
		Name: "server", Image: pod.Spec.Containers[0].Image, RestartCount: 1,
		State:                corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}},
		LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: now, FinishedAt: now}},
	}
	for _, earlier := range pod.Status.ContainerStatuses {
		engine.RestartCount += earlier.RestartCount
	}
	pod.Status.Phase, pod.Status.ContainerStatuses = corev1.PodRunning, []corev1.ContainerStatus{engine}
	noError(t, c.Client.Status().Patch(t.Context(), pod, client.MergeFrom(before)))
}
