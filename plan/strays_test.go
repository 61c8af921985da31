package plan_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/testing/gangtest"
)

func TestObjectsThatNoUnitHasAreDeleted(t *testing.T) {
	f := newReadyFixture(t, oneRole(1))
	addPod := func(name string) *corev1.Pod {
		pod := f.Pods[0].DeepCopy()
		pod.Name = name
		f.Pods = append(f.Pods, pod)
		return pod
	}
	addPod("ms-0-a-0-1")
	addPod("ms-stray")
	for name, graceLeft := range map[string]time.Duration{"ms-hangs": -time.Minute, "ms-terminates": time.Minute} {
		pod := addPod(name) // Its node does not exist.
		pod.DeletionTimestamp = new(metav1.NewTime(f.now.Add(graceLeft)))
	}
	gang := gangtest.PodGroups(f.Gangs)[0].DeepCopy()
	gang.Name = "ms-stray"
	f.Gangs = append(f.Gangs, gang)

	p := f.compute()
	want := []string{
		"ms-0/0: Delete Pod ms-0-a-0-1 (Unwanted)",
		"unexpected/0: ForceDelete Pod ms-hangs (StuckTerminating)",
		"unexpected/0: Delete Pod ms-stray (Unwanted)",
		"unexpected/0: Delete PodGroup ms-stray (Unwanted)",
	}
	if diff := cmp.Diff(want, writes(p)); diff != "" {
		t.Errorf("writes (-want +got):\n%s", diff)
	}
	if p.RequeueAfter != time.Minute {
		t.Errorf("the next plan is after %s, want it at the end of the grace period of ms-terminates", p.RequeueAfter)
	}
}
