package main

// This file covers a replica that is on standby, because its node is being terminated and its replacement serves.

import (
	"context"
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	standbyFile  = "standby.yaml"
	leavingModel = "leaving"
)

var standbyAddress, replacementAddress = serviceAddresses[0], serviceAddresses[1]

func TestUpgradeKeepsStandbyReplicas(t *testing.T) {
	manager, dataPlane := buildProgram(t, "gangway"), buildDataPlane(t)
	startServers(t)

	recorded := gangwaytesting.ReadLastRecord(t, standbyFile)
	c := upgradeCluster(t, manager, recorded)
	c.expectRecordedStatus(t, leavingModel, "standIns")
	c.startTodaysDataPlane(t, dataPlane)
	expectNoRequestsAt(t, leavingModel, standbyAddress)
	c.expectRecordedPods(t)

	c.setTaints(t, `null`)
	c.awaitStandby(t, false)
	pod := c.awaitPod(t, leavingModel)
	noError(t, gangwaytesting.Equal(recordedObject[corev1.Pod](t, c, "Pod", pod.Name).UID, pod.UID))
}

func TestRecordStandbyReplicas(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	ms := newModel(t, leavingModel, "any", "")
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.NodeSelector = nil // Each Pod gets its own node.
	c.putOnStandby(t, ms)
	c.recordObjects(t, standbyFile)
}

// putOnStandby creates the leavingModel with a node for each of its two Pods, and begins to terminate the first node.
func (c modelCluster) putOnStandby(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	for ordinal := range 2 {
		c.storeNode(t, podOfReplica(leavingModel, ordinal).Name, "1")
	}
	noError(t, c.Client.Create(t.Context(), ms))
	c.patchModel(t, leavingModel, "["+surgeBy(1)+"]")
	c.runPod(t, leavingModel, standbyAddress)

	c.setTaints(t, `[{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]`)
	c.runReplica(t, leavingModel, 1, replacementAddress, time.Now())
	c.awaitStandby(t, true)
	c.awaitModel(t, leavingModel, "has both replicas", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.AvailableReplicas == 2 })
}

// setTaints changes the node of the original replica.
func (c modelCluster) setTaints(t *testing.T, taints string) {
	t.Helper()
	node := &corev1.Node{Name: podOf(leavingModel).Name}
	noError(t, c.Client.Patch(t.Context(), node, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"taints": `+taints+`}}`))))
}

// awaitStandby waits until the original replica is on standby, or until it receives requests again.
func (c modelCluster) awaitStandby(t *testing.T, want bool) {
	t.Helper()
	gangwaytesting.Eventually(t, "the standby state of the replica", func(ctx context.Context) error {
		pod := podOf(leavingModel)
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod)
		isStandby, isSelected := pod.Annotations[podreport.AnnotationStandby] != "", pod.Labels[names.LabelServing] != ""
		return errors.Join(err, gangwaytesting.Equal(want, isStandby), gangwaytesting.Equal(!want, isSelected))
	})
}
