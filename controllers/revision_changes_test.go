package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// The hash in the name is also a label of the Pods, so only the name may change.
func TestRolloutContinuesWhenRevisionNameIsTaken(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)

	env.get(ms)
	changed := ms.DeepCopy()
	changed.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	update, _, _, err := revision.Resolve(changed, nil)
	if err != nil {
		t.Fatal(err)
	}
	other := &appsv1.ControllerRevision{Namespace: env.ns, Name: update.Name, Revision: 7, Data: runtime.RawExtension{Raw: []byte(`{}`)}}
	env.create(other)
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec = changed.Spec })
	gangwaytesting.Eventually(env, "the rollout", func(context.Context) error {
		env.get(ms)
		if ms.Status.CurrentRevision != update.Name+"-1" || ms.Status.AvailableReplicas != 2 {
			return fmt.Errorf("current revision %s, %d available", ms.Status.CurrentRevision, ms.Status.AvailableReplicas)
		}
		return nil
	})
	for name, pod := range env.pods(ms) {
		if got, want := pod.Labels[names.LabelRevision], update.Labels[names.LabelRevision]; got != want {
			t.Errorf("Pod %s has revision %s, want %s", name, got, want)
		}
	}
	env.expectNoWrites(ms)
	now := other.DeepCopy()
	env.get(now)
	if diff := cmp.Diff(other, now); diff != "" {
		t.Errorf("the ControllerRevision of another owner was changed (-before +after):\n%s", diff)
	}
}

// A protected group can only be recreated with its revision.
func TestLabelOfOlderRevisionIsRestored(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Partition("1").Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	older := &appsv1.ControllerRevision{Namespace: env.ns, Name: ms.Status.UpdateRevision}
	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "registry.example/llm:2"
	})
	gangwaytesting.Eventually(env, "the update revision", func(context.Context) error {
		if env.get(ms); ms.Status.UpdateRevision == older.Name {
			return fmt.Errorf("it is %s", older.Name)
		}
		return nil
	})
	before := uids(env.pods(ms))

	env.get(older)
	was := older.DeepCopy()
	older.Labels = nil
	if err := env.client.Update(context.Background(), older); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(env, "the labels of the older revision", func(context.Context) error {
		env.get(older)
		if diff := cmp.Diff(was.Labels, older.Labels); diff != "" {
			return fmt.Errorf("labels (-want +got):\n%s", diff)
		}
		return nil
	})
	env.expectNoWrites(ms)
	if diff := cmp.Diff(before, uids(env.pods(ms))); diff != "" {
		t.Errorf("Pods were replaced (-want +got):\n%s", diff)
	}
}
