package scaling

import (
	"fmt"
	"strings"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/autoscale"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

const fromSpec = "spec.targetRequests"

// requestTarget is the number of requests for each replica: spec.targetRequests, or its default.
type requestTarget struct {
	// requests is 0 while it is not known. source says where it comes from.
	requests int
	source   string
	// replica is how many sequences a replica runs at once.
	replica demand.Size
}

// goalOf keeps the default that the status has while there is no news of the size. A missing data plane could be the one
// that has measured it. While no replica serves, as when the model sleeps or wakes, only flags are known. But a model that
// sleeps has no traffic that a measurement could hold for, and must not wake with the replicas of its last job. So it
// has a guess, until the flags of its new Pods are known.
func goalOf(a *gangwayv1alpha1.ModelAutoscaler, replica demand.Size, seen autoscale.Observation) requestTarget {
	hasStoredDefault := a.Status.TargetRequests > 0 && a.Status.TargetRequestsSource != fromSpec
	storedIs := func(o demand.Origin) bool { return strings.HasSuffix(a.Status.TargetRequestsSource, o.Describe()) }
	hasNews := replica.Slots > 0 && seen.Complete && seen.Serving > 0
	improvesOnGuess := storedIs(demand.Assumed) && replica.IsKnown()
	// A measurement above the guess has found a large GPU, which the model will have again.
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
	return fmt.Sprintf("the %d slots of a replica, %s", size.Slots, size.Origin.Describe())
}

// applyTo sets the Target of a Policy. Without a number, the Policy keeps the replicas, as far as its limits allow.
func (g requestTarget) applyTo(p autoscale.Policy, replicas int) autoscale.Policy {
	p.Target = g.requests
	if g.requests == 0 {
		kept := min(max(replicas, p.Min), p.Max)
		p.Min, p.Max, p.Target = kept, kept, demand.MaxSlots
	}
	return p
}

// whyUnknown returns the state of an autoscaler that has no number.
func (g requestTarget) whyUnknown() *readyCondition {
	if g.replica.Origin == demand.Assumed {
		return failing(gangwayv1alpha1.ReasonSizeUnknown,
			"not scaling, because neither a flag nor the engine reports how many concurrent requests a replica can run: set spec.targetRequests")
	}
	return following(gangwayv1alpha1.ReasonSizeUnknown, "not scaling until a proxy Pod finds out how many concurrent requests a server can run")
}

func (g requestTarget) exceedsSlots() bool {
	return g.replica.IsKnown() && g.requests > g.replica.Slots
}

// requestsWait reports whether some do, in the Gateway's queue or in the engines.
func (p pass) requestsWait() bool {
	overfillEngines := p.goal.replica.IsKnown() && p.seen.Open > p.serving*p.goal.replica.Slots
	return p.seen.Waiting > 0 || overfillEngines
}

// whyRequestsWait returns the state of an autoscaler whose number says that there are enough replicas, although requests wait.
func (g requestTarget) whyRequestsWait() *readyCondition {
	if g.exceedsSlots() {
		return following(gangwayv1alpha1.ReasonRequestsWait, "requests are queued because the target of %d is more than %s: remove or lower spec.targetRequests",
			g.requests, describeReplica(g.replica))
	}
	return following(gangwayv1alpha1.ReasonRequestsWait,
		"requests are queued although there are fewer than %d per replica: check the servers and the queue's reserved slots, or set a lower spec.targetRequests", g.requests)
}
