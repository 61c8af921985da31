package change

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// outdatedGroups counts the existing ServingGroups whose template differs from the spec. In the middle of a rollout, or
// with a partition, only some of the groups are outdated.
type outdatedGroups struct {
	// replaced counts the groups that the rollout replaces, and protected counts the groups that the partition excludes
	// from the rollout.
	replaced, protected int
	// surplus counts the groups that are deleted without a replacement, such as the surge groups of an earlier rollout.
	surplus int
}

// withRollout wraps an edit of the template, so that its outcome also describes the rollout that the edit causes.
func (w *writer) withRollout(ctx context.Context, c client.Client, change editModelServing, describe describer) edit {
	return func(obj *unstructured.Unstructured) (outcome, error) {
		before := obj.DeepCopy()
		result, err := change.untyped(obj)
		if err != nil || reflect.DeepEqual(before.Object, obj.Object) {
			return result, err
		}
		changed, err := decodeModelServing(obj)
		if err != nil {
			return outcome{}, err
		}
		var groups *outdatedGroups
		// An error is ignored, because a user who is allowed to change a model does not need permission to read its
		// Pods.
		if s, err := w.readPodsAndRevisions(ctx, c, changed); err == nil {
			groups = new(countOutdated(s, w.Clock.Now()))
		}
		result.next = describe(changed, groups, w.kubectl)
		return result, nil
	}
}

func (w *writer) readPodsAndRevisions(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) (state.Snapshot, error) {
	h, err := readRevisions(ctx, c, ms, w.kubectl)
	if err != nil {
		return state.Snapshot{}, err
	}
	pods, err := readPods(ctx, c, ms)
	if err != nil {
		return state.Snapshot{}, err
	}
	s := state.Snapshot{ModelServing: ms, Revisions: h.revisions}
	for i := range pods {
		s.Pods = append(s.Pods, &pods[i])
	}
	return s, nil
}

// readPods returns the Pods that a ModelServing controls.
func readPods(ctx context.Context, c client.Client, ms *workloadv1alpha1.ModelServing) ([]corev1.Pod, error) {
	var pods corev1.PodList
	if err := c.List(ctx, &pods, client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name}); err != nil {
		return nil, fmt.Errorf("read the Pods of ModelServing %q: %w", ms.Name, err)
	}
	return slices.DeleteFunc(pods.Items, func(pod corev1.Pod) bool { return !metav1.IsControlledBy(&pod, ms) }), nil
}

// countOutdated uses the planner to count the outdated ServingGroups, classified by what the rollout will do with them.
func countOutdated(s state.Snapshot, now time.Time) (groups outdatedGroups) {
	isPartition := func(w action.Wait) bool { return w.Reason == action.WaitPartition && w.RoleID == "" }
	for _, g := range plan.Explain(s, now).Groups {
		switch {
		case !g.Outdated:
		case !g.Wanted || g.Surge:
			groups.surplus++
		case slices.ContainsFunc(g.Waits, isPartition):
			groups.protected++
		default:
			groups.replaced++
		}
	}
	return groups
}

// describer returns a phrase that tells the user how the changed template of ms affects its Pods. groups is nil if the
// Pods or revisions could not be read.
type describer func(ms *workloadv1alpha1.ModelServing, groups *outdatedGroups, kubectl commandFormatter) string

// describeRollout describes the rollout that follows a rollback.
func describeRollout(ms *workloadv1alpha1.ModelServing, groups *outdatedGroups, kubectl commandFormatter) string {
	if strategy := ms.Spec.RolloutStrategy; strategy != nil && strategy.UpdateMethod == workloadv1alpha1.UpdateInPlace {
		// The message says "if possible" because an in-place update also depends on the state of the Pods, so the
		// planner decides only when the rollout reaches each replica.
		return describeSteps(ms, groups, kubectl, func(what string) string { return "Gangway updates " + what + " in place if possible" })
	}
	return describeSteps(ms, groups, kubectl, replaces)
}

func replaces(what string) string { return "Gangway replaces " + what }

// describeSteps describes how many ServingGroups the rollout updates, and within which limits. updates turns a subject,
// such as "2 ServingGroups", into a phrase that says what Gangway does to it.
func describeSteps(ms *workloadv1alpha1.ModelServing, groups *outdatedGroups, kubectl commandFormatter, updates func(what string) string) string {
	replicas := int(ptr.Deref(ms.Spec.Replicas, 1))
	limits, err := rollout.GroupLimits(&ms.Spec, replicas)
	switch {
	case err != nil:
		return "Gangway reports an error because the rollout settings are invalid"
	case rollout.IsPaused(&ms.Spec):
		return "the rollout is paused until you run " + kubectl.gangway("resume", ms)
	case replicas == 0, meta.IsStatusConditionTrue(ms.Status.Conditions, workloadv1alpha1.ConditionAsleep):
		return "there are no Pods to replace"
	case groups == nil:
		return updates("the Pods whose template differs") + ", within the rollout limits"
	case *groups == outdatedGroups{}:
		return "there are no Pods to replace"
	case groups.replaced+groups.protected == 0:
		return "Gangway deletes " + words.Count(groups.surplus, "surplus ServingGroup") + " and keeps the others"
	case rollout.IsRoleRollingUpdate(&ms.Spec):
		return updates("the changed roles") + ", within each role's rollout limits"
	case groups.protected == replicas:
		return fmt.Sprintf("the partition protects all %s from the rollout", words.Count(replicas, "ServingGroup"))
	case groups.replaced == 0:
		return fmt.Sprintf("Gangway does not replace any ServingGroups, and the partition protects %d", groups.protected)
	}
	text := updates(words.Count(groups.replaced, "ServingGroup"))
	if groups.protected > 0 {
		text += fmt.Sprintf(", and the partition protects %d", groups.protected)
	}
	switch unavailable := min(limits.MaxUnavailable, groups.replaced); unavailable {
	case 0:
		return text + "; all of them stay available"
	case replicas:
		return text + "; the model is unavailable in the meantime"
	default:
		return fmt.Sprintf("%s; at most %d unavailable at a time", text, unavailable)
	}
}

// describeRestart describes the rollout that follows a restart, including a wait for the model weights.
// describeRollout, which is used for a rollback, cannot report that wait, because a rollback may change the weights.
func describeRestart(ms *workloadv1alpha1.ModelServing, groups *outdatedGroups, kubectl commandFormatter) string {
	if meta.IsStatusConditionFalse(ms.Status.Conditions, workloadv1alpha1.ConditionWeightsReady) {
		return "Pods are not restarted until the weights are on their volume; see " + kubectl.gangway("why", ms)
	}
	return describeSteps(ms, groups, kubectl, replaces) // Only images can be updated in place, and a restart changes an annotation.
}
