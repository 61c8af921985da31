package translate

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// reasonPolicyNotEnforced is the reason of the condition Closed.
const reasonPolicyNotEnforced = "PolicyNotEnforced"

// policyFailure is a policy that makes all requests of a target fail.
type policyFailure struct {
	policy  PolicyName
	problem string
}

// addFailure keeps the first failure of a target, which is that of its oldest policy.
func (e *policyEffects) addFailure(t policyTarget, p *policy, problem policyProblem) {
	if e.failures == nil {
		e.failures = map[policyTarget]policyFailure{}
	}
	e.failures[t] = cmp.Or(e.failures[t], policyFailure{p.name, problem.message})
}

// reportClosed sets the condition Closed on the routes of models whose requests a policy fails, and removes it from the others.
// The manager reads no policies, and takes RouteReady from this condition.
func (x *translation) reportClosed() {
	found := map[RouteName]metav1.Condition{}
	if x.hasPolicyFailures() {
		for name, a := range x.attached {
			if failure, fails := x.failureOfModel(a); fails {
				found[name] = failure.conditionFor(a)
			}
		}
	}
	x.closed = x.moveCondition(reasonPolicyNotEnforced, x.closed, found)
}

// hasPolicyFailures spares the usual change of one route a visit to all others.
func (x *translation) hasPolicyFailures() bool {
	for _, g := range x.gateways {
		if len(g.effects.failures) > 0 {
			return true
		}
	}
	return false
}

// failureOfModel finds none for a route that a user has written. The route of a model has one listener, and its rules have
// the same policies and the same backend.
func (x *translation) failureOfModel(a *attachment) (policyFailure, bool) {
	if len(a.listeners) == 0 {
		return policyFailure{}, false
	}
	l, r := a.listeners[0], x.translated(a.routeObject)
	if len(r.routes) == 0 || !r.routes[0].ofModel {
		return policyFailure{}, false
	}
	effects := &l.parent.gateway.effects
	for _, t := range l.policyLevels(&r.routes[0]) {
		if failure, fails := effects.failures[t]; fails {
			return failure, true
		}
	}
	if len(r.backends) == 0 {
		return policyFailure{}, false
	}
	return effects.failureOfBackend(&r.backends[0])
}

// failureOfBackend passes over a policy whose place a more specific one of its kind has taken.
func (e *policyEffects) failureOfBackend(of *backend) (policyFailure, bool) {
	var applied []string
	for _, t := range of.policyTargets() {
		if failure, fails := e.failures[t]; fails && !slices.Contains(applied, failure.policy.Kind) {
			return failure, true
		}
		for _, effect := range e.backends[t] {
			applied = append(applied, effect.kind)
		}
	}
	return policyFailure{}, false
}

// conditionFor tells the problem only in the policy's own namespace, because it can name Secrets and URLs.
func (f policyFailure) conditionFor(r metav1.Object) metav1.Condition {
	detail := "ask its owner to look at its status"
	if r.GetNamespace() == f.policy.Namespace {
		detail = f.problem
	}
	return metav1.Condition{
		Type: conditions.Closed, Status: metav1.ConditionTrue, Reason: reasonPolicyNotEnforced, ObservedGeneration: r.GetGeneration(),
		Message: fmt.Sprintf("all requests get status 503, because %s %s cannot be enforced: %s", f.policy.Kind, f.policy.NamespacedName, detail),
	}
}
