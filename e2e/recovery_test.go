package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestRecoveryPolicyDecidesWhichPodsAreRecreated(t *testing.T) {
	t.Parallel()
	inGroup := inGroup("sample-0")
	inRole := func(p corev1.Pod) bool { return inGroup(p) && p.Labels[names.LabelRoleID] == "prefill-1" }
	for _, tt := range []struct {
		policy    workloadv1alpha1.RecoveryPolicy
		recreated func(corev1.Pod) bool
	}{
		{workloadv1alpha1.RecoverRole, inRole},
		{workloadv1alpha1.RecoverServingGroup, inGroup},
		{workloadv1alpha1.RecoverNone, func(corev1.Pod) bool { return false }},
	} {
		t.Run(string(tt.policy), func(t *testing.T) {
			ms := sample(t)
			ms.Spec.Replicas = ptr.To[int32](2)
			for role := range ms.Spec.Template.Roles {
				ms.Spec.Template.Roles[role].Replicas = ptr.To[int32](2)
			}
			ms.Spec.RecoveryPolicy = tt.policy
			ms.Spec.Template.RestartGracePeriodSeconds = nil
			create(t, ms)
			waitReady(t, ms)
			list := mustPods(t, ms, nil)
			waitOldEnoughToRestart(t, list)
			i := slices.IndexFunc(list, hasName("sample-0-prefill-1-1"))
			before, failing := uids(list), &list[i]
			restartContainer(t, failing, true)
			if tt.policy == workloadv1alpha1.RecoverNone {
				waitRestarted(t, failing)
			}
			waitReplaced(t, ms, before, tt.recreated)
			waitReady(t, ms)
		})
	}
}

func TestRestartWithinTheGracePeriodCausesNoRecovery(t *testing.T) {
	t.Parallel()
	ms := sample(t) // restartGracePeriodSeconds is 60
	create(t, ms)
	waitReady(t, ms)
	list := mustPods(t, ms, nil)
	waitOldEnoughToRestart(t, list)
	before := uids(list)
	restartContainer(t, &list[0], true)
	waitRestarted(t, &list[0])
	keepsPods(t, ms, before, 3*time.Second)
	waitReady(t, ms)
}

func TestDeletedObjectsAreRecreated(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := sample(t)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverRole
	ms.Spec.Template.RestartGracePeriodSeconds = nil
	create(t, ms)
	waitReady(t, ms)

	t.Run("a worker Pod is recreated with its role replica", func(t *testing.T) {
		before := uids(mustPods(t, ms, nil))
		remove(t, &corev1.Pod{Namespace: ms.Namespace, Name: "sample-0-decode-2-1"})
		waitReplaced(t, ms, before, func(p corev1.Pod) bool { return p.Labels[names.LabelRoleID] == "decode-2" })
	})
	before := uids(mustPods(t, ms, nil))
	for _, o := range []client.Object{
		&corev1.Service{Namespace: ms.Namespace, Name: "sample-0-prefill-0-0"},
		&schedulingv1beta1.PodGroup{Namespace: ms.Namespace, Name: "sample-0"},
	} {
		t.Run(fmt.Sprintf("%T", o), func(t *testing.T) {
			if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
				t.Fatal(err)
			}
			old := o.GetUID()
			remove(t, o)
			gangwaytesting.Eventually(t, "the object is recreated", func(ctx context.Context) error {
				if err := k8s.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
					return err
				}
				if o.GetUID() == old {
					return errors.New("it is not recreated yet")
				}
				return nil
			})
			if diff := cmp.Diff(before, uids(mustPods(t, ms, nil))); diff != "" {
				t.Errorf("Pods changed (-before +after):\n%s", diff)
			}
		})
	}
}

func TestFailingInitContainerCausesNoRecovery(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 0)
	addFailingInitContainer(ms)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonInitContainerFailed)
	before := uids(mustPods(t, ms, nil))
	keepsPods(t, ms, before, 5*time.Second)
}

// A crash loop counts as a failure if the Pod was Ready before.
func TestCrashLoopAfterReadyRecreatesTheGroup(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 1, 1)
	ms.Spec.RecoveryPolicy = workloadv1alpha1.RecoverServingGroup
	create(t, ms)
	waitReady(t, ms)
	list := mustPods(t, ms, nil)
	before := uids(list)
	waitOldEnoughToRestart(t, list)
	startCrashLoop(t, &list[1])
	waitReplaced(t, ms, before, func(corev1.Pod) bool { return true })
	waitReady(t, ms)
}
