package targets

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// reasonPolicyNotEnforced is the reason in the Closed condition of a model's route.
const reasonPolicyNotEnforced = "PolicyNotEnforced"

// ancestor returns one entry of a policy's status. problem is the first problem with the targets that the entry covers,
// if any.
func (j *analyzer) ancestor(p *subject, ref gatewayv1.ParentReference, gateway types.NamespacedName, problem report.Problem) gatewayv1.PolicyAncestorStatus {
	verdict, generation := j.resultOf(objectOnGateway{gateway, p.name}).StatusDetails, p.GetGeneration()
	var accepted metav1.Condition
	if refusal := cmp.Or(problem, verdict.Invalid); refusal.Found() {
		accepted = report.False(gatewayv1.PolicyConditionAccepted, refusal, generation)
	} else {
		accepted = report.True(gatewayv1.PolicyConditionAccepted, report.New(gatewayv1.PolicyReasonAccepted, "The "+p.name.Kind+" is accepted"), generation)
		if verdict.Note != "" {
			accepted.Message += ". " + verdict.Note
		}
	}
	all := append([]metav1.Condition{accepted, report.ResolvedRefs(verdict.Unresolved, generation)}, verdict.Ignored.Conditions(generation)...)
	if verdict.UsageAtRisk.Found() && accepted.Status == metav1.ConditionTrue {
		all = append(all, report.True(conditions.UsageAtRisk, verdict.UsageAtRisk, generation))
	}
	return gatewayv1.PolicyAncestorStatus{AncestorRef: ref, ControllerName: j.Controller, Conditions: all}
}

// notServed returns the problem to report for a target that no Gateway serves.
func (j *analyzer) notServed(p *subject, index int) report.Problem {
	if p.isOwnTarget {
		return report.Newf(gatewayv1.PolicyReasonTargetNotFound, "No route of a Gateway refers to the %s; add it to a route's backendRefs", p.name.Kind)
	}
	t := p.refs[index]
	return report.Newf(gatewayv1.PolicyReasonTargetNotFound,
		"spec.targetRefs[%d]: %s %s does not exist, or is not served by %s; create it, or correct the name. The policy applies as soon as it is served",
		index, t.Kind, t.NamespacedName, j.Controller)
}

// reference returns the target as an ancestor reference, for a status entry that has no Gateway to refer to.
func (r targetRef) reference() gatewayv1.ParentReference {
	ref := report.Gateway(r.NamespacedName)
	ref.Group, ref.Kind = new(r.group), new(gatewayv1.Kind(r.Kind))
	if r.section != "" {
		ref.SectionName = new(gatewayv1.SectionName(r.section))
	}
	return ref
}

// GatewayConditions returns the DetachedGuard condition if an access policy targets a listener of the Gateway that does
// not exist.
func (p *Policies) GatewayConditions(g *listeners.Gateway) []metav1.Condition {
	all := p.detached.Get(g.NamespacedName)
	if len(all) == 0 {
		return nil
	}
	first := all[0]
	return []metav1.Condition{report.True(conditions.DetachedGuard, report.Newf(gatewayv1.PolicyReasonTargetNotFound,
		"%s %s: %s (1 of %d)", first.policy.Kind, first.policy.NamespacedName, first.message, len(all)), g.Generation)}
}

// ModelConditions returns the Closed condition for a model's route if a policy that cannot be enforced makes its
// requests fail. The manager does not read policies, and derives RouteReady from this condition.
func (p *Policies) ModelConditions(a *attachment.Attachment) []metav1.Condition {
	failure := p.failureOfModel(a)
	if failure == nil {
		return nil
	}
	// The problem can mention Secrets and URLs, so it is disclosed only within the policy's own namespace.
	detail := "ask its owner to check its status"
	if a.Route.Namespace == failure.Policy.Namespace {
		detail = failure.Problem
	}
	return []metav1.Condition{report.True(conditions.Closed, report.Newf(reasonPolicyNotEnforced,
		"all requests fail with status 503, because %s %s cannot be enforced: %s", failure.Policy.Kind, failure.Policy.NamespacedName, detail), a.Route.Generation)}
}

// failureOfModel returns the policy that makes a model's requests fail, or nil. It relies on a model's route having one
// listener, and on all of its rules having the same policies and backend.
func (p *Policies) failureOfModel(a *attachment.Attachment) *Failure {
	r := a.Route
	if len(a.Bindings) == 0 || len(r.Rules) == 0 {
		return nil
	}
	l := a.Bindings[0].AttachPoint
	if failure := p.ForRule(l, r.Ref, r.Rules[0].Section).Failure; failure != nil || len(r.Backends) == 0 {
		return failure
	}
	for _, e := range p.forBackend(l.Gateway, r.Backends[0]) {
		if e.failure != "" {
			return &Failure{e.policy, e.failure}
		}
	}
	return nil
}
