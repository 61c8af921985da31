package main

// This file covers model swapping under Kueue, whose work the tests do. "holder" was swapped out for "refused", which Kueue still did
// not admit. So "refused" is in its back-off period, and waits for quota with a gated Pod.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const kueueSwapsFile = "kueue-swaps.yaml"

// A model that withdrew its Pod would lose its position in Kueue's queue.
func TestUpgradeKeepsModelsThatWaitForQuota(t *testing.T) {
	manager := buildProgram(t, "gangway")

	recorded := gangwaytesting.ReadLastRecord(t, kueueSwapsFile)
	c := storeRecord(t, recorded)
	noError(t, renewLeases(t.Context(), c.APIServer))
	c = c.upgrade(t, manager)
	c.awaitSwapDecision(t, "refused")

	want, got := c.recordedTurn(t, "refused"), c.turnOf(t, "refused")
	if !waitsForQuota(want) {
		t.Fatalf("the recorded wait for quota cannot be read: %+v", want)
	}
	want.Cause.Text, got.Cause.Text = "", "" // This text is for people.
	noError(t, gangwaytesting.Equal(want, got))
	c.expectRecordedPods(t)
	c.expectRecorded(t, workloadKind, workloadList())

	c.admit(t, "refused")
	c.runPod(t, "refused", modelAddress)
}

func TestRecordKueueSwaps(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t, kueueFlag)
	c.InstallCRDs(t, kubetest.Kueue)
	queues := createInput(t, c.APIServer, "testdata/recorded-queues.yaml")
	c.storeNode(t, "node", "1")
	add := func(model string) {
		ms := newModel(t, model, "node", swapsAfter(1, 3600))
		ms.Labels = map[string]string{kueue.LabelQueue: "team"}
		noError(t, c.Client.Create(t.Context(), ms))
		c.createWorkload(t, model+"-0", 1)
	}
	add("holder")
	c.patchWorkloadStatus(t, "holder", `{"admission": {"clusterQueue": "gpus", "podSetAssignments": [
		{"name": %[1]q, "flavors": {"nvidia.com/gpu": "default"}, "resourceUsage": {"nvidia.com/gpu": "1"}}]}}`)
	c.admit(t, "holder")
	c.runPod(t, "holder", modelAddress)
	add("refused")
	c.awaitCondition(t, "refused", workloadv1alpha1.ConditionAsleep, workloadv1alpha1.ReasonIdle)
	c.awaitNoWorkload(t, "refused")

	c.awaitReport(t, "holder", demand.Spare)
	keepRequestOpen(t, "refused")
	c.createWorkload(t, "refused-0", 1)
	c.patchWorkloadStatus(t, "refused", `{"resourceRequests": [{"name": %[1]q, "resources": {"nvidia.com/gpu": "1"}}], "conditions": [{
		"type": "QuotaReserved", "status": "False", "reason": "Pending", "lastTransitionTime": %[2]q,
		"message": "couldn't assign flavors to pod set %[1]s: insufficient unused quota for nvidia.com/gpu in flavor default, 1 more needed"}]}`)
	c.awaitTermination(t, "holder")
	c.endPod(t, "holder")
	c.awaitNoWorkload(t, "holder")
	c.awaitTurn(t, "refused", "backs off", func(state swapstate.State) bool { return state.Failure.IsQuota })
	// A Workload that is inadmissible gives the wait a cause in Kueue.
	c.setWorkloadConditions(t, c.workloadsOf(t, "refused")[0], "False", "Inadmissible", "QuotaReserved")
	c.awaitTurn(t, "refused", "waits for quota", waitsForQuota)
	c.awaitCondition(t, "refused", workloadv1alpha1.ConditionProgressing, workloadv1alpha1.ReasonWaitingForQuota)
	c.recordObjects(t, kueueSwapsFile, slices.Concat(queues, c.list(t, workloadList()))...)
}

func waitsForQuota(state swapstate.State) bool {
	return state.Phase == swapstate.Waiting && !state.Submitted.IsZero() && state.Cause.IsQuota && state.Failure.IsQuota
}

// patchWorkloadStatus changes the only Workload of a model. The arguments of the format are the name of its PodSet and the time.
func (c modelCluster) patchWorkloadStatus(t *testing.T, model, format string) {
	t.Helper()
	status := fmt.Sprintf(format, c.awaitPod(t, model).Annotations[kueuepod.AnnotationPodSet], time.Now().UTC().Format(time.RFC3339))
	noError(t, c.Client.Status().Patch(t.Context(), c.workloadsOf(t, model)[0], client.RawPatch(types.MergePatchType, []byte(`{"status": `+status+`}`))))
}

func (c modelCluster) awaitNoWorkload(t *testing.T, model string) {
	t.Helper()
	gangwaytesting.Eventually(t, model+" has no Pod and no Workload", func(context.Context) error {
		return errors.Join(gangwaytesting.Equal(0, len(c.podsOf(t, model))), gangwaytesting.Equal(0, len(c.workloadsOf(t, model))))
	})
}
