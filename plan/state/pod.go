package state

import (
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
)

// ReadinessLag is how long the Ready condition of a Pod can be outdated after one of its containers
// terminated: the kubelet restarts a container that failed its liveness probe before it updates the Pod.
const ReadinessLag = podstate.ReadinessLag

// Pod is an observed Pod of a role replica.
type Pod struct {
	*corev1.Pod
	// Index is 0 for the entry Pod, and 1 or more for the workers.
	Index int
	// Removing is true if Gangway is deleting the Pod, even if the cache does not show that yet.
	Removing bool
	// Ready is true if the Pod has the condition Ready with status True, and is not Updating.
	Ready bool
	// Updating is true if the Pod's role replica is being updated in place. AwaitsImages is true if that update has not
	// changed this Pod's images yet.
	Updating, AwaitsImages bool
	// DeviceFailure is set while the kubelet cannot prepare the Pod's DRA devices.
	DeviceFailure *podstate.DeviceFailure

	// origin identifies the Pod's template, and is set for Pods in a View. It differs from the Pod's labels if those
	// are wrong.
	origin origin
}

// IsTerminating reports whether the Pod is terminating or Gangway is deleting it.
func (p *Pod) IsTerminating() bool { return p.Removing || p.DeletionTimestamp != nil }

// IsDeletedExternally reports whether the Pod is terminating because another client deleted it.
func (p *Pod) IsDeletedExternally() bool { return p.DeletionTimestamp != nil && !p.Removing }

// Revision returns the hash of the revision that the Pod was created from.
func (p *Pod) Revision() string {
	if p.origin != (origin{}) {
		return p.origin.revision
	}
	return p.Labels[names.LabelRevision]
}

// RoleHash returns the hash of the role's template that the Pod was created from.
func (p *Pod) RoleHash() string {
	if p.origin != (origin{}) {
		return p.origin.roleHash
	}
	return p.Labels[names.LabelRoleTemplateHash]
}

// IsFinished reports whether the Pod is in a terminal phase: Failed or, after a node shutdown, Succeeded.
func (p *Pod) IsFinished() bool {
	return p.Status.Phase == corev1.PodFailed || p.Status.Phase == corev1.PodSucceeded
}

// ReadySince returns the last transition time of the Ready condition, whether it is True or False. It returns zero if
// the Pod has no such condition.
func (p *Pod) ReadySince() time.Time {
	if c := p.Condition(corev1.PodReady); c != nil {
		return c.LastTransitionTime.Time
	}
	return time.Time{}
}

// HasBeenReady reports whether the Pod is Ready now or has been Ready before. In a Pod that was never Ready, the Ready
// condition has not changed since the Pod was initialized.
func (p *Pod) HasBeenReady() bool {
	if p.Ready || p.Updating && podstate.IsReady(p.Pod) {
		return true
	}
	ready, initialized := p.Condition(corev1.PodReady), p.Condition(corev1.PodInitialized)
	return ready != nil && initialized != nil &&
		initialized.Status == corev1.ConditionTrue &&
		ready.LastTransitionTime.After(initialized.LastTransitionTime.Time)
}

// Condition returns the Pod's condition of type t, or nil if it has none.
func (p *Pod) Condition(t corev1.PodConditionType) *corev1.PodCondition { return condition(p.Pod, t) }

func condition(pod *corev1.Pod, t corev1.PodConditionType) *corev1.PodCondition {
	for i := range pod.Status.Conditions {
		if pod.Status.Conditions[i].Type == t {
			return &pod.Status.Conditions[i]
		}
	}
	return nil
}

// deletionCost returns the value of the Pod's deletion cost annotation, or the default if the annotation is missing or
// invalid.
func deletionCost(pod *corev1.Pod) int64 {
	v, ok := pod.Annotations[corev1.PodDeletionCost]
	if !ok {
		return names.DefaultPodDeletionCost
	}
	cost, err := strconv.ParseInt(v, 10, 32)
	if err != nil {
		return names.DefaultPodDeletionCost
	}
	return cost
}

// GroupSize returns the number of Pods in the Pod's role replica, according to the environment variable
// names.EnvGroupSize. It returns 0 if that is unknown.
func (p *Pod) GroupSize() int {
	for i := range p.Spec.Containers {
		for _, e := range p.Spec.Containers[i].Env {
			if e.Name != names.EnvGroupSize {
				continue
			}
			if n, err := strconv.Atoi(e.Value); err == nil {
				return n
			}
		}
	}
	return 0
}

func later(a, b metav1.Time) metav1.Time {
	if a.Before(&b) {
		return b
	}
	return a
}
