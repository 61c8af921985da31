package apply_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/controllers/apply"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestCreatesEveryLaneAndEmitsEvents(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var sequences []action.Sequence
	for g := range 30 {
		pods := create(b.pod(g, 0), b.pod(g, 1))
		pods[0].Event = &action.Event{Type: corev1.EventTypeNormal, Reason: "RoleCreating", Message: "created"}
		sequences = append(sequences, sequence(create(b.service(g)), pods))
	}
	if faults := b.do(sequences...); faults != nil {
		t.Fatalf("faults: %v", faults)
	}
	var pods corev1.PodList
	b.must(b.client.List(context.Background(), &pods, client.InNamespace(b.ms.Namespace)))
	if len(pods.Items) != 60 {
		t.Errorf("%d Pods, want 60", len(pods.Items))
	}
	if len(b.recorder.events) != 30 {
		t.Errorf("%d Events, want 30", len(b.recorder.events))
	}

	// A pass with a stale cache creates the same objects again. They exist and have the same owner.
	if faults := b.do(sequences...); faults != nil {
		t.Fatalf("faults of the second attempt: %v", faults)
	}
	if len(b.recorder.events) != 30 {
		t.Errorf("Events were emitted for existing Pods")
	}
}

func TestOutdatedWorkStopsBetweenSequences(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.writer.Parallel = 1
	work := apply.Work{After: create(b.service(9))}
	for g := range 5 {
		work.Sequences = append(work.Sequences, sequence(create(b.service(g)), create(b.pod(g, 0), b.pod(g, 1))))
	}
	checks := 0
	work.Outdated = func() bool { checks++; return checks == 3 }
	result := b.writer.Do(context.Background(), b.ms, work)
	if !result.Outdated || len(result.Faults) > 0 || len(result.Written) != 9 {
		t.Errorf("outdated %t, faults %v, %d writes; want the 9 writes of 3 complete sequences", result.Outdated, result.Faults, len(result.Written))
	}
	if _, ok := exists(b, b.service(9)); ok {
		t.Error("the writes after the sequences were done")
	}
}

func TestObjectOfAnotherOwnerIsReportedAndNotChanged(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	other := b.service(0)
	other.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "theirs", UID: "1234", Controller: new(true),
	}}
	unowned := b.pod(1, 1)
	unowned.OwnerReferences = nil
	b.must(b.client.Create(context.Background(), other.DeepCopy()))
	b.must(b.client.Create(context.Background(), unowned.DeepCopy()))
	before, _ := exists(b, other)

	got := b.do(
		sequence(create(b.service(0)), create(b.pod(0, 0))),
		sequence(create(b.service(1)), create(b.pod(1, 0), b.pod(1, 1))),
		sequence(create(b.service(2)), create(b.pod(2, 0))),
	)
	want := []string{
		`NameConflict Create ms-0-main-0-0: Service "ms-0-main-0-0" already exists: it is controlled by ReplicaSet "theirs"; delete or rename it, or rename the object that needs this name`,
		`NameConflict Create ms-1-main-0-1: Pod "ms-1-main-0-1" already exists: it has no controller; delete or rename it, or rename the object that needs this name`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("faults (-want +got):\n%s", diff)
	}
	if after, _ := exists(b, other); !cmp.Equal(before, after) {
		t.Errorf("the Service of another owner was changed:\n%s", cmp.Diff(before, after))
	}
	if _, ok := exists(b, b.pod(0, 0)); ok {
		t.Error("the stage after the conflict was started")
	}
	if _, ok := exists(b, b.pod(2, 0)); !ok {
		t.Error("a sequence without conflict was not completed")
	}
}

func TestOrphanOfEarlierModelServingIsReported(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	orphan := b.pod(0, 0)
	orphan.OwnerReferences[0].UID = "earlier"
	b.must(b.client.Create(context.Background(), orphan.DeepCopy()))
	got := b.do(sequence(create(b.pod(0, 0))))
	want := []string{`NameConflict Create ms-0-main-0-0: Pod "ms-0-main-0-0" already exists: it belongs to an earlier ModelServing "ms" (UID earlier), and the garbage collector has not deleted it yet`}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("faults (-want +got):\n%s", diff)
	}
}

