package validating

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/plan/children"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// These rules warn about settings with which Kueue's policies can make a model lose its quota. They assume that Kueue
// has its default configuration and that a job will be waiting for the quota, because admission cannot check either.
var (
	warnKueueTimeout = newRule(Rule{
		ID: "kueue-shared-timeout", Effect: Warns, Field: "spec.template.roles[].replicas",
		Requirement: "Kueue's waitForPodsReady stops all required replicas of a ServingGroup if any of them is not Ready for 30 minutes (by default), " +
			"for example during a RoleRollingUpdate or a drain",
		Example: "a role with 3 replicas and no gangPolicy.minRoleReplicas",
		Fix:     "scale with spec.replicas instead, require only one replica, or set waitForPodsReady.recoveryTimeout to 0s in Kueue's configuration",
	})
	warnKueueRollout = newRule(Rule{
		ID: "kueue-rollout-quota", Effect: Warns, Field: "spec.rolloutStrategy, spec.template.roles[].maxUnavailable, spec.strategy",
		Requirement: kueue.WarningReleasesQuota,
		Example:     "a new flag for a VLLMService, or new resource requests for a ModelServing, with maxUnavailable: 1",
		Fix:         kueue.KeepQuota,
	})
	warnKueueTopologyScaleDown = newRule(Rule{
		ID: "kueue-topology-scale-down", Effect: Warns, Field: "spec.template.roles[].replicas",
		Requirement: "Kueue's topology-aware scheduling keeps the nodes and the quota of role replicas that were admitted together, even after you remove some of them",
		Example:     "scaling a role from 4 required replicas to 2",
		Fix:         "scale with spec.replicas instead, or release the nodes and the quota with kubectl delete workload NAME, which restarts the ServingGroup",
	})
	warnKueuePodQuota = newRule(Rule{
		ID: "kueue-pod-quota", Effect: Warns, Field: "metadata.labels[" + kueue.LabelPriorityClass + "]",
		Requirement: "a VLLMService releases a Pod's Kueue quota when that Pod is deleted, for example during a drain, so a Job that waits in the queue can take it",
		Example:     "a new VLLMService with a queue label and no priority class",
		Fix:         "set this label to a WorkloadPriorityClass that can preempt your Jobs, or use a ModelServing, which keeps its quota",
	})
)

// quotaWarnings warns about the ways in which a model that is submitted to Kueue could lose its quota. old is nil for a
// new model.
func quotaWarnings(model, old *queuedModel, s ClusterState) []Warning {
	var before metav1.Object
	if old != nil {
		before = old.Object
	}
	if v, isVLLMService := model.Object.(*aiinfrav1alpha1.VLLMService); isVLLMService {
		oldV, _ := before.(*aiinfrav1alpha1.VLLMService)
		return vllmQuotaWarnings(v, oldV)
	}
	ms := model.Object.(*workloadv1alpha1.ModelServing)
	oldMS, _ := before.(*workloadv1alpha1.ModelServing)
	if oldMS == nil {
		return sharedTimeoutWarnings(ms, nil)
	}
	var admitted []kueue.Workload
	if s.Kueue != nil {
		admitted = s.Kueue.Admitted
	}
	return slices.Concat(sharedTimeoutWarnings(ms, admitted), rolloutQuotaWarnings(ms, oldMS), topologyScaleDownWarnings(ms, oldMS, admitted))
}

// sharedRole returns the index of the first role that the gang requires and that has several replicas, or -1 if there
// is none or the gang requires fewer than two replicas in total. Such a role keeps serving while one Pod of the group's
// main Kueue Workload is not Ready, so Kueue's timeout would evict healthy replicas. isOnlyRole is true if that
// Workload contains no other role.
func sharedRole(ms *workloadv1alpha1.ModelServing) (index int, isOnlyRole bool) {
	index, total, roles := -1, 0, 0
	for i := range ms.Spec.Template.Roles {
		role := &ms.Spec.Template.Roles[i]
		replicas := int(ptr.Deref(role.Replicas, 1))
		needed := gang.Needed(ms, role.Name, replicas)
		total, roles = total+needed, roles+min(needed, 1)
		if index < 0 && needed > 0 && replicas > 1 {
			index = i
		}
	}
	if total < 2 {
		return -1, false
	}
	return index, roles == 1
}

func sharedTimeoutWarnings(ms *workloadv1alpha1.ModelServing, admitted []kueue.Workload) []Warning {
	roles, fix := ms.Spec.Template.Roles, "give each role one replica and scale with spec.replicas"
	index, isOnlyRole := sharedRole(ms)
	switch {
	case index < 0:
		// A Kueue Workload cannot be split, so running groups keep the Workload that they were admitted with.
		index = slices.IndexFunc(roles, func(r workloadv1alpha1.Role) bool {
			return ptr.Deref(r.Replicas, 1) > 1 && kueue.MostReplicas(admitted, r.Name) > 1
		})
		fix = "the running replicas still share one Workload, so scale this role to 1 and then up again"
	case isOnlyRole && len(admitted) == 0:
		fix = fmt.Sprintf("set gangPolicy.minRoleReplicas to {%s: 1}, or %s", clip(roles[index].Name), fix)
	}
	if index < 0 {
		return nil
	}
	if len(admitted) > 0 {
		fix += " (the stopped replicas must queue again)"
	}
	return []Warning{warnKueueTimeout.warn(roleReplicasPath(index), "%s, or set waitForPodsReady.recoveryTimeout to 0s in Kueue's configuration", fix)}
}

func roleReplicasPath(index int) *field.Path {
	return field.NewPath("spec", "template", "roles").Index(index).Child("replicas")
}

