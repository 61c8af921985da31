package e2e

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestInPlaceUpdate(t *testing.T) {
	t.Parallel()
	ms, verify := createMonitored(t, 2, func(ms *workloadv1alpha1.ModelServing) { gangwaytesting.ChangeSpec(ms, "method", "InPlace") })
	before := uids(mustPods(t, ms, nil))
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		for _, template := range templates(&ms.Spec.Template.Roles[0]) {
			template.Spec.Containers[0].Image = imageName(2)
		}
	})
	checkUpdatedInPlace(t, ms, before, imageName(2))
	waitEvents(t, ms, "InPlaceUpdateStarted", "InPlaceUpdateCompleted")

	// A plugin changes more than images.
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Plugins = []workloadv1alpha1.PluginSpec{{Name: "headless-service"}}
	})
	waitRolledOut(t, ms)
	verify(1)
	waitEvents(t, ms, "InPlaceUpdateFallback")
	waitOutput(t, []string{"single-1-server-0-0", "single-1-server-0-1"}, "get", "endpointslices", "-n", ms.Namespace,
		"-l", "kubernetes.io/service-name=single-1-server-0-0-discovery", "-o", "jsonpath={..hostname}")
}

func TestCoordinatedRolesWithSurge(t *testing.T) {
	t.Parallel()
	ms := singleRole(t, 1, 0)
	ms.Spec.Template.Roles = append(ms.Spec.Template.Roles, *ms.Spec.Template.Roles[0].DeepCopy())
	ms.Spec.Template.Roles[1].Name = "router"
	for _, change := range []string{"type role", "coordination 50% router server", "roleMaxSurge server 1", "roleMaxUnavailable server 0"} {
		gangwaytesting.ChangeSpec(ms, strings.Fields(change)...)
	}
	create(t, ms)
	waitReady(t, ms)
	before, working := uids(mustPods(t, ms, nil)), ms.Spec.Template.Roles[0].DeepCopy()
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		setImage(ms, 0, missingImage)
		setImage(ms, 1, imageName(2))
	})
	waitCondition(t, ms, workloadv1alpha1.ConditionCoordinatedRoleRolloutBlocked, metav1.ConditionTrue, workloadv1alpha1.ReasonDependencyNotReady)
	waitPod(t, ms, "of the surge", func(p *corev1.Pod) bool { return p.Name == "single-0-server-1-0" })
	now := uids(mustPods(t, ms, nil))
	if delete(now, "single-0-server-1-0"); !maps.Equal(before, now) {
		t.Errorf("Pods were replaced before the dependency was Ready: %v, before: %v", now, before)
	}
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.Template.Roles[0] = *working
		setImage(ms, 0, imageName(2))
	})
	waitStable(t, ms)
	checkImage(t, mustPods(t, ms, nil), imageName(2))
}

// checkUpdatedInPlace waits for the rollout, after which the same Pods must have restarted once with an image.
func checkUpdatedInPlace(t *testing.T, ms *workloadv1alpha1.ModelServing, before map[string]types.UID, image string) {
	t.Helper()
	waitStable(t, ms)
	after := mustPods(t, ms, nil)
	checkImage(t, after, image)
	for _, p := range after {
		if restarts := p.Status.ContainerStatuses[0].RestartCount; p.UID != before[p.Name] || restarts != 1 {
			log, _ := runKubectl(t.Context(), "logs", "--previous", "--timestamps", "-n", p.Namespace, p.Name) // Or it has the error.
			t.Errorf("Pod %s has UID %s and %d restarts, want %s and 1. Its last container: %v\n%s\n%s", p.Name, p.UID, restarts, before[p.Name],
				p.Status.ContainerStatuses[0].LastTerminationState.Terminated, log, kubectl(t, "events", "-n", p.Namespace))
		}
	}
}

func waitEvents(t *testing.T, ms *workloadv1alpha1.ModelServing, reasons ...string) {
	t.Helper()
	waitOutput(t, reasons, "get", "events", "-n", ms.Namespace, "-o", "jsonpath={..reason}")
}

// waitOutput waits until kubectl prints some words.
func waitOutput(t *testing.T, words []string, args ...string) {
	t.Helper()
	gangwaytesting.Eventually(t, strings.Join(words, " and "), func(ctx context.Context) error {
		out, err := runKubectl(ctx, args...)
		if err == nil && slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(out, word) }) {
			return errors.New("the output is: " + out)
		}
		return err
	})
}
