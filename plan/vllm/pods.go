package vllm

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/recovery"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

// This file removes the Pods that a Deployment leaves behind. A Deployment replaces a Pod that a node has rejected or
// evicted, but never deletes it, and a node with a broken GPU can reject several Pods per second. A Pod on a lost node
// stays Terminating, keeps its volumes, and blocks a rollout with the Recreate strategy.

const (
	reasonFinished = "Finished"
	reasonStuck    = "StuckTerminating"
	// nodeCheck is how often a terminating Pod's node is checked. Polling is needed because node changes do not trigger
	// the reconciliation of a VLLMService.
	nodeCheck = 30 * time.Second
)

// ownsPod reports whether a Pod belongs to the VLLMService's Deployment. The Pod's label alone does not prove that.
func (s Snapshot) ownsPod(pod *corev1.Pod) bool {
	return s.ownsDeployment() && podstate.IsOfDeployment(pod, s.Deployment.Name)
}

func isFinished(pod *corev1.Pod) bool { return (&state.Pod{Pod: pod}).IsFinished() }

// currentPods returns the Pods that are running or can still run, which excludes those in phase Failed or Succeeded.
func currentPods(s Snapshot) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(s.Pods), isFinished)
}

// finishedPods returns the Pods in phase Failed or Succeeded that are not being deleted yet, the newest first.
func finishedPods(s Snapshot) []*corev1.Pod {
	var finished []*corev1.Pod
	for _, pod := range s.Pods {
		if isFinished(pod) && pod.DeletionTimestamp == nil {
			finished = append(finished, pod)
		}
	}
	slices.SortFunc(finished, func(a, b *corev1.Pod) int {
		return cmp.Or(b.CreationTimestamp.Compare(a.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	return finished
}

// diagnosePods explains why replicas are not Ready. It reports the newest finished Pod only if the other Pods show no
// problem. That happens, for example, while the finished Pod's replacement does not exist yet.
func diagnosePods(s Snapshot) (reason, message string, transient bool) {
	reason, message, transient = diagnoseCurrentPods(s)
	if finished := finishedPods(s); reason == "" && len(finished) > 0 {
		return status.DiagnosePods(s.Blockers, finished[0])
	}
	return reason, message, transient
}

// contextTooLong is part of the error with which vLLM exits if --max-model-len exceeds the model's context window.
const contextTooLong = "is greater than the derived max_model_len"

// diagnoseCurrentPods returns the first problem among the Pods that have not finished. If vLLM exits because
// engineArgs.maxModelLen exceeds the model's context window, the message names that field. Users do not expect this
// error, because the field's default causes it: the default is too large for most embedding models. Gangway's advice
// comes first, because following vLLM's advice leads to wrong responses.
func diagnoseCurrentPods(s Snapshot) (reason, message string, transient bool) {
	pods := currentPods(s)
	if why := s.admission.why; why != nil {
		return why.Reason, why.Message, false
	}
	if s.admission.hasGated {
		pods = slices.DeleteFunc(pods, kueue.IsGated) // Kueue is about to admit these Pods, or to report why it cannot.
	}
	reason, message, transient = status.DiagnosePods(s.Blockers, pods...)
	args := &s.VLLMService.Spec.EngineArgs
	isOmitted := args.Omit != nil && slices.Contains(*args.Omit, v1alpha1.EngineArgMaxModelLen)
	if strings.Contains(message, contextTooLong) && !isOmitted {
		message = "engineArgs.maxModelLen exceeds the model's context window: lower it, " +
			"or remove it and set engineArgs: {omit: [maxModelLen]}; " + message
	}
	return reason, message, transient
}

// deleteFinishedPods returns the deletions of the Deployment's finished Pods. The newest finished Pod stays until all
// replicas are available, so that users can read its status and its log.
func deleteFinishedPods(s Snapshot) []action.Action {
	finished := slices.DeleteFunc(finishedPods(s), func(pod *corev1.Pod) bool { return !s.ownsPod(pod) })
	if len(finished) > 0 && !hasRecovered(s) {
		finished = finished[1:]
	}
	var deletions []action.Action
	for _, pod := range finished {
		_, cause, _ := status.DiagnosePods(s.Blockers, pod)
		deletions = append(deletions, action.Action{Verb: action.Delete, Object: pod, Reason: reasonFinished, Event: &action.Event{
			Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.ReasonPodFailed,
			Message: fmt.Sprintf("deleting a Pod that terminated on node %q: %s", pod.Spec.NodeName, cause),
		}})
	}
	return deletions
}

// hasRecovered reports whether all replicas are updated and Ready. It counts the Pods too, because the Deployment's
// status still has the old count just after a failure.
func hasRecovered(s Snapshot) bool {
	ready := int32(0)
	for _, pod := range currentPods(s) {
		if podstate.IsReady(pod) && pod.DeletionTimestamp == nil {
			ready++
		}
	}
	return ready >= s.replicas() && isRolledOut(s.Deployment, s.replicas())
}

// forceDeleteLostPods returns force deletions for the terminating Pods on lost nodes, using the same rule as for a
// ModelServing. recheck is how long to wait before checking the other terminating Pods again, or 0 if there are none.
func forceDeleteLostPods(s Snapshot, now time.Time) (deletions []action.Action, recheck time.Duration) {
	if s.Nodes == nil {
		return nil, 0
	}
	for _, pod := range s.Pods {
		if pod.DeletionTimestamp == nil || !s.ownsPod(pod) {
			continue
		}
		due, isLost := recovery.Stuck(pod, s.Nodes)
		if isLost && !now.Before(due) {
			deletions = append(deletions, action.Action{Verb: action.ForceDelete, Object: pod, Reason: reasonStuck})
			continue
		}
		recheck = cmp.Or(recheck, nodeCheck)
		if isLost {
			recheck = min(recheck, due.Sub(now))
		}
	}
	return deletions, recheck
}
