package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// Volcano adds a Pod to the PodGroup that its annotation names.
func TestChangedGangAnnotationsAreRestored(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	before := env.pods(ms)

	entry, worker := before["ms-0-prefill-0-0"].DeepCopy(), before["ms-0-prefill-0-1"].DeepCopy()
	entry.Annotations = map[string]string{"theirs.example/note": "keep"}
	worker.Annotations[names.AnnotationGroupName], worker.Annotations[names.AnnotationTaskSpec] = "other", "other"
	for _, pod := range []*corev1.Pod{entry, worker} {
		if err := env.client.Update(context.Background(), pod); err != nil {
			t.Fatal(err)
		}
	}
	for name, note := range map[string]string{"ms-0-prefill-0-0": "keep", "ms-0-prefill-0-1": ""} {
		want := map[string]string{names.AnnotationGroupName: "ms-0", names.AnnotationTaskSpec: "prefill"}
		if note != "" {
			want["theirs.example/note"] = note
		}
		gangwaytesting.Eventually(env, "the annotations of "+name, func(context.Context) error {
			now := &corev1.Pod{Namespace: env.ns, Name: name}
			env.get(now)
			if diff := cmp.Diff(want, now.Annotations); diff != "" || now.UID != before[name].UID {
				return fmt.Errorf("UID %s, was %s; annotations (-want +got):\n%s", now.UID, before[name].UID, diff)
			}
			return nil
		})
	}
	env.expectNoWrites(ms)
}

func TestPodGroupQueueFollowsModelServingAndNamespace(t *testing.T) {
	t.Parallel()
	env := newTestEnv(t)
	ms := twoRoles(1).Obj()
	env.create(ms)
	env.waitForAvailable(ms, 1)
	waitFor := func(change, queue string) {
		t.Helper()
		gangwaytesting.Eventually(env, change+": queue "+queue, func(context.Context) error {
			if got := env.podGroup("ms-0").Spec.Queue; got != queue {
				return fmt.Errorf("it is %q", got)
			}
			return nil
		})
		env.expectNoWrites(ms)
	}
	waitFor("created", "default")

	pg := env.podGroup("ms-0")
	pg.Spec.Queue = "other"
	if err := env.client.Update(context.Background(), pg); err != nil {
		t.Fatal(err)
	}
	waitFor("changed by another client", "default")

	namespace := &corev1.Namespace{Name: env.ns}
	env.get(namespace)
	metav1.SetMetaDataAnnotation(&namespace.ObjectMeta, names.AnnotationQueue, "silver")
	if err := env.client.Update(context.Background(), namespace); err != nil {
		t.Fatal(err)
	}
	waitFor("annotated namespace", "silver")

	env.change(ms, func(ms *workloadv1alpha1.ModelServing) {
		metav1.SetMetaDataAnnotation(&ms.ObjectMeta, names.AnnotationQueue, "gold")
	})
	waitFor("annotated ModelServing", "gold")
}
