package gang

import (
	"iter"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// QuotaAPI is the API of a scheduler that grants quota instead of nodes.
//
// Its gangs have a different lifecycle from other gangs. The scheduler creates them from the Pods, so the model does not control
// them. They also outlive the recreation of a ServingGroup, because a waiting job would otherwise take the group's quota.
type QuotaAPI interface {
	API
	// AwaitsQuota reports whether a Pod was submitted to the scheduler and has not been admitted yet.
	AwaitsQuota(*corev1.Pod) bool
	// IsEvicted reports whether the scheduler has deleted a Pod, for example to preempt it.
	IsEvicted(*corev1.Pod) bool
	// IsEvicting reports whether the scheduler has revoked a gang's quota, and has not admitted the gang again.
	IsEvicting(gang Object) bool
	// JSONPatch returns the patch that carries out an update of a gang. A full update would drop the fields that Gangway does not read.
	JSONPatch(updated Object) ([]byte, error)
}

// QuotaScheduler is a Scheduler that grants quota instead of nodes, such as Kueue.
type QuotaScheduler interface {
	Scheduler
	QuotaAPI
	// WhyWaiting returns why some Pods of a ServingGroup are not admitted, or nil if none is waiting for the scheduler. If recheck is
	// not zero, the result changes at that time even if no object does.
	WhyWaiting(gangs []Object, pods []*corev1.Pod, now time.Time) (why *Refusal, recheck time.Time)
	// WhyOutside returns why some Pods of a model do not count against the quota that the model asks for, or nil if all of them do.
	WhyOutside(ms *workloadv1alpha1.ModelServing, pods iter.Seq[*corev1.Pod]) *Refusal
}

// Membership is the metadata that a scheduler needs on the Pods of a role replica, if the name of the gang is not enough.
type Membership interface {
	Apply(pod *corev1.Pod, isEntry bool)
}
