// Package forbidden turns the API server's authorization errors into short descriptions of what a user is not allowed
// to do. It is the only package that parses those errors.
package forbidden

import (
	"regexp"
	"strings"
)

// forbiddenRead matches the resource and the scope in the API server's error message for a read that the user is not
// allowed to make.
var forbiddenRead = regexp.MustCompile(`resource "([^"]+)" in API group "[^"]*"( at the cluster scope)?`)

// Kinds returns the resource named in each of the API server's authorization error messages. A message in any other
// format is returned unchanged.
func Kinds(messages []string) (kinds []string) {
	for _, message := range messages {
		if match := forbiddenRead.FindStringSubmatch(message); match != nil {
			message = match[1]
			if match[2] != "" {
				message += " (cluster scope)"
			}
		}
		kinds = append(kinds, message)
	}
	return kinds
}

// denial matches the reason that the API server gives when authorization rejects a request, and captures the verb.
var denial = regexp.MustCompile(`User ".*" cannot ([a-z]+) resource .*`)

// Denial describes a request that the API server rejected because the user lacks a permission.
type Denial struct {
	// Message names the user, the verb and the resource. Verb is the denied verb, such as list.
	Message, Verb  string
	IsAboutSecrets bool
}

// ParseDenial parses an error message from the API server. It returns false if the message is not an authorization
// denial.
func ParseDenial(message string) (Denial, bool) {
	match := denial.FindStringSubmatch(message)
	if match == nil {
		return Denial{}, false
	}
	return Denial{Message: match[0], Verb: match[1], IsAboutSecrets: strings.Contains(match[0], `resource "secrets"`)}, true
}

// IsAboutGateway reports whether an authorization error message from the API server is about a Gateway or a
// GatewayClass. The message must begin with the resource name.
func IsAboutGateway(message string) bool { return strings.HasPrefix(message, "gateway") }
