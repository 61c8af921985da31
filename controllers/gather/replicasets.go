package gather

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// readRunningReplicaSets returns the Deployment's ReplicaSets that have Pods, in descending order of Ready Pods. They
// matter only during a rollout, so ReplicaSets are neither cached nor read at other times. A ReplicaSet that the manager
// is not permitted to read is skipped.
func readRunningReplicaSets(ctx context.Context, live client.Reader, d *appsv1.Deployment, pods []*corev1.Pod) ([]appsv1.ReplicaSet, error) {
	if d == nil || d.Status.ObservedGeneration == d.Generation && d.Status.UpdatedReplicas >= d.Status.Replicas {
		return nil, nil
	}
	owners := sets.New[string]()
	for _, pod := range pods {
		if pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed && podstate.IsOfDeployment(pod, d.Name) {
			owners.Insert(metav1.GetControllerOfNoCopy(pod).Name)
		}
	}
	var running []appsv1.ReplicaSet
	for _, name := range sets.List(owners) {
		var set appsv1.ReplicaSet
		err := live.Get(ctx, client.ObjectKey{Namespace: d.Namespace, Name: name}, &set)
		switch {
		case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		case err != nil:
			return nil, fmt.Errorf("get ReplicaSet %q: %w", name, err)
		case metav1.IsControlledBy(&set, d):
			running = append(running, set)
		}
	}
	slices.SortStableFunc(running, func(a, b appsv1.ReplicaSet) int { return cmp.Compare(b.Status.ReadyReplicas, a.Status.ReadyReplicas) })
	return running, nil
}