func TestCreateWaitsForTerminatingPredecessor(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	old := b.pod(0, 0)
	old.Finalizers = []string{"test.example/hold"}
	b.must(b.client.Create(context.Background(), old))
	b.must(b.client.Delete(context.Background(), old))
	got := b.do(sequence(create(b.pod(0, 0))), sequence(create(b.pod(1, 0))))
	want := []string{`Transient Create ms-0-main-0-0: Pod "ms-0-main-0-0" is still terminating; its replacement will be created afterward`}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("faults (-want +got):\n%s", diff)
	}
	if _, ok := exists(b, b.pod(1, 0)); !ok {
		t.Error("another sequence was blocked")
	}
}

func TestPodThatLostItsLabelIsReported(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	hidden := b.pod(0, 0)
	delete(hidden.Labels, names.LabelModelServing)
	b.must(b.client.Create(context.Background(), hidden))
	got := b.do(sequence(create(b.pod(0, 0))))
	if len(got) != 1 || !strings.HasPrefix(got[0], "NameConflict ") || !strings.Contains(got[0], names.LabelModelServing) {
		t.Errorf("faults: %v", got)
	}
	if pod, _ := exists(b, hidden); pod.Labels[names.LabelModelServing] != "" {
		t.Error("the label was restored")
	}
}

func TestServiceThatLostItsLabelsGetsThemBack(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	hidden := b.service(0)
	hidden.Labels = map[string]string{names.LabelManagedBy: "another-manager", "theirs.example/note": "keep"}
	b.must(b.client.Create(context.Background(), hidden))
	wanted := b.service(0)
	if faults := b.do(sequence(create(wanted))); faults != nil {
		t.Fatalf("faults: %v", faults)
	}
	wanted.Labels["theirs.example/note"] = "keep"
	service, _ := exists(b, hidden)
	if diff := cmp.Diff(wanted.Labels, service.Labels); diff != "" || service.UID != hidden.UID {
		t.Errorf("UID %s, want %s; labels (-want +got):\n%s", service.UID, hidden.UID, diff)
	}
}

// quota limits the namespace to n Pods.
func (b *fixture) quota(n int64) {
	b.Helper()
	hard := corev1.ResourceList{corev1.ResourcePods: *resource.NewQuantity(n, resource.DecimalSI)}
	quota := &corev1.ResourceQuota{
		Name: "few", UID: "few", Namespace: b.ms.Namespace,
		Spec: corev1.ResourceQuotaSpec{Hard: hard},
	}
	// No quota controller runs here; admission starts from the usage in the status.
	quota.Status.Hard = hard
	quota.Status.Used = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}
	server.Store(b, quota) // In one write, so that admission never sees it without a status.
}

func TestExceededQuotaStopsOtherCreates(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.quota(3)

	var sequences []action.Sequence
	for g := range 100 {
		sequences = append(sequences, sequence(create(b.pod(g, 0))))
	}
	got := b.do(sequences...)
	if len(got) == 0 {
		t.Fatal("no faults")
	}
	for _, failure := range got {
		if !strings.HasPrefix(failure, "QuotaExceeded ") || !strings.Contains(failure, "exceeded quota: few") {
			t.Errorf("not the message of the API server: %s", failure)
		}
	}
	if tries := b.tries.Load(); tries > 12 {
		t.Errorf("%d Pods were sent; the slow start should stop after a few", tries)
	}
}

func TestRefusedJobStopsNoPod(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	invalid := action.Action{Verb: action.Create, Object: &batchv1.Job{ObjectMeta: b.pod(1, 0).ObjectMeta}, Optional: true}
	pod := b.pod(0, 0)
	pod.Spec.Containers[0].Name = "Not A Name" // Its fault shows that it was sent.
	got := b.do(action.Sequence{Stages: [][]action.Action{{invalid}, {{Verb: action.Create, Object: pod}}}})
	if len(got) != 2 {
		t.Errorf("want a fault of the Job and one of the Pod, got %v", got)
	}
}

