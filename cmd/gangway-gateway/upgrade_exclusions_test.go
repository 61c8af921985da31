package main

// This file covers the swaps that involve a failing node or a standby replica. Each node has one GPU.
//
//	nodes            models
//	broken, healthy  "stranded" has failed twice on the first node, so "displaced" is being swapped out of the second.
//	faulty, spare    "moved" has failed twice on the first node, and its new Pod excludes that node.
//	two more         "leaving" has a standby replica, whose GPU "claimant" has claimed. The manager has yet to delete that replica.

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

const exclusionsFile = "exclusions.yaml"

func TestUpgradeKeepsExcludedNodesAndClaimsOnStandbyReplicas(t *testing.T) {
	manager := buildProgram(t, "gangway")

	recorded := gangwaytesting.ReadLastRecord(t, exclusionsFile)
	c := storeRecord(t, recorded)
	noError(t, renewLeases(t.Context(), c.APIServer))
	c = c.upgrade(t, manager, leavingModel, "claimant", "moved")

	stranded := c.recordedTurn(t, "stranded")
	if stranded.ExcludedNodes != "broken" || stranded.Failure.NextExclusion.IsZero() || !c.recordedTurn(t, leavingModel).ReleasesStandby() {
		t.Fatal("the recorded exclusion, its back-off period or the claim on the standby replica cannot be read")
	}
	noError(t, gangwaytesting.Equal(stranded, c.turnOf(t, "stranded")))
	c.endPod(t, "displaced")
	noError(t, gangwaytesting.Equal([]string{"broken"}, excludedBy(c.awaitPod(t, "stranded"))))

	// Without another node, the model tries the failing node again. That takes a new Pod.
	moved := c.awaitPod(t, "moved")
	noError(t, gangwaytesting.Equal(recordedObject[corev1.Pod](t, c, "Pod", moved.Name).UID, moved.UID))
	noError(t, c.Client.Delete(t.Context(), &corev1.Node{Name: "spare"}))
	c.markUnschedulable(t, moved)
	c.awaitExclusions(t, "moved", nil)

	// The recorded Lease never confirms a drain.
	c.patchModel(t, leavingModel, `[{"op": "add", "path": "/spec/gatewayRef/maxDrainSeconds", "value": 0}]`)
	c.awaitTermination(t, leavingModel)
}

func TestRecordExclusions(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	c.storeNode(t, "healthy", "1")
	displaced := newModel(t, "displaced", "healthy", swapsAfter(1, 3600))
	// Its terminating Pod must not count as stuck during the test of an upgrade.
	displaced.Spec.Template.Roles[0].EntryTemplate.Spec.TerminationGracePeriodSeconds = new(int64(3600))
	noError(t, c.Client.Create(t.Context(), displaced))
	c.runPod(t, "displaced", modelAddress)
	c.awaitReport(t, "displaced", demand.Spare)
	c.failTwiceOn(t, "stranded", "broken", "healthy")
	c.awaitTermination(t, "displaced")
	c.awaitTurn(t, "stranded", "is next", func(state swapstate.State) bool {
		return state.Phase == swapstate.Next && !state.Failure.NextExclusion.IsZero()
	})

	leaving := newModel(t, leavingModel, "any", swapsAfter(3600, 3600))
	restrictToNodes(leaving, podOfReplica(leavingModel, 0).Name, podOfReplica(leavingModel, 1).Name)
	c.putOnStandby(t, leaving)
	claimant := newModel(t, "claimant", podOf(leavingModel).Name, swapsAfter(3600, 3600))
	claimant.Spec.Template.Roles[0].EntryTemplate.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	c.addUnneededModel(t, claimant)

	c.failTwiceOn(t, "moved", "faulty", "spare")
	c.awaitExclusions(t, "moved", []string{"faulty"})

	c.stopManager()
	keepRequestOpen(t, claimant.Name)
	c.awaitTurn(t, leavingModel, "must release its standby replica", swapstate.State.ReleasesStandby)
	c.awaitPhase(t, claimant.Name, swapstate.Next)
	c.recordObjects(t, exclusionsFile)
}

// failTwiceOn creates a model that has a waiting request and may use two nodes. It returns when the model has left the first node.
func (c releasedCluster) failTwiceOn(t *testing.T, model, failing, other string) {
	t.Helper()
	c.storeNode(t, failing, "1")
	c.storeNode(t, other, "1")
	ms := newModel(t, model, "any", swapsAfter(3600, 3600))
	ms.Spec.RecoveryPolicy, ms.Spec.Template.LeaveFailingNodes = workloadv1alpha1.RecoverNone, new(true)
	restrictToNodes(ms, failing, other)
	noError(t, c.Client.Create(t.Context(), ms))
	pod := c.awaitPod(t, model)
	pod.Spec.NodeSelector = map[string]string{corev1.LabelHostname: failing} // This only tells bindPod which node to choose.
	c.bindPod(t, pod)
	c.crashPod(t, model)
	c.awaitModel(t, model, "has failed once", func(ms *workloadv1alpha1.ModelServing) bool { return len(ms.Status.FailedStarts) == 1 })
	c.awaitCondition(t, model, workloadv1alpha1.ConditionRouteReady, "")
	keepRequestOpen(t, model)
	c.awaitReport(t, model, demand.Wanted)
	c.crashPod(t, model)
	c.awaitTermination(t, model)
	c.endPod(t, model)
}

func restrictToNodes(ms *workloadv1alpha1.ModelServing, nodes ...string) {
	pod := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
	pod.NodeSelector, pod.Affinity = nil, &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: nodes}},
		}}},
	}}
}

// excludedBy returns the nodes that the manager has excluded from the affinity of restrictToNodes.
func excludedBy(pod *corev1.Pod) (nodes []string) {
	for _, field := range pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields {
		nodes = append(nodes, field.Values...)
	}
	return nodes
}

func (c modelCluster) awaitExclusions(t *testing.T, model string, want []string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the excluded nodes of the Pod of "+model, func(ctx context.Context) error {
		pod := podOf(model)
		if err := c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil {
			return err
		}
		return gangwaytesting.Equal(want, excludedBy(pod))
	})
}

// recordedTurn returns the swapping state of a model as it was before today's programs started.
func (c upgradedCluster) recordedTurn(t *testing.T, model string) swapstate.State {
	t.Helper()
	return swapstate.Of(recordedObject[gatewayv1.HTTPRoute](t, c, "HTTPRoute", model))
}
