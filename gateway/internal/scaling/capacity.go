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
	// gangTime is how long a refusal of the scheduler is ignored: it also refuses a gang whose last Pods are being created.
	gangTime = 5 * time.Second
	// schedulerTimeout is how long the scheduler may say nothing about a Pod.
	schedulerTimeout = 30 * time.Second
)

// refusals are the reasons of a model's conditions that say that its Pods are not created or not admitted, as with a quota.
var refusals = []string{
	workloadv1alpha1.ReasonCreateFailed, workloadv1alpha1.ReasonQueueNotFound, workloadv1alpha1.ReasonQueueNotOpen, aiinfrav1alpha1.ReasonReplicaFailure,
	workloadv1alpha1.ReasonWithheld,
}

// findNoRoom returns a state if some replicas of a target cannot start, unless they are canaries.
func findNoRoom(ctx context.Context, from client.Reader, t target, now time.Time) (_ *readyCondition, unscheduledCanaries int, _ error) {
	unscheduled, err := listUnscheduled(ctx, from, t, now)
	if err != nil {
		return nil, 0, err
	}
	onTrial, others, err := findCanaries(ctx, from, t, unscheduled)
	if err != nil {
		return nil, 0, err
	}
	// A surge is not among the replicas that were asked for.
	unscheduledCanaries = min(onTrial.unscheduled, t.replicas-t.serving)
	// The replacement of a canary can get the new template too. So more are replaced only as far as more replicas serve.
	unscheduledCanaries = min(unscheduledCanaries, max(1, t.serving))

	var causes []string
	for _, pod := range others {
		causes = append(causes, fmt.Sprintf("Pod %q is not scheduled: %s", pod.Name, whyUnscheduled(pod, now)))
	}
	// A condition does not say whose Pods are refused. Asking for replicas in vain is the smaller harm.
	for _, c := range t.conditions {
		isRefused := c.Type != workloadv1alpha1.ConditionRouteReady && slices.Contains(refusals, c.Reason)
		if isRefused && !onTrial.exist {
			causes = append(causes, c.Message)
		}
	}
	// The conditions of a ModelServing name only its first problem, which can be a replica that loads.
	if ms := t.modelServing; ms != nil && ms.Status.Turn != nil && len(ms.Status.Turn.Withheld) > 0 {
		causes = append(causes, "additional replicas are withheld while another model is swapped in")
	}
	if len(causes) == 0 {
		return nil, unscheduledCanaries, nil
	}
	const message = "not scaling up until there is capacity for the replicas already requested: %s"
	return failing(gangwayv1alpha1.ReasonUnschedulable, message, slices.Min(causes)), unscheduledCanaries, nil
}

// listUnscheduled returns the Pods of a target that have not got a node in the normal time.
func listUnscheduled(ctx context.Context, from client.Reader, t target, now time.Time) (pods []*corev1.Pod, _ error) {
	selector := client.MatchingLabels{t.subject.Model.PodLabel(): t.subject.Model.Name}
	if t.subject.Role != "" && t.serving > 0 { // A role that does not serve may wait for the Pods of another role.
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

// whyUnscheduled returns nothing for a Pod that may still get its node in the normal time.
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
