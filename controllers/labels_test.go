package controllers_test

import (
	"context"
	"fmt"
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Services, subgroups, autoscalers and rollouts select Pods by these labels.
func TestChangedPodLabelsAreRestored(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)
	for name, edit := range map[string]map[string]string{
		"ms-0-prefill-0-0": {names.LabelRoleID: "prefill-7", names.LabelEntry: "false", names.LabelRevision: "x"},
		"ms-0-prefill-0-1": {names.LabelGroup: "ms-9", names.LabelRole: "x", names.LabelRoleTemplateHash: "x"},
		"ms-0-decode-0-0":  {names.LabelModelServing: "x", names.LabelRevision: "x"},
	} {
		pod := before[name].DeepCopy()
		maps.Copy(pod.Labels, edit)
		if err := env.client.Update(context.Background(), pod); err != nil {
			t.Fatal(err)
		}
	}
	for name, was := range before {
		gangwaytesting.Eventually(env, "the labels of "+name, func(context.Context) error {
			now := &corev1.Pod{Namespace: env.ns, Name: name}
			env.get(now)
			if diff := cmp.Diff(was.Labels, now.Labels); diff != "" || now.UID != was.UID {
				return fmt.Errorf("UID %s, was %s; labels (-want +got):\n%s", now.UID, was.UID, diff)
			}
			return nil
		})
	}
	env.expectNoWrites(ms)
}

// The Pods carry the hash of their revision, so a new hash would replace all of them.
func TestChangedRevisionRestartsNoPods(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(2).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 2)
	before := uids(env.pods(ms))
	samePods := func(change string) {
		t.Helper()
		if diff := cmp.Diff(before, uids(env.pods(ms))); diff != "" {
			t.Errorf("%s: Pods were replaced (-want +got):\n%s", change, diff)
		}
	}
	revision := &appsv1.ControllerRevision{Namespace: env.ns, Name: ms.Status.UpdateRevision}
	env.get(revision)
	was := revision.DeepCopy()

	delete(revision.Labels, names.LabelModelServing)
	if err := env.client.Update(context.Background(), revision); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(env, "the label of the revision", func(context.Context) error {
		env.get(revision)
		if diff := cmp.Diff(was.Labels, revision.Labels); diff != "" {
			return fmt.Errorf("labels (-want +got):\n%s", diff)
		}
		return nil
	})
	env.expectNoWrites(ms)
	samePods("label removed")

	env.delete(revision)
	env.waitForReplacement(revision)
	env.expectNoWrites(ms)
	samePods("revision deleted")

	env.get(revision)
	revision.OwnerReferences[0].UID = "another-owner"
	if err := env.client.Update(context.Background(), revision); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(env, "a revision with another name", func(context.Context) error {
		env.get(ms)
		if got, want := ms.Status.UpdateRevision, revision.Name+"-1"; got != want {
			return fmt.Errorf("update revision %s, want %s", got, want)
		}
		return nil
	})
	env.expectNoWrites(ms)
	samePods("owner changed")
	unowned := revision.DeepCopy()
	if env.get(unowned); unowned.ResourceVersion != revision.ResourceVersion {
		t.Errorf("the revision of another owner was changed: %+v", unowned)
	}
}
