package explain

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// sequenceOf maps a VLLMService's condition type to the name of the plan sequence whose writes make that condition
// True.
var sequenceOf = map[string]string{
	aiinfrav1alpha1.ConditionDeploymentReady: "workload",
	aiinfrav1alpha1.ConditionRouteReady:      "route",
	aiinfrav1alpha1.ConditionMonitoringReady: "monitoring",
}

// VLLMService explains how a VLLMService differs from its spec, why it does, and what Gangway will do next. Its Pods
// are created and replaced by Kubernetes' Deployment controller.
func VLLMService(s vllm.Snapshot, o Observed) Answer {
	v := s.VLLMService
	if v.DeletionTimestamp != nil {
		return deleting(aiinfrav1alpha1.VLLMServiceKind, v, len(s.Pods), o.Now)
	}
	writes := vllm.Compute(s, o.Now).Sequences
	s.Route.HTTPRoute = withPlannedUpdate(s.Route.HTTPRoute, writes, v.Status.Conditions, aiinfrav1alpha1.ConditionRouteReady, v.Generation)
	s.Deployment = withPlannedUpdate(s.Deployment, writes, v.Status.Conditions, aiinfrav1alpha1.ConditionDeploymentReady, v.Generation)
	p := vllm.Compute(s, o.Now)
	if ready := meta.FindStatusCondition(v.Status.Conditions, aiinfrav1alpha1.ConditionReady); isOverwritten(ready, v.Status.Conditions) {
		meta.SetStatusCondition(&p.Status.Conditions, *ready)
		p.Status.Message = ready.Message
	}
	keepFailedWrites(&p, v)
	x := newVLLMExplanation(s, o)
	a := Answer{Healthy: meta.IsStatusConditionTrue(p.Status.Conditions, aiinfrav1alpha1.ConditionReady)}
	a.Summary = fmt.Sprintf("VLLMService %q is Ready: %s", v.Name, p.Status.Message)
	if !a.Healthy {
		a.Summary = fmt.Sprintf("VLLMService %q is not Ready: %s", v.Name, p.Status.Message)
	}
	a.Summary += whyNotScaledToZero(p.Status.Conditions)
	a.Findings = append(managerFindings(o, v, v.Status.ObservedGeneration), overwritten("VLLMService", v.Name, v.Status.Conditions)...)
	a.Findings = append(a.Findings, hungEngines("VLLMService", v.Name, p.Status.Conditions, describeSequence(p.Sequences, "recovery"))...)
	a.Findings = append(a.Findings, x.missingWeights("VLLMService", v.Name, p.Status.Conditions, s.Weights)...)
	a.Findings = append(a.Findings, failingDeployment(v, &p.Status, o.Now)...)
	a.Findings = append(a.Findings, x.nodesOfDeployment(s.Pods, s.Pods)...)
	seen := map[string]bool{}
	for i := range p.Status.Conditions {
		c := &p.Status.Conditions[i]
		if c.Type == workloadv1alpha1.ConditionAsleep || c.Type == workloadv1alpha1.ConditionWeightsReady || c.Type == conditions.ModelFallbackResolved {
			continue
		}
		if c.Type == workloadv1alpha1.ConditionGangSchedulingReady {
			a.Findings = append(a.Findings, queueOfVLLMService(s, c)...)
			continue
		}
		if c.Type == kueue.ConditionQuotaAtRisk {
			a.Findings = append(a.Findings, quotaAtRisk("VLLMService", v.Name, p.Status.Conditions)...)
			continue
		}
		// Skip Ready and Available, which only repeat the other conditions or the Pods' problems.
		isSummary := c.Type == aiinfrav1alpha1.ConditionReady || c.Type == aiinfrav1alpha1.ConditionAvailable
		if c.Status == metav1.ConditionTrue || isSummary || seen[c.Message] {
			continue
		}
		seen[c.Message] = true
		f := Finding{
			Subject: "VLLMService", Names: []string{v.Name}, State: c.Type + " is False", Why: []string{c.Message},
			Next: describeSequence(p.Sequences, sequenceOf[c.Type]),
		}
		// Check the message, because a Deployment's condition has the same reason for every Pod that the API server
		// rejects.
		if capacity.IsQuotaRefusal(c.Message) {
			x.addQuotaOfPods(&f, s)
		}
		a.Findings = append(a.Findings, f)
	}
	a.Findings = append(a.Findings, x.deploymentPods(s, describeSequence(p.Sequences, "cleanup"))...)
	a.Findings = append(a.Findings, x.pastTimeout(s)...)
	x.addKnownFailures(a.Findings, s.Pods)
	a.Findings = append(a.Findings, routeStatusFindings("VLLMService", v.Name, v.Status.Conditions)...)
	return a
}

func newVLLMExplanation(s vllm.Snapshot, o Observed) *explanation {
	return &explanation{Observed: o, nodes: s.Nodes, blockers: s.Blockers, needsNewQuota: kueue.ManagesAny(s.Pods)}
}

