package diagnosis

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// addPolicies adds a finding for each policy that a user may expect to apply to the model, if the policy does not apply
// or has a broken reference.
func (a *Result) addPolicies(ctx context.Context, c client.Reader, m evidence.Model) error {
	model := routeInputOf(m)
	namespaces := []string{model.Owner.Namespace}
	if model.Ref != nil && model.Ref.Namespace != model.Owner.Namespace {
		namespaces = append(namespaces, model.Ref.Namespace)
	}
	for _, kind := range policies.Kinds {
		if kind.Name == gangwayv1alpha1.AIServiceKind {
			continue // An AIService has no targets.
		}
		for _, namespace := range namespaces {
			list := kind.NewList()
			switch err := c.List(ctx, list, client.InNamespace(namespace)); {
			case apierrors.IsForbidden(err), modelautoscalers.IsAbsent(err):
				continue // The RouteReady condition still names a policy that blocks the model.
			case err != nil:
				return fmt.Errorf("list %s: %w", kind.CRD, err)
			}
			a.addPoliciesOfKind(kind.Name, policies.Items(list), model)
		}
	}
	return nil
}

func routeInputOf(m evidence.Model) route.Input {
	in, _ := route.For(m.View().Object)
	return in
}

// nameFrom returns an object's name as seen from the given namespace: NAME if the object is in that namespace, and
// NAMESPACE/NAME otherwise.
func nameFrom(namespace string, o metav1.Object) string {
	if o.GetNamespace() == namespace {
		return o.GetName()
	}
	return o.GetNamespace() + "/" + o.GetName()
}

// addPoliciesOfKind adds findings for the policies that do not apply to the model as intended. all contains the
// policies of one kind in one namespace.
func (a *Result) addPoliciesOfKind(kind string, all []metav1.Object, model route.Input) {
	backend := policies.BackendTargets(modelinfo.NewID(model.Owner.Kind, model.Owner.Namespace, model.Owner.Name))
	inForce := policies.InForce(all, backend...)
	for _, p := range all {
		name, isLocal := nameFrom(model.Owner.Namespace, p), p.GetNamespace() == model.Owner.Namespace
		f := explain.Finding{Subject: kind, Names: []string{name}}
		isSamePolicy := func(other explain.Finding) bool { return other.Subject == kind && slices.Equal(other.Names, f.Names) }
		isForBackend := isLocal && hasAnyTarget(p, backend...)
		problem := problemOf(p)
		hasProblem := func(other explain.Finding) bool {
			return isSamePolicy(other) && slices.Contains(other.Why, problem.Message)
		}
		mayBeMistyped := isLocal && problem != nil && problem.Reason == string(gatewayv1.PolicyReasonTargetNotFound)
		switch {
		case isForBackend && p != inForce:
			// When a policy on a Service overrides a policy on the Service's model, the policies' status does not show
			// it, so report it here.
			f.State, f.Advice = "has no effect on this model", "merge the two policies, or delete one"
			f.Why = []string{fmt.Sprintf("%s %s takes precedence, and only one can apply to a model", kind, inForce.GetName())}
			a.Findings = append(slices.DeleteFunc(a.Findings, isSamePolicy), f)
		case problem == nil, slices.ContainsFunc(a.Findings, hasProblem): // The finding about its queue may already say so.
		case isForBackend, mayBeMistyped, isOnRoute(p, model):
			f.State, f.Why = stateOf(p, problem), []string{problem.Message}
			a.Findings = append(a.Findings, f)
		}
	}
}

func hasAnyTarget(policy metav1.Object, targets ...policies.Target) bool {
	return slices.ContainsFunc(policies.TargetsOf(policy), func(t policies.Target) bool { return slices.Contains(targets, t) })
}

// isOnRoute reports whether a policy targets the model's HTTPRoute or its Gateway. Any sectionName counts, because it
// may be mistyped.
func isOnRoute(policy metav1.Object, model route.Input) bool {
	if model.Ref == nil {
		return false
	}
	return policies.NamesPartOf(policy, policies.NewLevel("HTTPRoute", model.Owner.Namespace, names.HTTPRoute(model.Owner.Name), "")) ||
		policies.NamesPartOf(policy, policies.NewLevel("Gateway", model.Ref.Namespace, model.Ref.Name, ""))
}

// problemOf returns the policy's most important False condition, Accepted before ResolvedRefs, or nil if neither is
// False.
func problemOf(policy metav1.Object) *metav1.Condition {
	_, fields := policies.Read(policy)
	for _, t := range []gatewayv1.PolicyConditionType{gatewayv1.PolicyConditionAccepted, gatewayv1.BackendTLSPolicyConditionResolvedRefs} {
		for _, ancestor := range fields.Status.Ancestors {
			if c := meta.FindStatusCondition(ancestor.Conditions, string(t)); c != nil && c.Status == metav1.ConditionFalse {
				return c
			}
		}
	}
	return nil
}

func stateOf(policy metav1.Object, problem *metav1.Condition) string {
	switch {
	case problem.Type != string(gatewayv1.PolicyConditionAccepted):
		return "applies, but one of its references has a problem"
	case len(policies.TargetsOf(policy)) > 1:
		return "does not apply to all of its targets"
	}
	return "does not apply"
}
