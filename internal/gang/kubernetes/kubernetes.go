// Package kubernetes implements gang scheduling with the default scheduler, which supports PodGroups since Kubernetes
// 1.37.
//
// A PodGroup has only a single minimum Pod count, which Pods of the wrong roles or incomplete replicas could satisfy. A
// ServingGroup's main PodGroup therefore contains exactly the required replicas, and every other replica has its own
// PodGroup (see arrange.go).
package kubernetes

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1beta1 "k8s.io/api/scheduling/v1beta1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Scheduler implements gang.Scheduler for the default Kubernetes scheduler.
type Scheduler struct {
	podGroupAPI
	// Served is true if the cluster serves the Kubernetes PodGroup API.
	Served bool
}

const notServed = "the Pods are scheduled individually, because the cluster does not serve scheduling.k8s.io/v1beta1 PodGroups " +
	"that Gangway can read; enable that API and the GenericWorkload feature gate in Kubernetes 1.37, or use Volcano"

// IsAskedFor reports whether a model requests Kubernetes PodGroups, by using the default scheduler and setting a
// gangPolicy.
func IsAskedFor(ms *workloadv1alpha1.ModelServing) bool {
	return Scheduler{Served: true}.FormsGangs(ms, ms.Spec.SchedulerName)
}

// FormsGangs implements gang.Scheduler.
func (s Scheduler) FormsGangs(ms *workloadv1alpha1.ModelServing, schedulerName string) bool {
	return s.Served && schedulerName == s.SchedulerName() && ms.Spec.Template.GangPolicy != nil
}

// WhyNoGangs implements gang.Scheduler.
func (s Scheduler) WhyNoGangs(ms *workloadv1alpha1.ModelServing) *gang.Refusal {
	switch {
	case !IsAskedFor(ms):
		return gang.NotAskedFor(ms)
	case !s.Served:
		return &gang.Refusal{Reason: workloadv1alpha1.ReasonPodGroupsNotServed, Message: notServed}
	default:
		return nil
	}
}

// Refusal implements gang.Scheduler. It always returns nil, because the default scheduler has no queues.
func (Scheduler) Refusal() *gang.Refusal { return nil }

// IgnoredInPod implements gang.Scheduler.
func (Scheduler) IgnoredInPod(*corev1.PodSpec) []gang.Finding { return nil }

// Ignored implements gang.Scheduler.
func (s Scheduler) Ignored(ms *workloadv1alpha1.ModelServing) (findings []gang.Finding) {
	if !IsAskedFor(ms) {
		return nil
	}
	if !s.Served {
		return []gang.Finding{{Field: "spec.template.gangPolicy", Message: notServed}} // The finding is not Certain, because WhyNoGangs already reports this in the status.
	}
	add := func(field, message string) {
		findings = append(findings, gang.Finding{Field: field, Message: message, Certain: true})
	}
	if ms.Annotations[podmeta.AnnotationQueue] != "" {
		add("metadata.annotations["+podmeta.AnnotationQueue+"]", "the default scheduler has no queues; remove the annotation, or use Volcano")
	}
	if t := ms.Spec.Template.NetworkTopology; t != nil && (t.GroupPolicy != nil || t.RolePolicy != nil) {
		add("spec.template.networkTopology", "the default scheduler has no HyperNodes; use a podAffinity instead, or use Volcano")
	}
	var first *workloadv1alpha1.Role
	for i := range ms.Spec.Template.Roles {
		role, at := &ms.Spec.Template.Roles[i], fmt.Sprintf("spec.template.roles[%d]", i)
		switch field, why := whyNotInGang(role); {
		case why != "":
			add(at+field, why)
		case gang.Required(ms, role.Name, 1) == 0:
		case first == nil:
			first = role
		case classOf(role) != classOf(first):
			add(at+".entryTemplate.spec.priorityClassName", fmt.Sprintf(
				"a PodGroup has a single priority, so the replicas of this role are scheduled separately from those of role %q; use the same class in both", first.Name))
		}
	}
	return findings
}

// whyNotInGang explains why a role's Pods cannot join a PodGroup that Gangway manages. field is the path of the cause,
// relative to the role. Both results are "" if the Pods can join.
func whyNotInGang(role *workloadv1alpha1.Role) (field, why string) {
	const (
		outside    = "the Pods of this role are not in the gang of their ServingGroup, because "
		ownGroup   = outside + "a template specifies a PodGroup; remove the field"
		responders = outside + "Kubernetes does not allow evictionResponders in a PodGroup; remove the field"
	)
	switch {
	case role.EntryTemplate.Spec.SchedulingGroup != nil:
		return ".entryTemplate.spec.schedulingGroup", ownGroup
	case len(role.EntryTemplate.Spec.EvictionResponders) > 0:
		return ".entryTemplate.spec.evictionResponders", responders
	case role.WorkerReplicas <= 0 || role.WorkerTemplate == nil:
		return "", ""
	case role.WorkerTemplate.Spec.SchedulingGroup != nil:
		return ".workerTemplate.spec.schedulingGroup", ownGroup
	case len(role.WorkerTemplate.Spec.EvictionResponders) > 0:
		return ".workerTemplate.spec.evictionResponders", responders
	case role.WorkerTemplate.Spec.PriorityClassName != classOf(role):
		return ".workerTemplate.spec.priorityClassName",
			"a PodGroup has a single priority, so the Pods of this role are scheduled individually; use the same class as the entryTemplate"
	default:
		return "", ""
	}
}

func classOf(role *workloadv1alpha1.Role) string { return role.EntryTemplate.Spec.PriorityClassName }
func sizeOf(role *workloadv1alpha1.Role) int     { return 1 + int(role.WorkerReplicas) }

// Diagnose implements gang.Scheduler. It prefers a Pod's message, because the scheduler reports the cause only on the
// Pod for which it found no node. The other Pods and the PodGroup only say that the gang has failed, and the PodGroup
// does not report even that once it has been scheduled.
func (s Scheduler) Diagnose(o gang.Object, waiting []*corev1.Pod) (message string, obstacles gang.Obstacles) {
	pg := o.(*podGroup)
	if c := meta.FindStatusCondition(pg.Status.Conditions, schedulingv1beta1.PodGroupInitiallyScheduled); c != nil && c.Status == metav1.ConditionFalse {
		message = c.Message
	}
	for _, pod := range slices.Backward(waiting) {
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodScheduled && strings.Contains(c.Message, "nodes are available") {
				message = c.Message
			}
		}
	}
	hasOtherPriority := func(pod *corev1.Pod) bool {
		return s.GangOf(pod) == pg.Name && !ptr.Equal(pod.Spec.Priority, pg.Spec.Priority)
	}
	if slices.ContainsFunc(waiting, hasOtherPriority) {
		obstacles = append(obstacles, gang.Obstacle{Message: "a policy or a new default PriorityClass gave Pods a different priority than their PodGroup; " +
			"set priorityClassName in all templates"})
	}
	return message, obstacles
}
