package scaling

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

const (
	// gangTime is how long a new Pod's scheduling failure is ignored, because the scheduler also rejects a gang whose
	// last Pods are still being created.
	gangTime = 5 * time.Second
	// schedulerTimeout is how long a Pod may go without any scheduling result before it counts as unscheduled.
	schedulerTimeout = 30 * time.Second
)

// rejectionReasons are the reasons in a model's conditions that mean that its Pods are not being created or admitted,
// for example because of a quota.
var rejectionReasons = []string{
	workloadv1alpha1.ReasonCreateFailed, workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen, aiinfrav1alpha1.ReasonReplicaFailure,
	workloadv1alpha1.ReasonWithheld,
}

// findCapacityProblem returns a failing Ready condition if some of a target's replicas, other than canaries, cannot
// start, and nil otherwise. It also returns how many unscheduled canaries the autoscaler should compensate for.
func findCapacityProblem(ctx context.Context, from client.Reader, t target, now time.Time) (_ *readyCondition, unscheduledCanaries int, _ error) {
	unscheduled, err := listUnscheduled(ctx, from, t, now)
	if err != nil {
		return nil, 0, err
	}
	found, others, err := findCanaries(ctx, from, t, unscheduled)
	if err != nil {
		return nil, 0, err
	}
	// Surge replicas are not part of the requested replica count.
	unscheduledCanaries = min(found.unscheduled, t.replicas-t.serving)
	// A canary's replacement can get the new template too. So compensate for at most as many canaries as there are
	// serving replicas, or for one if none is serving.
	unscheduledCanaries = min(unscheduledCanaries, max(1, t.serving))

	var causes []string
	for _, pod := range others {
		causes = append(causes, fmt.Sprintf("Pod %q is not scheduled: %s", pod.Name, whyUnscheduled(pod, now)))
	}
	// A condition does not say whether the rejected Pods belong to canaries, so ignore the conditions if there are
	// canaries. The autoscaler may then request replicas that cannot start, which is the lesser harm.
	for _, c := range t.conditions {
		isRejected := c.Type != workloadv1alpha1.ConditionRouteReady && slices.Contains(rejectionReasons, c.Reason)
		if isRejected && !found.exist {
			causes = append(causes, c.Message)
		}
	}
	// Check the status directly, because a ModelServing's conditions name only its first problem, which can be a
	// replica that is still loading.
	if ms := t.modelServing; ms != nil && ms.Status.Turn != nil && len(ms.Status.Turn.Withheld) > 0 {
		causes = append(causes, "additional replicas are withheld while another model is swapped in")
	}
	if len(causes) == 0 {
		return nil, unscheduledCanaries, nil
	}
	const message = "not scaling up until there is capacity for the replicas already requested: %s"
	return failing(gangwayv1alpha1.ReasonUnschedulable, message, slices.Min(causes)), unscheduledCanaries, nil
}

// listUnscheduled returns a target's Pods that have not been scheduled within the normal time.
func listUnscheduled(ctx context.Context, from client.Reader, t target, now time.Time) (pods []*corev1.Pod, _ error) {
	selector := client.MatchingLabels{t.subject.Model.PodLabel(): t.subject.Model.Name}
	if t.subject.Role != "" && t.serving > 0 { // A role that is not serving may be waiting for another role's Pods, so then all roles are listed.
		selector[names.LabelRole] = t.subject.Role
	}
	var unscheduled corev1.PodList
	if err := from.List(ctx, &unscheduled, client.InNamespace(t.subject.Model.Namespace), selector); err != nil {
		return nil, fmt.Errorf("list the unscheduled Pods: %w", err)
	}
	for i := range unscheduled.Items {
		if pod := &unscheduled.Items[i]; whyUnscheduled(pod, now) != "" {
			pods = append(pods, pod)
		}
	}
	return pods, nil
}

// whyUnscheduled returns why a Pod has no node. It returns "" if the Pod is being deleted, or may still be scheduled
// within the normal time.
func whyUnscheduled(pod *corev1.Pod, now time.Time) string {
	age := now.Sub(pod.CreationTimestamp.Time)
	if pod.DeletionTimestamp != nil || age < gangTime {
		return ""
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return cmp.Or(c.Message, c.Reason, "the scheduler did not report a reason")
		}
	}
	if age < schedulerTimeout {
		return ""
	}
	return "no scheduler has processed it"
}
