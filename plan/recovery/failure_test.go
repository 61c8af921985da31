package recovery

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// A kubelet reports such a restart in two steps: the Pod is not Ready and has no restart yet, and then it is Ready and has one.
// The first step makes the model unavailable, so AllReadySince is zero at the second.
func TestRestartOfAWorkerThatIsReadyAgainAtOnce(t *testing.T) {
	end := ago(time.Minute)
	worker := func(name string) *gangwaytesting.PodWrapper {
		return readyPod(name).Restarted(end).Ready(end.Add(time.Second))
	}
	probed := func(w *gangwaytesting.PodWrapper) *gangwaytesting.PodWrapper {
		w.Spec.Containers[0].ReadinessProbe = &corev1.Probe{}
		return w
	}
	entry := probed(readyPod("e"))
	loading := probed(newPod("l").Starting(t0))
	loadedLater := probed(newPod("l").Starting(t0).Ready(ago(time.Second)))
	terminated := readyPod("w").NotReady(end)
	terminated.Status.ContainerStatuses[0].State = corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, FinishedAt: metav1.NewTime(end)},
	}
	initialized := readyPod("w").NotReady(end)
	initialized.Spec.InitContainers = []corev1.Container{{Name: "init"}}
	initialized.Status.InitContainerStatuses = []corev1.ContainerStatus{{
		Name: "init", State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(end)}},
	}}
	type pods = []*gangwaytesting.PodWrapper

	for name, tc := range map[string]struct {
		pods      pods
		grace     time.Duration
		recreates bool
	}{
		"first step":                            {pods: pods{entry, terminated}, recreates: true},
		"first step, and no Pod has a probe":    {pods: pods{readyPod("e"), terminated}, recreates: true},
		"first step, while the entry loads":     {pods: pods{loading, terminated}},
		"first step, within a grace period":     {pods: pods{entry, terminated}, grace: time.Hour},
		"an init container has ended":           {pods: pods{entry, initialized}},
		"second step":                           {pods: pods{entry, worker("w")}, recreates: true},
		"second step of two workers":            {pods: pods{entry, worker("w"), worker("x")}, recreates: true},
		"second step, while the entry loads":    {pods: pods{loading, worker("w")}},
		"second step, with a grace period":      {pods: pods{entry, worker("w")}, grace: time.Hour},
		"the entry loaded after the restart":    {pods: pods{loadedLater, worker("w")}},
		"another Pod loaded after the restart":  {pods: pods{entry, worker("w"), loadedLater}},
		"a worker with a probe may have loaded": {pods: pods{entry, probed(worker("w"))}},
	} {
		for _, policy := range []workloadv1alpha1.RecoveryPolicy{byRole, byGroup} {
			t.Run(name+"/"+string(policy), func(t *testing.T) {
				in := input(policy, replicaOf("a-0", tc.pods...))
				in.Grace = tc.grace
				out := Decide(in)
				if recreates := out.Group || len(out.Replicas) > 0; recreates != tc.recreates {
					t.Errorf("it recreates Pods: %t, want %t", recreates, tc.recreates)
				}
			})
		}
	}
}
