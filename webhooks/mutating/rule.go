package mutating

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// Rule is a requirement for Pods that have a ServingGroup's labels. A Pod that violates a rule is rejected, so that
// only a ModelServing's own Pods can join its gangs.
type Rule struct {
	// ID is the rule's stable identifier. Errors carry it as their Origin.
	ID string
	// Field is the path of the invalid field.
	Field string
	// Requirement is the text of the rule, as it appears in the message.
	Requirement string
	// Example describes a Pod that violates the rule.
	Example string
	// Fix describes how to correct the Pod.
	Fix string
}

var (
	ruleOwner = Rule{
		ID: "pod-owner", Field: "metadata.ownerReferences",
		Requirement: "a Pod with the modelserving.volcano.sh/name and modelserving.volcano.sh/group-name labels must be controlled by its ModelServing",
		Example:     "a Deployment whose Pods have ServingGroup labels",
		Fix:         "remove the labels, or let the ModelServing create the Pod",
	}
	ruleOwnerExists = Rule{
		ID: "pod-owner-exists", Field: "metadata.ownerReferences",
		Requirement: "the ModelServing that controls a Pod must exist and match the owner reference's UID",
		Example:     "a Pod restored from a backup after its ModelServing was recreated",
		Fix:         "use the UID of the current ModelServing, or let the ModelServing create its Pods",
	}
	ruleOwnLabels = Rule{
		ID: "pod-labels", Field: "metadata.labels[]",
		Requirement: "a Pod's labels must identify its ModelServing, ServingGroup and role",
		Example:     "modelserving.volcano.sh/group-name: other-0 on a Pod of sample",
		Fix:         "use the names from the message",
	}
)

// Rules returns all rules of this package, for the documentation.
func Rules() []Rule {
	return []Rule{ruleOwner, ruleOwnerExists, ruleOwnLabels}
}

func (r Rule) invalid(path *field.Path, value, fix string, args ...any) *field.Error {
	return field.Invalid(path, clip(value), r.Requirement+"; "+fmt.Sprintf(fix, args...)).WithOrigin(r.ID)
}

func (r Rule) required(path *field.Path, fix string, args ...any) *field.Error {
	return field.Required(path, r.Requirement+"; "+fmt.Sprintf(fix, args...)).WithOrigin(r.ID)
}

const maxValueLength = 80

// clip shortens a value from a request for use in a message.
func clip(s string) string {
	if len(s) <= maxValueLength {
		return s
	}
	return strings.ToValidUTF8(s[:maxValueLength], "") + "..."
}
