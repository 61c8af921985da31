//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// TestRecordModelsThatLeaveNodes records a model in each stage of a move to another node, and a replacement replica for a node
// that is being terminated. TestUpgradeContinuesMovesAndReplacements in package controllers reads the record.
func TestRecordModelsThatLeaveNodes(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns := namespace(t)

	moved := modelOnBrokenNode(t, ns, "moved")
	moved.runUntilStatus("the replica serves on another node", func(s *workloadv1alpha1.ModelServingStatus) bool { return len(s.AvoidedNodes) == 1 })

	moving := modelOnBrokenNode(t, ns, "moving")
	moving.runUntil(workloadv1alpha1.ConditionStartsFailing, workloadv1alpha1.ReasonMoving)
	waitPod(t, moving.ms, "that is loading on another node", func(p *corev1.Pod) bool {
		return p.Status.Phase == corev1.PodRunning && !moving.broken.Has(p.Spec.NodeName)
	})

	failing := modelOnBrokenNode(t, ns, "failing")
	failing.runUntilStatus("the next failed startup moves the replica", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return len(s.FailedStarts) == 1 && modelinfo.MayMoveSoon(&s.FailedStarts[0])
	})

	replaced := modelWithManualEngines(t, ns, "replaced", "maxSurge 1", "maxUnavailable 0")
	node := &corev1.Node{Name: mustPods(t, replaced.ms, nil)[0].Spec.NodeName}
	mergePatch(t, node, `{"spec": {"taints": [{"key": "karpenter.sh/disrupted", "effect": "NoSchedule"}]}}`)
	defer mergePatch(t, node, `{"spec": {"taints": null}}`)
	waitPod(t, replaced.ms, "of the replacement replica", func(p *corev1.Pod) bool { return p.Status.Phase == corev1.PodRunning && !podReady(p) })

	waitUnchanged(t, replaced.ms)
	recordNamespace(t, ns, "models-that-leave-nodes.yaml")
}

// modelWithManualEngines creates a Ready model with one Pod. Its engines become Ready or crash only while the test runs them.
func modelWithManualEngines(t *testing.T, ns, name string, changes ...string) *fragileModel {
	t.Helper()
	ms := singleRole(t, 1, 0)
	ms.Namespace, ms.Name = ns, name
	ms.Spec.RecoveryPolicy, ms.Spec.Template.LeaveFailingNodes = workloadv1alpha1.RecoverNone, new(true)
	changeSpec(ms, changes...)
	annotateTemplates(ms, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorNeverReady})
	create(t, ms)
	m := &fragileModel{pool: &pool{T: t, namespace: ns}, ms: ms, broken: sets.New[string](), seen: sets.New[types.UID]()}
	m.runUntil(workloadv1alpha1.ConditionReady, workloadv1alpha1.ReasonAllGroupsAvailable)
	return m
}

// modelOnBrokenNode creates a Ready model whose engine fails every further startup on its current node.
func modelOnBrokenNode(t *testing.T, ns, name string) *fragileModel {
	t.Helper()
	m := modelWithManualEngines(t, ns, name)
	m.broken.Insert(mustPods(t, m.ms, nil)[0].Spec.NodeName)
	return m
}

func (m *fragileModel) runUntilStatus(what string, reached func(*workloadv1alpha1.ModelServingStatus) bool) {
	m.Helper()
	gangwaytesting.Eventually(m, what, func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(m.ms), m.ms); err != nil || reached(&m.ms.Status) {
			return err
		}
		if err := m.runEngines(ctx); err != nil {
			return err
		}
		return fmt.Errorf("the status is %+v", m.ms.Status)
	})
}
