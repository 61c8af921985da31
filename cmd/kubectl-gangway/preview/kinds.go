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
	// maxTypos is the largest edit distance at which an API group or kind counts as a misspelling of one of Gangway's.
	maxTypos = 2
	// maxNameLength is the maximum length of an API group name. Longer names are truncated before they are compared.
	maxNameLength = 253
	// maxMisspelt is the maximum number of misspelled objects that an error lists.
	maxMisspelt = 5
)

// knownKinds are the kinds of Gangway's CRDs.
var knownKinds = append([]schema.GroupVersionKind{modelServingKind, vllmServiceKind, gangwayv1alpha1.GroupVersion.WithKind("RoleScalingAdapter")}, gatewayKinds...)

// gatewayKinds are the kinds whose misspellings are detected by API group alone. Matching by kind would flag Service as
// a typo of AIService, and other projects use the same kind names.
var gatewayKinds = []schema.GroupVersionKind{
	gangwayv1alpha1.GroupVersion.WithKind("AIService"),
	gangwayv1alpha1.GroupVersion.WithKind("BackendLBPolicy"),
	autoscalerKind,
	gangwayv1alpha1.GroupVersion.WithKind("TokenPolicy"),
	gangwayv1alpha1.GroupVersion.WithKind("WasmPlugin"),
}

// kthenaKinds are Kthena's other kinds in ModelServing's API group. They are not reported as misspellings.
var kthenaKinds = []string{"AutoscalingPolicy", "AutoscalingPolicyBinding", "ModelBooster"}

// checkKinds returns an error if any object appears to be meant for Gangway, but has a misspelled kind or apiVersion.
// kubectl apply would fail on such objects, so they must not be skipped like the objects of other APIs.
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

// meantKind reports whether an object's kind or apiVersion looks like a misspelling of one of Gangway's kinds, and
// returns the closest match.
func meantKind(obj *unstructured.Unstructured) (meant schema.GroupVersionKind, misspelt bool) {
	// Parse the group here, because GroupVersionKind is empty for a malformed apiVersion, and mistakes a group without
	// a version for a version.
	group, _, _ := strings.Cut(obj.GetAPIVersion(), "/")
	kind := obj.GetKind()
	if slices.Contains(knownKinds, obj.GroupVersionKind()) || group == modelServingKind.Group && slices.Contains(kthenaKinds, kind) {
		return meant, false
	}
	candidates := slices.DeleteFunc(slices.Clone(knownKinds), func(k schema.GroupVersionKind) bool {
		if slices.Contains(gatewayKinds, k) {
			return typos(group, k.Group) > maxTypos
		}
		// A merely similar kind in an unrelated group can belong to another project, such as LLMService.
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

// domain returns the last two DNS labels of an API group.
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
