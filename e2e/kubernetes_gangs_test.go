//go:build !kind

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "k8s.io/api/scheduling/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// kubernetesGang returns a model whose replicas have two Pods, with a node of its own on which room Pods fit.
func kubernetesGang(t *testing.T, groups, replicas, required int32, room int64) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := singleRole(t, groups, 1)
	ms.Spec.SchedulerName = corev1.DefaultSchedulerName
	ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"server": required}}
	limitRoom(t, ms, room)
	role := &ms.Spec.Template.Roles[0]
	role.Replicas, role.WorkerTemplate.Spec.Containers[0].Resources = &replicas, role.EntryTemplate.Spec.Containers[0].Resources
	return ms
}

// waitPodGroups waits for exactly these PodGroups, each as "name: members with nodes/members/minCount".
func waitPodGroups(t *testing.T, ms *workloadv1alpha1.ModelServing, want ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the PodGroups", func(ctx context.Context) error {
		var podGroups schedulingv1beta1.PodGroupList
		if err := k8s.List(ctx, &podGroups, client.InNamespace(ms.Namespace)); err != nil {
			return err
		}
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		var got []string
		for _, pg := range podGroups.Items {
			members := slices.DeleteFunc(slices.Clone(list), func(p corev1.Pod) bool { return kubernetes.API.GangOf(&p) != pg.Name })
			bound := slices.DeleteFunc(slices.Clone(members), func(p corev1.Pod) bool { return p.Spec.NodeName == "" })
			got = append(got, fmt.Sprintf("%s: %d/%d/%d", pg.Name, len(bound), len(members), pg.Spec.SchedulingPolicy.Gang.MinCount))
		}
		return gangwaytesting.Equal(want, got)
	})
}

// servePodGroups turns the API on for one test. The manager runs throughout, without a Lease that it could lose meanwhile.
func servePodGroups(t *testing.T) {
	t.Helper()
	killManager(t)
	if err := local.StartManager(t.Context(), cluster.GangwayOptions{Args: []string{"--leader-elect=false"}}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx := context.Background()
		if err := errors.Join(local.StopManager(), local.ServePodGroups(ctx, false), startManager(ctx)); err != nil {
			t.Error(err)
		}
	})
	if err := local.ServePodGroups(t.Context(), true); err != nil {
		t.Fatal(err)
	}
}

func TestGangsOfKubernetes(t *testing.T) {
	const gangReady = workloadv1alpha1.ConditionGangSchedulingReady
	early := kubernetesGang(t, 1, 1, 1, 2)
	create(t, early)
	waitReady(t, early)
	waitCondition(t, early, gangReady, metav1.ConditionFalse, workloadv1alpha1.ReasonPodGroupsNotServed)
	patch := func(patch string) string {
		return kubectl(t, "patch", "ms", early.Name, "-n", early.Namespace, "--type=merge", "--dry-run=server", "-p", patch)
	}
	mustContain(t, patch(`{"spec": {"replicas": 2}}`), "Warning: spec.template.gangPolicy", "GenericWorkload")

	t.Run("with the API", func(t *testing.T) {
		kubetest.NeedsKubernetes(t, restConfig, "1.37")
		before := uids(mustPods(t, early, nil))
		servePodGroups(t)
		waitCondition(t, early, gangReady, metav1.ConditionTrue, workloadv1alpha1.ReasonGangScheduled)
		waitPodGroups(t, early, "single-0: 0/0/1")
		keepsPods(t, early, before, time.Second)
		mustContain(t, patch(`{"metadata": {"annotations": {"scheduling.volcano.sh/queue-name": "gold"}}}`), "has no queues")

		for name, test := range map[string]func(*testing.T){
			"all or nothing": testAllOrNothing, "recovery and rollout": testRecoveryAndRollout,
			"a scaled role": testScaledRole, "from Volcano": testChangeFromVolcano,
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				test(t)
			})
		}
	})
}

// Three of the four required Pods fit, and so would the optional replica.
func testAllOrNothing(t *testing.T) {
	ms := kubernetesGang(t, 1, 3, 2, 3)
	create(t, ms)
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonGangPending)
	checkUnscheduled(t, ms)
	waitPodGroups(t, ms, "single-0: 0/4/4")
	mustContain(t, kubectl(t, "get", "ms", "-n", ms.Namespace, "-o", "yaml"), "Insufficient cpu")

	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.GangPolicy.MinRoleReplicas["server"] = 1 })
	waitServing(t, ms, 6, 2, imageName(1))
	waitPodGroups(t, ms, "single-0: 2/2/2", "single-0-server-1: 0/2/2", "single-0-server-2: 0/2/2")
}

func testRecoveryAndRollout(t *testing.T) {
	ms := kubernetesGang(t, 2, 2, 2, 8)
	create(t, ms)
	waitReady(t, ms)
	before := mustPods(t, ms, nil)
	remove(t, &before[0])
	waitReplaced(t, ms, uids(before), func(p corev1.Pod) bool { return strings.HasPrefix(p.Name, "single-0-server-0-") })
	waitReady(t, ms)

	verify := monitorGroups(t, ms, 4)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setImage(ms, 0, imageName(2)) })
	waitServing(t, ms, 8, 8, imageName(2))
	verify(1)
	waitPodGroups(t, ms, "single-0: 4/4/4", "single-1: 4/4/4")
	if events := kubectl(t, "get", "events", "-n", ms.Namespace); strings.Contains(events, workloadv1alpha1.EventPodWebhookSkipped) {
		t.Errorf("the webhook did not inject the PodGroups:\n%s", events)
	}

	remove(t, ms)
	waitNoneLeft(t, ms.Namespace, &corev1.PodList{}, &schedulingv1beta1.PodGroupList{})
}

// One of the two added replicas fits, and one Pod of the other would.
func testScaledRole(t *testing.T) {
	ms := kubernetesGang(t, 1, 1, 1, 5)
	ms.Spec.Template.GangPolicy.MinRoleReplicas = nil
	create(t, ms)
	waitReady(t, ms)
	scale := func(replicas int32) {
		edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(replicas) })
	}
	scale(2)
	waitServing(t, ms, 4, 4, imageName(1))
	scale(3)
	waitServing(t, ms, 6, 4, imageName(1))
	waitPodGroups(t, ms, "single-0: 2/2/2", "single-0-server-1: 2/2/2", "single-0-server-2: 0/2/2")
	scale(1)
	waitPodGroups(t, ms, "single-0: 2/2/2")
}

// For a while, the group has a PodGroup of each scheduler, and both have its name.
func testChangeFromVolcano(t *testing.T) {
	ms := kubernetesGang(t, 1, 2, 2, 4)
	ms.Spec.SchedulerName = "volcano"
	ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Type: workloadv1alpha1.RoleRollingUpdate}
	create(t, ms)
	waitReady(t, ms)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.SchedulerName = corev1.DefaultSchedulerName })
	waitRolledOut(t, ms)
	for _, p := range mustPods(t, ms, nil) {
		if kubernetes.API.GangOf(&p) == "" {
			t.Errorf("Pod %q is in no PodGroup", p.Name)
		}
	}
	waitNoneLeft(t, ms.Namespace, volcano.API.NewGangList())
}
