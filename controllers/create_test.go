package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// twoRoles returns a ModelServing with a role of two Pods and a role of one Pod.
func twoRoles(replicas int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").Replicas(replicas).
		Role(gangwaytesting.MakeRole("prefill").Workers(1).Port(8000).Obj()).
		Role(gangwaytesting.MakeRole("decode").Obj())
}

// single returns a ModelServing whose groups have one Pod.
func single(replicas int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").Replicas(replicas).Role(gangwaytesting.MakeRole("main").Obj())
}

func TestCreatesAllObjectsOfEachGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)

	got := slices.Sorted(maps.Keys(env.pods(ms)))
	want := []string{"ms-0-decode-0-0", "ms-0-prefill-0-0", "ms-0-prefill-0-1", "ms-1-decode-0-0", "ms-1-prefill-0-0", "ms-1-prefill-0-1"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Pods (-want +got):\n%s", diff)
	}
	for _, group := range []string{"ms-0", "ms-1"} {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: group}
		env.get(pg)
		if pg.Spec.MinMember != 3 || !metav1.IsControlledBy(pg, ms) {
			t.Errorf("PodGroup %s: minMember %d, owners %v", group, pg.Spec.MinMember, pg.OwnerReferences)
		}
		svc := &corev1.Service{Namespace: env.ns, Name: group + "-prefill-0-0"}
		env.get(svc)
		if svc.Spec.ClusterIP != corev1.ClusterIPNone || !metav1.IsControlledBy(svc, ms) {
			t.Errorf("Service %s: clusterIP %q, owners %v", svc.Name, svc.Spec.ClusterIP, svc.OwnerReferences)
		}
	}
	wantStatus := workloadv1alpha1.ModelServingStatus{
		PluginsRecorded:    true,
		ObservedGeneration: ms.Generation, Replicas: 2, CurrentReplicas: 2, UpdatedReplicas: 2, AvailableReplicas: 2, ServingReplicas: 2,
		Roles: []workloadv1alpha1.RoleStatus{
			{Name: "prefill", Replicas: 2, ReadyReplicas: 2, UpdatedReplicas: 2},
			{Name: "decode", Replicas: 2, ReadyReplicas: 2, UpdatedReplicas: 2},
		},
	}
	gotStatus := ms.Status.DeepCopy()
	if gotStatus.CurrentRevision == "" || gotStatus.CurrentRevision != gotStatus.UpdateRevision {
		t.Errorf("revisions: current %q, update %q", gotStatus.CurrentRevision, gotStatus.UpdateRevision)
	}
	wantStatus.LastServedRevision = gotStatus.UpdateRevision
	gotStatus.CurrentRevision, gotStatus.UpdateRevision, gotStatus.LabelSelector, gotStatus.Conditions = "", "", "", nil
	if diff := cmp.Diff(wantStatus, *gotStatus); diff != "" {
		t.Errorf("status (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)
}

func TestPodGroupIsCreatedBeforeFirstPod(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(3).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 3)
	writes := env.net.writes()
	for i, write := range writes {
		if write != "POST /api/v1/namespaces/"+env.ns+"/pods" {
			continue
		}
		group := fmt.Sprintf("POST /apis/scheduling.volcano.sh/v1beta1/namespaces/%s/podgroups", env.ns)
		if !slices.Contains(writes[:i], group) {
			t.Fatalf("a Pod was created before any PodGroup:\n%v", writes[:i+1])
		}
	}
	for name, pod := range env.pods(ms) {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: pod.Labels[names.LabelGroup]}
		env.get(pg)
		if pod.CreationTimestamp.Before(&pg.CreationTimestamp) {
			t.Errorf("Pod %s is older than its PodGroup", name)
		}
	}
}