func TestInvalidObjectIsReported(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	bad := b.pod(0, 0)
	bad.Spec.Containers[0].Name = "Not A Name"
	got := b.do(sequence(create(bad)))
	if len(got) != 1 || !strings.HasPrefix(got[0], "Refused ") || !strings.Contains(got[0], "spec.containers[0].name: Invalid value") {
		t.Errorf("faults: %v", got)
	}
}

func TestDeleteDeletesOnlyObservedObject(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	observed := b.pod(0, 0)
	b.must(b.client.Create(context.Background(), observed))
	missing := b.pod(1, 0)
	missing.UID = "missing-uid"
	replaced := observed.DeepCopy()
	replaced.UID = "another-uid"

	deletes := func(pods ...*corev1.Pod) action.Sequence {
		var actions []action.Action
		for _, pod := range pods {
			actions = append(actions, action.Action{Verb: action.Delete, Object: pod})
		}
		return sequence(actions)
	}
	if faults := b.do(deletes(missing, replaced)); faults != nil {
		t.Errorf("faults: %v", faults)
	}
	if _, ok := exists(b, observed); !ok {
		t.Error("a Pod of another UID was deleted")
	}
	if faults := b.do(deletes(observed)); faults != nil {
		t.Errorf("faults: %v", faults)
	}
	if _, ok := exists(b, observed); ok {
		t.Error("the observed Pod was not deleted")
	}
}

func TestForceDeleteDoesNotWaitForTheKubelet(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	pod := b.pod(0, 0)
	pod.Spec.NodeName = "deleted-node"
	b.must(b.client.Create(context.Background(), pod))
	if faults := b.do(sequence([]action.Action{{Verb: action.Delete, Object: pod}})); faults != nil {
		t.Fatalf("faults: %v", faults)
	}
	if _, ok := exists(b, pod); !ok {
		t.Fatal("the bound Pod was deleted immediately, so this test shows nothing")
	}
	if faults := b.do(sequence([]action.Action{{Verb: action.ForceDelete, Object: pod}})); faults != nil {
		t.Fatalf("faults: %v", faults)
	}
	if _, ok := exists(b, pod); ok {
		t.Error("the Pod still waits for its kubelet")
	}
}

func TestUpdateOfStaleObjectIsRetried(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	observed := b.service(0)
	b.must(b.client.Create(context.Background(), observed))
	changed := observed.DeepCopy()
	changed.Annotations = map[string]string{"theirs": "1"}
	b.must(b.client.Update(context.Background(), changed))

	wanted := observed.DeepCopy()
	wanted.Spec.PublishNotReadyAddresses = false
	got := b.do(sequence([]action.Action{{Verb: action.Update, Object: wanted}}))
	if len(got) != 1 || !strings.HasPrefix(got[0], "Transient Update ") {
		t.Errorf("faults: %v", got)
	}
	if now, _ := exists(b, observed); now.Annotations["theirs"] != "1" || !now.Spec.PublishNotReadyAddresses {
		t.Errorf("the change of another client was reverted: %v", now)
	}
}

func TestUpdateWithoutEffectIsReportedAndBlocksNothing(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	svc := b.service(0)
	b.must(b.client.Create(context.Background(), svc))
	got := b.do(sequence([]action.Action{{Verb: action.Update, Object: svc}}, create(b.pod(0, 0))), sequence(create(b.pod(1, 0))))
	want := []string{fmt.Sprintf(
		"Overwritten Update %[1]s: the update of Service %[1]q had no effect: an admission webhook or policy in the cluster reverts it", svc.Name)}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("faults (-want +got):\n%s", diff)
	}
	for group := range 2 {
		if _, ok := exists(b, b.pod(group, 0)); !ok {
			t.Errorf("the Pod of group %d was not created", group)
		}
	}
}

