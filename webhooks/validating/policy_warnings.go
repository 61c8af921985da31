package validating

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

var (
	warnPolicyTarget = newRule(Rule{
		ID: "policy-target", Effect: Warns, Field: "spec.targetRefs[] (policies), spec.scaleTargetRef (ModelAutoscaler)",
		Requirement: "this object has no effect without its target",
		Example:     "name: caht",
		Fix:         "create it, or correct the name",
	})
	warnPolicyConflict = newRule(Rule{
		ID: "policy-conflict", Effect: Warns, Field: "spec.targetRefs[] (policies)",
		Requirement: "only one policy of each kind applies to a target",
		Example:     "two BackendLBPolicies for the same backend",
		Fix:         tokenpolicycheck.Merge,
	})
	warnAutoscalerConflict = newRule(Rule{
		ID: "autoscaler-conflict", Effect: Warns, Field: "spec.scaleTargetRef (ModelAutoscaler)",
		Requirement: "only one autoscaler can scale a model or a role",
		Example:     "an HPA for the same model",
		Fix:         "delete one of the two",
	})
)

// PolicyState holds the objects in its namespace that a policy or a ModelAutoscaler is checked against. Objects that
// could not be read are omitted, and do not cause warnings.
type PolicyState struct {
	// Targets maps an index in spec.targetRefs to the target that was read. A ModelAutoscaler's spec.scaleTargetRef has
	// index 0.
	Targets map[int]PolicyTarget
	// Others are the other policies of the same kind or, for a ModelAutoscaler, the ModelAutoscalers over which it
	// takes precedence.
	Others []metav1.Object
	// Rival describes the competing autoscaler that takes precedence over this ModelAutoscaler. It is empty if there is
	// none.
	Rival string
	// Balancing is the BackendLBPolicy that applies to the model that a ModelAutoscaler scales, or nil if there is
	// none.
	Balancing *gangwayv1alpha1.BackendLBPolicy
}

// PolicyTarget holds the objects that a policy's target reference resolves to. Both fields are nil if the target does
// not exist.
type PolicyTarget struct {
	// Object is the object that the reference names, or nil if that object does not exist.
	Object metav1.Object
	// Model is the ModelServing or VLLMService that is the target or owns it. It can be set while Object is nil,
	// because the model's Service and HTTPRoute may not exist yet, as when one file contains both a model and its
	// policies.
	Model metav1.Object
}

// Policy returns the warnings for a policy, an AIService or a ModelAutoscaler. The rules that reject these objects are
// in their CRDs.
func Policy(policy metav1.Object, s PolicyState) []Warning {
	var warnings []Warning
	for i, ref := range policies.TargetsOf(policy) {
		path := field.NewPath("spec", "targetRefs").Index(i)
		target, wasRead := s.Targets[i]
		if wasRead {
			warnings = append(warnings, missingTargetWarnings(ref, target, path)...)
		}
		warnings = append(warnings, policyConflictWarnings(policy, s.Others, equivalentTargets(ref, target), path)...)
	}
	switch p := policy.(type) {
	case *gangwayv1alpha1.AIService:
		warnings = append(warnings, aiServiceWarnings(p)...)
	case *gangwayv1alpha1.TokenPolicy:
		warnings = append(warnings, tokenPolicyWarnings(p)...)
	case *gangwayv1alpha1.ModelAutoscaler:
		warnings = append(warnings, autoscalerWarnings(p, s)...)
		warnings = append(warnings, autoscalerSizeWarnings(p, s)...)
	case *gangwayv1alpha1.BackendLBPolicy:
		warnings = append(warnings, balancingSizeWarnings(p, s)...)
	}
	return warnings
}

func missingTargetWarnings(ref policies.Target, target PolicyTarget, path *field.Path) []Warning {
	if target == (PolicyTarget{}) && strings.Contains(ref.Name, "/") {
		return []Warning{warnPolicyTarget.warn(path, "%q is not a valid %s name: use only the name, "+
			"and create this object in its target's namespace", clip(ref.Name), ref.Kind)}
	}
	if target == (PolicyTarget{}) {
		return []Warning{warnPolicyTarget.warn(path, "%s %q does not exist in this namespace: %s", ref.Kind, clip(ref.Name), warnPolicyTarget.Fix)}
	}
	noun, sections := sectionsOf(target.Object)
	if ref.Section == "" || noun == "" || slices.Contains(sections, gatewayv1.SectionName(ref.Section)) {
		return nil
	}
	return []Warning{warnPolicyTarget.warn(path.Child("sectionName"),
		"%s %q has no %s %q: correct or remove sectionName", ref.Kind, clip(ref.Name), noun, clip(ref.Section))}
}

