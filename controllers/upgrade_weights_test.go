package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/names"
)

// The models are those of TestRecordWeightsAndPlugins in e2e. The new manager must start no download and replace no Pod.
// A lost Pod must return with the same engine and weights, whatever the plugins add today, and a running download must count.
func TestUpgradeKeepsWeightsAndPlugins(t *testing.T) {
	t.Parallel()
	gangwaytesting.ForEachRelease(t, "models-with-weights.yaml", func(t *testing.T, recorded []byte) {
		env, objects := newRecordedEnv(t, kubetest.AsIfRecordedAt(t, time.Now(), "lastTransitionTime", recorded))
		env.startKubelet()
		env.moveToKubelet(objects)
		env.store(objects)

		env.expectUpgradeKeeps(objects)

		models := map[string]*workloadv1alpha1.ModelServing{}
		for _, o := range objects {
			if name := o.GetName(); o.GetKind() == workloadv1alpha1.ModelServingKind {
				models[name] = &workloadv1alpha1.ModelServing{Namespace: env.ns, Name: name}
				env.expectSamePodsAfterLoss(models[name])
			}
		}
		env.finishRecordedDownload(models["downloading"], "Downloaded", weightsCommit)
		if i := slices.IndexFunc(env.childWrites(), func(w string) bool { return strings.Contains(w, "/jobs") }); i >= 0 {
			t.Errorf("a download was started or ended: %s", env.childWrites()[i])
		}
	})
}

// expectSamePodsAfterLoss deletes all Pods of a model.
func (env *testEnv) expectSamePodsAfterLoss(ms *workloadv1alpha1.ModelServing) {
	env.Helper()
	before := env.pods(ms)
	if len(before) == 0 {
		env.Fatalf("%q has no Pods", ms.Name)
	}
	for _, pod := range before {
		env.must(client.IgnoreNotFound(env.client.Delete(env.Context(), pod, client.Preconditions{UID: &pod.UID})))
	}
	gangwaytesting.Eventually(env, "the Pods of "+ms.Name+" are back", func(context.Context) (err error) {
		after := env.pods(ms)
		for name, pod := range before {
			if after[name] == nil || after[name].UID == pod.UID {
				return fmt.Errorf("%q is not recreated", name)
			}
			err = errors.Join(err, gangwaytesting.Equal(whatRuns(pod), whatRuns(after[name])))
		}
		return err
	})
}

// whatRuns leaves out the token of the service account, which only a whole cluster mounts, and the details of the
// weights that a new Pod gets from the present release.
func whatRuns(pod *corev1.Pod) []any {
	isToken := func(name string) bool { return strings.HasPrefix(name, "kube-api-access-") }
	spec := pod.Spec.DeepCopy()
	children.RemoveWeightsDetails(spec)
	spec.Volumes = slices.DeleteFunc(spec.Volumes, func(v corev1.Volume) bool { return isToken(v.Name) })
	containers := slices.Concat(spec.InitContainers, spec.Containers)
	for i := range containers {
		c := &containers[i]
		c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return isToken(m.Name) })
	}
	return []any{pod.Labels[names.LabelRevision], containers, spec.Volumes, spec.TerminationGracePeriodSeconds}
}

// finishRecordedDownload ends the Job that the release has started. The model must roll out to these weights.
func (env *testEnv) finishRecordedDownload(ms *workloadv1alpha1.ModelServing, wantReason, commit string) {
	env.Helper()
	var running corev1.PodList
	env.must(env.client.List(env.Context(), &running, client.InNamespace(env.ns), client.MatchingLabels{weightsjob.Label: ms.Name},
		client.MatchingFields{"status.phase": string(corev1.PodRunning)}))
	env.must(gangwaytesting.Equal(1, len(running.Items)))
	env.kubelet.Update(running.Items[0].Name, func(pod *corev1.Pod) {
		pod.Status.Phase = corev1.PodSucceeded
		pod.Status.ContainerStatuses[0].Ready = false
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{
			Terminated: &corev1.ContainerStateTerminated{Message: fmt.Sprintf(`{"commit": %q, "complete": true}`, commit), FinishedAt: metav1.Now()},
		}
	})
	env.waitForCondition(ms, workloadv1alpha1.ConditionWeightsReady, metav1.ConditionTrue, wantReason, commit)
	env.waitForAvailable(ms, 1)
	for name, pod := range env.pods(ms) {
		if variables := fmt.Sprint(pod.Spec.Containers[0].Env); !strings.Contains(variables, commit) {
			env.Errorf("Pod %q lacks the new weights: %s", name, variables)
		}
	}
}
