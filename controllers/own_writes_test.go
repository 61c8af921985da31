package controllers_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// waitForSync waits until the manager has reconciled an empty ModelServing: its caches are synced then.
func (env *testEnv) waitForSync() {
	env.Helper()
	ready := gangwaytesting.MakeModelServing("ready").Replicas(0).Role(gangwaytesting.MakeRole("main").Obj()).Obj()
	env.create(ready)
	env.waitForAvailable(ready, 0)
}

// A scale-down while the cache does not show the new Pods must not delete their PodGroups first.
func TestPodsMissingInCacheKeepTheirPodGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	env.waitForSync()
	release := env.net.pauseWatches("pods")
	ms := twoRoles(2).Obj()
	env.create(ms)
	gangwaytesting.Eventually(env, "all Pods", func(context.Context) error {
		if got := len(env.allPods(ms)); got != 6 {
			return fmt.Errorf("%d Pods", got)
		}
		return nil
	})
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](0) })
	env.catchUp(ms)
	env.expectSkipped(ms)
	for g := range 2 {
		pg := &schedulingv1beta1.PodGroup{Namespace: env.ns, Name: fmt.Sprintf("ms-%d", g)}
		env.get(pg)
		if pg.DeletionTimestamp != nil {
			t.Errorf("PodGroup %s is being deleted before its Pods", pg.Name)
		}
	}
	if got := len(env.pods(ms)); got != 6 {
		t.Errorf("%d Pods, want 6", got)
	}
	release()
	env.waitForAvailable(ms, 0)
	gangwaytesting.Eventually(env, "deletion of all Pods and PodGroups", func(context.Context) error {
		var podGroups schedulingv1beta1.PodGroupList
		if err := env.client.List(t.Context(), &podGroups, client.InNamespace(env.ns)); err != nil {
			return err
		}
		if got := len(env.allPods(ms)) + len(podGroups.Items); got > 0 {
			return fmt.Errorf("%d Pods and PodGroups", got)
		}
		return nil
	})
	env.expectNoWrites(ms)
}

func TestPodDeletedBeforeCacheShowsItIsRecreated(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	env.waitForSync()
	release := env.net.pauseWatches("pods")
	defer release()
	ms := single(1).Obj()
	env.create(ms)
	pod := &corev1.Pod{Namespace: env.ns, Name: "ms-0-main-0-0"}
	gangwaytesting.Eventually(env, "the Pod", func(context.Context) error { return env.client.Get(t.Context(), client.ObjectKeyFromObject(pod), pod) })
	first := pod.DeepCopy()
	env.delete(pod, client.GracePeriodSeconds(0))
	gangwaytesting.Eventually(env, "a new Pod", func(context.Context) error {
		pod := &corev1.Pod{}
		if err := env.client.Get(t.Context(), client.ObjectKey{Namespace: env.ns, Name: first.Name}, pod); err != nil {
			return err
		}
		if pod.UID == first.UID {
			return fmt.Errorf("it is still the first Pod")
		}
		return nil
	})
}

// The Service loses the label that the cache selects by before the cache has shown it.
func TestServiceThatLosesItsLabelGetsItBack(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	env.waitForSync()
	release := env.net.pauseWatches("services")
	ms := twoRoles(1).Obj()
	env.create(ms)
	service := &corev1.Service{Namespace: env.ns, Name: "ms-0-prefill-0-0"}
	gangwaytesting.Eventually(env, "the Service", func(context.Context) error {
		return env.client.Get(t.Context(), client.ObjectKeyFromObject(service), service)
	})
	service.Labels[names.LabelManagedBy] = "another-manager"
	if err := env.client.Update(t.Context(), service); err != nil {
		t.Fatal(err)
	}
	release()
	gangwaytesting.Eventually(env, "the label", func(context.Context) error {
		env.get(service)
		if got := service.Labels[names.LabelManagedBy]; got != names.ManagedByGangway {
			return fmt.Errorf("it is %q", got)
		}
		return nil
	})
}

// A finalizer keeps a force deleted Pod. The manager still reconciles the other groups.
func TestFinalizerOfForceDeletedPodBlocksOnlyItsGroup(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := single(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	held := env.pods(ms)["ms-1-main-0-0"]
	held.Finalizers = []string{"test.example/hold"}
	if err := env.client.Update(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	env.kubelet.KeepTerminating(held.Name)
	env.delete(held)
	env.delete(&corev1.Node{Name: env.kubelet.Node})
	env.advance(time.Minute, ms)
	gangwaytesting.Eventually(env, "force deletion of the Pod", func(context.Context) error {
		env.get(held)
		if ptr.Deref(held.DeletionGracePeriodSeconds, 1) != 0 {
			return fmt.Errorf("its grace period is %d", *held.DeletionGracePeriodSeconds)
		}
		return nil
	})
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](3) })
	gangwaytesting.Eventually(env, "another group", func(context.Context) error {
		if env.pods(ms)["ms-2-main-0-0"] == nil {
			return fmt.Errorf("it has no Pod")
		}
		return nil
	})
	held.Finalizers = nil
	if err := env.client.Update(t.Context(), held); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(env, "replacement of the Pod", func(context.Context) error {
		if now := env.pods(ms)[held.Name]; now == nil || now.UID == held.UID {
			return fmt.Errorf("it does not exist")
		}
		return nil
	})
}