func topologyScaleDownWarnings(ms, old *workloadv1alpha1.ModelServing, admitted []kueue.Workload) []Warning {
	admitted = slices.DeleteFunc(slices.Clone(admitted), func(w kueue.Workload) bool { return !kueue.ReservesNodes(&w) })
	if len(admitted) == 0 || ptr.Deref(ms.Spec.Replicas, 1) == 0 {
		return nil
	}
	for _, before := range old.Spec.Template.Roles {
		path, replicas := field.NewPath("spec", "template", "roles"), int32(0)
		if role, index := findRole(ms, before.Name); role != nil {
			path, replicas = roleReplicasPath(index), ptr.Deref(role.Replicas, 1)
		}
		if replicas < ptr.Deref(before.Replicas, 1) && int(replicas) < kueue.MostReplicas(admitted, before.Name) {
			return []Warning{warnKueueTopologyScaleDown.warn(path, "%s", warnKueueTopologyScaleDown.Fix)}
		}
	}
	return nil
}

// isStarted reports whether a model has running replicas that an update could stop. A manifest without a status is
// assumed to be running, unless it has zero replicas.
func isStarted(replicas *int32, serving int32, conditions []metav1.Condition) bool {
	c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionGangSchedulingReady)
	isQueued := serving == 0 && c != nil && c.Reason == workloadv1alpha1.ReasonWaitingForQuota
	return ptr.Deref(replicas, 1) > 0 && !isQueued && !meta.IsStatusConditionTrue(conditions, workloadv1alpha1.ConditionAsleep)
}

func rolloutQuotaWarnings(ms, old *workloadv1alpha1.ModelServing) []Warning {
	if !isStarted(old.Spec.Replicas, old.Status.ServingReplicas, old.Status.Conditions) || ptr.Deref(ms.Spec.Replicas, 1) == 0 {
		return nil
	}
	// The status accounts for earlier edits that have not reached all replicas yet.
	needsNewQuota := kueue.NeedsNewQuota(old.Status.Conditions)
	after, before := revision.TemplateOf(ms), revision.TemplateOf(old)
	byRole := rollout.IsRoleRollingUpdate(&ms.Spec)
	lacksQuota := slices.ContainsFunc(after.Roles, func(role workloadv1alpha1.Role) bool {
		return gang.Needed(ms, role.Name, int(*role.Replicas)) > admittedReplicas(old, role.Name)
	})
	for i := range after.Roles {
		role := &after.Roles[i]
		oldRole, existed := before.Role(role.Name)
		isReplaced := existed && after.RoleHashes[role.Name] != before.RoleHashes[role.Name] || !byRole && !maps.Equal(after.RoleHashes, before.RoleHashes)
		if !needsNewQuota && !(isReplaced && lacksQuota) && (!existed || quotaKey(ms, after, role) == quotaKey(old, before, &oldRole)) {
			continue
		}
		path, settings := field.NewPath("spec", "rolloutStrategy"), "rolloutStrategy.rollingUpdateConfiguration"
		limits, err := rollout.GroupLimits(&ms.Spec, int(ptr.Deref(ms.Spec.Replicas, 1)))
		if byRole {
			path, settings = field.NewPath("spec", "template", "roles").Index(i).Child("maxUnavailable"), "this role"
			limits, err = rollout.RoleLimits(&ms.Spec.Template.Roles[i], int(*role.Replicas))
		}
		if err == nil && limits.MaxUnavailable > 0 {
			return []Warning{warnKueueRollout.warn(path, "in %s, %s", settings, kueue.KeepQuota)}
		}
	}
	return nil
}

// admittedReplicas returns how many replicas of a role every ServingGroup has Kueue quota for. A group that requires
// more quota than it has must queue again as a whole once its last replica has stopped.
func admittedReplicas(ms *workloadv1alpha1.ModelServing, name string) int {
	role, _ := findRole(ms, name)
	if role == nil {
		return 0
	}
	replicas := ptr.Deref(role.Replicas, 1)
	for i := range ms.Status.Groups {
		if started, isLimited := ms.Status.Groups[i].MinRoleReplicas[name]; isLimited {
			replicas = min(replicas, started)
		}
	}
	return int(replicas)
}

func quotaKey(ms *workloadv1alpha1.ModelServing, t revision.Template, role *workloadv1alpha1.Role) string {
	return kueue.QuotaKey(ms, role, func(index int) *corev1.Pod {
		return children.Pod(ms, t, "", children.PodID{Role: role.Name, Index: index})
	})
}

func vllmQuotaWarnings(v, old *aiinfrav1alpha1.VLLMService) (warnings []Warning) {
	joinsQueue := kueue.QueueOf(v) != "" && (old == nil || kueue.QueueOf(old) == "")
	if _, class := kueue.SubmissionOf(v); joinsQueue && class == "" && v.Spec.PriorityClassName == "" {
		warnings = append(warnings, warnKueuePodQuota.warn(labelPath(kueue.LabelPriorityClass), "%s", warnKueuePodQuota.Fix))
	}
	if old == nil || !isStarted(old.Spec.Replicas, old.Status.ReadyReplicas, old.Status.Conditions) {
		return warnings
	}
	d := vllm.Deployment(v)
	replacesPods := kueue.NeedsNewQuota(old.Status.Conditions) || kueue.ChangedLabel(v, old) != "" ||
		!equality.Semantic.DeepEqual(d.Spec.Template, vllm.Deployment(old).Spec.Template)
	if replacesPods && *d.Spec.Replicas > 0 && kueue.StopsFirst(d) {
		warnings = append(warnings, warnKueueRollout.warn(field.NewPath("spec", "strategy"), "in strategy.rollingUpdate, %s", kueue.KeepQuota))
	}
	return warnings
}
