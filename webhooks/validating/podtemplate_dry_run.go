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
	// Paths are the paths of the template in the object. Equal templates have one result.
	Paths []string
	// Causes are the validation errors of the template. Their fields start with "template".
	Causes []metav1.StatusCause
	// Rejection is the message with which the API server rejects a Pod of the template. The reason is not
	// the template itself, but the state of the namespace or of the cluster, or a policy.
	Rejection string
	// NotChecked is the reason why the API server did not validate a Pod of the template.
	NotChecked string
	// Warnings are those of the API server for a Pod of the template. Some start with the path of a field.
	Warnings []string
	// Dropped are the paths of the fields that the API server does not store. They start with "spec".
	Dropped []string
}

// fieldMapper returns the path in the object for a path in a Pod template.
type fieldMapper func(templatePath, field string) string

// inPodTemplate is the fieldMapper for objects that contain Pod templates.
func inPodTemplate(templatePath, field string) string {
	if !strings.HasPrefix(field, "spec.") {
		field = "metadata." + field // The API server omits it for labels and annotations.
	}
	return templatePath + "." + field
}

const templatePrefix = "template."

// podTemplateErrors returns the validation errors of all templates, at the paths of the object. It omits
// fields that already have an error in known.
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

// oneForEachValue sorts the errors, since the API server lists those of maps in random order. If several rules
// reject the same value, it keeps the error with the longest message, or the one about a missing value.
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

// fixes are general instructions, since the messages of the API server contain only the rule.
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

// rulesWithoutMessage are the rules for which the API server returns only the type of the error.
var rulesWithoutMessage = map[field.ErrorType]string{
	field.ErrorTypeRequired:  "must not be empty or 0",
	field.ErrorTypeDuplicate: "must be unique",
	field.ErrorTypeNotFound:  "must exist",
}

// templateError converts a cause.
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

// podTemplateWarnings returns what the API server reports for Pods of the templates. Equal messages for
// several templates become one warning. If a template has errors, the rejection of its Pod is not reported: it
// probably has the same reason.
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
