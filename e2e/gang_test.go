package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestSampleIsScheduledAsOneGang(t *testing.T) {
	t.Parallel()
	ms := sample(t)
	create(t, ms)
	waitReady(t, ms)

	list := mustPods(t, ms, nil)
	if len(list) != 16 {
		t.Errorf("%d Pods, want 16", len(list))
	}
	for _, p := range list {
		if p.Spec.NodeName == "" {
			t.Errorf("Pod %q is not bound", p.Name)
		}
		if p.Spec.SchedulerName != names.SchedulerVolcano || p.Annotations[names.AnnotationGroupName] != "sample-0" {
			t.Errorf("Pod %q is not in the gang: scheduler %q, annotations %v", p.Name, p.Spec.SchedulerName, p.Annotations)
		}
	}

	var pg schedulingv1beta1.PodGroup
	if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: ms.Namespace, Name: "sample-0"}, &pg); err != nil {
		t.Fatal(err)
	}
	type subGroup struct {
		Name          string
		Size, Minimum int32
	}
	var got []subGroup
	for _, s := range pg.Spec.SubGroupPolicy {
		got = append(got, subGroup{s.Name, ptr.Deref(s.SubGroupSize, 0), ptr.Deref(s.MinSubGroups, 0)})
	}
	if diff := cmp.Diff([]subGroup{{"prefill", 2, 2}, {"decode", 2, 2}}, got); diff != "" {
		t.Errorf("subGroupPolicy (-want +got):\n%s", diff)
	}
	if pg.Spec.MinMember != 8 {
		t.Errorf("minMember is %d, want 8", pg.Spec.MinMember)
	}
	for _, p := range list {
		if p.CreationTimestamp.Before(&pg.CreationTimestamp) {
			t.Errorf("Pod %q is older than its PodGroup", p.Name)
		}
	}
}

func TestGangThatDoesNotFitStaysPending(t *testing.T) {
	ms := sample(t)
	requestGPUs(ms, "8") // all GPUs of a node: 4 of the 8 Pods fit
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending)
	waitCondition(t, ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending)
	checkUnscheduled(t, ms)
	gangwaytesting.Eventually(t, "the pending gang is reported", func(context.Context) error {
		out := kubectl(t, "get", "ms", "-n", ms.Namespace, ms.Name)
		for _, want := range []string{"GangPending", "it needs 8 Pods with 8 nvidia.com/gpu each"} {
			if !strings.Contains(out, want) {
				return fmt.Errorf("%q is missing in the output of kubectl get ms:\n%s", want, out)
			}
		}
		return nil
	})

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { requestGPUs(ms, "1") })
	waitRolledOut(t, ms)
	var pg schedulingv1beta1.PodGroup
	if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: ms.Namespace, Name: "sample-0"}, &pg); err != nil {
		t.Fatal(err)
	}
	if got := (*pg.Spec.MinResources)["nvidia.com/gpu"]; got.Value() != 8 {
		t.Errorf("minResources has %s GPUs, want 8", got.String())
	}
}

func TestGangPolicyUpdateKeepsPods(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := sample(t)
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.GangPolicy.MinRoleReplicas = map[string]int32{"prefill": 1, "decode": 3}
	})
	gangwaytesting.Eventually(t, "the PodGroup is updated", func(ctx context.Context) error {
		var pg schedulingv1beta1.PodGroup
		if err := k8s.Get(ctx, client.ObjectKey{Namespace: ms.Namespace, Name: "sample-0"}, &pg); err != nil {
			return err
		}
		if n := ptr.Deref(pg.Spec.SubGroupPolicy[1].MinSubGroups, 0); n != 3 {
			return fmt.Errorf("minSubGroups of decode is %d, want 3", n)
		}
		return nil
	})
	waitStable(t, ms)
	if diff := cmp.Diff(before, uids(mustPods(t, ms, nil))); diff != "" {
		t.Errorf("Pods changed (-before +after):\n%s", diff)
	}
}

func TestScalingARoleKeepsOtherPodsAndDeletionRemovesAll(t *testing.T) {
	t.Parallel()
	ms := sample(t)
	create(t, ms)
	waitReady(t, ms)
	before := uids(mustPods(t, ms, nil))

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](6) })
	waitReady(t, ms)
	after := uids(mustPods(t, ms, nil))
	if len(after) != 20 {
		t.Errorf("%d Pods, want 20", len(after))
	}
	for name, uid := range before {
		if after[name] != uid {
			t.Errorf("Pod %q was replaced", name)
		}
	}

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](4) })
	gangwaytesting.Eventually(t, "the original Pods remain", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(before, uids(list))
	})

	remove(t, ms)
	waitNoneLeft(t, ms.Namespace, &corev1.PodList{}, &corev1.ServiceList{}, &schedulingv1beta1.PodGroupList{}, &appsv1.ControllerRevisionList{})
}

func TestScaleToZeroAndBack(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ms := singleRole(t, 4, 3)
	create(t, ms)
	waitReady(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](0) })
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](4) })
	waitReady(t, ms)
	if n := len(mustPods(t, ms, nil)); n != 16 {
		t.Errorf("%d Pods, want 16", n)
	}

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](0) })
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, workloadv1alpha1.ReasonScaledToZero)
	waitNoneLeft(t, ms.Namespace, &corev1.PodList{}, &schedulingv1beta1.PodGroupList{})
	if ms.Status.LabelSelector == "" {
		t.Error("status.labelSelector is empty at zero groups: a HorizontalPodAutoscaler needs it")
	}
}
