// Package swapstate stores where a model with yieldSeconds stands in the turns on GPUs. The leader of the control plane writes it
// to a condition of the model's HTTPRoute. The next leader, the translator and the manager read it there.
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

// ConditionType names the HTTPRoute condition that stores a State. Its reason is the Phase, and its message is the rest as JSON.
const ConditionType = "gangway.dev/Turn"

// With these reasons of the condition Asleep, the manager tells the control plane about an awake model with yieldSeconds.
const (
	// ReasonCannotYield says that the manager would not let the model sleep now, as during a rollout.
	ReasonCannotYield = "CannotGiveWay"
	// ReasonLacksCapacity says that no replica has nodes, because the scheduler, a queue or a quota refuses the Pods.
	ReasonLacksCapacity = "NoRoom"
	// ReasonFailedToStart says that no replica serves, and that the model has failed to start twice or has missed its deadline
	// for progress. The message is the cause.
	ReasonFailedToStart = "FailedToStart"
)

// StartupProblem returns the condition Asleep of a model if it has ReasonLacksCapacity or ReasonFailedToStart, or else an empty condition.
func StartupProblem(conditions []metav1.Condition) metav1.Condition {
	for _, c := range conditions {
		if c.Type == workloadv1alpha1.ConditionAsleep && (c.Reason == ReasonLacksCapacity || c.Reason == ReasonFailedToStart) {
			return c
		}
	}
	return metav1.Condition{}
}

// FreesCapacity reports whether a rollout or a recovery is stopping the last Pods of a model, whose new Pods will need that room.
func FreesCapacity(status *workloadv1alpha1.TurnStatus) bool {
	return status != nil && status.Start != nil && status.Start.FreesRoom && status.Start.Failure == ""
}

// ReasonSpare is the reason of a route's condition gangway.dev/Idle, which is then False, while the model is awake and has had no
// request for yieldSeconds. It decides nothing, and lets kubectl gangway gpus show the model as idle.
const ReasonSpare = "Spare"

// Phase is a step in the turns.
type Phase string

// The phases.
const (
	// None: the model is awake, or sleeps after idleSeconds.
	None Phase = ""
	// Asked: the model is awake, and its data planes are asked to hold new requests so that it can give way.
	Asked Phase = "Asked"
	// Yielded: the model sleeps, and has made room for another.
	Yielded Phase = "GaveWay"
	// Waiting: the model sleeps although requests wait for it, because other models keep the GPUs.
	Waiting Phase = "Waiting"
	// Next: the model still sleeps, and has room as soon as the Pods of other models have stopped.
	Next Phase = "Next"
	// Activated: the model is awake, and none of its replicas is scheduled yet.
	Activated Phase = "Woken"
	// Unneeded: the model sleeps, because it was not scheduled and no request waited for it.
	Unneeded Phase = "Unneeded"
)

// BuffersRequests reports whether data planes hold the new requests of the model, even if it still has servers.
func (p Phase) BuffersRequests() bool { return p == Asked || p == Yielded || p == Waiting || p == Next }

// State is the stored state of a model.
type State struct {
	Phase Phase `json:"-"`
	// Began is when the Phase began.
	Began time.Time `json:"began,omitzero"`
	// WaitsSince is the model's place in the line. It is zero while no request waits.
	WaitsSince time.Time `json:"waitsSince,omitzero"`
	// Submitted is when the manager was told to create Pods in a Kueue queue. It is set only while the model is Waiting or Next.
	Submitted time.Time `json:"submitted,omitzero"`
	// OthersYieldedAt is when other models gave way for it during this wait.
	OthersYieldedAt time.Time `json:"helped,omitzero"`
	// For is the WaitsSince of the model for which it is Asked or gave way. That model is not named, since it can be of another
	// namespace.
	For time.Time `json:"for,omitzero"`
	// Withholds tells the manager to withhold the additional replicas that have no nodes, and to postpone moves, so that they do
	// not take the capacity of another model's first replica.
	Withholds bool `json:"withholds,omitzero"`
	// StandbyNeeded is when a waiting model claimed the capacity of this model's standby replicas. It tells the manager to delete
	// those replicas, and stays set until they are gone.
	StandbyNeeded time.Time `json:"standbyNeeded,omitzero"`
	// ExcludedNodes lists the nodes that the model's new Pods must not use, because it has failed to start there. It is set only
	// until the model's first replica is scheduled. The names are separated by commas, so that a State stays comparable.
	ExcludedNodes string `json:"excludedNodes,omitzero"`
	// Failure stays until the model has served, or its Pods are edited.
	Failure Failure `json:"failure,omitzero"`
	// Cause is why the model is Waiting or, if it is Unneeded, why it was Waiting when its last request ended.
	Cause Cause `json:"cause,omitzero"`
	// Pause is set only while the model is Asked.
	Pause Pause `json:"paused,omitzero"`
	// Idleness is kept until the model scales to zero.
	Idleness Idleness `json:"idleness,omitzero"`
}

