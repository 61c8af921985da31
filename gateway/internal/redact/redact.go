// Package redact removes possible credentials from messages, for readers who may not read the objects that they quote.
package redact

import "regexp"

// Hidden stands for what was removed.
const Hidden = "[hidden]"

// quoted is text as %q prints it. A message can be cut off within it.
const quoted = `"(?:[^"\\]|\\.)*(?:"|\\?$)`

// inConditions are the places where a status quotes what can be a credential. Each has what precedes it as its group.
var inConditions = []*regexp.Regexp{
	// The value that a route sets or matches, such as a token with a line ending, or an invalid expression.
	regexp.MustCompile(`(: the value |(?:headers|queryParams)\[\d+\]\.value: )` + quoted),
	// Plugins log their configuration when they refuse it.
	regexp.MustCompile(`(after logging )` + quoted),
	// Parts of the URL of a provider or a module.
	regexp.MustCompile(`(spec\.endpoint: the path |Location header )` + quoted),
}

// Condition cleans the message of a condition that the translation has written.
func Condition(message string) string {
	for _, place := range inConditions {
		message = place.ReplaceAllString(message, "${1}"+Hidden)
	}
	return message
}

// inReports finds all quotations, with the kind before those that are the name of a resource. Go quotes an expression with
// backticks, which it can contain itself, and Envoy with apostrophes.
var inReports = regexp.MustCompile(`(?s)(\b(?:Listener|RouteConfiguration|VirtualHost|Cluster|ClusterLoadAssignment|Secret|domain|routes\[\d+\]) )?` +
	quoted + "|`.*|\\bregex '.*")

// Report cleans the reason why a data plane refuses a configuration. It can quote any part of it, so only names stay.
func Report(reason string) string {
	return inReports.ReplaceAllStringFunc(reason, func(found string) string {
		if isName := inReports.FindStringSubmatch(found)[1] != ""; isName {
			return found
		}
		return Hidden
	})
}
