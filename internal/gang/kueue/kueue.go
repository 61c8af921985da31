// Package kueue lets Kueue admit the Pods of a model that has the label kueue.x-k8s.io/queue-name.
//
// Gangway uses Kueue's Pod groups. It creates Pods with a scheduling gate and the name of a group (pods.go). Kueue creates a
// Workload for each complete group, and removes the gates when the Workload has quota. The required replicas of a ServingGroup
// share one Workload, and every other role replica has its own (arrange.go).
//
// Kueue makes the Pods the owners of their Workload, so the Workload and its quota would be gone after a recovery has deleted all of
// them. Gangway therefore adds the model as another owner, and deletes the Workload itself when no replica needs it (workloads.go).
// The model must not be the controlling owner, because Kueue finishes a controlled Workload as soon as it has no Pods.
//
// Kueue can preempt a ServingGroup while the manager is down, but the preempting job might not get the quota until the
// manager is back (see hasUnfinishedEviction). Deleting the evicted Workload releases the quota sooner.
package kueue

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// WorkloadCRD is the name of the CRD that shows whether Kueue is installed.
const WorkloadCRD = "workloads.kueue.x-k8s.io"

// Scheduler integrates Kueue, which admits a model's Pods when their queue has enough quota. It implements
// gang.QuotaScheduler.
type Scheduler struct {
	workloadAPI
	// Enabled is the chart value kueue.enabled.
	Enabled bool
	// Served is true if the cluster has Kueue's API.
	Served bool
	// Recalled is the reason for waiting that the model's status recorded. If it is set, WhyWaiting returns it, for
	// clients that are not allowed to read Workloads.
	Recalled *gang.Refusal
}

// FormsGangs implements gang.Scheduler. It reports whether Kueue support is enabled and the model has a Kueue queue. It
// does not check whether Kueue is installed (s.Served), so that without Kueue the Pods wait instead of running outside
// their quota.
//
// The result is false if the Pods use the Volcano scheduler. Volcano has its own queues, and its gangs would reserve
// capacity for Pods that Kueue has not admitted.
func (s Scheduler) FormsGangs(ms *workloadv1alpha1.ModelServing, schedulerName string) bool {
	return s.Enabled && QueueOf(ms) != "" && schedulerName != podmeta.SchedulerVolcano
}

// WhyNoGangs implements gang.Scheduler.
func (s Scheduler) WhyNoGangs(ms *workloadv1alpha1.ModelServing) *gang.Refusal {
	if s.FormsGangs(ms, ms.Spec.SchedulerName) {
		return nil
	}
	return gang.NotAskedFor(ms)
}

// Refusal implements gang.Scheduler.
func (s Scheduler) Refusal() *gang.Refusal {
	if s.Served {
		return nil
	}
	return &gang.Refusal{Reason: workloadv1alpha1.ReasonKueueUnavailable, Message: fmt.Sprintf(
		"new Pods cannot start, because the model has the label %s and the cluster does not serve %s Workloads; "+
			"install Kueue 0.18 or later, or remove the label", LabelQueue, GroupVersion)}
}

// Ignored implements gang.Scheduler. It reports the settings that do not work with Kueue: a Volcano queue, network
// topology policies, and PodSet groups that Kueue cannot place.
func (Scheduler) Ignored(ms *workloadv1alpha1.ModelServing) (findings []gang.Finding) {
	if ms.Annotations[podmeta.AnnotationQueue] != "" {
		findings = append(findings, gang.Finding{
			Field: "metadata.annotations[" + podmeta.AnnotationQueue + "]", Certain: true,
			Message: "the model uses a Kueue queue, so this Volcano queue has no effect; remove the annotation",
		})
	}
	if t := ms.Spec.Template.NetworkTopology; t != nil && (t.GroupPolicy != nil || t.RolePolicy != nil) {
		findings = append(findings, gang.Finding{
			Field: "spec.template.networkTopology", Certain: true,
			Message: "only Volcano supports this field; use the annotations for Kueue's topology-aware scheduling in the Pod templates instead",
		})
	}
	return append(findings, unsupportedPodSetGroups(ms)...)
}

// IgnoredInPod implements gang.Scheduler.
func (Scheduler) IgnoredInPod(*corev1.PodSpec) []gang.Finding { return nil }

// GangFor implements gang.Scheduler.
func (Scheduler) GangFor(ms *workloadv1alpha1.ModelServing, t gang.Template) gang.Gang {
	return arranger{ms: ms, target: t, queue: QueueOf(ms), priorityClass: ms.Labels[LabelPriorityClass]}
}

// Dissolve implements gang.Scheduler. Admitted replicas keep their Workloads until they are replaced, because Kueue deletes the Pods
// of a deleted Workload.
func (Scheduler) Dissolve(ms *workloadv1alpha1.ModelServing, g gang.Group) gang.Layout {
	return arranger{ms: ms}.Arrange(g)
}
