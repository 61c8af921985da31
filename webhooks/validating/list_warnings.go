package validating

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
)

var warnListInString = newRule(Rule{
	ID: "list-in-one-string", Effect: Warns, Field: "spec.gatewayRef.{paths,models,aliases}[], spec.modelName, spec.model (AIService)",
	Requirement: "the text looks like a list but is treated as a single value",
	Example:     `paths: ["/v1,/health"]`,
	Fix:         "write each value as a separate entry",
})

// listItems splits text at the separators that people use to write a list on one line, such as commas and spaces.
func listItems(text string) []string {
	return strings.FieldsFunc(strings.Trim(text, "[]"), func(r rune) bool {
		return strings.ContainsRune(`,;|"'`, r) || unicode.IsSpace(r)
	})
}

func looksLikeList(text string) bool {
	hasSeparator := strings.ContainsAny(text, ",;|")
	hasBrackets := strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]")
	return hasSeparator || hasBrackets
}

func gatewayRefListWarnings(paths, models, aliases *[]string) []Warning {
	path := field.NewPath("spec", "gatewayRef")
	return slices.Concat(
		listEntryWarnings(paths, path.Child("paths")),
		listEntryWarnings(models, path.Child("models")),
		listEntryWarnings(aliases, path.Child("aliases")))
}

func listEntryWarnings(list *[]string, path *field.Path) []Warning {
	var warnings []Warning
	for i, entry := range ptr.Deref(list, nil) {
		if looksLikeList(entry) && len(warnings) < maxErrors {
			warnings = append(warnings, warnListInString.warn(path.Index(i),
				"requests match only the entire string %q: write %s", clip(entry), flowList(listItems(entry))))
		}
	}
	return warnings
}

func modelNameWarnings(name string, path *field.Path) []Warning {
	if !looksLikeList(name) && len(strings.Fields(name)) < 2 {
		return nil
	}
	return []Warning{warnListInString.warn(path,
		"clients must send the entire string %q: keep one name, list it in gatewayRef.models, "+
			"and list the others in gatewayRef.aliases", clip(name))}
}

// flowList formats items as a YAML flow sequence that the user can paste into a manifest. It truncates a long list.
func flowList(items []string) string {
	var quoted []string
	for _, item := range items[:min(len(items), maxListed)] {
		quoted = append(quoted, strconv.Quote(clip(item)))
	}
	if len(items) > maxListed {
		quoted = append(quoted, "...")
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}
