package explain_test

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
	"github.com/gangway-serving/gangway/plan/explain"
)

func wantFault(t *testing.T, f *fixture.Fixture, fault nodefixtures.Failure) {
	t.Helper()
	got := format(explain.ModelServing(f.Snapshot, f.Observed))
	if !strings.Contains(got, fault.Cause) || !strings.Contains(got, fault.Remedy) {
		t.Errorf("want %q and %q:\n%s", fault.Cause, fault.Remedy, got)
	}
}

// recreate lets the recovery replace the only Pod.
func recreate(t *testing.T, f *fixture.Fixture) {
	t.Helper()
	failed := f.Pods[0].UID
	for range 3 {
		f.Reconcile()
		f.Now = f.Now.Add(10 * time.Second)
	}
	if f.Pods[0].UID == failed {
		t.Fatal("the Pod was not recreated")
	}
}

func TestAnEvictionIsStillNamedAfterItsRecovery(t *testing.T) {
	f, fault := fixture.New(t, model(1, 1)).Converge(), nodefixtures.Failures["kubelet-full-disk"]
	event := fault.Inject(&f.Pod("ms-0-a-0-0").Pod)
	event.LastTimestamp.Time = f.Now
	f.Events = append(f.Events, *event)
	recreate(t, f)
	wantFault(t, f, fault)
}

func TestACrashIsStillNamedAfterItsRecovery(t *testing.T) {
	f, fault := fixture.New(t, model(1, 1)).Converge(), nodefixtures.Failures["torch-old-driver"]
	f.Pod("ms-0-a-0-0").Restarted(f.Now).Status.ContainerStatuses[0].LastTerminationState.Terminated.Message = fault.Message
	recreate(t, f)
	wantFault(t, f, fault)
}

func TestAFaultOfTheDownloadJob(t *testing.T) {
	f, fault := fixture.New(t, model(1, 1)), nodefixtures.Failures["containerd-full-disk"]
	f.ChangeSpec(func(spec *workloadv1alpha1.ModelServingSpec) {
		spec.Weights = &workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B"}
	})
	f.Reconcile()
	f.Weights.JobPod = &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "download"}}}}
	fault.Inject(f.Weights.JobPod)
	wantFault(t, f, fault)
}

func TestCompiledCodeOnADiskWithNoexec(t *testing.T) {
	f, fault := fixture.New(t, model(1, 1)).Converge(), nodefixtures.Failures["linker-noexec"]
	fault.Inject(&f.Pod("ms-0-a-0-0").Pod)
	wantFault(t, f, fault)
}

func TestFaultsOfTheContainerToolkit(t *testing.T) {
	for _, name := range []string{"toolkit-geforce", "toolkit-no-driver", "toolkit-1.18-no-driver", "toolkit-1.19-no-driver", "containerd-stale-cdi"} {
		t.Run(name, func(t *testing.T) {
			f, fault := fixture.New(t, model(1, 1)).Converge(), nodefixtures.Failures[name]
			fault.Inject(&f.Pod("ms-0-a-0-0").Pod)
			wantFault(t, f, fault)
		})
	}
}