// LastingWait is the Retry-After for a Cause that IsLasting. OpenAI's and Anthropic's SDKs ignore a longer one.
const LastingWait = time.Minute

// Cause explains why a model does not get its GPUs.
type Cause struct {
	// Text is for people. It never names a model in another namespace.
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
	// BufferedSince is when the first request arrived after that.
	BufferedSince time.Time `json:"bufferedSince,omitzero"`
}

// Idleness records when a running model was last idle while another model waited for its GPUs.
type Idleness struct {
	At time.Time `json:"at,omitzero"`
	// IgnoredUntil is set after a model has stayed busy while others were paused. Idle periods that begin earlier do not count.
	IgnoredUntil time.Time `json:"ignoredUntil,omitzero"`
}

// Failure is a turn in which a model did not start.
type Failure struct {
	Cause string `json:"cause"`
	// IsQuota is true if the model never tried to start, because Kueue did not admit it.
	IsQuota bool `json:"quota,omitzero"`
	// Template identifies the spec of the Pods that have failed.
	Template string `json:"template"`
	// Pause is how long nobody gives way for the model. Until is the end of the pause. The first later request clears Until.
	Pause time.Duration `json:"pause"`
	Until time.Time     `json:"until,omitzero"`
	// NextExclusion applies instead of Until to a swap that moves the model off its failing nodes. The first such swap is not delayed.
	NextExclusion time.Time `json:"nextExclusion,omitzero"`
}

// HashOfTemplate returns the Template of a Failure. For a ModelServing, the template is the hashes of its roles.
func HashOfTemplate(template any) string {
	data, _ := json.Marshal(template) // All of it was decoded from JSON.
	hash := sha256.Sum256(data)
	return hex.EncodeToString(hash[:5])
}

// IsBackingOff reports whether requests wait for a model because its last turn has failed.
func (t State) IsBackingOff() bool {
	return (t.Phase == Yielded || t.Phase == Waiting) && !t.Failure.Until.IsZero() && t.ExcludedNodes == ""
}

// ReleasesStandby reports whether the manager must delete the model's standby replicas.
func (t State) ReleasesStandby() bool { return !t.StandbyNeeded.IsZero() }

// Excluded returns ExcludedNodes as a list.
func (t State) Excluded() []string {
	return strings.FieldsFunc(t.ExcludedNodes, func(r rune) bool { return r == ',' })
}

// reasonNone stands for the phase None, because a condition must have a reason.
const reasonNone = "None"

// Condition returns nil if there is nothing to store.
func (t State) Condition() *metav1.Condition {
	if t == (State{}) {
		return nil
	}
	message, _ := json.Marshal(t) // Only a time can fail, and these times were read from a clock or from the same format.
	return &metav1.Condition{Type: ConditionType, Status: metav1.ConditionTrue, Reason: cmp.Or(string(t.Phase), reasonNone), Message: string(message)}
}

// Read returns the State in the conditions of a route's parent.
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

// Of returns the State of the model whose own route this is. Such a route has one parent.
func Of(route *gatewayv1.HTTPRoute) State {
	for _, parent := range route.Status.Parents {
		if t := Read(parent.Conditions); t != (State{}) {
			return t
		}
	}
	return State{}
}