// keepFailedWrites copies the observed conditions about rejected writes into a plan that still has writes, because a
// plan assumes that its writes succeed.
func keepFailedWrites(p *vllm.Plan, v *aiinfrav1alpha1.VLLMService) {
	for _, c := range v.Status.Conditions {
		if c.Reason != aiinfrav1alpha1.ReasonCreateFailed || c.ObservedGeneration != v.Generation || len(p.Sequences) == 0 {
			continue
		}
		meta.SetStatusCondition(&p.Status.Conditions, c)
		if c.Type == aiinfrav1alpha1.ConditionReady {
			p.Status.Message = c.Message
		}
	}
}

// deploymentPods explains a VLLMService's Pods that are not Ready. cleanup describes what Gangway will do with the
// terminated Pods.
func (x *explanation) deploymentPods(s vllm.Snapshot, cleanup []Step) (findings []Finding) {
	var finished []*corev1.Pod
	var waiters []pendingReplica
	for _, pod := range sorted(s.Pods) {
		f, isReady := x.podFinding(pod)
		switch w, waits := x.pendingPod(s, pod, f); {
		case (&state.Pod{Pod: pod}).IsFinished() && kueuepod.Eviction(pod) == "":
			finished = append(finished, pod)
		case isReady, isInQueue(s, pod):
		case waits:
			waiters = append(waiters, w)
		default:
			findings = append(findings, f)
		}
	}
	if len(finished) > 0 {
		findings = append(findings, x.finishedPodsFinding(finished, cleanup))
	}
	return slices.Concat(x.gatedPods(s, s.Pods), x.explainPending(waiters, x.fewerPods(s)), findings)
}

// finishedPodsFinding returns a single finding for all Pods that their nodes have rejected or evicted. It takes the
// cause from the newest Pod.
func (x *explanation) finishedPodsFinding(pods []*corev1.Pod, next []Step) Finding {
	newest := slices.MaxFunc(pods, func(a, b *corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	f := Finding{Subject: "Pod", State: "terminated, and no longer counted as a replica", Next: next}
	for _, pod := range pods {
		f.Names = append(f.Names, pod.Name)
	}
	if _, cause, _ := status.DiagnosePods(x.blockers, newest); cause != "" {
		f.Why = []string{cause}
	}
	if node := newest.Spec.NodeName; node != "" {
		f.Advice = fmt.Sprintf("if more Pods terminate on node %q, keep new Pods off it with kubectl cordon %s", node, node)
	}
	return f
}

// VLLMServicePod explains the state of a VLLMService's Pod. known is false if the Pod does not exist and there are no
// Events about it.
func VLLMServicePod(s vllm.Snapshot, o Observed, name string) (answer Answer, known bool) {
	events := podEvents(o.Events, name)
	x := newVLLMExplanation(s, o)
	answer, exists := x.unplannedPod(s.Pods, name)
	for _, pod := range s.Pods {
		if pod.Name != name || answer.Healthy {
			continue
		}
		if isInQueue(s, pod) {
			answer.Findings = x.gatedPods(s, []*corev1.Pod{pod})
		} else if w, waits := x.pendingPod(s, pod, answer.Findings[0]); waits {
			answer.Findings = x.explainPending([]pendingReplica{w}, x.fewerPods(s))
		}
	}
	x.addKnownFailures(answer.Findings, s.Pods)
	named := slices.DeleteFunc(slices.Clone(s.Pods), func(pod *corev1.Pod) bool { return pod.Name != name })
	answer.Findings = append(x.nodesOfDeployment(named, s.Pods), answer.Findings...)
	if !exists {
		answer.Summary = fmt.Sprintf("Pod %q no longer exists; its Deployment gives replacement Pods new names", name)
	}
	answer.History = entries(events)
	return answer, exists || len(events) > 0
}

// unplannedPod explains a Pod for which Gangway plans nothing. exists is false if there is no such Pod.
func (x *explanation) unplannedPod(pods []*corev1.Pod, name string) (answer Answer, exists bool) {
	i := slices.IndexFunc(pods, func(p *corev1.Pod) bool { return p.Name == name })
	if i < 0 {
		return Answer{}, false
	}
	f, ready := x.podFinding(pods[i])
	answer = Answer{Summary: fmt.Sprintf("Pod %q is %s", name, f.State), Healthy: ready}
	if !ready {
		answer.Findings = []Finding{f}
	}
	return answer, true
}

// podFinding explains a Pod from its observed state, without consulting the plan.
func (x *explanation) podFinding(pod *corev1.Pod) (f Finding, ready bool) {
	f = Finding{Subject: "Pod", Names: []string{pod.Name}, State: "Ready"}
	if pod.DeletionTimestamp != nil {
		f.State = "terminating"
		f.Why = []string{fmt.Sprintf("it was deleted %s ago", duration.HumanDuration(x.Now.Sub(deletedAt(pod))))}
		addEviction(&f, pod)
		return f, false
	}
	problem := x.problemOfPod(pod)
	if problem.Reason == "" {
		return f, true
	}
	f.State, f.Why, f.Advice = "not Ready", []string{x.notReady(pod)}, advice(problem)
	f.Next = x.waitFor(problem.Reason, pod)
	return f, false
}

func sorted(pods []*corev1.Pod) []*corev1.Pod {
	return slices.SortedFunc(slices.Values(pods), func(a, b *corev1.Pod) int {
		return cmp.Compare(a.Name, b.Name)
	})
}
