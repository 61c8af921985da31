package status

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// withGatedPods extends the message of the Programmed condition if Kueue has not admitted some of a Gateway's proxy Pods. The
// condition's status does not change, because the other Pods may be serving.
func (w *Writer) withGatedPods(ctx context.Context, gateway types.NamespacedName, message string) (string, error) {
	var pods corev1.PodList
	if err := w.dataPlanes.List(ctx, &pods, ofGateway(gateway)...); err != nil {
		return "", err
	}
	var newest *corev1.Pod
	for i := range pods.Items {
		if pod := &pods.Items[i]; kueue.IsGated(pod) && (newest == nil || isNewer(pod, newest)) {
			newest = pod
		}
	}
	if newest == nil {
		return message, nil
	}
	return message + ". " + explainGatedPod(newest), nil
}

// isNewer reports whether Pod a was created after Pod b. It breaks ties by name, so that the condition's message does
// not depend on list order.
func isNewer(a, b *corev1.Pod) bool {
	return a.CreationTimestamp.After(b.CreationTimestamp.Time) || a.CreationTimestamp.Equal(&b.CreationTimestamp) && a.Name > b.Name
}

func explainGatedPod(pod *corev1.Pod) string {
	const alternatives = "set the label " + kueue.LabelQueue + " in the Gateway's spec.infrastructure.labels to a LocalQueue with quota for cpu and memory, " +
		"or exclude the namespace from managedJobsNamespaceSelector in Kueue's configuration"
	queue := kueue.QueueOf(pod)
	if queue == "" {
		return fmt.Sprintf("Kueue cannot admit proxy Pod %s, because the Pod has no LocalQueue and manageJobsWithoutQueueName is set; %s", pod.Name, alternatives)
	}
	return fmt.Sprintf("Proxy Pod %s is waiting in Kueue's LocalQueue %q; for the reason, run kubectl describe workloads --namespace=%s; "+
		"add quota to that queue, %s; if the Pod still waits after the LocalQueue is deleted or the namespace is excluded, delete the Pod",
		pod.Name, queue, pod.Namespace, alternatives)
}
