package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// waitForReplacement waits until another object has the name of obj.
func (env *testEnv) waitForReplacement(obj client.Object) {
	env.Helper()
	now := obj.DeepCopyObject().(client.Object)
	gangwaytesting.Eventually(env, fmt.Sprintf("new %T %s", obj, obj.GetName()), func(context.Context) error {
		if err := env.client.Get(context.Background(), client.ObjectKeyFromObject(obj), now); err != nil {
			return err
		}
		if now.GetUID() == obj.GetUID() {
			return fmt.Errorf("it is still the old one")
		}
		return nil
	})
	env.manager.finishPasses()
}

func TestDeletedServiceIsRecreated(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := uids(env.pods(ms))
	svc := &corev1.Service{Namespace: env.ns, Name: "ms-0-prefill-0-0"}
	env.get(svc)
	env.delete(svc)
	env.waitForReplacement(svc)
	if diff := cmp.Diff(before, uids(env.pods(ms))); diff != "" {
		t.Errorf("Pods were replaced (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)
}

func TestDeletedPodGroupIsRecreated(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := uids(env.pods(ms))
	pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: "ms-0"}
	env.get(pg)
	env.delete(pg)
	env.waitForReplacement(pg)
	env.waitForAvailable(ms, 1)
	if diff := cmp.Diff(before, uids(env.pods(ms))); diff != "" {
		t.Errorf("Pods were replaced (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)
}

// A Pod that another client deletes counts as failed, so its role replica is recreated.
func TestDeletedPodRecreatesItsRoleReplica(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.delete(before["ms-0-prefill-0-1"])
	env.waitForReplacement(before["ms-0-prefill-0-1"])
	env.waitForReplacement(before["ms-0-prefill-0-0"])
	env.waitForAvailable(ms, 1)
	if now := env.pods(ms); now["ms-0-decode-0-0"].UID != before["ms-0-decode-0-0"].UID {
		t.Error("the Pod of the other role was replaced")
	}
}

func TestDeletedSinglePodOfARoleIsRecreated(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	env.delete(before["ms-0-decode-0-0"])
	env.waitForReplacement(before["ms-0-decode-0-0"])
	env.waitForAvailable(ms, 1)
	now := uids(env.pods(ms))
	want := uids(before)
	want["ms-0-decode-0-0"] = now["ms-0-decode-0-0"]
	if diff := cmp.Diff(want, now); diff != "" {
		t.Errorf("other Pods were replaced (-want +got):\n%s", diff)
	}
	env.expectNoWrites(ms)
}

func TestChangedPodGroupIsRestored(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: "ms-0"}
	env.get(pg)
	pg.Spec.MinMember = 1
	metav1.SetMetaDataAnnotation(&pg.ObjectMeta, "theirs.example/note", "keep")
	if err := env.client.Update(context.Background(), pg); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(env, "minMember is 3 again", func(context.Context) error {
		env.get(pg)
		if pg.Spec.MinMember != 3 {
			return fmt.Errorf("it is %d", pg.Spec.MinMember)
		}
		return nil
	})
	if pg.Annotations["theirs.example/note"] != "keep" {
		t.Error("the annotation of another client was removed")
	}
	env.expectNoWrites(ms)
}

// deleteDependents does the work of the garbage collector, which does not run here.
func (env *testEnv) deleteDependents(ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	env.catchUp(ms) // A manager that has not seen the deletion creates them again.
	for _, list := range []client.ObjectList{
		&corev1.PodList{}, &corev1.ServiceList{}, &appsv1.ControllerRevisionList{}, &schedulingv1beta1.PodGroupList{},
	} {
		err := env.client.List(context.Background(), list, client.InNamespace(env.ns), client.MatchingLabels{names.LabelModelServing: ms.Name})
		if err != nil {
			env.Fatal(err)
		}
		for _, obj := range objects(list) {
			if metav1.IsControlledBy(obj, ms) {
				if err := client.IgnoreNotFound(env.client.Delete(context.Background(), obj)); err != nil {
					env.Fatal(err)
				}
			}
		}
	}
}

func objects(list client.ObjectList) []client.Object {
	var out []client.Object
	switch l := list.(type) {
	case *corev1.PodList:
		for i := range l.Items {
			out = append(out, &l.Items[i])
		}
	case *corev1.ServiceList:
		for i := range l.Items {
			out = append(out, &l.Items[i])
		}
	case *appsv1.ControllerRevisionList:
		for i := range l.Items {
			out = append(out, &l.Items[i])
		}
	case *schedulingv1beta1.PodGroupList:
		for i := range l.Items {
			out = append(out, &l.Items[i])
		}
	}
	return out
}

func TestRecreatedModelServingWaitsForTerminatingPods(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	first := twoRoles(2).Obj()
	env.create(first)
	env.waitForAvailable(first, 2)
	old := uids(env.pods(first))
	env.kubelet.KeepTerminating("ms-")
	env.delete(first)
	env.deleteDependents(first)
	second := twoRoles(2).Obj()
	env.create(second)
	env.pass(second)
	if diff := cmp.Diff(old, uids(env.allPods(second))); diff != "" {
		t.Errorf("old Pods that still terminate (-want +got):\n%s", diff)
	}
	env.kubelet.FinishTerminating("ms-")
	env.waitForAvailable(second, 2)
	for name, pod := range env.pods(second) {
		if old[name] == string(pod.UID) || !metav1.IsControlledBy(pod, second) {
			t.Errorf("Pod %s belongs to the deleted ModelServing", name)
		}
	}
	env.expectNoWrites(second)
}

func TestRecreatedModelServingReportsOrphans(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	first := twoRoles(1).Obj()
	env.create(first)
	env.waitForAvailable(first, 1)
	orphans := uids(env.pods(first))
	env.delete(first)
	second := twoRoles(1).Obj()
	env.create(second)
	env.waitForCondition(second, workloadv1alpha1.ConditionReady, metav1.ConditionFalse, workloadv1alpha1.ReasonNameConflict, "earlier ModelServing")
	if diff := cmp.Diff(orphans, uids(env.allPods(second))); diff != "" {
		t.Errorf("the orphans were changed (-want +got):\n%s", diff)
	}
	env.deleteDependents(first)
	env.waitForAvailable(second, 1)
	env.expectNoWrites(second)
}

func TestTerminatingModelServingCreatesNothing(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	ms.Finalizers = []string{"test.example/hold"}
	env.create(ms)
	env.waitForAvailable(ms, 1)
	env.delete(ms)
	env.catchUp(ms)
	pod := env.pods(ms)["ms-0-decode-0-0"]
	env.delete(pod, client.GracePeriodSeconds(0))
	env.catchUp(pod)
	env.expectSkipped(ms)
	if _, ok := env.allPods(ms)[pod.Name]; ok {
		t.Error("the Pod was recreated")
	}
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Finalizers = nil })
}

// The garbage collector removes the owner reference of orphans with a patch. If the API server rejected
// it, the ModelServing could not be deleted.
func TestControllerRevisionsCanBePatched(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("main").Workers(1).Obj()).Obj()
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = []string{"a && b", "<é\u2028>"}
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].LivenessProbe = &corev1.Probe{
		GRPC: &corev1.GRPCAction{Port: 9000}, // writes "service": null
	}
	env.create(ms)
	env.waitForAvailable(ms, 1)
	revision := &appsv1.ControllerRevision{Namespace: env.ns, Name: ms.Status.UpdateRevision}
	patch := fmt.Sprintf(`{"metadata":{"ownerReferences":[{"$patch":"delete","uid":%q}]}}`, ms.UID)
	if err := env.client.Patch(context.Background(), revision, client.RawPatch(types.StrategicMergePatchType, []byte(patch))); err != nil {
		t.Error(err)
	}
}
