//go:build !kind

package e2e

import (
	"context"
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
)

// TestRecordModelsThatWait leaves models that wait for others: for a Pod to stop, for a new engine to load, for an
// eviction and for open requests. TestUpgradeKeepsWaiting of package controllers goes on from there with later versions.
func TestRecordModelsThatWait(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns := namespace(t)
	stopBesideStuckPod(t, readyModel(t, ns, "stuck", 1))
	stopAfterExit(t, readyModel(t, ns, "exited", 1))
	defer stopBeforeEviction(t, readyModel(t, ns, "moving", 1, "maxSurge 1", "maxUnavailable 0"))()
	// The report of requests expires, so it comes last.
	stopForRequests(t, readyModel(t, ns, "answering", 2))
	recordNamespace(t, ns, "models-that-wait.yaml")
}

// stopBesideStuckPod leaves a Pod that does not stop, and its stand-in.
func stopBesideStuckPod(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	pod := &mustPods(t, ms, nil)[0]
	annotate(t, pod, map[string]string{cluster.StopDelayAnnotation: "1h"})
	if err := k8s.Delete(t.Context(), pod, client.GracePeriodSeconds(1)); err != nil {
		t.Fatal(err)
	}
	waitStatus(t, ms, "a stand-in is available", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return len(s.StandIns) == 1 && s.AvailableReplicas == 1
	})
}

// stopAfterExit leaves a recovery that has the last error line of an engine.
func stopAfterExit(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	pod := &mustPods(t, ms, nil)[0]
	annotate(t, pod, map[string]string{cluster.BehaviorAnnotation: cluster.BehaviorExternal})
	before := pod.DeepCopy()
	pod.Status.Phase = corev1.PodFailed
	pod.Status.ContainerStatuses[0].Ready = false
	pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: 1, Reason: "Error", Message: "ValueError: the model does not fit\n", FinishedAt: metav1.Now(),
	}}
	kubetest.SetPodCondition(pod, corev1.PodReady, false, time.Now())
	if err := k8s.Status().Patch(t.Context(), pod, client.MergeFrom(before)); err != nil {
		t.Fatal(err)
	}
	waitStatus(t, ms, "the recovery has the line", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return len(s.Recoveries) == 1 && s.Recoveries[0].LastExit != "" && s.AvailableReplicas == 1
	})
}

// stopBeforeEviction leaves a refused eviction on a cordoned node, and a stand-in that serves.
func stopBeforeEviction(t *testing.T, ms *workloadv1alpha1.ModelServing) (uncordon func()) {
	t.Helper()
	pod, uncordon := cordonFirstPod(t, ms)
	gangwaytesting.Eventually(t, "the refusal is recorded", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil || len(ms.Status.Drains) > 0 {
			return err
		}
		if err := k8s.SubResource("eviction").Create(ctx, pod, &policyv1.Eviction{}); !apierrors.IsTooManyRequests(err) {
			t.Fatalf("the eviction returns %v, want status 429", err)
		}
		return errors.New("the status has no drain")
	})
	waitStatus(t, ms, "a stand-in is available", func(s *workloadv1alpha1.ModelServingStatus) bool {
		return len(s.StandIns) == 1 && s.StandIns[0].Node != "" && s.AvailableReplicas == 2
	})
	return uncordon
}

// stopForRequests leaves a scale-down that waits for the requests which a Gateway reports.
func stopForRequests(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	gateway := httpGateway(ms.Namespace, "gateway")
	create(t, gateway)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		changeSpec(ms, "route 0")
		ms.Spec.GatewayRef.MaxDrainSeconds = new(int32(600))
	})
	reportOnRoute(t, ms.Namespace, ms.Name, (&podreport.Report{}).Condition())
	waitReady(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { changeSpec(ms, "replicas 1") })
	var drain string
	waitPod(t, ms, "that is drained", func(p *corev1.Pod) bool {
		drain = podreport.DrainKey(p)
		return drain != ""
	})
	report := &podreport.Report{Draining: map[string]int{drain: 2}, Time: time.Now().UTC().Truncate(time.Second)}
	reportOnRoute(t, ms.Namespace, ms.Name, report.Condition())
	waitStatus(t, ms, "the requests are awaited", func(s *workloadv1alpha1.ModelServingStatus) bool { return len(s.OpenRequests) == 1 })
	waitUnchanged(t, ms)
}
