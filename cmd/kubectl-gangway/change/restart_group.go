package change

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// restartGroup restarts one ServingGroup, or one of its roles, by deleting Pods. Gangway then replaces the Pods
// according to the recovery policy.
func (r *restart) restartGroup(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) error {
	group := names.Group(ms.Name, r.group)
	labels := client.MatchingLabels{names.LabelModelServing: ms.Name, names.LabelGroup: group}
	if r.role != "" {
		labels[names.LabelRole] = r.role
	}
	var list corev1.PodList
	if err := c.List(ctx, &list, client.InNamespace(ms.Namespace), labels); err != nil {
		return fmt.Errorf("read the Pods of ServingGroup %q: %w", group, err)
	}
	pods := slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool {
		return pod.DeletionTimestamp != nil || !metav1.IsControlledBy(&pod, ms)
	})
	if len(pods) == 0 {
		return fmt.Errorf("ServingGroup %q has no running Pods; see %s", group, r.kubectl(ms.Namespace, "get", "pods", "-l", names.LabelModelServing+"="+ms.Name))
	}
	var options []client.DeleteOption
	if r.dryRun == "server" {
		options = append(options, client.DryRunAll)
	}
	for _, pod := range podsToDelete(ms.Spec.RecoveryPolicy, pods) {
		err := c.Delete(ctx, &pod, append(options, client.Preconditions{UID: &pod.UID})...)
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) { // The Pod may already have been replaced.
			return fmt.Errorf("delete Pod %q: %w", pod.Name, err)
		}
	}
	what := "ServingGroup " + group
	if r.role != "" && ms.Spec.RecoveryPolicy != workloadv1alpha1.RecoverServingGroup {
		what = "role " + r.role + " of " + what
	}
	next := "Gangway recreates its Pods"
	if slices.ContainsFunc(ms.Status.Recoveries, func(s workloadv1alpha1.RecoveryStatus) bool { return s.Group == group && s.Count > 0 }) {
		next += " after the back-off from earlier recoveries"
	}
	ms.SetGroupVersionKind(workloadv1alpha1.GroupVersion.WithKind(workloadv1alpha1.ModelServingKind))
	return r.print(ms, outcome{done: "restarted " + what, next: next})
}

// podsToDelete returns the smallest set of Pods whose deletion makes the recovery policy replace all of the given Pods.
// It minimizes the number of recoveries, because each recovery produces an Event and counts toward the back-off.
func podsToDelete(policy workloadv1alpha1.RecoveryPolicy, pods []corev1.Pod) []corev1.Pod {
	unit := func(pod *corev1.Pod) string { return pod.Labels[names.LabelRoleID] }
	switch policy {
	case workloadv1alpha1.RecoverNone:
		return pods
	case workloadv1alpha1.RecoverServingGroup:
		unit = func(*corev1.Pod) string { return "" }
	}
	var selected []corev1.Pod
	seen := map[string]bool{}
	for i := range pods {
		if u := unit(&pods[i]); !seen[u] {
			seen[u] = true
			selected = append(selected, pods[i])
		}
	}
	return selected
}
