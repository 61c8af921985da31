package validating

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	ruleName = newRule(Rule{
		ID: "name", Effect: Rejects, Field: "metadata.name",
		Requirement: "must be a DNS-1035 label (a-z, 0-9 and '-', starting with a letter), because it prefixes Pod and Service names",
		Example:     "name: llama-3.1",
		Fix:         "replace dots with '-', and start with a letter",
	})
	ruleNameLength = newRule(Rule{
		ID: "name-length", Effect: Rejects, Field: "metadata.name",
		Requirement: "every name that Gangway derives from this name must be at most 63 characters long",
		Example:     "a 55-character name with a 12-character role name",
		Fix:         "shorten the name, or the name of the role, by the number of characters in the message",
	})
	// The scale subresource does not apply this rule, because more replicas are better than a refused autoscaler.
	ruleReplacementNameLength = newRule(Rule{
		ID: "replacement-name-length", Effect: Rejects, Field: "metadata.name",
		Requirement: "Pod names must stay within 63 characters when replicas that cannot stop are replaced under new ordinals",
		Example:     "10 replicas whose Pod names have 63 characters",
		Fix:         ruleNameLength.Fix,
	})
)

func validateNames(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	if ms.Name == "" {
		return nil // The API server reports this error itself.
	}
	path := field.NewPath("metadata", "name")
	var errs field.ErrorList
	if !isDNS1035Shaped(ms.Name) {
		errs = append(errs, ruleName.invalid(path, ms.Name, "rename it, for example to %q", dns1035From(ms.Name)))
	}
	usual, replaced := names.Longest(ms), names.LongestReplacement(ms)
	if usual.Excess > 0 {
		errs = append(errs, ruleNameLength.invalid(path, ms.Name, "%s", shorten(usual)))
	}
	if replaced.Excess > usual.Excess {
		errs = append(errs, ruleReplacementNameLength.invalid(path, ms.Name, "%s", shorten(replaced)))
	}
	return errs
}

// shorten returns advice on how many characters to remove so that the longest derived name becomes valid.
func shorten(l names.Length) string {
	where := "this name"
	if l.Role != "" {
		where = fmt.Sprintf("this name or from the role's name %q", clip(l.Role))
	}
	return fmt.Sprintf("%q would have %d characters: remove %s from %s", clip(l.Name), len(l.Name), characters(l.Excess), where)
}

// isDNS1035Shaped reports whether name is a valid DNS-1035 label, ignoring its length.
func isDNS1035Shaped(name string) bool {
	for _, msg := range validation.IsDNS1035Label(name) {
		if msg != validation.MaxLenError(validation.DNS1035LabelMaxLength) {
			return false
		}
	}
	return true
}

// dns1035From converts a name to a similar DNS-1035 label.
func dns1035From(name string) string {
	label := strings.Map(func(r rune) rune {
		switch {
		case r >= 'a' && r <= 'z', r >= '0' && r <= '9':
			return r
		case r >= 'A' && r <= 'Z':
			return r + 'a' - 'A'
		default:
			return '-'
		}
	}, clip(name))
	label = strings.Trim(label, "-")
	if label == "" {
		return "model"
	}
	if label[0] >= '0' && label[0] <= '9' {
		return "m" + label
	}
	return label
}

func characters(n int) string {
	return words.Count(n, "character")
}
