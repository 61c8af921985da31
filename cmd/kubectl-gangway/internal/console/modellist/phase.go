package modellist

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

// Tone classifies how much attention a model needs. Lower values need more attention.
type Tone int

// These are the tones, from most to least urgent.
const (
	// Failing means that the model has a problem that may persist until a user intervenes.
	Failing Tone = iota
	// Changing means that the model is in a transition that usually completes by itself.
	Changing
	Serving
	// Resting means that the model intentionally has no Pods, because it is scaled to zero or stopped.
	Resting
)

func (t Tone) String() string { return [...]string{"failing", "changing", "serving", "resting"}[t] }

// Phase is a summary of a model's state that can be read at a glance.
type Phase struct {
	Tone Tone
	// Word is a label of one or two words for the state, usually derived from the reason of the Ready condition.
	// Message is the accompanying explanation.
	Word, Message  string
	IsScaledToZero bool
	// IsUpdating is true if Word and Message describe a rollout.
	IsUpdating bool
}

// transientReasons lists the model-level condition reasons that resolve by themselves. modelstatus.IsTransient covers
// the reasons of a model's components.
var transientReasons = []string{
	workloadv1alpha1.ReasonRollingUpdate, workloadv1alpha1.ReasonRolloutPaused, workloadv1alpha1.ReasonWaitingForGatewayController,
	aiinfrav1alpha1.ReasonReplicasNotReady, aiinfrav1alpha1.ReasonDeploymentProgressing,
}

func phaseOf(m modelstatus.Model, conditions []metav1.Condition) Phase {
	ready := ptr.Deref(meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionReady), metav1.Condition{})
	message, reason := strings.TrimPrefix(m.Summary, ready.Reason+": "), ready.Reason
	if c := meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionRouteReady); c != nil && reason == workloadv1alpha1.ReasonRouteNotReady {
		reason = c.Reason
	}
	isReady := m.State == modelstatus.Ready
	switch {
	case m.State == modelstatus.Deleting:
		return Phase{Tone: Changing, Word: "Deleting"}
	case reason == "":
		return Phase{Tone: Changing, Word: "New", Message: message}
	case !isReady && !modelstatus.IsTransient(modelstatus.State(reason)) && !slices.Contains(transientReasons, reason):
		return Phase{Tone: Failing, Word: HumanizeReason(reason), Message: message}
	case isReady && meta.IsStatusConditionTrue(conditions, workloadv1alpha1.ConditionAsleep):
		return Phase{Tone: Resting, Word: "Scaled to zero", Message: message, IsScaledToZero: true}
	case isReady && m.Replicas == 0:
		return Phase{Tone: Resting, Word: "Stopped", Message: message}
	case meta.IsStatusConditionTrue(conditions, workloadv1alpha1.ConditionUpdateInProgress) && reason != workloadv1alpha1.ReasonWeightsPending:
		return Phase{Tone: Changing, Word: "Updating", IsUpdating: true, Message: meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionUpdateInProgress).Message}
	case isReady:
		return Phase{Tone: Serving, Word: "Ready", Message: message}
	default:
		isUpdating := reason == workloadv1alpha1.ReasonRollingUpdate || reason == aiinfrav1alpha1.ReasonDeploymentProgressing
		return Phase{Tone: Changing, Word: HumanizeReason(reason), Message: message, IsUpdating: isUpdating}
	}
}

// reasonLabels maps the condition reasons that are not self-explanatory to plainer labels.
var reasonLabels = map[string]string{
	workloadv1alpha1.ReasonWeightsPending:              "Downloading",
	workloadv1alpha1.ReasonGroupsCreating:              "Starting",
	workloadv1alpha1.ReasonPodsNotReady:                "Not ready",
	workloadv1alpha1.ReasonPodTerminating:              "Replacing",
	workloadv1alpha1.ReasonGangPending:                 "Not scheduled",
	workloadv1alpha1.ReasonUnschedulable:               "Not scheduled",
	workloadv1alpha1.ReasonRollingUpdate:               "Updating",
	workloadv1alpha1.ReasonWaitingForGatewayController: "Routing",
	aiinfrav1alpha1.ReasonReplicasNotReady:             "Not ready",
	aiinfrav1alpha1.ReasonDeploymentProgressing:        "Updating",
}

// wordStart matches the start of each word but the first in a CamelCase name, including a word that follows an
// abbreviation.
var wordStart = regexp.MustCompile(`\B[A-Z][a-z]`)

// HumanizeReason converts a condition reason to plain words, such as "Image pull failed" for ImagePullFailed.
func HumanizeReason(reason string) string {
	return cmp.Or(reasonLabels[reason], wordStart.ReplaceAllStringFunc(reason, func(start string) string { return " " + strings.ToLower(start) }))
}
