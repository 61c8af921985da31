package targets

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
)

// decision is the result for one of a policy's targetRefs on one Gateway.
type decision struct {
	action action
	// on is the target that the policy applies to, or whose routes fail closed.
	on target
	// problem explains why the policy does not apply, or does not apply on all listeners.
	problem report.Problem
	// isDetached is true if the policy is an access policy and the listener that it targets does not exist.
	isDetached bool
}

type action int

const (
	// ignore means that this kind of policy does not support the target's kind.
	ignore action = iota
	// skip means that the target is served without the policy.
	skip
	// apply means that the target gets the policy's effects.
	apply
	// closeRoutes means that all requests for the target get status 503, because the target must not be served without
	// the policy.
	closeRoutes
)

// decide returns the decision for the targetRef at index on one Gateway. It checks the rules in order, and the first
// rule that matches wins.
func (j *analyzer) decide(p *subject, index int, gateway types.NamespacedName, result *policy.Result) decision {
	ref := p.refs[index]
	problem := func(reason gatewayv1.PolicyConditionReason, format string, args ...any) report.Problem {
		return report.Newf(reason, format, args...).At(fmt.Sprintf("spec.targetRefs[%d]", index))
	}

	if !ref.isSupported && p.kind.IsStandard {
		return decision{action: ignore} // Another controller may support this kind of target.
	}
	if !ref.isSupported {
		return decision{action: ignore, problem: problem(gatewayv1.PolicyReasonInvalid,
			"the kind %s of the group %q is not supported; use one of %v with its group", ref.Kind, ref.group, p.kind.Targets)}
	}

	if what, exists := j.findSection(ref.target); !exists {
		missing := problem(gatewayv1.PolicyReasonTargetNotFound,
			"%s %s has no %s with the name %q; correct or remove sectionName", ref.Kind, ref.Name, what, ref.section)
		if result.IsAccessPolicy {
			return j.decideMissingSection(p, ref.target, missing)
		}
		return decision{action: skip, problem: missing}
	}

	// A policy that loses a conflict is skipped, even if it is an access policy. The target fails closed in only two
	// cases: the loser is private (it admits only specific clients), or the loser authenticates clients and the winner
	// does not.
	if winner, loses := j.displacedBy(p, ref.target); loses {
		fix := tokenpolicycheck.ConflictFix(j.oldestOn(p, ref.target), p.Object)
		conflict := problem(gatewayv1.PolicyReasonConflicted, "%s %s takes precedence for the same target; %s", winner.Kind, winner.Name, fix)
		if result.IsPrivate || result.Authenticates && !j.resultOf(objectOnGateway{gateway, winner}).Authenticates {
			return decision{action: closeRoutes, on: ref.target, problem: conflict}
		}
		return decision{action: skip, problem: conflict}
	}

	if result.Invalid.Found() && result.IsAccessPolicy {
		return decision{action: closeRoutes, on: ref.target, problem: result.Invalid}
	}
	if result.IsPrivate {
		if l := j.listenerWithoutAuthentication(p.name.Kind, ref.target, gateway); l != nil {
			return decision{action: apply, on: ref.target, problem: problem(reasonNoAuthentication,
				"%s. Until then, its routes respond with status 503 there", describeNoAuthentication(l))}
		}
	}
	// An invalid policy that is not an access policy still occupies its target, but has no filters.
	return decision{action: apply, on: ref.target}
}

// displacedBy reports whether p loses a conflict on a target, and returns the winner: the oldest policy of the same
// kind, even if that policy is invalid. WasmPlugins never displace each other, so all of them apply.
func (j *analyzer) displacedBy(p *subject, t target) (winner objectindex.Ref, loses bool) {
	oldest := j.oldestOn(p, t)
	return objectindex.Ref{Kind: p.name.Kind, NamespacedName: objectindex.NameOf(oldest)}, policies.Displaces(oldest, p.Object)
}

func (j *analyzer) oldestOn(p *subject, t target) metav1.Object {
	return j.contenders.Get(kindOnTarget{p.name.Kind, t})[0]
}

// decideMissingSection returns the decision for an access policy whose target rule or listener does not exist. The
// section may have been renamed, and must then not be served without the policy.
func (j *analyzer) decideMissingSection(p *subject, t target, missing report.Problem) decision {
	if !hasListeners(t.Ref) {
		// The policy could be meant for any rule of the route, because an older CRD drops rule names. All rules
		// therefore fail closed.
		return decision{action: closeRoutes, on: t.wholeObject(), problem: missing}
	}
	parent := j.parentNamed(t.Ref)
	// The objects do not show which of several listeners was renamed, so a listener fails closed only if it is the sole
	// candidate.
	hasOtherProtocol := slices.ContainsFunc(parent.Listeners, func(l *listeners.Listener) bool { return l.Name == t.section })
	candidates := slices.DeleteFunc(slices.Clone(parent.Listeners), func(l *listeners.Listener) bool { return !l.IsHTTP() })
	if len(candidates) == 1 && !hasOtherProtocol {
		only := target{t.Ref, candidates[0].Name}
		if isCovered := p.names(only) || p.names(t.wholeObject()); !isCovered {
			return decision{action: closeRoutes, on: only, problem: missing, isDetached: true}
		}
	}
	missing.Message += ". The policy does not apply to listeners that it does not target"
	return decision{action: skip, problem: missing, isDetached: true}
}

// reported returns the decision's problem for the status. If routes fail closed, the message says so.
func (d decision) reported() report.Problem {
	if d.action == closeRoutes {
		d.problem.Message += ". Until then, its routes respond with status 503"
	}
	return d.problem
}
