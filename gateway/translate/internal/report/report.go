// Package report provides the types and helpers with which all translation steps report problems in an object's status
// conditions.
package report

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/words"
)

// Problem is the reason and message for a condition. The zero value means that there is no problem.
type Problem struct {
	Reason, Message string
}

// New returns a Problem with the given reason and message. It is generic because the Gateway API has a separate reason
// type for each kind of object.
func New[R ~string](reason R, message string) Problem { return Problem{string(reason), message} }

// Newf returns a Problem with a formatted message.
func Newf[R ~string](reason R, format string, args ...any) Problem {
	return New(reason, fmt.Sprintf(format, args...))
}

// Found reports whether there is a problem.
func (p Problem) Found() bool { return p.Reason != "" }

// At returns the problem with the field's path prepended to its message. An empty Problem stays empty.
func (p Problem) At(field string) Problem {
	if p.Found() {
		p.Message = field + ": " + p.Message
	}
	return p
}

// True returns a condition with the status True.
func True[T ~string](conditionType T, why Problem, generation int64) metav1.Condition {
	return metav1.Condition{Type: string(conditionType), Status: metav1.ConditionTrue, Reason: why.Reason, Message: why.Message, ObservedGeneration: generation}
}

// False returns a condition with the status False.
func False[T ~string](conditionType T, why Problem, generation int64) metav1.Condition {
	c := True(conditionType, why, generation)
	c.Status = metav1.ConditionFalse
	return c
}

// ResolvedRefs returns the ResolvedRefs condition, which is False if there is a problem. The condition has the same
// form for all kinds of objects.
func ResolvedRefs(unresolved Problem, generation int64) metav1.Condition {
	if unresolved.Found() {
		return False(gatewayv1.RouteConditionResolvedRefs, unresolved, generation)
	}
	return True(gatewayv1.RouteConditionResolvedRefs, New(gatewayv1.RouteReasonResolvedRefs, "All references are resolved"), generation)
}

// Join combines problems into one Problem with the first problem's reason. It includes only the first few messages,
// because the length of a condition's message is limited.
func Join(problems []Problem) Problem {
	const most = 8
	if len(problems) == 0 {
		return Problem{}
	}
	var list []string
	for _, p := range problems {
		list = append(list, fmt.Sprintf("%.1000s", p.Message))
	}
	return Problem{problems[0].Reason, strings.Join(words.Limit(list, most, "%d more"), "; ")}
}

// Ignored collects messages about the fields of an object that have no effect.
type Ignored []Problem

// Add records a formatted message, which should name the ignored field.
func (i *Ignored) Add(format string, args ...any) {
	*i = append(*i, Newf(conditions.ReasonUnsupportedField, format, args...))
}

// Conditions returns a list with the IgnoredFields condition, or nil if no field is ignored.
func (i Ignored) Conditions(generation int64) []metav1.Condition {
	if len(i) == 0 {
		return nil
	}
	return []metav1.Condition{True(conditions.IgnoredFields, Join(i), generation)}
}

// Gateway returns a reference to a Gateway, for use in another object's status.
func Gateway(name types.NamespacedName) gatewayv1.ParentReference {
	return gatewayv1.ParentReference{
		Group: new(gatewayv1.Group(gatewayv1.GroupName)), Kind: new(gatewayv1.Kind("Gateway")),
		Namespace: new(gatewayv1.Namespace(name.Namespace)), Name: gatewayv1.ObjectName(name.Name),
	}
}

// Limit is a maximum count, above which objects are not accepted. Zero means no limit.
type Limit int

// IsExceededBy reports whether the limit is set and number is greater than it.
func (l Limit) IsExceededBy(number int) bool { return l > 0 && number > int(l) }
