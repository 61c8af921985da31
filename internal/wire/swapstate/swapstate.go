// Package swapstate defines the model swapping state of a model that has yieldSeconds, and so shares GPUs with other
// models. The control plane's leader writes the state to a condition of the model's HTTPRoute, where the next leader,
// the translator and the manager read it.
package swapstate

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// ConditionType is the HTTPRoute condition that stores a State. Its reason is the Phase, and its message contains the
// other fields as JSON.
const ConditionType = "gangway.dev/Turn"

// The manager uses these reasons of the Asleep condition to tell the control plane about a model that has yieldSeconds
// and is not scaled to zero.
const (
	// ReasonCannotYield means that the manager would not scale the model to zero at the moment, for example during a
	// rollout.
	ReasonCannotYield = "CannotGiveWay"
	// ReasonLacksCapacity means that none of the model's replicas is scheduled, because the scheduler, a queue or a
	// quota does not accept the Pods.
	ReasonLacksCapacity = "NoRoom"
	// ReasonFailedToStart means that no replica is serving, and that the model has failed to start twice or has missed
	// its progress deadline. The condition's message gives the cause.
	ReasonFailedToStart = "FailedToStart"
)

// StartupProblem returns a model's Asleep condition if its reason is ReasonLacksCapacity or ReasonFailedToStart.
// Otherwise it returns an empty condition.
func StartupProblem(conditions []metav1.Condition) metav1.Condition {
	for _, c := range conditions {
		if c.Type == workloadv1alpha1.ConditionAsleep && (c.Reason == ReasonLacksCapacity || c.Reason == ReasonFailedToStart) {
			return c
		}
	}
	return metav1.Condition{}
}

// FreesCapacity reports whether a rollout or a recovery is stopping a model's last Pods, so that its new Pods will need
// the capacity that is freed.
func FreesCapacity(status *workloadv1alpha1.TurnStatus) bool {
	return status != nil && status.Start != nil && status.Start.FreesRoom && status.Start.Failure == ""
}

// ReasonSpare is the reason of a route's gangway.dev/Idle condition, with status False, while the model is running but
// has had no request for yieldSeconds. It does not affect any decision, and only lets kubectl gangway gpus show the
// model as idle.
const ReasonSpare = "Spare"

// Phase is the step of model swapping that a model is in.
type Phase string

// These are the phases of model swapping.
const (
	// None means that no swap involves the model. It is either running, or scaled to zero after idleSeconds.
	None Phase = ""
	// Asked means that the model is running, and that its proxy Pods have been asked to buffer new requests so that it
	// can yield its GPUs.
	Asked Phase = "Asked"
	// Yielded means that the model has been scaled to zero to free its GPUs for another model.
	Yielded Phase = "GaveWay"
	// Waiting means that the model stays scaled to zero although requests are waiting for it, because other models are
	// using the GPUs.
	Waiting Phase = "Waiting"
	// Next means that the model is still scaled to zero, but will have enough GPUs as soon as the Pods of other models
	// have stopped.
	Next Phase = "Next"
	// Activated means that the model has been scaled up from zero, but none of its replicas is scheduled yet.
	Activated Phase = "Woken"
	// Unneeded means that the model is scaled to zero, because it had not been scheduled and no request was waiting for
	// it anymore.
	Unneeded Phase = "Unneeded"
)

// BuffersRequests reports whether proxy Pods buffer the model's new requests in this phase, even if the model still has
// servers.
func (p Phase) BuffersRequests() bool { return p == Asked || p == Yielded || p == Waiting || p == Next }

// State is the model swapping state of one model, as stored in its HTTPRoute.
type State struct {
	Phase Phase `json:"-"`
	// Began is when the Phase began.
	Began time.Time `json:"began,omitzero"`
	// WaitsSince is when requests began to wait for the model, which determines its position among the waiting models.
	// It is zero while no request is waiting.
	WaitsSince time.Time `json:"waitsSince,omitzero"`
	// Submitted is when the manager was told to create Pods in a Kueue queue. It is set only while the model is Waiting or Next.
	Submitted time.Time `json:"submitted,omitzero"`
	// OthersYieldedAt is when other models yielded their GPUs to this model during its current wait.
	OthersYieldedAt time.Time `json:"helped,omitzero"`
	// For identifies the model for which this model is Asked to yield or has yielded, by that model's WaitsSince. The
	// other model's name is not stored, because it can be in another namespace.
	For time.Time `json:"for,omitzero"`
	// Withholds tells the manager to withhold the model's additional replicas that are not scheduled yet, and to
	// postpone moving replicas, so that they do not take the capacity that another model's first replica needs.
	Withholds bool `json:"withholds,omitzero"`
	// StandbyNeeded is when a waiting model claimed the capacity of this model's standby replicas (replicas that still
	// run on a node that is due to be terminated, while their replacements serve). It tells the manager to delete those
	// replicas, and stays set until they are gone.
	StandbyNeeded time.Time `json:"standbyNeeded,omitzero"`
	// ExcludedNodes lists the nodes that the model's new Pods must not use, because it has failed to start there. It is set only
	// until the model's first replica is scheduled. The names are separated by commas, so that a State stays comparable.
	ExcludedNodes string `json:"excludedNodes,omitzero"`
	// Failure describes the model's last failed startup. It is kept until the model has served, or its Pod template is
	// edited.
	Failure Failure `json:"failure,omitzero"`
	// Cause is why the model is Waiting or, if it is Unneeded, why it was Waiting when its last request ended.
	Cause Cause `json:"cause,omitzero"`
	// Pause tracks the buffering of the model's requests. It is set only in the phase Asked.
	Pause Pause `json:"paused,omitzero"`
	// Idleness records when the model was last idle while another model waited. It is kept until the model scales to
	// zero.
	Idleness Idleness `json:"idleness,omitzero"`
}