// sectionsOf returns the names that a sectionName can select in the target, and the noun for such a section, such as
// "rule" or "port".
func sectionsOf(target metav1.Object) (noun string, sections []gatewayv1.SectionName) {
	addListener := func(name gatewayv1.SectionName, protocol gatewayv1.ProtocolType) {
		noun = "HTTP or HTTPS listener"
		if protocol == gatewayv1.HTTPProtocolType || protocol == gatewayv1.HTTPSProtocolType {
			sections = append(sections, name)
		}
	}
	switch t := target.(type) {
	case *gatewayv1.Gateway:
		for _, l := range t.Spec.Listeners {
			addListener(l.Name, l.Protocol)
		}
	case *gatewayv1.ListenerSet:
		for _, l := range t.Spec.Listeners {
			addListener(l.Name, l.Protocol)
		}
	case *gatewayv1.HTTPRoute:
		noun = "rule"
		for _, rule := range t.Spec.Rules {
			sections = append(sections, ptr.Deref(rule.Name, ""))
		}
	case *gatewayv1.GRPCRoute:
		noun = "rule"
		for _, rule := range t.Spec.Rules {
			sections = append(sections, ptr.Deref(rule.Name, ""))
		}
	case *corev1.Service:
		noun = "port"
		for _, port := range t.Spec.Ports {
			sections = append(sections, gatewayv1.SectionName(port.Name))
		}
	}
	return noun, sections
}

// equivalentTargets returns all target references that select the same object as ref, the most specific first. For
// example, a policy can target either a model or its Service.
func equivalentTargets(ref policies.Target, target PolicyTarget) []policies.Target {
	model := modelinfo.Of(target.Model)
	// A ModelServing gets a Service with its own name only if it has a gatewayRef.
	hasService := model.GatewayRef != nil || model.ID.Kind == modelinfo.VLLMService
	if backend := policies.BackendTargets(model.ID); hasService && slices.Contains(backend, ref) {
		return backend
	}
	return []policies.Target{ref}
}

// policyConflictWarnings warns if another policy of the same kind has the same target. It warns even if the applied
// policy wins the conflict, because the user would not otherwise notice that the other policy stops applying.
func policyConflictWarnings(policy metav1.Object, others []metav1.Object, targets []policies.Target, path *field.Path) []Warning {
	other := policies.InForce(others, targets...)
	if other == nil || !policies.Conflict(policy, other) {
		return nil
	}
	kind, _ := policies.Read(policy)
	winner, loser := policy, other
	if policies.InForce([]metav1.Object{policy, other}, targets...) == other {
		winner, loser = other, policy
	}
	consequence := "has no effect there"
	if authenticates(loser) && !authenticates(winner) {
		consequence = "cannot validate API keys, so all requests receive a 503 response"
	}
	return []Warning{warnPolicyConflict.warn(path, "%s %q takes precedence, so %q %s: %s",
		kind.Name, clip(winner.GetName()), clip(loser.GetName()), consequence, tokenpolicycheck.ConflictFix(winner, loser))}
}

func authenticates(policy metav1.Object) bool {
	p, ok := policy.(*gangwayv1alpha1.TokenPolicy)
	return ok && policies.Authenticates(&p.Spec)
}

func autoscalerWarnings(a *gangwayv1alpha1.ModelAutoscaler, s PolicyState) (warnings []Warning) {
	path, ref := field.NewPath("spec", "scaleTargetRef"), a.Spec.ScaleTargetRef
	if target, wasRead := s.Targets[0]; wasRead {
		warnings = missingTargetWarnings(policies.Target{Kind: ref.Kind, Name: ref.Name}, target, path)
	}
	if s.Rival != "" {
		return append(warnings, warnAutoscalerConflict.warn(path, "%s, so this one has no effect: %s", s.Rival, warnAutoscalerConflict.Fix))
	}
	for _, other := range s.Others {
		warnings = append(warnings, warnAutoscalerConflict.warn(path,
			"this one takes precedence, so ModelAutoscaler %q has no effect: %s", clip(other.GetName()), warnAutoscalerConflict.Fix))
	}
	return warnings
}
