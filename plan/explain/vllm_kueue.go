package explain

import (
	"fmt"
	"regexp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// isInQueue reports whether a Pod is waiting for Kueue to admit it. gatedPods explains such Pods.
func isInQueue(s vllm.Snapshot, pod *corev1.Pod) bool { return s.Kueue.Enabled && kueue.IsGated(pod) }

// gatedPods explains a VLLMService's Pods that Kueue has not admitted. The Pods are alike, so the first reason found is
// reported for all of them.
func (x *explanation) gatedPods(s vllm.Snapshot, pods []*corev1.Pod) []Finding {
	gated := slices.DeleteFunc(sorted(pods), func(pod *corev1.Pod) bool { return !isInQueue(s, pod) })
	if len(gated) == 0 {
		return nil
	}
	f := Finding{Subject: "Pod", State: "waiting for Kueue"}
	reason := workloadv1alpha1.ReasonWaitingForQuota
	for _, pod := range gated {
		f.Names = append(f.Names, pod.Name)
		if why, _ := s.Kueue.WhyGated(pod, x.Now); why != nil && f.Why == nil {
			reason, f.Why, f.Advice = why.Reason, []string{why.Message}, refusalAdvice(why)
		}
	}
	f.Next = []Step{{WaitsFor: problems[reason].waitsFor}}
	suggestPriority(&f, s.Pods)
	if f.Why != nil && reason == workloadv1alpha1.ReasonWaitingForQuota && isSurge(s, gated[0]) {
		x.addSurgeQuota(&f)
	}
	if f.Why == nil {
		f.Why = []string{"Kueue has not processed the Pods yet"}
	}
	return []Finding{f}
}

// isSurge reports whether a Pod is waiting only because the rollout keeps an old Pod, and that Pod's quota, until the
// new Pod is Ready.
func isSurge(s vllm.Snapshot, pod *corev1.Pod) bool {
	d := s.Deployment
	if d == nil || d.Spec.Strategy.RollingUpdate == nil || !isPositive(d.Spec.Strategy.RollingUpdate.MaxSurge) {
		return false
	}
	const hash = appsv1.DefaultDeploymentUniqueLabelKey
	placed := placedPods(s)
	return len(placed) >= int(ptr.Deref(d.Spec.Replicas, 1)) && slices.ContainsFunc(placed, func(old *corev1.Pod) bool {
		return old.Labels[hash] != pod.Labels[hash] && kueue.QueueOf(old) == kueue.QueueOf(pod) && podstate.IsReady(old)
	})
}

// queueOfVLLMService explains a VLLMService's GangSchedulingReady condition, unless the findings about the Pods already
// cover it.
func queueOfVLLMService(s vllm.Snapshot, c *metav1.Condition) []Finding {
	f := Finding{Subject: "VLLMService", Names: []string{s.VLLMService.Name}, Why: []string{c.Message}}
	switch {
	case c.Reason == workloadv1alpha1.ReasonOutsideQueue:
		f.State = stateOutsideQueue
	case c.Reason == workloadv1alpha1.ReasonKueueUnavailable && !slices.ContainsFunc(s.Pods, kueue.IsGated):
		f.State = "its queue is unavailable"
	default:
		return nil
	}
	return []Finding{f}
}

// pastTimeout returns a finding if Kueue's waitForPodsReady timeout has evicted an earlier Pod. That matters because
// the Pod that is loading now will probably be evicted too. Only an Event shows the eviction, since the Workload of a
// single Pod is deleted with that Pod.
func (x *explanation) pastTimeout(s vllm.Snapshot) []Finding {
	isLoading := func(pod *corev1.Pod) bool { return kueuepod.IsManaged(pod) && !podstate.IsReady(pod) }
	if !slices.ContainsFunc(activePods(s), isLoading) {
		return nil
	}
	// A Pod's name consists of its Deployment's name, the template hash and a random suffix.
	ofDeployment := regexp.MustCompile(`^` + regexp.QuoteMeta(names.Deployment(s.VLLMService.Name)) + `-\w+-\w{5}$`)
	events := selectEvents(x.Events, func(e *corev1.Event) bool {
		name := e.InvolvedObject.Name
		return kueuepod.IsTimeout(e) && ofDeployment.MatchString(name) && !slices.ContainsFunc(s.Pods, func(pod *corev1.Pod) bool { return pod.Name == name })
	})
	if len(events) == 0 {
		return nil
	}
	last := events[len(events)-1]
	why := fmt.Sprintf("%s (%s ago)", kueuepod.Timeout(last.InvolvedObject.Name), duration.HumanDuration(x.Now.Sub(podstate.LastSeen(last))))
	return []Finding{{Subject: "VLLMService", Names: []string{s.VLLMService.Name}, State: "evicted while loading", Why: []string{why}, Advice: kueue.TimeoutAdvice}}
}

// addEviction extends the finding about a terminating Pod with the cause and advice if Kueue has evicted the Pod.
func addEviction(f *Finding, pod *corev1.Pod) {
	if eviction := kueuepod.Eviction(pod); eviction != "" {
		f.Why, f.Advice = append(f.Why, eviction, "an eviction does not count as a failure"), kueue.EvictionAdvice(pod)
	}
}