func TestNameConflictWithObjectOfAnotherOwner(t *testing.T) {
	t.Parallel()
	theirs := metav1.OwnerReference{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "theirs", UID: "1234", Controller: new(true)}
	meta := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Name: name, OwnerReferences: []metav1.OwnerReference{theirs}}
	}
	for name, other := range map[string]client.Object{
		"Pod": &corev1.Pod{ObjectMeta: meta("ms-0-prefill-0-1"), Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: "c", Image: gangwaytesting.DefaultImage}},
		}},
		"Service":  &corev1.Service{ObjectMeta: meta("ms-0-prefill-0-0"), Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}},
		"PodGroup": &schedulingv1beta1.PodGroup{ObjectMeta: meta("ms-0"), Spec: schedulingv1beta1.PodGroupSpec{MinMember: 1}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newTestEnv(t)
			env.create(other)
			env.get(other)
			before := other.DeepCopyObject().(client.Object)
			ms := twoRoles(2).Obj()
			env.create(ms)
			env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonNameConflict, other.GetName(), "theirs")
			gangwaytesting.Eventually(env, "the other group is available", func(context.Context) error {
				env.get(ms)
				if ms.Status.AvailableReplicas != 1 {
					return fmt.Errorf("availableReplicas is %d", ms.Status.AvailableReplicas)
				}
				return nil
			})
			env.waitForEvent(ms, workloadv1alpha1.ReasonNameConflict)
			env.get(other)
			if name != "Pod" && other.GetResourceVersion() != before.GetResourceVersion() || other.GetDeletionTimestamp() != nil {
				t.Errorf("the %s of another owner was changed", name)
			}
			env.delete(other)
			env.waitForAvailable(ms, 2)
			env.expectNoWrites(ms)
		})
	}
}

func TestExceededQuotaIsReportedAndRetried(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	quota := &corev1.ResourceQuota{
		Name: "few",
		Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("2")}},
	}
	env.create(quota)
	raise := func(hard string) {
		env.get(quota)
		quota.Spec.Hard[corev1.ResourcePods] = resource.MustParse(hard)
		if err := env.client.Update(context.Background(), quota); err != nil {
			t.Fatal(err)
		}
		// No quota controller runs here; admission starts from the usage in the status.
		quota.Status.Hard = quota.Spec.Hard
		if quota.Status.Used == nil {
			quota.Status.Used = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}
		}
		if err := env.client.Status().Update(context.Background(), quota); err != nil {
			t.Fatal(err)
		}
	}
	raise("2")
	ms := single(4).Obj()
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonCreateFailed, "exceeded quota: few")
	env.waitForEvent(ms, workloadv1alpha1.ReasonCreateFailed)
	if got := len(env.pods(ms)); got != 2 {
		t.Errorf("%d Pods, the quota allows 2", got)
	}
	raise("10")
	env.waitForAvailable(ms, 4)
	env.expectNoWrites(ms)
}

func TestReplicasZeroAtCreationAndAtRestart(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(0).Obj()
	env.create(ms)
	env.waitForCondition(ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, workloadv1alpha1.ReasonScaledToZero)
	if _, err := labels.Parse(ms.Status.LabelSelector); err != nil || ms.Status.LabelSelector == "" {
		t.Errorf("labelSelector %q: %v", ms.Status.LabelSelector, err)
	}
	env.expectNoWrites(ms)
	env.stop()
	env.start()
	env.expectNoWrites(ms)
	if got := len(env.allPods(ms)); got != 0 {
		t.Errorf("%d Pods at 0 replicas", got)
	}
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](1) })
	env.waitForAvailable(ms, 1)
}

func TestScaleToZeroAndBackInQuickSuccession(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(4).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 4)
	for range 3 {
		for _, n := range []int32{0, 4} {
			env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(n) })
		}
	}
	env.waitForAvailable(ms, 4)
	env.expectNoWrites(ms)
	if got := len(env.allPods(ms)); got != 12 {
		t.Errorf("%d Pods, want 12", got)
	}
}

func TestScaleDownDeletesLastGroupsWithTheirPodGroups(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(3).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 3)
	before := uids(env.pods(ms))
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](1) })
	env.waitForAvailable(ms, 1)
	maps.DeleteFunc(before, func(name, _ string) bool { return name[:5] != "ms-0-" })
	gangwaytesting.Eventually(env, "deletion of the other Pods, PodGroups and Services", func(context.Context) error {
		if diff := cmp.Diff(before, uids(env.allPods(ms))); diff != "" {
			return fmt.Errorf("Pods (-want +got):\n%s", diff)
		}
		var groups schedulingv1beta1.PodGroupList
		var services corev1.ServiceList
		for _, list := range []client.ObjectList{&groups, &services} {
			if err := env.client.List(context.Background(), list, client.InNamespace(env.ns)); err != nil {
				return err
			}
		}
		if len(groups.Items) != 1 || len(services.Items) != 1 {
			return fmt.Errorf("%d PodGroups, %d Services", len(groups.Items), len(services.Items))
		}
		return nil
	})
	env.expectNoWrites(ms)
}

