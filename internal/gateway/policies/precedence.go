package policies

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Target is an entry of a policy's spec.targetRefs, in a form that can be compared with ==.
type Target struct{ Group, Kind, Name, Section string }

// TargetsOf returns a policy's targets, in the order of its spec.targetRefs.
func TargetsOf(policy metav1.Object) []Target {
	_, fields := Read(policy)
	targets := make([]Target, len(fields.Targets))
	for i, ref := range fields.Targets {
		targets[i] = Target{string(ref.Group), string(ref.Kind), string(ref.Name), string(ptr.Deref(ref.SectionName, ""))}
	}
	return targets
}

// CompareAge orders objects by Gateway API precedence: oldest first, and then by namespace and name.
func CompareAge(a, b metav1.Object) int {
	if order := a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
}

// Displaces reports whether policy a takes precedence over policy b, assuming that they have the same kind and target.
// It is false for WasmPlugins, which do not conflict, because all of them apply.
func Displaces(a, b metav1.Object) bool {
	_, isPlugin := a.(*gangwayv1alpha1.WasmPlugin)
	return !isPlugin && CompareAge(a, b) < 0
}

// InForce returns the policy that applies to a set of targets, or nil if no policy names any of them. The policies in
// all must have the same kind and namespace. The targets are different ways to refer to the same thing, from most to
// least specific.
func InForce(all []metav1.Object, targets ...Target) metav1.Object {
	for _, target := range targets {
		var winner metav1.Object
		for _, p := range all {
			if slices.Contains(TargetsOf(p), target) && (winner == nil || Displaces(p, winner)) {
				winner = p
			}
		}
		if winner != nil {
			return winner
		}
	}
	return nil
}

// Conflict reports whether two policies of the same kind would conflict on a shared target, so that only one of them
// could apply.
func Conflict(a, b metav1.Object) bool { return Displaces(a, b) || Displaces(b, a) }

// BackendTargets returns the policy targets that refer to the backend of a model's gatewayRef, from most to least
// specific: the only port of its Service, that Service, and the model.
func BackendTargets(model modelinfo.ID) []Target {
	return []Target{
		{Kind: "Service", Name: model.Name, Section: "http"},
		{Kind: "Service", Name: model.Name},
		{Group: model.Group(), Kind: model.APIKind(), Name: model.Name},
	}
}
