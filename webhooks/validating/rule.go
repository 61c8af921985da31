package validating

import (
	"fmt"
	"reflect"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// Effect describes what admission does with an object that violates a rule.
type Effect string

const (
	// Rejects means that the object is rejected.
	Rejects Effect = "rejected"
	// Warns means that the object is accepted with a warning.
	Warns Effect = "warned"
)

// Rule describes an admission requirement. It supplies the text for both the messages and the documentation.
type Rule struct {
	// ID is the rule's stable identifier. Errors carry it as their Origin.
	ID string
	// Effect tells whether a violation causes a rejection or a warning.
	Effect Effect
	// Field is the path of the invalid field, without indexes.
	Field string
	// Requirement is the text of the rule, as it appears in the message.
	Requirement string
	// Example describes an object that violates the rule.
	Example string
	// Fix describes how to correct the object.
	Fix string
}

// rules contains all rules in the order of their declaration.
var rules []*Rule

func newRule(r Rule) *Rule {
	rules = append(rules, &r)
	return &r
}

// Rules returns all rules of this package, for the documentation.
func Rules() []Rule {
	all := make([]Rule, 0, len(rules))
	for _, r := range rules {
		all = append(all, *r)
	}
	return all
}

// Warning describes a setting that is valid but probably unintended.
type Warning struct {
	// Rule is the ID of the rule that produced the warning.
	Rule string
	// Field is the path of the field that the warning is about.
	Field string
	// Message describes the consequence and the fix.
	Message string
}

// String formats the warning as "field: message" for the user.
func (w Warning) String() string {
	return w.Field + ": " + w.Message
}

// maxValue is the maximum length of a value in a message.
const maxValue = 80

// clip shortens a value from a request for use in a message.
func clip(s string) string {
	if len(s) <= maxValue {
		return s
	}
	cut := maxValue - len("...")
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + "..."
}

func clipValue(value any) any {
	switch v := value.(type) {
	case string:
		return clip(v)
	case intstr.IntOrString:
		if v.Type == intstr.Int {
			return v.IntVal
		}
		return clip(v.StrVal)
	default:
		if s := reflect.ValueOf(value); s.Kind() == reflect.String {
			return clip(s.String())
		}
		return value
	}
}

func (r *Rule) invalid(path *field.Path, value any, fix string, args ...any) *field.Error {
	return field.Invalid(path, clipValue(value), r.detail(r.Requirement, fix, args)).WithOrigin(r.ID)
}

func (r *Rule) required(path *field.Path, fix string, args ...any) *field.Error {
	return field.Required(path, r.detail(r.Requirement, fix, args)).WithOrigin(r.ID)
}

func (r *Rule) duplicate(path *field.Path, value any, fix string, args ...any) *field.Error {
	err := field.Duplicate(path, clipValue(value)).WithOrigin(r.ID)
	err.Detail = r.detail(r.Requirement, fix, args)
	return err
}

func (r *Rule) notFound(path *field.Path, value any, fix string, args ...any) *field.Error {
	err := field.NotFound(path, clipValue(value)).WithOrigin(r.ID)
	err.Detail = r.detail(r.Requirement, fix, args)
	return err
}

// adopt attributes a parser's errors to this rule, modifying them in place. Each error's detail must be a fix, and gets
// the rule's requirement as a prefix.
func (r *Rule) adopt(errs field.ErrorList) field.ErrorList {
	errs = errs[:min(len(errs), maxErrors)]
	for _, err := range errs {
		err.Origin, err.BadValue, err.Detail = r.ID, clipValue(err.BadValue), r.Requirement+"; "+clipDetail(err.Detail)
	}
	return errs
}

func (r *Rule) detail(requirement, fix string, args []any) string {
	return requirement + "; " + fmt.Sprintf(fix, args...)
}

func (r *Rule) warn(path *field.Path, fix string, args ...any) Warning {
	return Warning{Rule: r.ID, Field: path.String(), Message: r.detail(r.Requirement, fix, args)}
}

const (
	maxField  = 300
	maxDetail = 600
)

func clipField(s string) string  { return clipTo(s, maxField) }
func clipDetail(s string) string { return clipTo(s, maxDetail) }

func clipTo(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	cut := limit
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + "..."
}
