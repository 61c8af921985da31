package preview

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/agext/levenshtein"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	// maxTypos is the number of wrong letters up to which a group or kind counts as a misspelling of Gangway's.
	maxTypos = 2
	// maxNameLength is the longest valid name of an API group. Longer names are compared only that far.
	maxNameLength = 253
	// maxMisspelt is the number of objects that an error names.
	maxMisspelt = 5
)

// knownKinds are the kinds of Gangway's CRDs.
var knownKinds = append([]schema.GroupVersionKind{modelServingKind, vllmServiceKind, gangwayv1alpha1.GroupVersion.WithKind("RoleScalingAdapter")}, gatewayKinds...)

// gatewayKinds are recognized by their group alone: Service is near AIService, and other projects have the same names.
var gatewayKinds = []schema.GroupVersionKind{
	gangwayv1alpha1.GroupVersion.WithKind("AIService"),
	gangwayv1alpha1.GroupVersion.WithKind("BackendLBPolicy"),
	autoscalerKind,
	gangwayv1alpha1.GroupVersion.WithKind("TokenPolicy"),
	gangwayv1alpha1.GroupVersion.WithKind("WasmPlugin"),
}

// kthenaKinds share the API group of ModelServing.
var kthenaKinds = []string{"AutoscalingPolicy", "AutoscalingPolicyBinding", "ModelBooster"}

// checkKinds returns an error for the objects that are meant for Gangway and have no kind or apiVersion of it.
// kubectl apply would fail for them, so they must not be skipped like the objects of other APIs.
func checkKinds(all []*unstructured.Unstructured) error {
	var messages []string
	for _, obj := range all {
		if meant, misspelt := meantKind(obj); misspelt {
			messages = append(messages, describeMisspelling(obj, meant))
		}
	}
	if len(messages) == 0 {
		return nil
	}
	return errors.New(strings.Join(words.Limit(messages, maxMisspelt, "and %d more"), "; "))
}

// meantKind returns the known kind that is nearest to that of an object, and whether the object misspells it.
func meantKind(obj *unstructured.Unstructured) (meant schema.GroupVersionKind, misspelt bool) {
	// GroupVersionKind is empty for a malformed apiVersion, and takes a group without a version for a version.
	group, _, _ := strings.Cut(obj.GetAPIVersion(), "/")
	kind := obj.GetKind()
	if slices.Contains(knownKinds, obj.GroupVersionKind()) || group == modelServingKind.Group && slices.Contains(kthenaKinds, kind) {
		return meant, false
	}
	candidates := slices.DeleteFunc(slices.Clone(knownKinds), func(k schema.GroupVersionKind) bool {
		if slices.Contains(gatewayKinds, k) {
			return typos(group, k.Group) > maxTypos
		}
		// A kind that is only similar can be that of another project, such as LLMService.
		similar := typos(kind, k.Kind) <= maxTypos && (!strings.Contains(group, ".") || domain(group) == domain(k.Group))
		return !similar && !strings.EqualFold(kind, k.Kind) && typos(group, k.Group) > maxTypos
	})
	if len(candidates) == 0 {
		return meant, false
	}
	return slices.MinFunc(candidates, func(a, b schema.GroupVersionKind) int {
		return cmp.Compare(typos(kind, a.Kind), typos(kind, b.Kind))
	}), true
}

func typos(name, known string) int {
	return levenshtein.Distance(strings.ToLower(name[:min(len(name), maxNameLength)]), strings.ToLower(known), nil)
}

// domain returns the last two labels of an API group.
func domain(group string) string {
	labels := strings.Split(group, ".")
	return strings.Join(labels[max(0, len(labels)-2):], ".")
}

func describeMisspelling(obj *unstructured.Unstructured, meant schema.GroupVersionKind) string {
	var wrong, right []string
	if obj.GetKind() != meant.Kind {
		wrong, right = append(wrong, fmt.Sprintf("the kind %q", obj.GetKind())), append(right, meant.Kind)
	}
	if version := meant.GroupVersion().String(); obj.GetAPIVersion() != version {
		wrong, right = append(wrong, fmt.Sprintf("the apiVersion %q", obj.GetAPIVersion())), append(right, version)
	}
	subject := "object"
	if obj.GetKind() == meant.Kind {
		subject = meant.Kind
	}
	return fmt.Sprintf("%s %q has %s, which Gangway does not support: use %s", subject, obj.GetName(), strings.Join(wrong, " and "), strings.Join(right, " and "))
}
