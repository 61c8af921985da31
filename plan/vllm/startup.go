package vllm

import (
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/internal/swapstartup"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/state"
)

// Package swapstartup decides whether a swapped-in model has failed to start. This file only describes a VLLMService to
// that package.

func serves(s Snapshot) bool { return slices.ContainsFunc(activePods(s), podstate.IsReady) }

// analyzeStartup checks whether a model that uses model swapping, and is not serving yet, is failing to start. It also
// returns how long to wait before checking again, or 0 if no timer is needed.
func analyzeStartup(s Snapshot, faults []action.Fault, now time.Time) (swapstartup.Analysis, time.Duration) {
	if s.swap == nil || serves(s) {
		return swapstartup.Analysis{}, 0
	}
	active, rejection := activePods(s), findRejection(s, faults)
	seen := swapstartup.Observed{
		TemplateHash: startupHash(s), Deadline: time.Duration(progressDeadlineSeconds(s.VLLMService)) * time.Second,
		WasDown:       s.VLLMService.Status.ReadyReplicas == 0,
		HasAllPods:    len(active) >= int(ptr.Deref(s.VLLMService.Spec.Replicas, 1)) || capacity.IsQuotaRefusal(rejection),
		IsPlaced:      slices.ContainsFunc(active, podstate.HasNode),
		FreesCapacity: slices.ContainsFunc(s.Pods, func(pod *corev1.Pod) bool { return pod.DeletionTimestamp != nil && podstate.HasNode(pod) }),
	}
	if s.ownsDeployment() {
		// A Deployment whose status is stale may be about to create Pods.
		isStale := isStatusStale(s.Deployment)
		seen.MixesTemplates, seen.HasAllPods = isStale || isRollingOut(s), seen.HasAllPods && !isStale
		for _, pod := range s.Pods {
			if s.ownsPod(pod) && pod.DeletionTimestamp == nil {
				seen.Pods = append(seen.Pods, s.Blockers.Pod(pod))
			}
		}
	}
	switch {
	case len(active) > 0:
		seen.LacksCapacity = !slices.ContainsFunc(active, func(pod *corev1.Pod) bool {
			isQueued := kueue.IsGated(pod) && s.admission.why != nil
			return !isQueued && !facts.IsUnschedulable(&state.Pod{Pod: pod})
		})
	case capacity.IsQuotaRefusal(rejection):
		seen.LacksCapacity = true
	default:
		seen.Rejection = rejection
	}
	clock := &facts.Clock{Now: now}
	verdict := swapstartup.Analyze(s.lastSwapStatus().Start, seen, clock)
	return verdict, clock.RequeueAfter
}

// startupHash identifies the Pods whose failures count toward one startup. It changes when the user edits the Pods or
// their weights, or restarts the model.
func startupHash(s Snapshot) string {
	src := sourceWithWeights(s.VLLMService, s.download.Commit, s.download.Choice)
	template, _ := json.Marshal(src.template(s.download.Bytes)) // API types can always be encoded.
	return revision.Hash(append(template, restartedAt(s)...), nil)
}

// restartedAt returns the new status.restartedAt. That field tells the control plane about a restart, because the
// control plane does not read Deployments. It is empty for a model without model swapping, and if the annotation comes
// from spec.podAnnotations, where a new value is an ordinary edit.
func restartedAt(s Snapshot) string {
	_, isInSpec := s.VLLMService.Spec.PodAnnotations[podmeta.AnnotationRestartedAt]
	if isInSpec || !s.ownsDeployment() || !modelinfo.UsesSwapping(s.Route.ScaleToZero) {
		return ""
	}
	return podAnnotations(s.Deployment, s.VLLMService.Spec.PodAnnotations)[podmeta.AnnotationRestartedAt]
}

// findRejection returns the message with which the API server rejects the Deployment or its Pods, or "" if it rejects
// neither.
func findRejection(s Snapshot, faults []action.Fault) string {
	if fault, found := checkFaults(faults, "Deployment", s.Deployment != nil); found {
		return fault.message
	}
	if !s.ownsDeployment() || isStatusStale(s.Deployment) {
		return ""
	}
	// If this plan scales the Deployment up from zero or edits it, ignore the Deployment's status, which still shows
	// the rejection of earlier Pods.
	if needsUpdate(s, faults) {
		return ""
	}
	for _, c := range s.Deployment.Status.Conditions {
		if c.Type == appsv1.DeploymentReplicaFailure && c.Status == corev1.ConditionTrue {
			return c.Message
		}
	}
	return ""
}
