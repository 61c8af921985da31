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
	// userInURL matches credentials in a URL: "//token@", and "user:password@" with or without a scheme. A password can
	// contain any character.
	userInURL = regexp.MustCompile(`(//)[^/:]*@|(^|//)[^/:]*:([^/]|/[^/]).*@`)
	// notInGitRef matches the characters and sequences that git check-ref-format rejects in a branch name.
	notInGitRef = regexp.MustCompile(`[\p{C}\p{Z}~^:?*\[\\]|\.\.|@\{|^@$|^[-/.]|/[/.]|[/.]$|\.lock(/|$)`)
	// foreignPattern matches syntax that weights.include does not support: list separators, and shell, .gitignore or
	// regular expression syntax.
	foreignPattern = regexp.MustCompile(`[,;|{}]|\s\*|^[!^\s]|[$\s]$`)
	notInPattern   = regexp.MustCompile(`[\p{C}\\]`)
)

// withoutCredentials masks Hugging Face tokens, and the user information and query of a URL, because admission messages
// end up in CI logs.
func withoutCredentials(text string) string {
	text = userInURL.ReplaceAllString(hubToken.ReplaceAllString(text, "***"), "${1}${2}***@")
	if address, query, _ := strings.Cut(text, "?"); strings.Contains(query, "=") {
		return address + "?***"
	}
	return text
}

// validateWeights validates spec.weights for a ModelServing or VLLMService. modelPath is the path of the field that
// supplied the model's name. Length limits are left to the CRDs.
func validateWeights(w *workloadv1alpha1.WeightsSpec, modelPath *field.Path) field.ErrorList {
	errs := validateWeightsModel(w.Model, modelPath, weightsEntry{weightsPath})
	errs = append(errs, validateChoiceOfFiles(w.Revision, w.Include, weightsPath)...)
	errs = append(errs, validateAdditionalWeights(w)...)
	errs = append(errs, validateWeightsLocation(w)...)
	errs = append(errs, validateJobPod(w.JobPod)...)
	if w.SecretName != "" && !isObjectName(w.SecretName) {
		// Never show the value. It may be a mirror's token, which can have any format and so cannot be masked.
		errs = append(errs, ruleWeightsSecret.invalid(weightsPath.Child("secretName"), field.OmitValueType{}, "%s", tokenFix))
	}
	// Mask credentials only in an invalid image, because a valid image with a tag and a digest looks like
	// user:password@host.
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

// isRelativePattern reports whether pattern is a valid file pattern relative to the repository root. It accepts
// "folder/", which means all files in that folder.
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
