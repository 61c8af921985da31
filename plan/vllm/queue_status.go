package vllm

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/state"
)

// admission describes the state of a model's Pods in Kueue's queue.
type admission struct {
	// queue is the name of the model's Kueue queue. It is empty if Kueue is not enabled, or the model has no queue.
	queue    string
	hasGated bool
	// The why field holds the reason why a Pod is gated. It is nil if no Pod is gated, or while Kueue is still expected
	// to act.
	why *gang.Refusal
	// isLoading is true while a Pod that Kueue has admitted is not Ready yet, and is within a progress deadline that
	// excludes its time in the queue.
	isLoading bool
	// recheck is when this state can change without an event, or zero if there is no such time.
	recheck time.Time
}

// withAdmission returns s with s.admission set to the state of the model's Pods in Kueue.
func withAdmission(s Snapshot, now time.Time) Snapshot {
	if !s.Kueue.Enabled {
		return s
	}
	a := &s.admission
	a.queue = kueue.QueueOf(s.VLLMService)
	if s.ownsDeployment() {
		a.queue = cmp.Or(a.queue, kueue.QueueOf(&s.storedDeployment().Spec.Template))
	}
	deadline := time.Duration(progressDeadlineSeconds(s.VLLMService)) * time.Second
	evicted := ""
	for _, pod := range slices.SortedFunc(slices.Values(s.Pods), func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) }) {
		var recheck time.Time
		switch scheduled := (&state.Pod{Pod: pod}).Condition(corev1.PodScheduled); {
		case pod.DeletionTimestamp != nil:
			evicted = cmp.Or(evicted, kueuepod.Eviction(pod))
		case kueue.IsGated(pod):
			var why *gang.Refusal
			why, recheck = s.Kueue.WhyGated(pod, now)
			a.hasGated, a.why = true, cmp.Or(a.why, why)
		case kueuepod.IsManaged(pod) && !podstate.IsReady(pod) && scheduled != nil && now.Before(scheduled.LastTransitionTime.Add(deadline)):
			a.isLoading, recheck = true, scheduled.LastTransitionTime.Add(deadline)
		}
		if !recheck.IsZero() && (a.recheck.IsZero() || recheck.Before(a.recheck)) {
			a.recheck = recheck
		}
	}
	// The Workload of a single Pod is deleted with that Pod, so only the terminating Pod shows why its replacement is waiting.
	if a.why != nil && evicted != "" && s.Kueue.Recalled == nil {
		a.why = &gang.Refusal{Queue: a.why.Queue, Reason: a.why.Reason, Message: a.why.Message + "; " + evicted}
	}
	return s
}

// checkQueue returns the GangSchedulingReady condition. As for a ModelServing, it is True once Kueue has admitted all
// Pods. It does not affect Ready, because Pods outside their queue still serve.
func checkQueue(s Snapshot) result {
	a := &s.admission
	var unavailable *gang.Refusal
	if s.wantedQueue() != "" {
		unavailable = s.Kueue.Refusal()
	}
	if why := cmp.Or(unavailable, a.why, whyOutsideQueue(s)); why != nil {
		return pending(why.Reason, why.Message)
	}
	if a.hasGated || len(activePods(s)) < int(s.replicas()-s.withheld) {
		return pending(v1alpha1.ReasonDeploymentProgressing, fmt.Sprintf("Kueue's queue %q has not admitted all Pods yet", a.queue))
	}
	return passed(workloadv1alpha1.ReasonGangScheduled, fmt.Sprintf("Kueue's queue %q has admitted all Pods", a.queue))
}

// quotaAtRisk returns the QuotaAtRisk condition while running Pods are due to be replaced, or nil. A Pod's quota never passes to its
// successor.
func quotaAtRisk(s Snapshot) *metav1.Condition {
	isStarted := func(pod *corev1.Pod) bool { return !kueue.IsGated(pod) }
	if !s.ownsDeployment() || !slices.ContainsFunc(activePods(s), isStarted) {
		return nil
	}
	if st := &s.Deployment.Status; st.UpdatedReplicas >= st.Replicas {
		return nil
	}
	return new(kueue.NewQuotaNeeded(kueue.StopsFirst(s.Deployment)))
}

// whyOutsideQueue returns why some Pods do not count against the quota of the model's queue, or nil.
func whyOutsideQueue(s Snapshot) *gang.Refusal {
	v, queue := s.VLLMService, s.admission.queue
	outside := func(cause string, args ...any) *gang.Refusal {
		return &gang.Refusal{
			Queue: queue, Reason: workloadv1alpha1.ReasonOutsideQueue,
			Message: fmt.Sprintf("the model does not use Kueue's queue %q, because ", queue) + fmt.Sprintf(cause, args...),
		}
	}
	if kueue.QueueOf(v) == "" {
		isUnmanaged := func(pod *corev1.Pod) bool { return kueue.QueueOf(pod) != "" && !kueuepod.IsManaged(pod) }
		if slices.ContainsFunc(activePods(s), isUnmanaged) {
			return outside("Kueue has ignored the label in spec.labels; check that Kueue manages the namespace, or move the label to metadata.labels")
		}
		return nil
	}
	switch why := kueue.Outside(v, slices.Values(activePods(s))); {
	case v.Spec.SchedulerName == podmeta.SchedulerVolcano:
		return outside("schedulerName is %q; remove schedulerName, or remove the label %s", v.Spec.SchedulerName, kueue.LabelQueue)
	case s.wantedQueue() == "":
		return outside("spec.labels names the queue %q; remove one of the two labels", v.Spec.Labels[kueue.LabelQueue])
	case why == nil:
		return nil
	case isQueuePinned(s):
		return outside("Kueue keeps Deployment %q in the queue %q while it has Ready Pods; to move the model, scale it to 0 and back",
			s.Deployment.Name, kueue.QueueOf(s.Deployment))
	case !isQueueOutdated(s):
		why.Message = fmt.Sprintf("some Pods were created before the model joined Kueue's queue %q, and the rollout has not replaced them yet", queue)
		return why
	default:
		return why
	}
}

// explainDenial returns the cause and the fix if Kueue rejects every update to a Deployment that is older than its
// namespace's default queue. Otherwise it returns "". Gangway does not recreate that Deployment itself, because Kueue's
// changes to the template would restart the model.
func explainDenial(s Snapshot, message string) string {
	if !kueue.IsDenial(message) || s.Deployment == nil || kueue.QueueOf(s.storedDeployment()) != "" {
		return ""
	}
	return fmt.Sprintf("; Kueue adds the namespace's LocalQueue %q to each update, but does not let a running Deployment change its queue; "+
		"delete that LocalQueue, or move the model into a queue with kubectl delete deployment %s --cascade=orphan, "+
		"which starts a rolling update whose Pods need quota", kueue.DefaultQueue, s.Deployment.Name)
}

// excuseQueueTime ignores an exceeded progress deadline while Pods are queued or still loading, because the Deployment's deadline
// includes the time in the queue.
func excuseQueueTime(s Snapshot, rollout result) result {
	a := &s.admission
	if rollout.reason != v1alpha1.ReasonProgressDeadlineExceeded || !a.hasGated && !a.isLoading {
		return rollout
	}
	return pending(v1alpha1.ReasonDeploymentProgressing, fmt.Sprintf("the rollout of Deployment %q is delayed by Kueue's queue %q", s.Deployment.Name, a.queue))
}
