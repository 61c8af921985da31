// Package forbidden says briefly what a user may not read. It is the only place that parses the API server's
// authorization errors.
package forbidden

import (
	"regexp"
	"strings"
)

// forbiddenRead matches what the API server says about an object that the user may not read.
var forbiddenRead = regexp.MustCompile(`resource "([^"]+)" in API group "[^"]*"( at the cluster scope)?`)

// Kinds returns the resources that refusals of the API server name. Another message stays as it is.
func Kinds(refusals []string) (kinds []string) {
	for _, message := range refusals {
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

// denial matches the reason for which the API server's authorization rejects a request.
var denial = regexp.MustCompile(`User ".*" cannot ([a-z]+) resource .*`)

// Denial is a request that the API server's authorization has rejected.
type Denial struct {
	// Message names the user, the verb and the resource.
	Message, Verb  string
	IsAboutSecrets bool
}

// ParseDenial returns false if a message of the API server is not from its authorization.
func ParseDenial(message string) (Denial, bool) {
	match := denial.FindStringSubmatch(message)
	if match == nil {
		return Denial{}, false
	}
	return Denial{Message: match[0], Verb: match[1], IsAboutSecrets: strings.Contains(match[0], `resource "secrets"`)}, true
}

// IsAboutGateway reports whether a refusal of the API server is about a Gateway or a GatewayClass. The refusal must begin with the
// resource name.
func IsAboutGateway(refusal string) bool { return strings.HasPrefix(refusal, "gateway") }
