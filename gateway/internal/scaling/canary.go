package scaling

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/names"
)

// canaries describes the replicas that run a new template during a rollout in which added replicas get the old, working
// template. If a canary cannot be scheduled, that says nothing about the capacity for added replicas.
type canaries struct {
	exist bool
	// unscheduled is the number of canaries that have a Pod without a node.
	unscheduled int
}

// findCanaries counts the canaries among a target's unscheduled Pods. It also returns the unscheduled Pods that do not
// belong to a canary.
func findCanaries(ctx context.Context, from client.Reader, t target, unscheduled []*corev1.Pod) (_ canaries, others []*corev1.Pod, _ error) {
	if t.modelServing == nil {
		return findCanariesOfVLLMService(ctx, from, t, unscheduled)
	}
	ms, replicas := t.modelServing, sets.New[string]()
	if t.subject.Role != "" && rolesGrowOnlyInUpdatedGroups(ms) {
		return canaries{}, unscheduled, nil
	}
	for _, pod := range unscheduled {
		if !isOnUpdateRevision(ms, pod) || !growsOnOldRevision(ms, pod.Labels[names.LabelRole]) {
			others = append(others, pod)
			continue
		}
		switch t.subject.Role {
		case "":
			replicas.Insert(pod.Labels[names.LabelGroup])
		case pod.Labels[names.LabelRole]:
			replicas.Insert(pod.Labels[names.LabelGroup] + "/" + pod.Labels[names.LabelRoleID])
		}
	}
	return canaries{exist: growsOnOldRevision(ms, t.subject.Role), unscheduled: replicas.Len()}, others, nil
}

// heldGroups returns how many of a target's replicas are ServingGroups that run the failing revision of a held rollout.
func heldGroups(t target) int {
	ms := t.modelServing
	if ms == nil || t.subject.Role != "" || !growsOnOldRevision(ms, "") {
		return 0
	}
	for _, analyzed := range ms.Status.JudgedRevisions {
		if analyzed.Revision == ms.Status.UpdateRevision && analyzed.Failure != nil {
			// Surge replicas are not part of the requested replica count.
			return int(max(0, ms.Status.UpdatedReplicas-ms.Status.SurgeReplicas))
		}
	}
	return 0
}

// rolesGrowOnlyInUpdatedGroups reports whether every added role replica gets the new revision. That is the case if the
// rollout replaces whole ServingGroups, so that a role replica gets its group's revision, and all groups are already
// updated.
func rolesGrowOnlyInUpdatedGroups(ms *workloadv1alpha1.ModelServing) bool {
	strategy := ms.Spec.RolloutStrategy
	replacesGroups := strategy == nil || strategy.Type != workloadv1alpha1.RoleRollingUpdate
	return replacesGroups && ms.Status.UpdatedReplicas == ms.Status.Replicas
}

func isOnUpdateRevision(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) bool {
	return pod.Labels[names.LabelRevision] == names.RevisionHash(ms.Name, ms.Status.UpdateRevision)
}

// growsOnOldRevision reports whether replicas that are added to a role get the old revision, because the rollout is
// paused or the new revision is unproven. With role "", it reports whether this is true for any role.
func growsOnOldRevision(ms *workloadv1alpha1.ModelServing, role string) bool {
	isRoleUnproven := slices.ContainsFunc(ms.Status.Roles, func(r workloadv1alpha1.RoleStatus) bool {
		return r.FallbackRevision != "" && r.Name == cmp.Or(role, r.Name)
	})
	return hasPausedRollout(ms) || isRoleUnproven || ms.Status.FallbackRevision != ""
}

func hasPausedRollout(ms *workloadv1alpha1.ModelServing) bool {
	strategy := ms.Spec.RolloutStrategy
	return strategy != nil && strategy.Paused && ms.Status.CurrentRevision != ms.Status.UpdateRevision
}

// findCanariesOfVLLMService counts the canaries among a VLLMService's unscheduled Pods, and also returns the Pods that
// are not canaries. It relies on the fact that a Deployment in a rollout divides added replicas between its old and new
// templates. The Deployment's status says only how many Pods are new, not which.
func findCanariesOfVLLMService(ctx context.Context, from client.Reader, t target, unscheduled []*corev1.Pod) (canaries, []*corev1.Pod, error) {
	var d appsv1.Deployment
	err := from.Get(ctx, client.ObjectKey{Namespace: t.subject.Model.Namespace, Name: names.Deployment(t.subject.Model.Name)}, &d)
	if client.IgnoreNotFound(err) != nil {
		return canaries{}, nil, fmt.Errorf("get the Deployment of the VLLMService: %w", err)
	}
	isRollingOut := d.Status.UpdatedReplicas < d.Status.Replicas
	// If there are more unscheduled Pods than new Pods, the old template does not fit either. If there are fewer, the
	// new template does fit, and the cluster is simply full.
	onlyNewTemplateFails := len(unscheduled) == int(d.Status.UpdatedReplicas)
	if !isRollingOut || !onlyNewTemplateFails {
		return canaries{}, unscheduled, nil
	}
	return canaries{exist: true, unscheduled: len(unscheduled)}, nil, nil
}
