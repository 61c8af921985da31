package e2e

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// crash restarts the first container of a Pod and waits until the Pod is not Ready. It does not become Ready
// again.
func crash(t *testing.T, p corev1.Pod) {
	t.Helper()
	restartContainer(t, &p, false)
	gangwaytesting.Eventually(t, "the crash", func(ctx context.Context) error {
		var current corev1.Pod
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(&p), &current); err == nil && current.UID == p.UID && podReady(&current) {
			return errors.New("the container has not restarted yet")
		}
		return nil
	})
}

func TestDeletedPodIsRecreatedAlone(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	for _, tt := range []struct {
		name   string
		policy workloadv1alpha1.RecoveryPolicy
		victim string
	}{
		{"the only Pod of a role", workloadv1alpha1.RecoverRole, "single-0-router-0-0"},
		{"any Pod under None", workloadv1alpha1.RecoverNone, "single-0-server-0-1"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			ms := singleRole(t, 1, 1)
			router := *ms.Spec.Template.Roles[0].DeepCopy()
			router.Name, router.WorkerReplicas, router.WorkerTemplate = "router", 0, nil
			ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, router)
			ms.Spec.RecoveryPolicy = tt.policy
			create(t, ms)
			waitReady(t, ms)
			before := uids(mustPods(t, ms, nil))
			remove(t, &corev1.Pod{Namespace: ms.Namespace, Name: tt.victim})
			waitReplaced(t, ms, before, hasName(tt.victim))
			waitReady(t, ms)
		})
	}
}

// Deadlines are stored in Pods and in the status, so a new manager acts at the same time as the old one
// would have, and continues to count recoveries. It writes nothing for a ModelServing without groups.
func TestGracePeriodAndBackOffSurviveAManagerRestart(t *testing.T) {
	gangwaytesting.Variant(t)
	const grace = 25 * time.Second // longer than the Lease of a killed manager
	zero, waiting, failing := singleRole(t, 0, 0), singleRole(t, 1, 1), singleRole(t, 1, 1)
	waiting.Spec.Template.RestartGracePeriodSeconds = new(int64(grace.Seconds()))
	create(t, zero, waiting, failing)
	waitReady(t, zero)
	waitReady(t, waiting)
	waitReady(t, failing)
	list := mustPods(t, failing, nil)
	waitOldEnoughToRestart(t, list)
	crash(t, list[0])
	waitReplaced(t, failing, uids(list), inGroup("single-0"))
	waitReady(t, failing)
	if r := failing.Status.Recoveries; len(r) != 1 || r[0].Count != 1 {
		t.Fatalf("recoveries: %+v", r)
	}
	first := failing.Status.Recoveries[0].LastRecoveryTime.Time

	waitingPods, failingPods := mustPods(t, waiting, nil), mustPods(t, failing, nil)
	waitOldEnoughToRestart(t, append(slices.Clone(failingPods), waitingPods...))
	before, start := contents(t, zero), time.Now()
	crash(t, waitingPods[0])
	crash(t, failingPods[0])
	restartManager(t)
	waitReplaced(t, failing, uids(failingPods), inGroup("single-0"))
	waitReady(t, failing)
	r := failing.Status.Recoveries
	if len(r) != 1 || r[0].Count != 2 {
		t.Fatalf("recoveries: %+v", r)
	}
	if backOff := r[0].LastRecoveryTime.Sub(first); backOff < 10*time.Second {
		t.Errorf("the second recovery started %s after the first, want at least 10 s", backOff)
	}
	waitReplaced(t, waiting, uids(waitingPods), inGroup("single-0"))
	// The times in a Pod have a resolution of one second. That the period does not start again is shown with a
	// simulated clock, by TestGracePeriodSurvivesManagerRestart of the controllers.
	elapsed := mustPods(t, waiting, nil)[0].CreationTimestamp.Sub(start)
	if elapsed < grace-time.Second {
		t.Errorf("the Pods were replaced after %s, want the grace period of %s", elapsed, grace)
	}
	waitReady(t, waiting)
	if diff := cmp.Diff(before, contents(t, zero)); diff != "" {
		t.Errorf("the manager changed a ModelServing without groups (-before +after):\n%s", diff)
	}
}

// A grace period belongs to the Pod that failed, not to the next Pod of the same name.
func TestGracePeriodDoesNotApplyToTheReplacement(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	ms.Spec.Template.RestartGracePeriodSeconds = ptr.To[int64](8)
	create(t, ms)
	waitReady(t, ms)
	list := mustPods(t, ms, nil)
	waitOldEnoughToRestart(t, list)
	deadline := time.Now().Add(8 * time.Second)
	crash(t, list[0])
	remove(t, &list[0])
	waitReplaced(t, ms, uids(list), inGroup("single-0"))
	replacement := uids(mustPods(t, ms, nil))
	keepsPods(t, ms, replacement, time.Until(deadline)+3*time.Second)
	waitReady(t, ms)
}

// A Pod that takes a while to become Ready has not failed.
func TestSlowStartCausesNoRecovery(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 1)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	setDelays(ms, 6*time.Second, 0)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodsNotReady)
	before := uids(mustPods(t, ms, nil))
	waitReady(t, ms)
	if diff := cmp.Diff(before, uids(mustPods(t, ms, nil))); diff != "" {
		t.Errorf("Pods (-before +after):\n%s", diff)
	}
	if len(ms.Status.Recoveries) > 0 {
		t.Errorf("recoveries: %+v", ms.Status.Recoveries)
	}
}
