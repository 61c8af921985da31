package validating

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

var (
	ruleWeightsRevision = newRule(Rule{
		ID: "weights-revision", Effect: Rejects, Field: "spec.weights.revision",
		Requirement: "must be a valid Git branch, tag or commit",
		Example:     "revision: main~1",
		Fix:         "use a value such as main, v1.0, refs/pr/1 or a commit hash",
	})
	ruleWeightsInclude = newRule(Rule{
		ID: "weights-include", Effect: Rejects, Field: "spec.weights.include[]",
		Requirement: "must be a file or pattern relative to the repository root",
		Example:     "include: [../config.json]",
		Fix:         `use a pattern such as "*.safetensors" or "original/*"`,
	})
	ruleWeightsSecret = newRule(Rule{
		ID: "weights-secret", Effect: Rejects, Field: "spec.weights.secretName",
		Requirement: "must be the name of a Secret in this namespace (a DNS-1123 subdomain)",
		Example:     "a token instead of a Secret name",
		Fix:         tokenFix,
	})
	warnWeightsPattern = newRule(Rule{
		ID: "weights-pattern", Effect: Warns, Field: "spec.weights.include[]",
		Requirement: "each entry is a single pattern that supports only the *, ? and [...] wildcards",
		Example:     `include: ["*.{json,safetensors}"]`,
		Fix:         `list each pattern as a separate entry, as in ["*.json", "*.safetensors"]`,
	})
)

const tokenFix = "a token belongs in a Secret: run kubectl create secret generic hugging-face --from-literal=HF_TOKEN=..., " +
	"and set weights.secretName: hugging-face"

var (
	weightsPath = field.NewPath("spec", "weights")

	hubToken = regexp.MustCompile(`\bhf_[A-Za-z0-9]{30,}`)
	// userInURL matches "//token@", and "user:password@" with or without a scheme. A password can have any character.
	userInURL = regexp.MustCompile(`(//)[^/:]*@|(^|//)[^/:]*:([^/]|/[^/]).*@`)
	// notInGitRef matches what git check-ref-format refuses in the name of a branch.
	notInGitRef = regexp.MustCompile(`[\p{C}\p{Z}~^:?*\[\\]|\.\.|@\{|^@$|^[-/.]|/[/.]|[/.]$|\.lock(/|$)`)
	// foreignPattern matches the syntax of lists, of shells, of .gitignore and of regular expressions.
	foreignPattern = regexp.MustCompile(`[,;|{}]|\s\*|^[!^\s]|[$\s]$`)
	notInPattern   = regexp.MustCompile(`[\p{C}\\]`)
)

// withoutCredentials hides tokens, and the user and the query of a URL. Messages end up in the logs of pipelines.
func withoutCredentials(text string) string {
	text = userInURL.ReplaceAllString(hubToken.ReplaceAllString(text, "***"), "${1}${2}***@")
	if address, query, _ := strings.Cut(text, "?"); strings.Contains(query, "=") {
		return address + "?***"
	}
	return text
}

// validateWeights has the rules for both kinds of models. modelPath is the field from which the model comes. The CRDs limit
// the lengths.
func validateWeights(w *workloadv1alpha1.WeightsSpec, modelPath *field.Path) field.ErrorList {
	errs := validateWeightsModel(w.Model, modelPath, weightsEntry{weightsPath})
	errs = append(errs, validateChoiceOfFiles(w.Revision, w.Include, weightsPath)...)
	errs = append(errs, validateAdditionalWeights(w)...)
	errs = append(errs, validateWeightsPlace(w)...)
	errs = append(errs, validateJobPod(w.JobPod)...)
	if w.SecretName != "" && !isObjectName(w.SecretName) {
		// The value is never shown, because the token of a mirror can have any form.
		errs = append(errs, ruleWeightsSecret.invalid(weightsPath.Child("secretName"), field.OmitValueType{}, "%s", tokenFix))
	}
	// A valid image with a tag and a digest looks like a user with a password, so only an invalid one is hidden.
	if w.Image != "" && len(validateImage(w.Image, nil)) > 0 {
		errs = append(errs, validateImage(withoutCredentials(w.Image), weightsPath.Child("image"))...)
	}
	return errs
}

func validateChoiceOfFiles(revision string, include []string, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	if notInGitRef.MatchString(revision) || hubToken.MatchString(revision) {
		errs = append(errs, ruleWeightsRevision.invalid(path.Child("revision"), withoutCredentials(revision), "%s", ruleWeightsRevision.Fix))
	}
	for i := range limited(len(include), &errs) {
		shown := withoutCredentials(include[i])
		if !isRelativePattern(include[i]) {
			errs = append(errs, ruleWeightsInclude.invalid(path.Child("include").Index(i), shown, "%s", patternFix(shown)))
		}
	}
	return errs
}

func isObjectName(name string) bool { return len(validation.IsDNS1123Subdomain(name)) == 0 }

// isRelativePattern accepts "folder/", which stands for all files in the folder.
func isRelativePattern(pattern string) bool {
	isNoName := func(part string) bool { return strings.TrimSpace(part) == "" || part == "." || part == ".." }
	parts := strings.Split(strings.TrimSuffix(pattern, "/"), "/")
	return !slices.ContainsFunc(parts, isNoName) && !notInPattern.MatchString(pattern)
}

func patternFix(pattern string) string {
	meant := strings.TrimLeft(strings.TrimPrefix(strings.TrimSpace(pattern), "./"), "/")
	if isRelativePattern(meant) {
		return fmt.Sprintf("use %q", clip(meant))
	}
	return ruleWeightsInclude.Fix
}

func patternWarnings(w *workloadv1alpha1.WeightsSpec) []Warning {
	warnings := includeWarnings(w.Include, weightsPath)
	for i := 0; i < len(w.Additional) && len(warnings) < maxErrors; i++ {
		warnings = append(warnings, includeWarnings(w.Additional[i].Include, additionalEntry(i).path)...)
	}
	return warnings
}

func includeWarnings(include []string, path *field.Path) []Warning {
	var warnings []Warning
	for i, pattern := range include {
		if isRelativePattern(pattern) && foreignPattern.MatchString(pattern) && len(warnings) < maxErrors {
			warnings = append(warnings, warnWeightsPattern.warn(path.Child("include").Index(i),
				"%q probably does not match any files: %s", clip(withoutCredentials(pattern)), warnWeightsPattern.Fix))
		}
	}
	return warnings
}
