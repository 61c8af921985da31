package validating

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/suggest"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

var warnProviderSpelling = newRule(Rule{
	ID: "provider-spelling", Effect: Warns, Field: "spec.provider (AIService)",
	Requirement: `only the exact names "anthropic" and "ollama" select a provider's own format`,
	Example:     "provider: Anthropic",
	Fix:         "use the exact name, or set spec.format",
})

func aiServiceWarnings(service *gangwayv1alpha1.AIService) []Warning {
	spec, s := field.NewPath("spec"), &service.Spec
	var warnings []Warning
	if meant := meantProvider(s.Provider); s.Format == "" && meant != s.Provider {
		warnings = append(warnings, warnProviderSpelling.warn(spec.Child("provider"),
			"%q receives requests in the OpenAI format: use %q, or set spec.format", clip(s.Provider), meant))
	}
	if looksLikeList(s.Model) {
		warnings = append(warnings, warnListInString.warn(spec.Child("model"),
			"the provider receives %q as the model name: create one AIService for each model", clip(s.Model)))
	}
	return warnings
}

// meantProvider returns "anthropic" or "ollama", the providers with their own API format, if name resembles one of
// them. Otherwise, it returns name.
func meantProvider(name string) string {
	lower := strings.ToLower(clip(name))
	_, resemblesAnthropic := suggest.Name(lower, []string{aiservice.Anthropic})
	switch {
	case strings.Contains(lower, aiservice.Anthropic), lower == "claude", resemblesAnthropic:
		return aiservice.Anthropic
	case strings.Contains(lower, aiservice.Ollama): // Do not match typos here, because "llama" means something else.
		return aiservice.Ollama
	}
	return name
}