func TestOnlyControlledObjectsAreWritten(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	theirs := b.pod(0, 0)
	theirs.OwnerReferences = nil
	b.must(b.client.Create(context.Background(), theirs))
	for _, verb := range []action.Verb{action.Delete, action.ForceDelete, action.Update} {
		got := b.do(sequence([]action.Action{{Verb: verb, Object: theirs}}))
		if len(got) != 1 || !strings.HasPrefix(got[0], "Refused "+string(verb)) {
			t.Errorf("%s: faults: %v", verb, got)
		}
	}
	if now, ok := exists(b, theirs); !ok || now.DeletionTimestamp != nil || now.ResourceVersion != theirs.ResourceVersion {
		t.Error("it was changed")
	}
}

func TestResultListsWrites(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	existing, deleted := b.pod(0, 0), b.pod(1, 0)
	b.must(b.client.Create(context.Background(), existing))
	b.must(b.client.Create(context.Background(), deleted))
	b.must(b.client.Delete(context.Background(), deleted, client.GracePeriodSeconds(0)))
	changed := b.service(2)
	b.must(b.client.Create(context.Background(), changed))
	before := changed.DeepCopy()
	changed.Labels["added"] = "true"

	var got []apply.Written
	for _, stage := range [][]action.Action{
		create(b.pod(0, 0)),
		{{Verb: action.Delete, Object: deleted}},
		{{Verb: action.Update, Object: changed}},
		create(b.pod(3, 0)),
	} {
		result := b.writer.Do(context.Background(), b.ms, apply.Work{Sequences: []action.Sequence{sequence(stage)}})
		if len(result.Faults) > 0 {
			t.Errorf("faults: %+v", result.Faults)
		}
		got = append(got, result.Written...)
	}
	created, _ := exists(b, b.pod(3, 0))
	now, _ := exists(b, changed)
	if now.ResourceVersion == before.ResourceVersion {
		t.Error("the Service was not updated")
	}
	want := []apply.Written{
		{Verb: action.Create, GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Pod"), Name: existing.Name, UID: existing.UID, ResourceVersion: existing.ResourceVersion},
		{Verb: action.Delete, GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Pod"), Name: deleted.Name, UID: deleted.UID, ResourceVersion: deleted.ResourceVersion},
		{Verb: action.Update, GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Service"), Name: now.Name, UID: now.UID, ResourceVersion: now.ResourceVersion},
		{Verb: action.Create, GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Pod"), Name: created.Name, UID: created.UID, ResourceVersion: created.ResourceVersion},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("written (-want +got):\n%s", diff)
	}
}

func TestFailureStopsLaterPhases(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	other := b.pod(0, 0)
	other.OwnerReferences = nil
	b.must(b.client.Create(context.Background(), other))

	faults := b.writer.Do(context.Background(), b.ms, apply.Work{
		Before:    create(b.pod(0, 0)),
		Sequences: []action.Sequence{sequence(create(b.pod(1, 0)))},
	}).Faults
	if _, ok := exists(b, b.pod(1, 0)); len(faults) != 1 || ok {
		t.Errorf("%d faults; sequence started: %v", len(faults), ok)
	}
	faults = b.writer.Do(context.Background(), b.ms, apply.Work{
		Sequences: []action.Sequence{sequence(create(b.pod(0, 0)))},
		After:     create(b.pod(2, 0)),
	}).Faults
	if _, ok := exists(b, b.pod(2, 0)); len(faults) != 1 || ok {
		t.Errorf("%d faults; After started: %v", len(faults), ok)
	}
}

func TestTerminatingNamespaceIsTransient(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	ns := &corev1.Namespace{Name: b.ms.Namespace}
	b.must(b.client.Delete(context.Background(), ns))
	got := b.do(sequence(create(b.pod(0, 0))))
	if len(got) != 1 || !strings.HasPrefix(got[0], "Transient ") || !strings.Contains(got[0], "being terminated") {
		t.Errorf("faults: %v", got)
	}
}

func TestWriterDoesNotChangePlannedObjects(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	pod := children.Pod(b.ms, template(b), "abc", children.PodID{Role: "main"})
	before := pod.DeepCopy()
	if faults := b.do(sequence(create(pod))); faults != nil {
		t.Fatalf("faults: %v", faults)
	}
	if diff := cmp.Diff(before, pod); diff != "" {
		t.Errorf("the planner's object changed (-before +after):\n%s", diff)
	}
}
