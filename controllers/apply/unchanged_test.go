package apply_test

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestChangedPodIsNotDeleted(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	pod := b.pod(0, 0)
	b.must(b.client.Create(context.Background(), pod))
	changed := pod.DeepCopy()
	changed.Status.Phase = corev1.PodRunning
	b.must(b.client.Status().Update(context.Background(), changed))

	deletion := func(observed *corev1.Pod) []string {
		return b.do(sequence([]action.Action{{Verb: action.Delete, Object: observed, IfUnchanged: true}}, create(b.pod(0, 1))))
	}
	if faults := deletion(pod); len(faults) != 1 || !strings.HasPrefix(faults[0], "Changed Delete") {
		t.Errorf("faults %v, want Changed", faults)
	}
	if now, ok := exists(b, pod); !ok || now.DeletionTimestamp != nil {
		t.Error("the Pod was deleted")
	}
	if _, ok := exists(b, b.pod(0, 1)); ok {
		t.Error("the next stage started")
	}
	if faults := deletion(changed); faults != nil {
		t.Errorf("faults: %v", faults)
	}
	if _, ok := exists(b, pod); ok {
		t.Error("the Pod was not deleted")
	}
}

// The plan saw a Pod that was not Ready, and leaves it no time for requests. By now it has some.
func TestPodThatBecameReadyIsNotDeletedWithItsLabel(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	pod := b.pod(0, 0)
	pod.Labels[names.LabelServing] = names.EntryValue
	b.must(b.client.Create(t.Context(), pod))
	ready := pod.DeepCopy()
	ready.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	b.must(b.client.Status().Update(t.Context(), ready))

	unlabeled := pod.DeepCopy()
	delete(unlabeled.Labels, names.LabelServing)
	faults := b.do(sequence(
		[]action.Action{{Verb: action.Update, Object: unlabeled, Optional: true}},
		[]action.Action{{Verb: action.Delete, Object: pod, GracePeriodSeconds: 1}},
	))
	if len(faults) != 1 || !strings.HasPrefix(faults[0], "Transient Update") {
		t.Errorf("faults %v, want the conflict of the update", faults)
	}
	if now, ok := exists(b, pod); !ok || now.DeletionTimestamp != nil {
		t.Error("the Pod was deleted")
	}
}
