package validating

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

var (
	rulePodTemplate = newRule(Rule{
		ID: "pod-template", Effect: Rejects, Field: "*Template",
		Requirement: "the template must pass the same server-side dry run as a Deployment's Pod template",
		Example:     "ports: [{containerPort: 0}]",
		Fix:         "correct the field that the message names",
	})
	warnPodRejected = newRule(Rule{
		ID: "pod-rejected", Effect: Warns, Field: "*Template",
		Requirement: "the API server would currently reject Pods from this template",
		Example:     "a missing ServiceAccount, a quota, a Pod Security Standard or a policy",
		Fix:         "resolve what the message describes; Gangway retries until the Pods are created",
	})
	warnPodNotChecked = newRule(Rule{
		ID: "pod-not-checked", Effect: Warns, Field: "*Template",
		Requirement: "Gangway could not check whether the API server would accept Pods from this template",
		Example:     "another Pod webhook that does not support dry runs or takes over 1 second",
		Fix:         "see the status of the object after it is created",
	})
	warnFieldDropped = newRule(Rule{
		ID: "field-dropped", Effect: Warns, Field: "*Template",
		Requirement: "the API server drops this field from Pods, so it has no effect",
		Example:     "an image volume or Pod-level resources on Kubernetes 1.30",
		Fix:         "upgrade Kubernetes, enable the field's feature gate, or remove the field",
	})
	warnPod = newRule(Rule{
		ID: "pod-warning", Effect: Warns, Field: "*Template",
		Requirement: "the API server returns a warning for Pods from this template",
		Example:     "a violation of the namespace's warn-level Pod Security Standard",
		Fix:         "see the message",
	})
)

// PodTemplateResult is the result of the dry runs for one Pod template.
type PodTemplateResult struct {
	// Paths are the template's field paths in the object. There are several if identical templates share this result.
	Paths []string
	// Causes are the template's validation errors. Their field paths start with "template".
	Causes []metav1.StatusCause
	// Rejection is the API server's message if it rejects a Pod from this template because of a policy or the state of
	// the namespace or cluster, rather than an error in the template itself.
	Rejection string
	// NotChecked is the reason why the API server could not validate a Pod from this template, such as a timeout.
	NotChecked string
	// Warnings are the warnings that the API server returned for a Pod from this template. Some start with a field
	// path.
	Warnings []string
	// Dropped are the paths of the fields that the API server does not store. They start with "spec".
	Dropped []string
}

// fieldMapper translates a field path within a Pod template into the corresponding path in the model. templatePath is
// the template's own path in the model.
type fieldMapper func(templatePath, field string) string

// inPodTemplate is the fieldMapper for objects that embed whole Pod templates, such as a ModelServing.
func inPodTemplate(templatePath, field string) string {
	if !strings.HasPrefix(field, "spec.") {
		field = "metadata." + field // The API server omits this prefix for labels and annotations.
	}
	return templatePath + "." + field
}

const templatePrefix = "template."

// podTemplateErrors converts the API server's validation errors for all templates into errors at the model's own field
// paths. It omits fields that already have an error in known.
func podTemplateErrors(results []PodTemplateResult, toField fieldMapper, known field.ErrorList) field.ErrorList {
	invalid := map[string]bool{}
	for _, err := range known {
		invalid[err.Field] = true
	}
	var errs field.ErrorList
	for _, r := range results {
		for _, path := range r.Paths {
			for _, cause := range r.Causes {
				if err := templateError(cause, path, toField); !invalid[err.Field] {
					errs = append(errs, err)
				}
			}
		}
	}
	errs = oneForEachValue(errs)
	return errs[:min(len(errs), maxErrors)]
}

// oneForEachValue sorts the errors and keeps one for each field and value. Sorting is needed because the API server
// lists the errors of maps in random order. If several rules reject the same value, it prefers the error about a
// missing value, and then the longest message.
func oneForEachValue(errs field.ErrorList) field.ErrorList {
	value := func(err *field.Error) string {
		if err.Type == field.ErrorTypeRequired {
			return ""
		}
		return fmt.Sprintf("%s", err.BadValue)
	}
	length := func(err *field.Error) int {
		if err.Type == field.ErrorTypeRequired {
			return math.MaxInt
		}
		return len(err.Detail)
	}
	slices.SortFunc(errs, func(a, b *field.Error) int {
		return cmp.Or(
			cmp.Compare(a.Field, b.Field), cmp.Compare(value(a), value(b)),
			cmp.Compare(length(b), length(a)), cmp.Compare(a.Detail, b.Detail),
		)
	})
	return slices.CompactFunc(errs, func(a, b *field.Error) bool { return a.Field == b.Field && value(a) == value(b) })
}

