package explain

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan"
	"github.com/gangway-serving/gangway/plan/names"
)

const stateOutsideQueue = "running outside its queue"

const (
	findQuotaHolders = "; to see who holds the quota, run kubectl get workloads -A"
	kueueQuotaAdvice = "wait for other workloads to finish, or raise the ClusterQueue's quota" + findQuotaHolders
	// kueuePriorityAdvice extends kueueQuotaAdvice with the option to raise the model's priority. suggestPriority
	// decides when to use it.
	kueuePriorityAdvice = "wait for other workloads to finish, raise the ClusterQueue's quota, or give the model a higher priority " +
		"with the label " + kueue.LabelPriorityClass + findQuotaHolders
)

// suggestPriority extends the quota advice with the option to raise the model's priority, unless some of the model's
// Pods hold quota. Those Pods would keep their lower priority, so Kueue could preempt them for the waiting Pods,
// regardless of maxUnavailable.
func suggestPriority(f *Finding, pods []*corev1.Pod) {
	holdsQuota := func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp == nil && kueuepod.IsManaged(pod) && !kueue.HasGate(&pod.Spec)
	}
	if f.Advice == kueueQuotaAdvice && !slices.ContainsFunc(pods, holdsQuota) {
		f.Advice = kueuePriorityAdvice
	}
}

// addKueue adds details that a ServingGroup's problem does not include: whether it is a rollout's surge replica that lacks quota,
// and whether waitForPodsReady has evicted the group before.
func (x *explanation) addKueue(g *plan.GroupState, f *Finding) {
	pods, gangs := podsOf(g.Replicas...), g.AllGangs
	first := slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return kueue.API.AwaitsQuota(pod) })
	if first < 0 {
		if g.Problem != nil {
			addTimeouts(gangs, f)
		}
		return
	}
	if g.Problem == nil { // The group is available, and only a role's extra replica is waiting.
		for scheduler := range x.snapshot.Schedulers.Quota {
			if why, _ := scheduler.WhyWaiting(gangs, pods, x.Now); why != nil {
				f.Why, f.Advice = append(f.Why, why.Message), refusalAdvice(why)
			}
		}
	} else if g.Problem.Reason != workloadv1alpha1.ReasonWaitingForQuota {
		return
	}
	suggestPriority(f, x.snapshot.Pods)
	role := pods[first].Labels[names.LabelRole]
	if x.replacedBy(g, role) != nil && !x.isShort(role) && f.Advice != "" {
		x.addSurgeQuota(f)
	}
}

// addSurgeQuota adds a cause and advice to the finding about a rollout's surge replica that is waiting for Kueue quota.
func (x *explanation) addSurgeQuota(f *Finding) {
	f.Why = append(f.Why, "the rollout adds a replica before it removes one (maxSurge), so it needs quota for both; the old replicas keep serving")
	f.Advice = kueue.StopFirstAdvice(x.needsNewQuota) + "; or " + f.Advice
}

// quotaAtRisk explains the QuotaAtRisk condition while it is True.
func quotaAtRisk(kind, name string, conditions []metav1.Condition) []Finding {
	c := meta.FindStatusCondition(conditions, kueue.ConditionQuotaAtRisk)
	if c == nil || c.Status != metav1.ConditionTrue {
		return nil
	}
	return []Finding{{Subject: kind, Names: []string{name}, State: "may lose its quota", Why: []string{c.Message}, Advice: kueue.RiskAdvice(c, name)}}
}

func addTimeouts(gangs []gang.Object, f *Finding) {
	for _, o := range gangs {
		w, isWorkload := o.(*kueue.Workload)
		if !isWorkload || !kueue.API.State(w).Running {
			continue
		}
		if timeouts := kueue.Timeouts(w); timeouts != "" {
			f.Why, f.Advice = append(f.Why, timeouts), cmp.Or(f.Advice, kueue.TimeoutAdvice)
			return
		}
	}
}

// outsideQueue explains Pods that do not count against the quota of the model's queue.
func (x *explanation) outsideQueue() []Finding {
	c := meta.FindStatusCondition(x.plan.Status.Conditions, workloadv1alpha1.ConditionGangSchedulingReady)
	if c == nil || c.Reason != workloadv1alpha1.ReasonOutsideQueue {
		return nil
	}
	return []Finding{{Subject: "ModelServing", Names: []string{x.ms.Name}, State: stateOutsideQueue, Why: []string{c.Message}}}
}
