package apply

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/deletioncost"
	"github.com/gangway-serving/gangway/plan/action"
)

// updateDeletionCost writes the deletion cost of a VLLMService's Pod. The cache holds only part of such a Pod, so the
// full Pod is read from the API server first. Like any update, it fails if the Pod has changed since it was observed.
func (r *run) updateDeletionCost(ctx context.Context, a action.Action) (metav1.Object, bool, *writeFailure) {
	pod := &corev1.Pod{}
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(a.Object), pod); err != nil {
		return nil, false, failed(a, err)
	}
	pod.ResourceVersion = a.Object.GetResourceVersion()
	deletioncost.Copy(pod, a.Object)
	if err := r.Client.Update(ctx, pod); err != nil {
		return nil, false, failed(a, err)
	}
	return pod, true, nil
}
