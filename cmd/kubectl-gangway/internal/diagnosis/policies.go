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

// addPolicies names the policies that a user may take to be in force for the model, but that are not.
func (a *Result) addPolicies(ctx context.Context, c client.Reader, m evidence.Model) error {
	model := routeInputOf(m)
	namespaces := []string{model.Owner.Namespace}
	if model.Ref != nil && model.Ref.Namespace != model.Owner.Namespace {
		namespaces = append(namespaces, model.Ref.Namespace)
	}
	for _, kind := range policies.Kinds {
		if kind.Name == gangwayv1alpha1.AIServiceKind {
			continue // It has no targets.
		}
		for _, namespace := range namespaces {
			list := kind.NewList()
			switch err := c.List(ctx, list, client.InNamespace(namespace)); {
			case apierrors.IsForbidden(err), modelautoscalers.IsAbsent(err):
				continue // RouteReady still names a policy that closes the model.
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

// nameFrom returns the name of an object, with its namespace unless the reader is in the same.
func nameFrom(namespace string, o metav1.Object) string {
	if o.GetNamespace() == namespace {
		return o.GetName()
	}
	return o.GetNamespace() + "/" + o.GetName()
}

// addPoliciesOfKind gets the policies of one namespace.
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
			// The status does not show that the policy of a Service takes the place of that of its model.
			f.State, f.Advice = "has no effect on this model", "merge the two policies, or delete one"
			f.Why = []string{fmt.Sprintf("%s %s takes precedence, and only one can apply to a model", kind, inForce.GetName())}
			a.Findings = append(slices.DeleteFunc(a.Findings, isSamePolicy), f)
		case problem == nil, slices.ContainsFunc(a.Findings, hasProblem): // The finding on its queue can have it.
		case isForBackend, mayBeMistyped, isOnRoute(p, model):
			f.State, f.Why = stateOf(p, problem), []string{problem.Message}
			a.Findings = append(a.Findings, f)
		}
	}
}

func hasAnyTarget(policy metav1.Object, targets ...policies.Target) bool {
	return slices.ContainsFunc(policies.TargetsOf(policy), func(t policies.Target) bool { return slices.Contains(targets, t) })
}

// isOnRoute reports whether a policy names the HTTPRoute of a model or its Gateway. Any section counts, as it may be mistyped.
func isOnRoute(policy metav1.Object, model route.Input) bool {
	if model.Ref == nil {
		return false
	}
	return policies.NamesPartOf(policy, policies.NewLevel("HTTPRoute", model.Owner.Namespace, names.HTTPRoute(model.Owner.Name), "")) ||
		policies.NamesPartOf(policy, policies.NewLevel("Gateway", model.Ref.Namespace, model.Ref.Name, ""))
}

// problemOf returns the condition of a policy that is False and matters most, or nil.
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