// fixes contains generic advice for each type of error, because the API server's messages state only the rule.
var fixes = map[field.ErrorType]string{
	field.ErrorTypeRequired:     "add it",
	field.ErrorTypeDuplicate:    "rename or remove one of them",
	field.ErrorTypeForbidden:    "remove it",
	field.ErrorTypeNotFound:     "add it, or correct the name",
	field.ErrorTypeNotSupported: "use a supported value",
	field.ErrorTypeTooLong:      "shorten it",
	field.ErrorTypeTooMany:      "remove some of them",
	field.ErrorTypeInvalid:      "correct it",
}

// rulesWithoutMessage supplies the rule's text for errors for which the API server returns only the error type.
var rulesWithoutMessage = map[field.ErrorType]string{
	field.ErrorTypeRequired:  "must not be empty or 0",
	field.ErrorTypeDuplicate: "must be unique",
	field.ErrorTypeNotFound:  "must exist",
}

// templateError converts a cause from the API server's response into a field error at the model's own path, and adds
// advice.
func templateError(cause metav1.StatusCause, templatePath string, toField fieldMapper) *field.Error {
	kind := field.ErrorType(cause.Type)
	fix, ok := fixes[kind]
	if !ok {
		kind, fix = field.ErrorTypeInvalid, fixes[field.ErrorTypeInvalid]
	}
	value, rule := splitMessage(strings.TrimPrefix(strings.TrimPrefix(cause.Message, kind.String()), ": "))
	if rule = clipDetail(cmp.Or(rule, rulesWithoutMessage[kind])); rule != "" {
		rule += "; "
	}
	return &field.Error{
		Type: kind, Field: clipField(toField(templatePath, strings.TrimPrefix(cause.Field, templatePrefix))),
		BadValue: value, Detail: rule + fix, Origin: rulePodTemplate.ID,
	}
}

// splitMessage splits a message of the form "value: rule". The value is a quoted string or JSON.
func splitMessage(message string) (value any, rule string) {
	if quoted, err := strconv.QuotedPrefix(message); err == nil {
		if text, err := strconv.Unquote(quoted); err == nil {
			return clip(text), strings.TrimPrefix(message[len(quoted):], ": ")
		}
	}
	if text, rule, ok := strings.Cut(message, ": "); ok && len(text) <= maxValue && json.Valid([]byte(text)) {
		return json.RawMessage(text), rule
	}
	return field.OmitValueType{}, message
}

// podTemplateWarnings turns the results of the Pod dry runs into warnings. Identical messages for several templates
// become one warning. If a template has errors, the rejection of its Pod is omitted, because it probably has the same
// cause.
func podTemplateWarnings(results []PodTemplateResult, toField fieldMapper, errs field.ErrorList) []Warning {
	var warnings []Warning
	seen := map[string]bool{}
	add := func(rule *Rule, path, message string) {
		if !seen[message] {
			seen[message] = true
			warnings = append(warnings, Warning{Rule: rule.ID, Field: path, Message: clipDetail(message)})
		}
	}
	for _, r := range results {
		path := r.Paths[0]
		invalid := slices.ContainsFunc(errs, func(err *field.Error) bool { return strings.HasPrefix(err.Field, path+".") })
		if r.Rejection != "" && !invalid {
			add(warnPodRejected, path, warnPodRejected.Requirement+": "+r.Rejection)
		}
		if r.NotChecked != "" {
			add(warnPodNotChecked, path, warnPodNotChecked.Requirement+": "+r.NotChecked)
		}
		for _, dropped := range r.Dropped[:min(len(r.Dropped), maxErrors)] {
			at := field.NewPath(clipField(toField(path, dropped)))
			warnings = append(warnings, warnFieldDropped.warn(at, "%s", warnFieldDropped.Fix))
		}
		for _, text := range r.Warnings {
			if field, message, ok := strings.Cut(text, ": "); ok && strings.HasPrefix(field, "spec.") {
				add(warnPod, clipField(toField(path, field)), message)
			} else {
				add(warnPod, path, text)
			}
		}
	}
	return warnings
}