// LastingWait is the Retry-After value for a Cause with IsLasting set. The OpenAI and Anthropic SDKs ignore longer
// values.
const LastingWait = time.Minute

// Cause explains why a model does not get its GPUs.
type Cause struct {
	// Text is a human-readable explanation. It never names a model in another namespace.
	Text string `json:"text"`
	// IsLasting is true if the wait is expected to last for at least LastingWait.
	IsLasting bool `json:"lasting,omitzero"`
	// IsQuota is true if the model waits for Kueue, and not for another model to yield.
	IsQuota bool `json:"quota,omitzero"`
}

// Pause is the state of a running model whose new requests are buffered so that it can be swapped out.
type Pause struct {
	// IsConfirmed is true once all proxy Pods have reported that no request is in flight.
	IsConfirmed bool `json:"confirmed,omitzero"`
	// BufferedSince is when the first request arrived after the pause was confirmed.
	BufferedSince time.Time `json:"bufferedSince,omitzero"`
}

// Idleness records when a running model was last idle while another model waited for its GPUs.
type Idleness struct {
	At time.Time `json:"at,omitzero"`
	// IgnoredUntil is set after the model has stayed busy while other models were paused for a swap. Idle periods that
	// begin before this time do not count.
	IgnoredUntil time.Time `json:"ignoredUntil,omitzero"`
}

// Failure describes a swap after which the model failed to start.
type Failure struct {
	Cause string `json:"cause"`
	// IsQuota is true if the model never tried to start, because Kueue did not admit it.
	IsQuota bool `json:"quota,omitzero"`
	// Template is the HashOfTemplate of the Pods that failed.
	Template string `json:"template"`
	// Pause is the backoff period during which no other model yields its GPUs to this model. Until is the end of that
	// period. The first request after it clears Until.
	Pause time.Duration `json:"pause"`
	Until time.Time     `json:"until,omitzero"`
	// NextExclusion applies instead of Until to a swap that moves the model off its failing nodes. The first such swap is not delayed.
	NextExclusion time.Time `json:"nextExclusion,omitzero"`
}

// HashOfTemplate returns a short hash of the settings that shape a model's Pods, for Failure.Template.
func HashOfTemplate(template any) string {
	data, _ := json.Marshal(template) // The template was decoded from JSON, so encoding it cannot fail.
	hash := sha256.Sum256(data)
	return hex.EncodeToString(hash[:5])
}

// IsBackingOff reports whether the model is kept scaled to zero, so that its requests have to wait, because it failed
// to start after its last swap.
func (s State) IsBackingOff() bool {
	return (s.Phase == Yielded || s.Phase == Waiting) && !s.Failure.Until.IsZero() && s.ExcludedNodes == ""
}

// ReleasesStandby reports whether the manager must delete the model's standby replicas.
func (s State) ReleasesStandby() bool { return !s.StandbyNeeded.IsZero() }

// Excluded returns ExcludedNodes as a list.
func (s State) Excluded() []string {
	return strings.FieldsFunc(s.ExcludedNodes, func(r rune) bool { return r == ',' })
}

// reasonNone is the condition reason for the phase None, because a condition's reason cannot be empty.
const reasonNone = "None"

// Condition encodes the State as an HTTPRoute condition. It returns nil for the zero State, which does not need to be
// stored.
func (s State) Condition() *metav1.Condition {
	if s == (State{}) {
		return nil
	}
	message, _ := json.Marshal(s) // Only encoding a time can fail, and these times came from a clock or from the same format.
	return &metav1.Condition{Type: ConditionType, Status: metav1.ConditionTrue, Reason: cmp.Or(string(s.Phase), reasonNone), Message: string(message)}
}

// Read decodes the State from the conditions of one route parent. It returns the zero State if the condition is missing
// or invalid.
func Read(conditions []metav1.Condition) State {
	var t State
	c := meta.FindStatusCondition(conditions, ConditionType)
	if c == nil || json.Unmarshal([]byte(c.Message), &t) != nil {
		return State{}
	}
	if c.Reason != reasonNone {
		t.Phase = Phase(c.Reason)
	}
	return t
}

// Of returns the State that is stored in a model's own HTTPRoute. Such a route has only one parent.
func Of(route *gatewayv1.HTTPRoute) State {
	for _, parent := range route.Status.Parents {
		if t := Read(parent.Conditions); t != (State{}) {
			return t
		}
	}
	return State{}
}