func TestRoleReplicasScaleUpAndDown(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("main").Replicas(9).Obj()).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	nine := uids(env.pods(ms))
	for _, n := range []int32{10, 9} {
		env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(n) })
		env.waitForAvailable(ms, 1)
		gangwaytesting.Eventually(env, "the Pods", func(context.Context) error {
			if got := len(env.allPods(ms)); got != int(n) {
				return fmt.Errorf("%d Pods", got)
			}
			return nil
		})
	}
	if diff := cmp.Diff(nine, uids(env.allPods(ms))); diff != "" {
		t.Errorf("other Pods were replaced (-want +got):\n%s", diff)
	}
	var revisions appsv1.ControllerRevisionList
	if err := env.client.List(context.Background(), &revisions, client.InNamespace(env.ns)); err != nil || len(revisions.Items) != 1 {
		t.Errorf("%d ControllerRevisions (%v); scaling a role creates no revision", len(revisions.Items), err)
	}
}

func TestScaleSubresourceForAnHPA(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(0).Obj()
	env.create(ms)
	gangwaytesting.Eventually(env, "the selector with zero groups", func(context.Context) error {
		env.get(ms)
		if ms.Status.LabelSelector == "" {
			return fmt.Errorf("none")
		}
		return nil
	})
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: 3}}
	if err := env.client.SubResource("scale").Update(context.Background(), ms, client.WithSubResourceBody(scale)); err != nil {
		t.Fatal(err)
	}
	env.waitForAvailable(ms, 3)
	if err := env.client.SubResource("scale").Get(context.Background(), ms, scale); err != nil {
		t.Fatal(err)
	}
	selector, err := labels.Parse(scale.Status.Selector)
	if err != nil {
		t.Fatal(err)
	}
	var selected []string
	for name, pod := range env.pods(ms) {
		if selector.Matches(labels.Set(pod.Labels)) {
			selected = append(selected, name)
		}
	}
	slices.Sort(selected)
	if diff := cmp.Diff([]string{"ms-0-prefill-0-0", "ms-1-prefill-0-0", "ms-2-prefill-0-0"}, selected); diff != "" || scale.Status.Replicas != 3 {
		t.Errorf("replicas %d; Pods that the HPA selects (-want +got):\n%s", scale.Status.Replicas, diff)
	}
}

func TestTemplateLabelsDoNotOverrideGangwayLabels(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	role := gangwaytesting.MakeRole("main").Entry(func(tpl *workloadv1alpha1.PodTemplateSpec) {
		tpl.Metadata = &workloadv1alpha1.PodMetadata{Labels: map[string]string{
			names.LabelModelServing: "other", names.LabelGroup: "other", names.LabelRevision: "other", "team": "nlp",
		}}
	}).Obj()
	ms := gangwaytesting.MakeModelServing("ms").Role(role).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	for name, pod := range env.pods(ms) {
		if pod.Labels[names.LabelGroup] != "ms-0" || pod.Labels[names.LabelRevision] == "other" || pod.Labels["team"] != "nlp" {
			t.Errorf("Pod %s has labels %v", name, pod.Labels)
		}
	}
	env.expectNoWrites(ms)
}

func TestNoPodGroupsWithAnotherScheduler(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).SchedulerName("default-scheduler").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	env.waitForCondition(ms, workloadv1alpha1.ConditionGangSchedulingReady, metav1.ConditionFalse, workloadv1alpha1.ReasonSchedulerHasNoGangs)
	var groups schedulingv1beta1.PodGroupList
	if err := env.client.List(context.Background(), &groups, client.InNamespace(env.ns)); err != nil || len(groups.Items) != 0 {
		t.Errorf("%d PodGroups, error %v", len(groups.Items), err)
	}
	env.expectNoWrites(ms)
}

// Creation stops when the spec changes, so that the correction of a typo does not wait for all Pods.
func TestScalingDownStopsCreation(t *testing.T) {
	t.Parallel()
	env := newTestEnvOn(t, shared)
	corrected := make(chan struct{})
	var sent atomic.Int64
	env.intercept(func(req *http.Request) error {
		if req.Method == http.MethodPost && strings.HasSuffix(req.URL.Path, "/pods") && sent.Add(1) > 1 {
			select {
			case <-corrected:
			case <-req.Context().Done():
			}
		}
		return nil
	})
	env.start()
	const groups = 300
	ms := single(groups).Obj()
	env.create(ms)
	gangwaytesting.Eventually(env, "the first Pod", func(context.Context) error {
		if len(env.allPods(ms)) == 0 {
			return errors.New("there is none")
		}
		return nil
	})
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](1) })
	env.waitForCache(ms)
	close(corrected)
	env.waitForAvailable(ms, 1)
	if created := sent.Load(); created > groups/2 {
		t.Errorf("%d of %d Pods were created", created, groups)
	}
}
