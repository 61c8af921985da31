package scaling

import (
	"fmt"
	"strings"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/words"
)

const fromSpec = "spec.targetRequests"

// requestTarget is the number of concurrent requests per replica that the autoscaler aims for: spec.targetRequests, or
// its default.
type requestTarget struct {
	// The requests field is 0 while the target is not known. The source field says where its value comes from.
	requests int
	source   string
	// replica is how many sequences a replica runs at once.
	replica demand.Size
}

// goalOf returns an autoscaler's request target: spec.targetRequests, or else a default that is derived from the
// replica's size.
//
// It keeps the default that is stored in the status while there is no reliable new information about the size. A proxy
// Pod whose report is missing could be the Pod that measured the size. While no replica is serving, as when the model
// is scaled to zero or in a cold start, only the engine flags are known.
//
// However, a model that is scaled to zero has no traffic for which a measurement would be valid, and must not scale up
// to the replica count that its last batch job needed. So a measured default that is lower than the guessed default is
// replaced by the guess, until the flags of the model's new Pods are known.
func goalOf(a *gangwayv1alpha1.ModelAutoscaler, replica demand.Size, seen autoscale.Observation) requestTarget {
	hasStoredDefault := a.Status.TargetRequests > 0 && a.Status.TargetRequestsSource != fromSpec
	storedIs := func(o demand.Origin) bool { return strings.HasSuffix(a.Status.TargetRequestsSource, o.Describe()) }
	hasNews := replica.Slots > 0 && seen.Complete && seen.Serving > 0
	improvesOnGuess := storedIs(demand.Assumed) && replica.IsKnown()
	// A measurement above the guess is kept, because it indicates a large GPU, which the model will get again.
	mayBeOfJob := storedIs(demand.Measured) && int(a.Status.TargetRequests) < autoscale.DefaultTarget(demand.Guess)
	switch {
	case a.Spec.TargetRequests > 0:
		return requestTarget{int(a.Spec.TargetRequests), fromSpec, replica}
	case mayBeOfJob && seen.ScaledToZero:
		return defaultGoal(demand.Guess)
	case hasStoredDefault && !hasNews && !improvesOnGuess:
		return requestTarget{int(a.Status.TargetRequests), a.Status.TargetRequestsSource, replica}
	case replica.IsKnown():
		return defaultGoal(replica)
	default:
		return requestTarget{replica: replica}
	}
}

func defaultGoal(replica demand.Size) requestTarget {
	return requestTarget{autoscale.DefaultTarget(replica), "three quarters of " + describeReplica(replica), replica}
}

func describeReplica(size demand.Size) string {
	return fmt.Sprintf("the %s of a replica, %s", words.Count(size.Slots, "slot"), size.Origin.Describe())
}

// applyTo returns the Policy with its Target set. If the request target is not known, the returned Policy keeps the
// current replica count, within the Policy's limits.
func (t requestTarget) applyTo(p autoscale.Policy, replicas int) autoscale.Policy {
	p.Target = t.requests
	if t.requests == 0 {
		kept := min(max(replicas, p.Min), p.Max)
		p.Min, p.Max, p.Target = kept, kept, demand.MaxSlots
	}
	return p
}

// whyUnknown returns the Ready condition for an autoscaler whose request target is not known.
func (t requestTarget) whyUnknown() *readyCondition {
	if t.replica.Origin == demand.Assumed {
		return failing(gangwayv1alpha1.ReasonSizeUnknown,
			"not scaling, because neither a flag nor the engine reports how many concurrent requests a replica can run: set spec.targetRequests")
	}
	return following(gangwayv1alpha1.ReasonSizeUnknown, "not scaling until a proxy Pod finds out how many concurrent requests a server can run")
}

func (t requestTarget) exceedsSlots() bool {
	return t.replica.IsKnown() && t.requests > t.replica.Slots
}

// requestsWait reports whether any requests are waiting, either in the Gateway's queue or inside the engines.
func (p pass) requestsWait() bool {
	overfillEngines := p.goal.replica.IsKnown() && p.seen.Open > p.serving*p.goal.replica.Slots
	return p.seen.Waiting > 0 || overfillEngines
}

// whyRequestsWait returns the Ready condition for an autoscaler that has enough replicas according to its request
// target, although requests are waiting.
func (t requestTarget) whyRequestsWait() *readyCondition {
	if t.exceedsSlots() {
		return following(gangwayv1alpha1.ReasonRequestsWait, "requests are queued because the target of %d is more than %s: remove or lower spec.targetRequests",
			t.requests, describeReplica(t.replica))
	}
	return following(gangwayv1alpha1.ReasonRequestsWait,
		"requests are queued although there are fewer than %d per replica: check the servers and the queue's reserved slots, or set a lower spec.targetRequests", t.requests)
}
