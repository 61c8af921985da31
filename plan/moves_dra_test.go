package plan_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// failToPrepare gives a Pod the status and the Event that result from failed attempts to prepare its devices, and adds any later
// Events.
func (f movingFixture) failToPrepare(name string, attempts int32, laterReasons ...string) {
	pod := f.pod(name).Obj()
	pod.Spec.ResourceClaims, pod.Status = []corev1.PodResourceClaim{{Name: "gpu"}}, corev1.PodStatus{Phase: corev1.PodPending}
	event := func(kind, reason string) corev1.Event {
		f.now = f.now.Add(time.Minute)
		return corev1.Event{
			InvolvedObject: corev1.ObjectReference{Kind: "Pod", Name: name, UID: pod.UID}, Source: corev1.EventSource{Component: "kubelet"},
			Type: kind, Reason: reason, Message: "GPU is lost", Count: attempts, LastTimestamp: metav1.NewTime(f.now),
		}
	}
	events := []corev1.Event{event(corev1.EventTypeWarning, podstate.ReasonDevicesNotPrepared)}
	for _, reason := range laterReasons {
		events = append(events, event(corev1.EventTypeNormal, reason))
	}
	f.Blockers.Devices = podstate.FindDeviceFailures(f.Pods, events)
	f.next()
	f.next()
}

func TestAReplicaMovesIfItsGPUCannotBePrepared(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	for attempts := range int32(2) {
		f.failToPrepare(failingPod, attempts+1)
		f.expectMoves("")
	}
	ready := meta.FindStatusCondition(f.ModelServing.Status.Conditions, workloadv1alpha1.ConditionReady)
	if ready.Reason != workloadv1alpha1.ReasonContainerConfigError || !strings.Contains(ready.Message, "GPU is lost") {
		t.Errorf("the status does not report the failure: %+v", ready)
	}
	if wait := f.next().RequeueAfter; wait == 0 || wait > podstate.DeviceCheckInterval {
		t.Errorf("the next check is after %s, although no watch reports the kubelet's next attempt", wait)
	}
	f.failToPrepare(failingPod, 3)
	f.expectMoves("Moving of-" + failingPod)
	f.recreate("spare")
	f.expectWhy("GPU is lost")
}

func TestAttemptsToPrepareAGPUCountAlthoughNoPlanSawThem(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.failToPrepare(failingPod, 9)
	f.expectMoves("Moving of-" + failingPod)
}

func TestAPodThatPullsItsImageAfterFailedPreparationsStays(t *testing.T) {
	f := newMovingFixture(t, likeServe(oneRole(1)))
	f.failToPrepare(failingPod, 9, "Pulling")
	f.expectMoves("")
}

func TestADriverThatWaitsForAnotherPodIsNotBlamed(t *testing.T) {
	f := newMovingFixture(t, likeServe(gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("a").Workers(1).Obj())))
	worker := f.pod("ms-0-a-0-1")
	worker.Spec.NodeName, worker.Status = "", corev1.PodStatus{Phase: corev1.PodPending}
	f.failToPrepare(failingPod, 9)
	if records := f.ModelServing.Status.FailedStarts; len(records) > 0 {
		t.Errorf("the failures were counted: %+v", records)
	}
}
