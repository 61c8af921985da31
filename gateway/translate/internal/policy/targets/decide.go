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

// decision is what becomes of one targetRef of a policy on one Gateway.
type decision struct {
	action action
	// on is the target that the policy applies to, or whose routes it closes.
	on target
	// problem is why the policy does not apply, or not on all listeners.
	problem report.Problem
	// isDetached: the policy is a guard, and its listener does not exist.
	isDetached bool
}

type action int

const (
	// ignore: the target is none that the kind can have.
	ignore action = iota
	// skip: the target is served without the policy.
	skip
	// apply: the target gets the effects of the policy.
	apply
	// closeRoutes: all requests for the target get status 503, because it must not be served without the policy.
	closeRoutes
)

// decide has the rules for one targetRef, in their order.
func (j *analyzer) decide(p *subject, index int, gateway types.NamespacedName, result *policy.Result) decision {
	ref := p.refs[index]
	problem := func(reason gatewayv1.PolicyConditionReason, format string, args ...any) report.Problem {
		return report.Newf(reason, format, args...).At(fmt.Sprintf("spec.targetRefs[%d]", index))
	}

	if !ref.isSupported && p.kind.IsStandard {
		return decision{action: ignore} // Another controller may support it.
	}
	if !ref.isSupported {
		return decision{action: ignore, problem: problem(gatewayv1.PolicyReasonInvalid,
			"the kind %s of the group %q is not supported; use one of %v with its group", ref.Kind, ref.group, p.kind.Targets)}
	}

	if what, exists := j.findSection(ref.target); !exists {
		missing := problem(gatewayv1.PolicyReasonTargetNotFound,
			"%s %s has no %s with the name %q; correct or remove sectionName", ref.Kind, ref.Name, what, ref.section)
		if result.IsAccessPolicy {
			return j.guardWithoutSection(p, ref.target, missing)
		}
		return decision{action: skip, problem: missing}
	}

	// The loser of a conflict is skipped, even a guard. The target is closed only if the loser is private, or has keys and the
	// winner has none.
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
	// An invalid policy that is no guard keeps its place, but has no filters.
	return decision{action: apply, on: ref.target}
}

// displacedBy returns the policy that applies to a target in the place of p: the oldest one of its kind, even if that is invalid.
// WasmPlugins displace nothing, so all of them apply.
func (j *analyzer) displacedBy(p *subject, t target) (winner objectindex.Ref, loses bool) {
	oldest := j.oldestOn(p, t)
	return objectindex.Ref{Kind: p.name.Kind, NamespacedName: objectindex.NameOf(oldest)}, policies.Displaces(oldest, p.Object)
}

func (j *analyzer) oldestOn(p *subject, t target) metav1.Object {
	return j.contenders.Get(kindOnTarget{p.name.Kind, t})[0]
}

// guardWithoutSection decides about a guard whose rule or listener does not exist. It may have been renamed, and must then not
// be served without the guard.
func (j *analyzer) guardWithoutSection(p *subject, t target, missing report.Problem) decision {
	if !hasListeners(t.Ref) {
		// Any rule of the route can be meant, so all are closed: an older CRD drops the names of rules.
		return decision{action: closeRoutes, on: t.wholeObject(), problem: missing}
	}
	parent := j.parentNamed(t.Ref)
	// The objects do not show which of several listeners was renamed, so one is closed only if no other can be meant.
	hasOtherProtocol := slices.ContainsFunc(parent.Listeners, func(l *listeners.Listener) bool { return l.Name == t.section })
	candidates := slices.DeleteFunc(slices.Clone(parent.Listeners), func(l *listeners.Listener) bool { return !l.IsHTTP() })
	if len(candidates) == 1 && !hasOtherProtocol {
		only := target{t.Ref, candidates[0].Name}
		if isGuarded := p.names(only) || p.names(t.wholeObject()); !isGuarded {
			return decision{action: closeRoutes, on: only, problem: missing, isDetached: true}
		}
	}
	missing.Message += ". The policy does not apply to listeners that it does not target"
	return decision{action: skip, problem: missing, isDetached: true}
}

// reported returns the problem with its consequence.
func (d decision) reported() report.Problem {
	if d.action == closeRoutes {
		d.problem.Message += ". Until then, its routes respond with status 503"
	}
	return d.problem
}
