package advicetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/state"
)

// inRollout returns a harm that the forecast of a new image shows, for a ModelServing that runs.
func inRollout(check func(*world, forecast.Forecast) error) harm {
	return func(w *world) error {
		if err := plannerRefuses(w); err != nil {
			return err
		}
		return check(w, w.rollOut().deploy("model").forecast)
	}
}

// rolloutStopsAll is the harm that no server is left at some time of a rollout.
func rolloutStopsAll(w *world) error {
	if workload := w.deploy("model").workload; workload != nil {
		return deploymentStopsAll(workload)
	}
	if f := w.rollOut().deploy("model").forecast; f.MinServing == 0 {
		return errors.New("no ServingGroup serves")
	}
	return nil
}

// deploymentStopsAll repeats Kubernetes' controller, which at once scales the old Pods down to replicas - maxUnavailable.
func deploymentStopsAll(d *appsv1.Deployment) error {
	replicas, rolling := int(*d.Spec.Replicas), d.Spec.Strategy.RollingUpdate
	unavailable, err := intstr.GetScaledValueFromIntOrPercent(rolling.MaxUnavailable, replicas, false)
	if err == nil && unavailable >= replicas {
		return errors.New("no Pod serves")
	}
	return err
}

var rolloutExceedsBudget = inRollout(func(w *world, f forecast.Forecast) error {
	if allowed, _ := w.value("limits.maxUnavailable").(int64); f.Desired-f.MinAvailable > int(allowed) {
		return fmt.Errorf("%d ServingGroups are unavailable", f.Desired-f.MinAvailable)
	}
	return nil
})

var partitionIsIgnored = inRollout(func(_ *world, f forecast.Forecast) error {
	if len(f.Kept) == 0 {
		return errors.New("all Pods are replaced")
	}
	return nil
})

var isNotUpdatedInPlace = inRollout(func(_ *world, f forecast.Forecast) error {
	if len(f.Recreated) > 0 {
		return errors.New("Pods are recreated: " + f.Fallback)
	}
	return nil
})

// stepsWith returns the numbers of the steps that create or delete a Pod of a role, one for each Pod.
func stepsWith(f forecast.Forecast, verb action.Verb, role string) (steps []int) {
	for i, step := range f.Steps {
		for _, write := range step.Writes {
			if write.Kind == "Pod" && write.Verb == verb && strings.HasPrefix(write.Name, "chat-0-"+role+"-") {
				steps = append(steps, i)
			}
		}
	}
	return steps
}

// callsOtherVersion is the harm that prefill, which depends on decode, finds no decode of its own version in a group.
var callsOtherVersion = inRollout(func(w *world, f forecast.Forecast) error {
	lastOld := func(role, shortcut string) int {
		return stepsWith(f, action.Delete, role)[w.value(shortcut+".replicas").(int64)-1]
	}
	switch {
	case stepsWith(f, action.Create, "prefill")[0] <= stepsWith(f, action.Create, "decode")[0]:
		return errors.New("a new prefill starts before a new decode is Ready")
	case lastOld("decode", "role2") < lastOld("prefill", "role"):
		return errors.New("an old prefill outlives the last old decode")
	}
	return nil
})

// stallIsNotReported returns the harm that new Pods which are not Ready after some time are neither reported nor recovered.
func stallIsNotReported(after time.Duration) harm {
	return func(w *world) error {
		before := w.deploy("model")
		s := w.snapshotOf(get[*workloadv1alpha1.ModelServing](w.rollOut(), "model"), before)
		for now := before.now; now.Before(before.now.Add(after)); now = now.Add(20 * time.Second) {
			s = carryOutWithoutKubelet(s, now)
			isStalled := func(c metav1.Condition) bool { return c.Reason == workloadv1alpha1.ReasonRolloutStalled }
			if status := s.ModelServing.Status; slices.ContainsFunc(status.Conditions, isStalled) || len(status.Recoveries) > 0 {
				return nil
			}
		}
		return fmt.Errorf("the status still says %s", meta.FindStatusCondition(s.ModelServing.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress).Reason)
	}
}

// carryOutWithoutKubelet does the writes of one plan to Pods and revisions. No container starts.
func carryOutWithoutKubelet(s state.Snapshot, now time.Time) state.Snapshot {
	p := plan.Compute(s, now)
	writes := p.Before
	for _, sequence := range p.Sequences {
		writes = slices.Concat(writes, slices.Concat(sequence.Stages...))
	}
	for _, a := range writes {
		if a.Verb == action.Create {
			a.Object.SetCreationTimestamp(metav1.NewTime(now))
		}
		switch obj := a.Object.(type) {
		case *corev1.Pod:
			s.Pods = written(s.Pods, a.Verb, obj)
		case *corev1.Service:
			s.Services = written(s.Services, a.Verb, obj)
		case *appsv1.ControllerRevision:
			s.Revisions = written(s.Revisions, a.Verb, obj)
		}
	}
	s.ModelServing = s.ModelServing.DeepCopy()
	s.ModelServing.Status = p.Status
	return s
}

func written[T metav1.Object](list []T, verb action.Verb, obj T) []T {
	list = slices.DeleteFunc(slices.Clone(list), func(other T) bool { return other.GetName() == obj.GetName() })
	if verb == action.Delete {
		return list
	}
	return append(list, obj)
}

// recoveryRecreatesKeptPods updates only the second role, and then lets one of its Pods fail.
func recoveryRecreatesKeptPods(w *world) error {
	d := w.updated(`container2.image: "vllm/vllm-openai:v0.37.0"`).deploy("model")
	s, pod := d.forecast.End, d.pods[0].DeepCopy()
	pod.Status = corev1.PodStatus{Phase: corev1.PodFailed}
	s.Pods = written(s.Pods, action.Update, pod)
	for _, name := range w.forecast(s, d.now).Recreated {
		if slices.Contains(d.forecast.Kept, name) {
			return fmt.Errorf("the failure of %s recreates %s", pod.Name, name)
		}
	}
	return nil
}

// restartRecreatesPod is the harm that a restart of the second container counts as a failure of its Pod.
func restartRecreatesPod(w *world) error {
	d := w.deploy("model")
	s, pod := d.forecast.End, d.pods[0].DeepCopy()
	sidecar, now := &pod.Status.ContainerStatuses[1], metav1.NewTime(d.now)
	sidecar.RestartCount, sidecar.State.Running.StartedAt = 1, now
	sidecar.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: now}
	s.Pods = written(s.Pods, action.Update, pod)
	if f := w.forecast(s, d.now); len(f.Recreated) > 0 {
		return fmt.Errorf("%s is recreated", f.Recreated[0])
	}
	return nil
}

// comesBackWithOtherImages is the harm that a model does not get the Pods that it had after zero replicas.
func comesBackWithOtherImages(w *world) error {
	if len(w.deploy("model").pods) > 0 {
		w = w.updated(`spec.replicas: 0`)
	}
	imagesOf := func(w *world) (images []string) {
		for _, pod := range w.deploy("model").pods {
			images = append(images, pod.Spec.Containers[0].Image)
		}
		return images
	}
	before := imagesOf(w.running)
	if after := imagesOf(w.updated(fmt.Sprint("spec.replicas: ", len(before)))); !slices.Equal(before, after) {
		return fmt.Errorf("its Pods had %v, and come back with %v", before, after)
	}
	return nil
}
