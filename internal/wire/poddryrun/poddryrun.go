// Package poddryrun defines the outcomes of the webhook's Pod dry run that kubectl gangway acts on. The API server
// passes only the text of an admission warning to a client, and the webhook and the client can be from different
// releases, so the prefixes must keep their wording.
package poddryrun

import "strings"

const (
	timeoutPrefix = "the API server or a webhook for Pods did not respond"
	hiddenPrefix  = "you are not allowed to create Pods"

	// Timeout is the warning detail for a Pod dry run that took too long.
	Timeout = timeoutPrefix + " within 1 s"
	// Hidden is the warning detail that replaces the API server's reason for a user who is not allowed to create Pods.
	Hidden = hiddenPrefix + " in this namespace; the object's status will show the reason"
)

// IsTimeout reports whether the detail of a warning says that the Pod dry run took too long (see Timeout).
func IsTimeout(detail string) bool { return strings.HasPrefix(detail, timeoutPrefix) }

// IsHidden reports whether the detail of a warning is Hidden.
func IsHidden(detail string) bool { return strings.HasPrefix(detail, hiddenPrefix) }
