package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// condition reads the ModelServing and returns nil if the condition has the status and the reason. An empty
// reason matches all. Otherwise it returns a description of the difference.
func condition(ctx context.Context, ms *workloadv1alpha1.ModelServing, kind string, status metav1.ConditionStatus, reason string) error {
	if err := k8s.Get(ctx, client.ObjectKeyFromObject(ms), ms); err != nil {
		return err
	}
	return compareCondition(ms.Generation, ms.Status.ObservedGeneration, ms.Status.Conditions, kind, status, reason)
}

func compareCondition(generation, observed int64, conditions []metav1.Condition, kind string, status metav1.ConditionStatus, reason string) error {
	if observed != generation {
		return fmt.Errorf("status.observedGeneration is %d, want %d", observed, generation)
	}
	c := meta.FindStatusCondition(conditions, kind)
	if c == nil {
		return errors.New("no condition " + kind)
	}
	if c.Status != status || (reason != "" && c.Reason != reason) {
		return fmt.Errorf("%s is %s (%s: %s), want %s %s", kind, c.Status, c.Reason, c.Message, status, reason)
	}
	return nil
}

func waitCondition(t *testing.T, ms *workloadv1alpha1.ModelServing, kind string, status metav1.ConditionStatus, reason string) {
	t.Helper()
	gangwaytesting.Eventually(t, kind, func(ctx context.Context) error { return condition(ctx, ms, kind, status, reason) })
}

func waitReady(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	waitCondition(t, ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
}

// waitRolledOut waits until no rollout is in progress and the ModelServing is Ready.
func waitRolledOut(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, 2*timeout, "the rollout", func(ctx context.Context) error {
		if missing := condition(ctx, ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionFalse, ""); missing != nil {
			return missing
		}
		return condition(ctx, ms, workloadv1alpha1.ConditionReady, metav1.ConditionTrue, "")
	})
}

// waitPod waits until the ModelServing has a Pod that matches.
func waitPod(t *testing.T, ms *workloadv1alpha1.ModelServing, description string, matches func(*corev1.Pod) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, "a matching Pod", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		switch {
		case err != nil:
			return err
		case slices.ContainsFunc(list, func(p corev1.Pod) bool { return matches(&p) }):
			return nil
		default:
			return errors.New("no Pod " + description)
		}
	})
}

// waitReplaced waits until the Pods that match were replaced, all others were not, and all are Ready.
func waitReplaced(t *testing.T, ms *workloadv1alpha1.ModelServing, before map[string]types.UID, matches func(p corev1.Pod) bool) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Pods are replaced", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		if len(list) != len(before) {
			return fmt.Errorf("%d Pods, want %d", len(list), len(before))
		}
		for _, p := range list {
			if replaced := before[p.Name] != p.UID; replaced != matches(p) {
				return fmt.Errorf("Pod %q was replaced: %t, want %t", p.Name, replaced, matches(p))
			}
			if !podReady(&p) {
				return fmt.Errorf("Pod %q is not Ready", p.Name)
			}
		}
		return nil
	})
}

// keepsPods fails the test if the Pods of the ModelServing change within the period.
func keepsPods(t *testing.T, ms *workloadv1alpha1.ModelServing, before map[string]types.UID, period time.Duration) {
	t.Helper()
	gangwaytesting.Consistently(t, period, "the Pods are kept", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(before, uids(list))
	})
}

// checkUnscheduled fails the test if a Pod is bound within three seconds.
func checkUnscheduled(t *testing.T, ms *workloadv1alpha1.ModelServing) {
	t.Helper()
	gangwaytesting.Consistently(t, 3*time.Second, "no Pod is scheduled", func(ctx context.Context) error {
		list, err := pods(ctx, ms, nil)
		if err != nil {
			return err
		}
		for _, p := range list {
			if p.Spec.NodeName != "" {
				return fmt.Errorf("Pod %q is bound to %s", p.Name, p.Spec.NodeName)
			}
		}
		return nil
	})
}

// waitRestarted waits until the first container of a Pod has restarted.
func waitRestarted(t *testing.T, p *corev1.Pod) {
	t.Helper()
	gangwaytesting.Eventually(t, "the restart", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(p), p); err != nil {
			return err
		}
		if s := p.Status.ContainerStatuses; len(s) == 0 || s[0].RestartCount == 0 {
			return fmt.Errorf("the container of Pod %q has not restarted", p.Name)
		}
		return nil
	})
}

// waitOldEnoughToRestart waits until a restart of the Pods counts as a failure after they were Ready. The
// times in a Pod have a resolution of one second, so it cannot be known of a younger Pod.
func waitOldEnoughToRestart(t *testing.T, list []corev1.Pod) {
	t.Helper()
	gangwaytesting.Eventually(t, "the Pods are old enough", func(context.Context) error {
		for _, p := range list {
			if time.Since(p.CreationTimestamp.Time) < 3*time.Second {
				return fmt.Errorf("Pod %q is younger than 3 s", p.Name)
			}
		}
		return nil
	})
}

// waitDeleted waits until an object does not exist any more.
func waitDeleted(t *testing.T, o client.Object) {
	t.Helper()
	current := o.DeepCopyObject().(client.Object)
	gangwaytesting.Eventually(t, "the deletion", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(o), current); !apierrors.IsNotFound(err) {
			return errors.Join(fmt.Errorf("%T %q still exists", o, o.GetName()), err)
		}
		return nil
	})
}

// waitNoneLeft waits until the Namespace contains no object of the kinds of the lists.
func waitNoneLeft(t *testing.T, namespace string, lists ...client.ObjectList) {
	t.Helper()
	for _, list := range lists {
		gangwaytesting.Eventually(t, "the deletion of all objects", func(ctx context.Context) error {
			if err := k8s.List(ctx, list, client.InNamespace(namespace)); err != nil {
				return err
			}
			if n := meta.LenList(list); n > 0 {
				return fmt.Errorf("%d objects left in %T", n, list)
			}
			return nil
		})
	}
}

// holdPods keeps the present Pods from disappearing when they are deleted, so that a test cannot miss the state before
// their replacement.
func holdPods(t *testing.T, ms *workloadv1alpha1.ModelServing) (release func()) {
	t.Helper()
	list := mustPods(t, ms, nil)
	set := func(finalizers string) {
		change := client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"finalizers": `+finalizers+`}}`))
		for i := range list {
			if err := k8s.Patch(context.Background(), &list[i], change); client.IgnoreNotFound(err) != nil {
				t.Errorf("set the finalizers of Pod %q: %v", list[i].Name, err)
			}
		}
	}
	set(`["test.gangway.dev/hold"]`)
	release = sync.OnceFunc(func() { set("null") })
	t.Cleanup(release)
	return release
}
