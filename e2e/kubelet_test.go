package e2e

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The other tests rely on simulated nodes to be as strict as a kubelet. On kind, these show that a real one does the same.

func TestPodWaitsForItsReadinessGates(t *testing.T) {
	t.Parallel()
	p := barePod(t, imageName(1))
	p.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: "example.com/a"}, {ConditionType: "example.com/b"}}
	setGate := func(name string, status corev1.ConditionStatus) {
		t.Helper()
		change := fmt.Appendf(nil, `{"status": {"conditions": [{"type": "example.com/%s", "status": %q}]}}`, name, status)
		if err := k8s.Status().Patch(t.Context(), p, client.RawPatch(types.StrategicMergePatchType, change)); err != nil {
			t.Fatal(err)
		}
	}
	create(t, p)
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Unready: "ReadinessGatesNotReady"})
	setGate("a", corev1.ConditionTrue)
	setGate("b", corev1.ConditionTrue)
	waitPodState(t, p, podState{Phase: corev1.PodRunning})
	setGate("b", corev1.ConditionFalse)
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Unready: "ReadinessGatesNotReady"})
	patch(t, p, func(p *corev1.Pod) { p.Spec.Containers[0].Image = imageName(2) })
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Unready: "ReadinessGatesNotReady", Restarts: 1})
	setGate("b", corev1.ConditionTrue)
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Restarts: 1})
}

func TestPodWaitsForItsImages(t *testing.T) {
	t.Parallel()
	p := barePod(t, missingImage)
	change := func(image string) { patch(t, p, func(p *corev1.Pod) { p.Spec.Containers[0].Image = image }) }
	create(t, p)
	waitPodState(t, p, podState{Phase: corev1.PodPending, Unready: "ContainersNotReady", NotPulled: "server"})
	change(imageName(1))
	waitPodState(t, p, podState{Phase: corev1.PodRunning})
	change(missingImage)
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Unready: "ContainersNotReady", NotPulled: "server"})
	change(imageName(2))
	waitPodState(t, p, podState{Phase: corev1.PodRunning, Restarts: 1})

	second, initializing := barePod(t, imageName(1)), barePod(t, imageName(1))
	second.Spec.Containers = append(second.Spec.Containers, corev1.Container{Name: "second", Image: missingImage})
	initializing.Spec.InitContainers = []corev1.Container{{Name: "fetch", Image: missingImage}}
	create(t, second, initializing)
	waitPodState(t, second, podState{Phase: corev1.PodPending, Unready: "ContainersNotReady", NotPulled: "second"})
	waitPodState(t, initializing, podState{Phase: corev1.PodPending, Unready: "ContainersNotReady", NotPulled: "fetch"})
}

func barePod(t *testing.T, image string) *corev1.Pod {
	t.Helper()
	p := &corev1.Pod{
		Namespace: namespace(t), Name: "bare",
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "server", Image: image}}},
	}
	gangwaytesting.Eventually(t, "the ServiceAccount of Pods", func(ctx context.Context) error {
		return k8s.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: "default"}, &corev1.ServiceAccount{})
	})
	return p
}

type podState struct {
	Phase corev1.PodPhase
	// Unready is the reason of the condition Ready unless that is True, and NotPulled names the containers without an image.
	Unready, NotPulled string
	Restarts           int32
}

func waitPodState(t *testing.T, p *corev1.Pod, want podState) {
	t.Helper()
	gangwaytesting.Eventually(t, "the status of the Pod", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(p), p); err != nil {
			return err
		}
		got := podState{Phase: p.Status.Phase}
		for _, c := range p.Status.Conditions {
			if c.Type == corev1.PodReady && c.Status != corev1.ConditionTrue {
				got.Unready = c.Reason
			}
		}
		for _, s := range append(p.Status.InitContainerStatuses, p.Status.ContainerStatuses...) {
			got.Restarts += s.RestartCount
			if s.State.Waiting != nil && s.State.Waiting.Reason == "ImagePullBackOff" {
				got.NotPulled += s.Name
			}
		}
		return gangwaytesting.Equal(want, got)
	})
}
