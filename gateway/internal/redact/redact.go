// Package redact removes possible credentials from messages. It protects messages whose readers may not be allowed to
// read the objects that the messages quote.
package redact

import "regexp"

// Hidden is the placeholder that replaces removed text.
const Hidden = "[hidden]"

// quoted matches a string as %q prints it, even if the message is truncated before the closing quote.
const quoted = `"(?:[^"\\]|\\.)*(?:"|\\?$)`

// inConditions match the places where a condition's message quotes a possible credential. Each expression captures the
// text before the quotation as its first group.
var inConditions = []*regexp.Regexp{
	// This is a value that a route sets or matches, such as a token with a trailing newline, or an invalid regular
	// expression.
	regexp.MustCompile(`(: the value |(?:headers|queryParams)\[\d+\]\.value: )` + quoted),
	// Plugins log their configuration when they reject it.
	regexp.MustCompile(`(after logging )` + quoted),
	// These are parts of a provider's or a Wasm module's URL.
	regexp.MustCompile(`(spec\.endpoint: the path |Location header )` + quoted),
}

// Condition hides possible credentials in the message of a condition that the translation has written.
func Condition(message string) string {
	for _, place := range inConditions {
		message = place.ReplaceAllString(message, "${1}"+Hidden)
	}
	return message
}

// inReports matches every quotation in a proxy Pod's error. If the quotation is a resource's name, the first group
// captures the resource kind before it. Go quotes a regular expression with backticks, which the expression can itself
// contain, and Envoy uses single quotes.
var inReports = regexp.MustCompile(`(?s)(\b(?:Listener|RouteConfiguration|VirtualHost|Cluster|ClusterLoadAssignment|Secret|domain|routes\[\d+\]) )?` +
	quoted + "|`.*|\\bregex '.*")

// Report hides possible credentials in a proxy Pod's reason for rejecting a configuration. The reason can quote any
// part of the configuration, so all quotations except resource names are hidden.
func Report(reason string) string {
	return inReports.ReplaceAllStringFunc(reason, func(found string) string {
		if isName := inReports.FindStringSubmatch(found)[1] != ""; isName {
			return found
		}
		return Hidden
	})
}
